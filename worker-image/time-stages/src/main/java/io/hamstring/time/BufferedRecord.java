package io.hamstring.time;

import io.hamstring.contract.records.TimeHeader;
import io.hamstring.stage.InputRecord;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A record in the buffer of a {@code sort} stage. Records are ordered by timestamp, then by origin,
 * and then by input offset.
 *
 * @param origin contains no zero byte
 */
@SuppressWarnings("ArrayRecordComponent")
record BufferedRecord(InputRecord record, long timestamp, byte[] origin)
    implements Comparable<BufferedRecord> {

  /** Longer than any origin that a worker writes. It bounds the key of a chunk. */
  private static final int MAX_ORIGIN_BYTES = 1_024;

  static BufferedRecord of(InputRecord record) {
    var origin = TimeHeader.originIn(record.header(TimeHeader.NAME));
    if (!isUsable(origin)) {
      var partition = record.partition();
      origin = TimeHeader.origin(partition.topic(), partition.number(), record.offset());
    }
    return new BufferedRecord(record, record.timestamp(), origin);
  }

  private static boolean isUsable(byte[] origin) {
    if (origin == null || origin.length > MAX_ORIGIN_BYTES) {
      return false;
    }
    for (byte character : origin) {
      if (character == 0) {
        return false;
      }
    }
    return true;
  }

  @Override
  public int compareTo(BufferedRecord other) {
    if (timestamp != other.timestamp) {
      return Long.compare(timestamp, other.timestamp);
    }
    int order = Arrays.compareUnsigned(origin, other.origin);
    return order != 0 ? order : Long.compare(record.offset(), other.record.offset());
  }

  /** Bytes that order records of equal timestamps as {@link #compareTo} does. */
  byte[] tieBreaker() {
    return ByteBuffer.allocate(origin.length + 1 + Long.BYTES)
        .put(origin)
        .put((byte) 0)
        .putLong(record.offset())
        .array();
  }
}
