package io.hamstring.stage.internal.storage;

/** Stores numbers in seven bits per byte, lowest bits first. A negative number takes ten bytes. */
final class Varints {

  private static final int BITS = 7;
  private static final int MASK = 0x7f;

  private Varints() {}

  /** The number of bytes that the value takes. */
  static int size(long value) {
    return (Long.SIZE - Long.numberOfLeadingZeros(value | 1) + BITS - 1) / BITS;
  }

  static long read(byte[] bytes, int position) {
    if (bytes[position] >= 0) {
      return bytes[position];
    }
    long value = 0;
    for (int at = position, shift = 0; ; at++, shift += BITS) {
      value |= (long) (bytes[at] & MASK) << shift;
      if (bytes[at] >= 0) {
        return value;
      }
    }
  }

  /** Returns the position after the number at {@code position}. */
  static int skip(byte[] bytes, int position) {
    int at = position;
    while (bytes[at] < 0) {
      at++;
    }
    return at + 1;
  }

  /** Writes the value, and returns the position after it. */
  static int write(byte[] bytes, int position, long value) {
    int at = position;
    long rest = value;
    for (; (rest & ~MASK) != 0; rest >>>= BITS) {
      bytes[at++] = (byte) (rest | ~MASK);
    }
    bytes[at] = (byte) rest;
    return at + 1;
  }
}
