package io.hamstring.recovery.partition;

import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Sends the records of one transaction to one changelog partition, and tracks what was sent. The
 * records are the state changes, optionally followed by a slice: one part of a full copy of the
 * store. Used by the producer thread, and by the loop thread after the transaction has ended.
 */
public final class ChangelogWrite {

  /**
   * A slice can copy this many bytes for each byte of state changes in the same transaction. The
   * copy must outpace the stage, which can keep adding keys that still have to be copied.
   */
  private static final int SLICE_PER_CHANGE = 2;

  private final ChangelogUpdate update;
  private final Consumer<StateSnapshot.Change> sender;
  private long records;
  private long bytes;
  private long sliceBytes;
  private boolean advancesCopy;
  private byte[] nextKey;
  private long firstOffset = TransactionAdmin.UNACKNOWLEDGED;

  public ChangelogWrite(ChangelogUpdate update, Consumer<OutputRecord> producer) {
    this.update = update;
    this.sender = update.asRecordsTo(producer);
  }

  public Partition input() {
    return update.input();
  }

  /** Sends one record for each key that differs. */
  public void sendChanges() {
    update.to().changesSince(update.from(), this::send);
  }

  /**
   * Sends the next slice of the store copy: the unchanged entries from {@code fromKey} on. Call
   * after {@link #sendChanges}. The entries come from the same snapshot as the changes, so a slice
   * never alters the changelog's content and uses no extra memory.
   *
   * @param extraBytes the bytes that can be sent in addition to twice the size of the changes
   * @return the unused part of {@code extraBytes}
   */
  public long sendSlice(byte[] fromKey, long extraBytes) {
    long limit = SLICE_PER_CHANGE * bytes + extraBytes;
    advancesCopy = limit > 0;
    update.to().visitUnchangedSince(update.from(), fromKey, entry -> sendWithin(limit, entry));
    return Math.max(0, Math.min(extraBytes, limit - sliceBytes));
  }

  private boolean sendWithin(long limit, StateSnapshot.Change entry) {
    if (sliceBytes >= limit) {
      nextKey = entry.key();
      return false;
    }
    sliceBytes += ChangelogTail.bytesOf(entry);
    send(entry);
    return true;
  }

  private void send(StateSnapshot.Change change) {
    records++;
    bytes += ChangelogTail.bytesOf(change);
    sender.accept(change);
  }

  /** Records this write's first offset from the result of {@link TransactionAdmin#written}. */
  public void acknowledged(Map<Partition, Long> firstOffsets) {
    firstOffset =
        firstOffsets.getOrDefault(new Partition(update.topic(), input().number()), firstOffset);
  }

  /** Whether any record of a slice was sent or attempted. */
  public boolean hasSlice() {
    return sliceBytes > 0;
  }

  /**
   * Whether this write advanced the store copy. This can be true although no slice record was sent,
   * if the store is empty or all remaining entries were sent as changes.
   */
  boolean advancesCopy() {
    return advancesCopy;
  }

  /** The key at which the next slice begins; null after the last slice. */
  byte[] nextKey() {
    return nextKey;
  }

  long records() {
    return records;
  }

  /** The estimated growth of the changelog, in bytes. */
  long bytes() {
    return records == 0 ? 0 : bytes + ChangelogTail.TRANSACTION_BYTES;
  }

  OptionalLong firstOffset() {
    return firstOffset < 0 ? OptionalLong.empty() : OptionalLong.of(firstOffset);
  }
}
