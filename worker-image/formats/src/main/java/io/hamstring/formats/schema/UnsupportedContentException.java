package io.hamstring.formats.schema;

import java.util.Optional;

/**
 * A valid record has content that the codec cannot convert to JSON. The message completes a
 * sentence that begins with "the key" or "the value".
 */
public final class UnsupportedContentException extends MismatchException {

  private static final long serialVersionUID = 1L;

  private final String remedy;

  public UnsupportedContentException(String message) {
    this(message, null);
  }

  public UnsupportedContentException(String message, String remedy) {
    super(message);
    this.remedy = remedy;
  }

  /** How to let the worker convert the record; empty if only the stage itself can read it. */
  public Optional<String> remedy() {
    return Optional.ofNullable(remedy);
  }
}
