package io.hamstring.stage;

/**
 * Signals that a record can never be processed. The worker rejects the record without retrying, and
 * discards its outputs and state changes. If a call with several records throws this exception, the
 * worker retries with smaller batches until the record is isolated.
 */
public class RecordRejectedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception.
   *
   * @param reason a human-readable explanation, included in the dead letter
   */
  public RecordRejectedException(String reason) {
    super(reason);
  }

  /** Creates the exception. The record is rejected even if the cause indicates an outage. */
  public RecordRejectedException(String reason, Throwable cause) {
    super(reason, cause);
  }
}
