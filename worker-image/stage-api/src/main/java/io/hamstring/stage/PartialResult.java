package io.hamstring.stage;

/**
 * What a stage has made of a batch, up to the first record that failed.
 *
 * @param result the result of the first {@code records} records
 * @param failure what the next record threw, or null if the whole batch was processed
 */
public record PartialResult<S>(Result<S> result, int records, Exception failure) {

  Result<S> orThrow() throws Exception {
    if (failure != null) {
      throw failure;
    }
    return result;
  }
}
