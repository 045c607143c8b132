package io.hamstring.recovery.partition;

import io.hamstring.contract.offsets.CopyMark;
import io.hamstring.recovery.context.CopyLimits;
import io.hamstring.stage.StateSnapshot;
import java.util.Optional;

/**
 * The part of a changelog that a restore has to read. Compaction alone does not keep it short,
 * because transaction markers are retained for a day. The partition's owner therefore occasionally
 * writes a full copy of the store, in parts called slices, and later restores start at that copy.
 *
 * @param topicId the changelog's topic ID, or empty if unknown, in which case no copy is made
 * @param start where the last complete copy begins, or 0
 * @param end an offset that the changelog is known to have reached
 * @param bytes the estimated size from {@code start} on, without compaction
 * @param copy the copy that is under way, or null
 */
public record ChangelogTail(String topicId, long start, long end, long bytes, Copy copy) {

  /**
   * The bytes that each transaction adds to a changelog besides its records: 78 for the transaction
   * marker, and 61 for the record batch header.
   */
  public static final int TRANSACTION_BYTES = 78 + 61;

  /** The size of a changelog record with its two Hamstring headers, excluding its key and value. */
  private static final int RECORD_BYTES = 32;

  private static final byte[] LOWEST_KEY = {};

  /**
   * A store copy in progress, which proceeds in key order.
   *
   * @param start the changelog offset at which the copy begins
   * @param bytesBefore the part of the tail's size that lies before {@code start}
   * @param nextKey the next key to copy. Every lower key has its latest record at or after {@code
   *     start}.
   */
  record Copy(long start, long bytesBefore, byte[] nextKey) {}

  /** Creates the tail that a restore has read, with no copy in progress. */
  public ChangelogTail(String topicId, long start, long end, long bytes) {
    this(topicId, start, end, bytes, null);
  }

  /** The approximate size of this change in the changelog. */
  public static long bytesOf(StateSnapshot.Change change) {
    return RECORD_BYTES
        + change.key().length
        + (change.value() == null ? 0L : change.value().length);
  }

  Optional<CopyMark> mark() {
    return start > 0 ? Optional.of(new CopyMark(topicId, start)) : Optional.empty();
  }

  /** The key at which the next part of a store copy begins, if a copy is due or in progress. */
  Optional<byte[]> nextKeyToCopy(StateSnapshot store, CopyLimits limits) {
    if (copy != null) {
      return Optional.of(copy.nextKey);
    }
    boolean isDue = bytes >= limits.spareBytes() + limits.storeFactor() * store.totals().bytes();
    return isDue && !topicId.isEmpty() ? Optional.of(LOWEST_KEY) : Optional.empty();
  }

  /** Whether the write reused an offset, which shows that the changelog was truncated. */
  boolean isOverwrittenBy(ChangelogWrite write) {
    return write.firstOffset().orElse(end) < end;
  }

  /**
   * The tail after a write. Aborted writes add to the size too, because a restore must read past
   * them.
   */
  ChangelogTail after(ChangelogWrite write, boolean isCommitted) {
    long grown = bytes + write.bytes();
    if (!isCommitted) {
      return new ChangelogTail(topicId, start, end, grown, copy);
    }
    long first = write.firstOffset().orElse(end);
    long reached = first + write.records();
    if (!write.advancesCopy()) {
      return new ChangelogTail(topicId, start, reached, grown, copy);
    }
    var advanced =
        copy == null
            ? new Copy(first, bytes, write.nextKey())
            : new Copy(copy.start, copy.bytesBefore, write.nextKey());
    return advanced.nextKey == null
        ? new ChangelogTail(topicId, advanced.start, reached, grown - advanced.bytesBefore)
        : new ChangelogTail(topicId, start, reached, grown, advanced);
  }
}
