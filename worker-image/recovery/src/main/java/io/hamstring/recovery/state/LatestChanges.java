package io.hamstring.recovery.state;

import io.hamstring.stage.StateSnapshot;

/**
 * Collects the last value of each key of a changelog within a limited memory. A store may once have
 * been much larger than it is at the end. So when the memory is full, a pass continues with fewer
 * keys, and the changelog is read again for the others. After a pass, expired entries make room as
 * in a running store.
 */
final class LatestChanges {

  private static final int BUCKET_BITS = 6;
  private static final int BUCKETS = 1 << BUCKET_BITS;

  private Room room;

  /** What the earlier passes have found. */
  private StateSnapshot content = StateSnapshot.EMPTY;

  private final ChangeTable byKey;

  private long bytes;

  /** Keys are divided into buckets. Earlier passes have completed those before this one. */
  private int firstBucket;

  /** The present pass leaves out this bucket and all later ones. */
  private int endBucket = BUCKETS;

  /**
   * The memory of a restore.
   *
   * @param bytes for the content at the end
   * @param spareBytes more memory for the time before
   * @param dropsExpired whether expired entries may make room
   */
  record Room(long bytes, long spareBytes, boolean dropsExpired) {}

  LatestChanges(long hashSeed) {
    byKey = new ChangeTable(hashSeed);
  }

  /** Sets the memory. It can change while the changelog is read. */
  void limitTo(Room present) {
    room = present;
  }

  /** Takes the next record of a pass. Returns false if the content cannot fit. */
  boolean add(StateSnapshot.Change change) {
    if (isInPass(change.key())) {
      bytes += size(change) - size(byKey.apply(change));
    }
    while (isFull() && endBucket - firstBucket > 1) {
      leaveOutHalfOfTheKeys();
    }
    return !isFull();
  }

  boolean isFull() {
    return bytes > room.bytes + room.spareBytes;
  }

  private void leaveOutHalfOfTheKeys() {
    endBucket = (firstBucket + endBucket) / 2;
    byKey.removeIf(change -> !isInPass(change.key()), removed -> bytes -= size(removed));
  }

  private boolean isInPass(byte[] key) {
    if (endBucket - firstBucket == BUCKETS) {
      return true;
    }
    int bucket = bucketOf(key);
    return bucket >= firstBucket && bucket < endBucket;
  }

  /** Ends a pass. Returns whether it has left out keys that may fit. */
  boolean needsAnotherPass() {
    if (isFull()) {
      return false;
    }
    content =
        firstBucket == 0 ? StateSnapshot.fromChangelog(byKey.drain()) : content.plus(byKey.drain());
    if (room.dropsExpired) {
      content = content.packExpired(content.totals().bytes() - room.bytes * endBucket / BUCKETS);
    }
    bytes = content.totals().bytes();
    if (!fit() || endBucket == BUCKETS) {
      return false;
    }
    firstBucket = endBucket;
    endBucket = BUCKETS;
    return true;
  }

  boolean fit() {
    return bytes <= room.bytes;
  }

  /** The memory that it uses now. */
  long bytes() {
    return bytes;
  }

  /** The size of all keys' entries, if those that were left out are like the others. */
  long estimatedBytes() {
    return bytes * BUCKETS / endBucket;
  }

  StateSnapshot content() {
    return content;
  }

  /**
   * The multiplication spreads keys that differ only in their last bytes. The first pass has the
   * store's own entries, whose keys have one byte, because they say what has expired.
   */
  private static int bucketOf(byte[] key) {
    int hash = 0;
    for (byte next : key) {
      hash = 31 * hash + Byte.toUnsignedInt(next);
    }
    return key.length == 1 ? 0 : hash * 0x9e3779b9 >>> Integer.SIZE - BUCKET_BITS;
  }

  private static long size(StateSnapshot.Change change) {
    return change == null || change.value() == null
        ? 0
        : (long) change.key().length + change.value().length + StateSnapshot.ENTRY_OVERHEAD;
  }
}
