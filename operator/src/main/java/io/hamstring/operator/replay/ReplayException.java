package io.hamstring.operator.replay;

/** A step of a replay has failed. The message is for the status. */
public final class ReplayException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final boolean isTemporary;

  private ReplayException(String message, boolean isTemporary) {
    super(message);
    this.isTemporary = isTemporary;
  }

  /** The operator tries the step again. */
  public static ReplayException temporary(String message) {
    return new ReplayException(message, true);
  }

  /** The request cannot be carried out. */
  public static ReplayException permanent(String message) {
    return new ReplayException(message, false);
  }

  boolean isTemporary() {
    return isTemporary;
  }
}
