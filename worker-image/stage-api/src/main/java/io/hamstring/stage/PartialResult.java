package io.hamstring.stage;

import java.util.Objects;

/**
 * The result of processing a batch up to the first failed record.
 *
 * @param result the result of the first {@code records} records
 * @param failure the exception thrown for the subsequent records, or null if none failed
 * @param failedRecords the number of subsequent records that may have caused the failure, for
 *     example because they were sent in one request; 0 if there is no failure
 */
public record PartialResult<S>(
    Result<S> result, int records, Exception failure, int failedRecords) {

  /** Creates a result that attributes the failure, if any, to the next record. */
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
   * Validates this result against the batch.
   *
   * @throws IllegalStateException if records are missing without a failure, or if no record remains
   *     that could have caused the failure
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
