package io.hamstring.stage.internal;

/**
 * The cause with which a {@link DueProcessor} rejects a record that is behind its clock. It is
 * passed to {@code Result.Builder.reject}, not thrown. The worker dead-letters or skips the record
 * immediately, and counts it neither towards {@code onPoison.maxConsecutive} nor against a canary
 * trial.
 */
public final class LateRecordException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Creates the cause, without a stack trace. */
  public LateRecordException(String message) {
    super(message, null, false, false);
  }
}
