package io.hamstring.stage;

import io.hamstring.stage.internal.DueQueue;
import io.hamstring.stage.internal.RestorableState;
import io.hamstring.stage.internal.StageCall;
import io.hamstring.stage.internal.StateLoader;
import io.hamstring.stage.internal.storage.ImmutableTree;
import io.hamstring.stage.internal.storage.Leaf;
import io.hamstring.stage.internal.storage.PendingTombstones;
import io.hamstring.stage.internal.storage.StateEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * An immutable snapshot of a partition's {@link StateStore} between two batches. A worker rolls
 * back a batch by resuming from an earlier snapshot. Stage code uses this class only in tests.
 */
public final class StateSnapshot extends RestorableState {

  /** The maximum overhead per changelog record in bytes, excluding the stage's key and value. */
  private static final int RECORD_OVERHEAD = 128;

  public static final StateSnapshot EMPTY =
      new StateSnapshot(
          ImmutableTree.EMPTY,
          new Totals(0, 0, 0, 0, 0, 0, 0, 0),
          new Limits(Long.MAX_VALUE, Integer.MAX_VALUE, DueQueue.NO_TIME),
          StateExpiry.restored(null),
          0,
          null);

  private final ImmutableTree tree;
  private final Totals totals;
  private final Limits limits;
  private final StateExpiry expiry;
  private final long lateEvents;

  /**
   * The keys dropped by {@link #packExpired}, or null. {@link #totals} still counts their entries.
   */
  private final PendingTombstones pending;

  /** What the worker sets for each call. */
  private record Limits(long storeBytes, int recordBytes, long clock) {}

  /**
   * Aggregate statistics for a store.
   *
   * @param entries the number of keys written by the stage, of its timers, and of records that a
   *     sort has buffered
   * @param timers the number of pending timers
   * @param bytes the size of the entries in the unit of {@link StateStore#bytes}
   * @param memory the heap that the store uses
   * @param checksum a checksum that is equal for stores with the same content
   * @param changedBytes the total size of entries added or removed since the store was restored, in
   *     the unit of {@code bytes}
   * @param writes the number of single changes since the store was restored
   * @param evictions the number of keys evicted by the stage since the store was restored
   */
  public record Totals(
      int entries,
      int timers,
      long bytes,
      long memory,
      long checksum,
      long changedBytes,
      long writes,
      long evictions) {

    /** Replaces one entry by another. Each of them can be null or a tombstone. */
    Totals replacing(StateEntry before, StateEntry after) {
      return plus(before, -1).plus(after, 1);
    }

    private Totals plus(StateEntry entry, int sign) {
      if (entry == null || entry.isTombstone()) {
        return this;
      }
      long size = entry.bytes();
      return new Totals(
          entries + (entry.isOfStage() ? sign : 0),
          timers + (entry.isTimer() ? sign : 0),
          bytes + sign * size,
          memory + sign * entry.memory(),
          checksum + sign * entry.checksum(),
          changedBytes + size,
          writes,
          evictions);
    }

    private Totals minus(PendingTombstones part) {
      return new Totals(
          entries - part.count(),
          timers,
          bytes,
          memory - part.keys().length,
          checksum - part.checksum(),
          changedBytes,
          writes,
          evictions);
    }

    private Totals withSize(long otherBytes, long otherMemory) {
      return new Totals(
          entries, timers, otherBytes, otherMemory, checksum, changedBytes, writes, evictions);
    }

    private Totals counting(int moreWrites, int moreEvictions) {
      return new Totals(
          entries,
          timers,
          bytes,
          memory,
          checksum,
          changedBytes,
          writes + moreWrites,
          evictions + moreEvictions);
    }
  }

  /**
   * A changelog record. Its arrays must not be modified.
   *
   * @param value the new value, or null if the key was deleted
   * @param writtenAt for an expiring value, the timestamp of the input record that wrote it, or -1
   *     if unknown
   */
  public record Change(byte[] key, byte[] value, long writtenAt) {

    public Change(byte[] key, byte[] value) {
      this(key, value, -1);
    }

    private static Change of(StateEntry entry) {
      var written = entry.written();
      return new Change(entry.key(), entry.changelogValue(), written == null ? -1 : written.at());
    }
  }

  private StateSnapshot(
      ImmutableTree tree,
      Totals totals,
      Limits limits,
      StateExpiry expiry,
      long lateEvents,
      PendingTombstones pending) {
    this.tree = tree;
    this.totals = totals;
    this.limits = limits;
    this.expiry = expiry;
    this.lateEvents = lateEvents;
    this.pending = pending;
  }

