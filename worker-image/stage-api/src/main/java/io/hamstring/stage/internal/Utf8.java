package io.hamstring.stage.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.function.Supplier;

/** Decodes text without losing bytes. */
public final class Utf8 {

  private static final char REPLACEMENT = '\ufffd';

  private Utf8() {}

  /**
   * Returns the text, or null for null.
   *
   * @param ifInvalid creates the exception to throw if the bytes are not valid UTF-8
   */
  public static String decode(byte[] bytes, Supplier<RuntimeException> ifInvalid) {
    if (bytes == null) {
      return null;
    }
    // The constructor is faster than a CharsetDecoder. It replaces invalid bytes, so only a text
    // with a replacement character has to be verified.
    var text = new String(bytes, UTF_8);
    if (text.indexOf(REPLACEMENT) >= 0 && !Arrays.equals(text.getBytes(UTF_8), bytes)) {
      throw ifInvalid.get();
    }
    return text;
  }
}
