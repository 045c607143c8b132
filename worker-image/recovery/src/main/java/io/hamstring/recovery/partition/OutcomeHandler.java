package io.hamstring.recovery.partition;

import io.hamstring.stage.Result;

/**
 * Gets the outcomes of a partition's calls in the order of their records. These are still the first
 * of the queue, and are tried again unless the handler lets them pass.
 */
public interface OutcomeHandler {

  /** What follows a call of a parallel record that is not the first of its partition. */
  enum Next {
    /** Its outcome waits for those of the earlier records. */
    KEEP_OUTCOME,
    /** It is tried again after the delay of its record. */
    RETRY,
    /** It is tried again when the service is back. */
    AWAIT_SERVICE
  }

  /**
   * The records have a result, which may reject some.
   *
   * @param isQuick whether they would cost little to repeat
   */
  void succeeded(PartitionState partition, InFlightBatch batch, Result<?> result, boolean isQuick);

  /** One of the records has caused the outcome's failure. */
  void failed(PartitionState partition, InFlightBatch batch, CallOutcome outcome);

  /** The memory that an outcome uses while it waits for earlier records. */
  long waitingBytes(CallOutcome outcome);

  /** The part of a call's memory that its outputs have used. */
  double memoryShare(CallOutcome outcome);
}