  /** Restores a snapshot from changelog records, given in their order. */
  public static StateSnapshot fromChangelog(Collection<Change> changes) {
    var loader = new StateLoader();
    changes.forEach(loader::add);
    return loader.snapshot();
  }

  /**
   * @hidden used by the worker
   */
  @Override
  protected StateSnapshot merged(List<StateEntry> changes) {
    var merged = changed(changes, 0);
    // Packing has advanced the times beyond those that the changelog contains.
    return hasPackedEntries()
        ? merged
        : merged.with(StateExpiry.restored(merged.find(StateExpiry.TIMES_KEY)));
  }

  /**
   * @hidden used by the worker
   */
  @Override
  protected StateSnapshot changed(List<StateEntry> changes, int leaves) {
    var replaced = new ArrayList<StateEntry>();
    var merged = tree.merged(changes, replaced::add);
    var sum = totals;
    for (var entry : replaced) {
      sum = sum.plus(entry, -1);
    }
    for (var entry : changes) {
      sum = sum.plus(entry, 1);
    }
    return with(merged, sum.counting(leaves, 0));
  }

  /**
   * @hidden used by the worker
   */
  @Override
  protected StateSnapshot packExpired(long bytes) {
    var expired = expiry.oldestExpired(this, bytes);
    if (expired.isEmpty()) {
      return this;
    }
    var rest = this;
    long packedBytes = 0;
    for (var entry : expired) {
      rest = rest.without(entry.key());
      packedBytes += PendingTombstones.bytesOf(entry);
    }
    return new StateSnapshot(
        rest.tree,
        totals.withSize(rest.totals.bytes, rest.totals.memory + packedBytes),
        limits,
        expiry.afterRemoving(expired),
        lateEvents,
        PendingTombstones.of(expired, pending));
  }

  /**
   * Whether {@link #packExpired} has dropped entries whose tombstones still have to be written to
   * the changelog.
   */
  public boolean hasPackedEntries() {
    return pending != null;
  }

  /**
   * Returns the snapshot as it will be once the tombstones are written for all entries that {@link
   * #packExpired} dropped. A stage can use only a snapshot with no such tombstones pending.
   */
  public StateSnapshot withoutPackedEntries() {
    var rest = this;
    while (rest.hasPackedEntries()) {
      rest = rest.withoutFirstPackedPart();
    }
    return rest;
  }

  private StateSnapshot withoutFirstPackedPart() {
    return expiry.storeIn(
        new StateSnapshot(tree, totals.minus(pending), limits, expiry, lateEvents, pending.rest()));
  }

  /** Reports the changelog records that transform {@code earlier} into this snapshot. */
  public void changesSince(StateSnapshot earlier, Consumer<Change> changes) {
    for (var part = earlier.pending; part != null && part != pending; part = part.rest()) {
      part.forEachKey(key -> changes.accept(new Change(key, null)));
    }
    tree.visitChangesSince(
        earlier.tree,
        (before, after) -> {
          changes.accept(after == null ? new Change(before.key(), null) : Change.of(after));
          return true;
        });
  }

  /**
   * Visits the records that {@link #changesSince} omits, including expired and internal entries, in
   * key order until the visitor returns false.
   *
   * @param fromKey the lowest changelog key to visit
   */
  public void visitUnchangedSince(
      StateSnapshot earlier, byte[] fromKey, Predicate<Change> visitor) {
    tree.visitFrom(
        fromKey, entry -> !earlier.tree.contains(entry) || visitor.test(Change.of(entry)));
  }

  /**
   * Moves this snapshot one step towards {@code target}. Returns a copy with approximately {@code
   * bytes} of the differences applied, or {@code target} itself if all remaining differences fit.
   */
  public StateSnapshot towards(StateSnapshot target, long bytes) {
    if (hasPackedEntries() && pending.rest() != null) {
      return withoutFirstPackedPart();
    }
    if (hasPackedEntries()) {
      return withoutFirstPackedPart().towards(target, bytes);
    }
    return new CatchUpStep(this, bytes).towards(target);
  }

  /** Opens a store initialized from this snapshot. Writes do not affect the snapshot. */
  public StateStore open() {
    return new StateStore(this, StageCall.NONE);
  }

  /** Opens the store for the stage call that is running on this thread. */
  StateStore openForCall() {
    return new StateStore(this, StageCall.current());
  }

  public Totals totals() {
    return totals;
  }

  /**
   * The memory that the store requires after removing the entries that have expired according to
   * the timestamps of recent records. Each call reads all leaves that contain an expired entry.
   */
  public long unexpiredMemory() {
    return totals.memory - expiry.expiredMemory(this);
  }

