package io.hamstring.stage.internal.storage;

import java.util.Arrays;
import java.util.Comparator;

/**
 * The format of a lookup table's entries. An entry's content is the record's partition with a flag
 * for a tombstone, its timestamp, and its value. Both numbers are {@link Varints}.
 */
public final class StampedRows {

  /** Orders the records of one key in different partitions. The greatest is the key's row. */
  static final Comparator<StateEntry> PRECEDENCE =
      Comparator.comparingLong(StampedRows::timestampOf).thenComparingInt(StampedRows::partitionOf);

  private StampedRows() {}

  /**
   * Encodes a record.
   *
   * @param value null for a tombstone
   * @param timestamp negative if the record has none
   */
  public static StateEntry of(byte[] key, byte[] value, int partition, long timestamp) {
    long origin = (long) partition << 1 | (value == null ? 1 : 0);
    long time = Math.max(0, timestamp);
    int length = value == null ? 0 : value.length;
    var content = new byte[Varints.size(origin) + Varints.size(time) + length];
    int at = Varints.write(content, Varints.write(content, 0, origin), time);
    if (value != null) {
      System.arraycopy(value, 0, content, at, length);
    }
    return StateEntry.row(key, content);
  }

  static int partitionOf(StateEntry row) {
    return (int) (Varints.read(row.leaf(), row.contentStart()) >>> 1);
  }

  static boolean isDeletion(StateEntry row) {
    return (row.leaf()[row.contentStart()] & 1) != 0;
  }

  private static long timestampOf(StateEntry row) {
    return Varints.read(row.leaf(), Varints.skip(row.leaf(), row.contentStart()));
  }

  /** A copy of the record's value. */
  public static byte[] valueOf(StateEntry row) {
    int start = Varints.skip(row.leaf(), Varints.skip(row.leaf(), row.contentStart()));
    return Arrays.copyOfRange(row.leaf(), start, row.end());
  }
}
