package io.hamstring.cli.runtime;

/** Ends a run that failed. The message is shown to the user. */
public final class RunFailedException extends Exception {

  private static final long serialVersionUID = 1L;

  private final ExitStatus status;

  public RunFailedException(String message) {
    this(ExitStatus.FAILED, message);
  }

  public RunFailedException(ExitStatus status, String message) {
    super(message);
    this.status = status;
  }

  public ExitStatus status() {
    return status;
  }
}
