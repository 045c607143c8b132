package io.hamstring.contract.names;

/** The SLF4J markers by which a local run finds the worker's log entries about the user's code. */
public final class LogMarkers {

  public static final String INVALID_SETTINGS = "INVALID_SETTINGS";
  public static final String RECORD_FAILED = "RECORD_FAILED";
  public static final String RESULT_LOST = "RESULT_LOST";

  private LogMarkers() {}
}
