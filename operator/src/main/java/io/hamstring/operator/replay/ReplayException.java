package io.hamstring.operator.replay;

/** The failure of a replay step. The message is shown in the status. */
public final class ReplayException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final boolean isTemporary;

  private ReplayException(String message, boolean isTemporary) {
    super(message);
    this.isTemporary = isTemporary;
  }

  /** A failure after which the operator retries the step. */
  public static ReplayException temporary(String message) {
    return new ReplayException(message, true);
  }

  /** A failure that means the request cannot be carried out. */
  public static ReplayException permanent(String message) {
    return new ReplayException(message, false);
  }

  boolean isTemporary() {
    return isTemporary;
  }
}
