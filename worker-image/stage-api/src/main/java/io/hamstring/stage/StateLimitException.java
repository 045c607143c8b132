package io.hamstring.stage;

/**
 * Signals that the worker has reached its state memory limit. This does not count as a record
 * failure. The partition is blocked, even if the stage catches this exception.
 */
public final class StateLimitException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  StateLimitException() {
    super("the worker has no memory for more state");
  }
}
