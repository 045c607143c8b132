package io.hamstring.stage;

/**
 * The record can never be processed. The worker gives it up without further attempts, and discards
 * its outputs and its changes of the state. If a call with several records throws it, the worker
 * passes them again in smaller parts until it has found the record.
 */
public class RecordRejectedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception.
   *
   * @param reason an explanation for people, which the dead letter carries
   */
  public RecordRejectedException(String reason) {
    super(reason);
  }

  /** The record is rejected whatever the cause is, even if that looks like an outage. */
  public RecordRejectedException(String reason, Throwable cause) {
    super(reason, cause);
  }
}
