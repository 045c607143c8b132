package io.hamstring.stage.internal.storage;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Orders keys, given as ranges of arrays, by their unsigned bytes. */
public final class Keys {

  public static final byte[] LOWEST = {};

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private Keys() {}

  static int compare(byte[] left, int from, int to, byte[] right, int rightFrom, int rightTo) {
    if (to - from >= Long.BYTES && rightTo - rightFrom >= Long.BYTES) {
      int order =
          Long.compareUnsigned((long) LONG.get(left, from), (long) LONG.get(right, rightFrom));
      if (order != 0) {
        return order;
      }
    }
    return Arrays.compareUnsigned(left, from, to, right, rightFrom, rightTo);
  }

  /**
   * The first eight bytes of the range as a signed number that never decreases in key order. Keys
   * with different ranks can be ordered without reading them.
   */
  static long rank(byte[] key, int from, int to) {
    if (to - from >= Long.BYTES) {
      return (long) LONG.get(key, from) ^ Long.MIN_VALUE;
    }
    long bytes = 0;
    for (int i = from; i < from + Long.BYTES; i++) {
      bytes = bytes << Byte.SIZE | (i < to ? Byte.toUnsignedLong(key[i]) : 0);
    }
    return bytes ^ Long.MIN_VALUE;
  }
}