  /**
   * The approximate memory that {@code earlier} keeps in use besides this snapshot. Each write
   * replaces a leaf and its parent, which together are about as large as a full leaf.
   */
  public long memoryRetainedBy(StateSnapshot earlier) {
    return Math.min(
        (totals.writes - earlier.totals.writes) * Leaf.MAX_BYTES, earlier.totals.memory);
  }

  /** The number of late events that the stage has counted since the store was restored. */
  public long lateEvents() {
    return lateEvents;
  }

  /**
   * The number of records since the last restore whose timestamp was before the expiry time of an
   * already removed entry. Such a record may have missed that entry.
   */
  public long tooLateRecords() {
    return expiry.tooLateRecords();
  }

  /** Whether any entry has a time to live. */
  public boolean hasExpiringEntries() {
    return tree.hasExpiringEntries();
  }

  /** Returns a copy whose store is limited to {@code bytes} of memory. */
  public StateSnapshot limitedTo(long bytes) {
    return with(new Limits(bytes, limits.recordBytes, limits.clock));
  }

  /**
   * Returns a copy whose limit is at least its current memory. Setting a timer again removes an
   * entry and adds another, which must succeed in a store that already exceeds its limit.
   */
  public StateSnapshot withRoomForItsSize() {
    return excess() > 0 ? limitedTo(totals.memory) : this;
  }

  /** Returns a copy whose changelog records are limited to {@code bytes}. */
  public StateSnapshot withRecordLimit(int bytes) {
    return with(new Limits(limits.storeBytes, bytes, limits.clock));
  }

  /** Returns a copy at the given time on the worker's monotonic clock. */
  public StateSnapshot at(long nanos) {
    return with(expiry.with(expiry.clock().at(nanos)));
  }

  /**
   * Returns a copy with approximately {@code bytes} of expired entries removed, or this snapshot if
   * no entries have expired.
   *
   * @param isUrgent whether a partition is blocked waiting for memory, in which case the timestamps
   *     of the last five records are enough to establish that an entry has expired
   */
  public StateSnapshot withoutExpired(long bytes, boolean isUrgent) {
    return isUrgent ? expiry.freeForRecord(this, bytes, -1) : expiry.free(this, bytes);
  }

  /** The number of bytes over the limit; zero or negative if the store fits. */
  long excess() {
    return totals.memory - limits.storeBytes;
  }

  /**
   * @hidden used by the worker
   */
  @Override
  protected void requireFits(long bytes) {
    int limit = limits.recordBytes - RECORD_OVERHEAD;
    if (bytes > limit) {
      throw new StateValueTooLargeException(bytes, limit);
    }
  }

  /**
   * @hidden used by the worker
   */
  @Override
  protected void requireRoom() {
    if (excess() > 0) {
      throw new StateLimitException();
    }
  }

  /**
   * @hidden used by the worker
   */
  @Override
  protected long clock() {
    return limits.clock;
  }

  /**
   * @hidden used by the worker
   */
  @Override
  protected StateSnapshot withClock(long time) {
    return with(new Limits(limits.storeBytes, limits.recordBytes, time));
  }

  StateExpiry expiry() {
    return expiry;
  }

  /**
   * @hidden used by the worker
   */
  @Override
  protected ImmutableTree tree() {
    return tree;
  }

  StateEntry find(byte[] key) {
    return tree.find(key);
  }

  StateSnapshot with(StateEntry written) {
    var old = find(written.key());
    return old != null && old.hasSameValue(written) ? this : replacing(old, written);
  }

  StateSnapshot without(byte[] key) {
    var old = find(key);
    return old == null ? this : replacing(old, StateEntry.tombstone(key));
  }

  private StateSnapshot replacing(StateEntry old, StateEntry change) {
    return with(tree.with(change), totals.replacing(old, change).counting(1, 0));
  }

  StateSnapshot with(ImmutableTree otherTree, Totals otherTotals) {
    return new StateSnapshot(otherTree, otherTotals, limits, expiry, lateEvents, pending);
  }

  StateSnapshot with(StateExpiry other) {
    return new StateSnapshot(tree, totals, limits, other, lateEvents, pending);
  }

  private StateSnapshot with(Limits other) {
    return new StateSnapshot(tree, totals, other, expiry, lateEvents, pending);
  }

  /**
   * @hidden used by the worker
   */
  @Override
  protected StateSnapshot withLate(int events) {
    return new StateSnapshot(tree, totals, limits, expiry, lateEvents + events, pending);
  }

  StateSnapshot withEviction() {
    return with(tree, totals.counting(0, 1));
  }
}
