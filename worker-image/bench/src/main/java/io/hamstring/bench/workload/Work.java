package io.hamstring.bench.workload;

import java.nio.ByteBuffer;

/** What the candidates compute. They all call these methods. */
public final class Work {

  private static final int MASK = 0x5A;

  private Work() {}

  /** Applies XOR to each byte. Applying it twice gives the original value. */
  public static byte[] transform(byte[] value) {
    var result = new byte[value.length];
    for (int i = 0; i < result.length; i++) {
      result[i] = (byte) (value[i] ^ MASK);
    }
    return result;
  }

  /**
   * Parses a number, and then transforms the value. With {@code areSomeMalformed}, parsing throws
   * for one record in a hundred.
   */
  public static byte[] parseAndTransform(byte[] value, boolean areSomeMalformed) {
    var field = Input.Position.in(value).isMalformed() && areSomeMalformed ? "-" : "1";
    return Long.parseLong(field) > 0 ? transform(value) : value;
  }

  /** Adds one to a count of eight bytes; null means zero. */
  public static byte[] increment(byte[] count) {
    long before = count == null ? 0 : ByteBuffer.wrap(count).getLong();
    return ByteBuffer.allocate(Long.BYTES).putLong(before + 1).array();
  }
}
