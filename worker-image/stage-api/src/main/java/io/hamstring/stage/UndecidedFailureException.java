package io.hamstring.stage;

/**
 * Signals a failure that the stage cannot attribute to either a record or a service. The worker
 * isolates the first failing record, commits the preceding records, and reports the failure. The
 * record is retried indefinitely and never dead-lettered, but a user can skip it.
 */
public final class UndecidedFailureException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final boolean isCrash;

  /**
   * Creates the exception.
   *
   * @param reason the failure and the recommended action, shown in the pipeline status
   * @param cause the underlying exception, or null
   */
  public UndecidedFailureException(String reason, Throwable cause) {
    this(reason, cause, false);
  }

  private UndecidedFailureException(String reason, Throwable cause, boolean isCrash) {
    super(reason, cause);
    this.isCrash = isCrash;
  }

  /**
   * Creates an exception for a shared process, such as a sidecar, that exited during the call. Each
   * retry might crash the process again, so the worker processes the records one at a time with no
   * concurrent calls, and retries the offending record infrequently.
   */
  public static UndecidedFailureException ofCrash(String reason, Throwable cause) {
    return new UndecidedFailureException(reason, cause, true);
  }

  /** Whether this exception was created by {@link #ofCrash}. */
  public boolean isCrash() {
    return isCrash;
  }
}
