package io.hamstring.stage;

/**
 * The call has failed, and the stage cannot tell whether a record or a service is the cause. The
 * worker finds the first record that fails on its own, commits those before it, and reports it. It
 * keeps trying that record and never gives it up, but a user can skip it.
 */
public final class UndecidedFailureException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final boolean isCrash;

  /**
   * Creates the exception.
   *
   * @param reason what has happened and what a user can do; the status shows it
   * @param cause may be null
   */
  public UndecidedFailureException(String reason, Throwable cause) {
    this(reason, cause, false);
  }

  private UndecidedFailureException(String reason, Throwable cause, boolean isCrash) {
    super(reason, cause);
    this.isCrash = isCrash;
  }

  /**
   * A process that all partitions need, such as a sidecar, has ended during the call. Each attempt
   * may end it again, so the worker passes the records one by one, while no other call runs, and
   * tries the record that it finds only rarely.
   */
  public static UndecidedFailureException ofCrash(String reason, Throwable cause) {
    return new UndecidedFailureException(reason, cause, true);
  }

  /** Whether it was created by {@link #ofCrash}. */
  public boolean isCrash() {
    return isCrash;
  }
}
