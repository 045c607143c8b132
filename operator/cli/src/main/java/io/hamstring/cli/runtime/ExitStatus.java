package io.hamstring.cli.runtime;

/** Exit codes of the local run, the drill and the restart test. */
public enum ExitStatus {
  /** No record was lost or duplicated. */
  OK(0),
  /** The audit found lost or duplicated records, or the run failed. */
  FAILED(1),
  /** The command line is invalid. */
  USAGE(2),
  /** The input was not processed in time. */
  TIMED_OUT(3),
  /** A signal, such as Ctrl-C, ended the run. */
  INTERRUPTED(130);

  private final int code;

  ExitStatus(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }
}
