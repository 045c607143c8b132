package io.hamstring.recovery.partition;

import io.hamstring.stage.Result;

/**
 * Receives the outcomes of a partition's calls in record order. The records are still at the head
 * of the queue, and are retried unless the handler removes them.
 */
public interface OutcomeHandler {

  /** The next action for a parallel record that is not the first in its partition. */
  enum Next {
    /** Keep the outcome until the earlier records have finished. */
    KEEP_OUTCOME,
    /** Retry the record after its backoff. */
    RETRY,
    /** Retry the record when the service is available again. */
    AWAIT_SERVICE
  }

  /**
   * Handles a result, which may include rejected records.
   *
   * @param isQuick whether the records would be cheap to reprocess
   */
  void succeeded(PartitionState partition, InFlightBatch batch, Result<?> result, boolean isQuick);

  /** Handles a failure caused by one of the batch's records. */
  void failed(PartitionState partition, InFlightBatch batch, CallOutcome outcome);

  /** The memory that an outcome uses while it waits for earlier records. */
  long waitingBytes(CallOutcome outcome);

  /** The fraction of a call's output memory limit that the outcome uses. */
  double memoryShare(CallOutcome outcome);
}
