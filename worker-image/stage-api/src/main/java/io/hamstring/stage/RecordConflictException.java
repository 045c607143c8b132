package io.hamstring.stage;

/**
 * Signals that a record cannot be processed because of other data that may still change, such as a
 * row whose parent row has not arrived yet. The record is retried with the configured delays, and
 * rejected after {@code maxAttempts} attempts. If several records of one call fail in this way,
 * their attempts are counted together, so they delay the partition no longer than one record would.
 */
public final class RecordConflictException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception.
   *
   * @param reason a human-readable explanation, included in the dead letter
   * @param cause the underlying exception, or null
   */
  public RecordConflictException(String reason, Throwable cause) {
    super(reason, cause);
  }
}
