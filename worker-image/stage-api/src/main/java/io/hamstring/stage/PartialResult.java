package io.hamstring.stage;

import java.util.Objects;

/**
 * What a stage has made of a batch, up to the first record that failed.
 *
 * @param result the result of the first {@code records} records
 * @param failure what was thrown for the next records, or null if none failed
 * @param failedRecords one of this many next records has caused the failure, as when they were sent
 *     in one request; 0 without a failure
 */
public record PartialResult<S>(
    Result<S> result, int records, Exception failure, int failedRecords) {

  /** A result whose failure, if it has one, is that of the next record. */
  public PartialResult(Result<S> result, int records, Exception failure) {
    this(result, records, failure, failure == null ? 0 : 1);
  }

  Result<S> orThrow() throws Exception {
    if (failure != null) {
      throw failure;
    }
    return result;
  }

  /**
   * Checks that this can be the result of the batch.
   *
   * @throws IllegalStateException if records are missing without a failure, or none is left that
   *     can have failed
   */
  public PartialResult<S> checkedFor(Batch batch) {
    Objects.requireNonNull(result, "result");
    if (failure == null ? records != batch.size() : !hasFailedRecordsIn(batch)) {
      throw new IllegalStateException(
          "processUntilFailure reports %d of %d records and the failure %s"
              .formatted(records, batch.size(), failure));
    }
    return this;
  }

  private boolean hasFailedRecordsIn(Batch batch) {
    return records >= 0 && failedRecords > 0 && failedRecords <= batch.size() - records;
  }
}
