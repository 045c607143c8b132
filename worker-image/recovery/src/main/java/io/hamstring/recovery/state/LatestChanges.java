package io.hamstring.recovery.state;

import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.StateLoader;

/**
 * Collects the last value of each key of a changelog within a limited memory. A store may once have
 * been much larger than it is at the end. When memory runs out, the pass therefore continues with
 * fewer keys, and the changelog is reread for the others. After each pass, expired entries are
 * dropped to free memory, as in a running store.
 */
final class LatestChanges {

  private static final int BUCKET_BITS = 6;
  private static final int BUCKETS = 1 << BUCKET_BITS;

  private Room room;

  private final StateLoader content = new StateLoader();

  /** The first key bucket of the current pass. Earlier passes have completed all lower buckets. */
  private int firstBucket;

  /** The current pass skips this bucket and all higher ones. */
  private int endBucket = BUCKETS;

  /**
   * The memory limits of a restore.
   *
   * @param bytes the limit for the final content
   * @param spareBytes additional memory that can be used temporarily
   * @param dropsExpired whether expired entries can be dropped to free memory
   */
  record Room(long bytes, long spareBytes, boolean dropsExpired) {}

  /** Sets the memory limits, which can change while the changelog is being read. */
  void limitTo(Room present) {
    room = present;
  }

  /** Adds the next record of a pass. Returns false if the content cannot fit in memory. */
  boolean add(StateSnapshot.Change change) {
    if (isInPass(change.key())) {
      content.add(change);
    }
    if (isFull()) {
      compact();
    }
    while (isFull() && endBucket - firstBucket > 1) {
      leaveOutHalfOfTheKeys();
    }
    return !isFull();
  }

  boolean isFull() {
    return bytes() > room.bytes + room.spareBytes;
  }

  /** Releases the memory that the latest records take until they are merged into the content. */
  void compact() {
    content.compact();
  }

  private void leaveOutHalfOfTheKeys() {
    endBucket = (firstBucket + endBucket) / 2;
    content.removeIf(key -> bucketOf(key) >= endBucket);
  }

  private boolean isInPass(byte[] key) {
    if (endBucket - firstBucket == BUCKETS) {
      return true;
    }
    int bucket = bucketOf(key);
    return bucket >= firstBucket && bucket < endBucket;
  }

  /**
   * Ends a pass over the changelog, and merges its entries into the content. Returns true if the
   * pass skipped some keys and there is memory left to read them in another pass.
   */
  boolean needsAnotherPass() {
    compact();
    if (isFull()) {
      return false;
    }
    if (room.dropsExpired) {
      content.packExpired(room.bytes * endBucket / BUCKETS);
    }
    if (!fit() || endBucket == BUCKETS) {
      return false;
    }
    firstBucket = endBucket;
    endBucket = BUCKETS;
    return true;
  }

  boolean fit() {
    return bytes() <= room.bytes;
  }

  /** The memory currently in use. */
  long bytes() {
    return content.memory();
  }

  /** The estimated size of all entries, extrapolated from the buckets read so far. */
  long estimatedBytes() {
    return bytes() * BUCKETS / endBucket;
  }

  StateSnapshot content() {
    return content.snapshot();
  }

  /**
   * Assigns a key to a bucket. The multiplication spreads keys that differ only in their last
   * bytes. The store's internal one-byte keys are read in the first pass, because they determine
   * which entries have expired.
   */
  private static int bucketOf(byte[] key) {
    int hash = 0;
    for (byte next : key) {
      hash = 31 * hash + Byte.toUnsignedInt(next);
    }
    return key.length == 1 ? 0 : hash * 0x9e3779b9 >>> Integer.SIZE - BUCKET_BITS;
  }
}
