package io.hamstring.dns.format;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Recognizes the encodings in which programs on Windows save text. */
public final class TextEncoding {

  /** How many bytes {@link #of} needs. */
  public static final int START_BYTES = 4;

  private TextEncoding() {}

  /**
   * The encoding of a text that begins with these bytes: UTF-16 if it has a byte order mark or if
   * every second byte is zero, otherwise UTF-8.
   */
  public static Charset of(byte[] start) {
    if (start.length < START_BYTES) {
      return StandardCharsets.UTF_8;
    }
    if (isUtf16(start[1], start[0], start[3], start[2])) {
      return StandardCharsets.UTF_16LE;
    }
    return isUtf16(start[0], start[1], start[2], start[3])
        ? StandardCharsets.UTF_16BE
        : StandardCharsets.UTF_8;
  }

  private static boolean isUtf16(byte high, byte low, byte nextHigh, byte nextLow) {
    boolean isMark = high == (byte) 0xfe && low == (byte) 0xff;
    return isMark || (high == 0 && low != 0 && nextHigh == 0 && nextLow != 0);
  }
}
