package io.hamstring.recovery.processing;

/**
 * Something that the stage depends on is unavailable.
 *
 * @deprecated Use {@code io.hamstring.stage.ProcessorUnavailableException}.
 */
@Deprecated
public final class ProcessorUnavailableException extends Exception {

  private static final long serialVersionUID = 1L;

  public ProcessorUnavailableException(String message, Throwable cause) {
    super(message, cause);
  }
}
