package io.hamstring.recovery.partition;

import io.hamstring.stage.Result;
import java.util.List;

/**
 * The outcome of a call. The first records have results, the next ones may have failed, and the
 * rest were not passed to the stage.
 *
 * @param parts the results in order; only the last one can have rejected records
 * @param failure null if nothing was thrown
 * @param failedRecords the number of records after the parts, one of which caused the failure
 * @param processorReady false if the failure indicates an outage and the processor's {@code
 *     prepare} failed too
 * @param lastBatchNanos how long the stage took for the last batch
 */
public record CallOutcome(
    List<Part> parts,
    Throwable failure,
    int failedRecords,
    boolean processorReady,
    long lastBatchNanos) {

  /**
   * The result of consecutive records.
   *
   * @param isQuick whether the records span several batches that ran too fast to have waited for a
   *     service, so that they are cheap to reprocess
   */
  public record Part(int records, Result<?> result, boolean isQuick) {}

  /** How many records the stage has seen. */
  public int passedRecords() {
    return finishedRecords() + failedRecords;
  }

  /** How many records have a result. */
  public int finishedRecords() {
    int records = 0;
    for (var part : parts) {
      records += part.records();
    }
    return records;
  }

  /** The number of records that {@link #lastBatchNanos} refers to. */
  public int lastBatchRecords() {
    return failure == null ? parts.getLast().records() : failedRecords;
  }

  /** Whether no record has failed or was rejected. */
  public boolean isClean() {
    return failure == null && parts.getLast().result().rejectedRecords().isEmpty();
  }

  /**
   * Returns a copy with the failure replaced. If there was no failure, the last result is discarded
   * and its records fail.
   */
  public CallOutcome failedWith(Throwable thrown) {
    if (failure != null) {
      return new CallOutcome(parts, thrown, failedRecords, processorReady, lastBatchNanos);
    }
    int last = parts.size() - 1;
    return new CallOutcome(
        parts.subList(0, last), thrown, parts.get(last).records(), true, lastBatchNanos);
  }
}
