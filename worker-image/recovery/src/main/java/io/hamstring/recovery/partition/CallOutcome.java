package io.hamstring.recovery.partition;

import io.hamstring.stage.Result;
import java.util.List;

/**
 * How a call has ended. Its first records have results, the next ones may have failed, and the rest
 * was not passed to the stage.
 *
 * @param parts the results in order; only the last one can have rejected records
 * @param failure null if nothing was thrown
 * @param failedRecords one of this many records after the parts has caused the failure
 * @param processorReady whether the stage's processor could process other batches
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
   * @param isQuick whether several batches took so little time that they cannot have waited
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

  /** Whether no record has failed or was rejected. */
  public boolean isClean() {
    return failure == null && parts.get(parts.size() - 1).result().rejectedRecords().isEmpty();
  }

  /** Replaces the failure. Without one, the last result is not trusted, and its records fail. */
  public CallOutcome failedWith(Throwable thrown) {
    if (failure != null) {
      return new CallOutcome(parts, thrown, failedRecords, processorReady, lastBatchNanos);
    }
    int last = parts.size() - 1;
    return new CallOutcome(
        parts.subList(0, last), thrown, parts.get(last).records(), true, lastBatchNanos);
  }
}
