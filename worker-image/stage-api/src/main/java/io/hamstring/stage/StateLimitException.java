package io.hamstring.stage;

/**
 * The worker has no memory for more state. The record is not at fault: its partition waits, also if
 * the stage catches this exception.
 */
public final class StateLimitException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  StateLimitException() {
    super("the worker has no memory for more state");
  }
}
