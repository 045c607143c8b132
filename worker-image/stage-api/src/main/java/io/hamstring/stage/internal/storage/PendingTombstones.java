package io.hamstring.stage.internal.storage;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/**
 * The keys of expired entries that were dropped from memory during a restore, and still need a
 * tombstone in the changelog. The keys are packed into a linked list of parts, each of which fits
 * in one transaction.
 *
 * @param keys the length-prefixed keys in this part
 * @param checksum the sum of the entry checksums in this part
 * @param rest the remaining parts, or null
 */
public record PendingTombstones(byte[] keys, int count, long checksum, PendingTombstones rest) {

  private static final int PART_BYTES = 256 << 10;

  /** The approximate size of a changelog record, excluding its key. */
  private static final int RECORD_BYTES = 32;

  /** Adds entries to {@code earlier}, which may be null. */
  public static PendingTombstones of(List<StateEntry> entries, PendingTombstones earlier) {
    var parts = earlier;
    int from = 0;
    long bytes = 0;
    for (int to = 1; to <= entries.size(); to++) {
      bytes += entries.get(to - 1).keyLength() + RECORD_BYTES;
      if (bytes >= PART_BYTES || to == entries.size()) {
        parts = part(entries.subList(from, to), parts);
        from = to;
        bytes = 0;
      }
    }
    return parts;
  }

  private static PendingTombstones part(List<StateEntry> entries, PendingTombstones rest) {
    var keys = ByteBuffer.allocate(entries.stream().mapToInt(PendingTombstones::bytesOf).sum());
    entries.forEach(entry -> keys.putInt(entry.keyLength()).put(entry.key()));
    long checksum = entries.stream().mapToLong(StateEntry::checksum).sum();
    return new PendingTombstones(keys.array(), entries.size(), checksum, rest);
  }

  /** The size of an entry in packed form. */
  public static int bytesOf(StateEntry entry) {
    return Integer.BYTES + entry.keyLength();
  }

  /** Visits the keys of this part. */
  public void forEachKey(Consumer<byte[]> visitor) {
    var packed = ByteBuffer.wrap(keys);
    while (packed.hasRemaining()) {
      var key = new byte[packed.getInt()];
      packed.get(key);
      visitor.accept(key);
    }
  }
}
