package io.hamstring.formats.schema;

/** Bytes or JSON do not fit their schema, or exceed a limit. The message names the field. */
public final class MismatchException extends Exception {

  private static final long serialVersionUID = 1L;

  /** Creates the exception without a stack trace, because a topic can be full of such records. */
  public MismatchException(String message) {
    super(message, null, false, false);
  }
}
