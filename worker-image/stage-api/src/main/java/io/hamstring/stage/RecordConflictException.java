package io.hamstring.stage;

/**
 * The record conflicts with other data that may still change, such as a row whose parent has not
 * arrived. It gets its attempts with their delays, and is then rejected. The records of one call
 * share these attempts, so that many conflicts take no longer than one.
 */
public final class RecordConflictException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception.
   *
   * @param reason an explanation for people, which the dead letter carries
   * @param cause may be null
   */
  public RecordConflictException(String reason, Throwable cause) {
    super(reason, cause);
  }
}
