package io.hamstring.stage;

/**
 * Signals that a record conflicts with data that may still change, such as a row whose parent has
 * not arrived yet. The record is retried with the configured delays, and rejected when its attempts
 * are exhausted. All records in a call share these attempts, so multiple conflicts take no longer
 * than one.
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
