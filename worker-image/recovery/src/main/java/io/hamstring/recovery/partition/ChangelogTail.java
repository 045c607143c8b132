package io.hamstring.recovery.partition;

import io.hamstring.contract.offsets.CopyMark;
import io.hamstring.recovery.context.CopyLimits;
import io.hamstring.stage.StateSnapshot;
import java.util.Optional;

/**
 * The part of a changelog that a restore has to read. Compaction keeps the markers of transactions
 * for a day, so the owner shortens this part by writing all entries again.
 *
 * @param topicId empty if it is unknown; no copy is made then
 * @param start where the last complete copy begins, or 0
 * @param end an offset that the changelog is known to have reached
 * @param bytes the estimated size from {@code start} on, without compaction
 * @param copy the copy that is under way, or null
 */
public record ChangelogTail(String topicId, long start, long end, long bytes, Copy copy) {

  /** The marker of a transaction, and the header of its record batch. */
  public static final int TRANSACTION_BYTES = 78 + 61;

  /** What a record with both headers needs besides its key and value. */
  private static final int RECORD_BYTES = 32;

  private static final byte[] LOWEST_KEY = {};

  /**
   * No key below {@code nextKey} has its last record before {@code start}.
   *
   * @param bytesBefore the part of the tail's size that lies before {@code start}
   */
  record Copy(long start, long bytesBefore, byte[] nextKey) {}

  /** What a restore has read. */
  public ChangelogTail(String topicId, long start, long end, long bytes) {
    this(topicId, start, end, bytes, null);
  }

  /** About the size of this record in the changelog. */
  public static long bytesOf(StateSnapshot.Change change) {
    return RECORD_BYTES
        + change.key().length
        + (change.value() == null ? 0L : change.value().length);
  }

  Optional<CopyMark> mark() {
    return start > 0 ? Optional.of(new CopyMark(topicId, start)) : Optional.empty();
  }

  /** Where the next slice begins, if a copy of this store is due or under way. */
  Optional<byte[]> nextKeyToCopy(StateSnapshot store, CopyLimits limits) {
    if (copy != null) {
      return Optional.of(copy.nextKey);
    }
    boolean isDue = bytes >= limits.spareBytes() + limits.storeFactor() * store.totals().bytes();
    return isDue && !topicId.isEmpty() ? Optional.of(LOWEST_KEY) : Optional.empty();
  }

  /** Whether Kafka has used an offset again, because the changelog has lost its last records. */
  boolean isOverwrittenBy(ChangelogWrite write) {
    return write.firstOffset().orElse(end) < end;
  }

  /** A restore also has to pass the records of an aborted transaction. */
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
