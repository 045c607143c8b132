package io.hamstring.stage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * The content of a partition's {@link StateStore} between two batches. It never changes, so a
 * worker undoes a batch by continuing with an earlier snapshot. Stages need it only in tests.
 */
public final class StateSnapshot {

  /** The bytes that an entry needs in memory besides its key and value. */
  public static final int ENTRY_OVERHEAD = 128;

  public static final StateSnapshot EMPTY = fromChangelog(List.of());

  private final ImmutableTree<StateEntry> byKey;
  private final ImmutableTree<StateEntry> byExpiry;
  private final Totals totals;
  private final long maxBytes;
  private final long lateEvents;

  /**
   * Sums over a store.
   *
   * @param entries number of the stage's keys
   * @param bytes memory that the store needs
   * @param checksum the same for stores with the same content
   * @param changedBytes size of all entries that were added or removed since the store was restored
   * @param evictions number of keys that the stage has evicted since then
   */
  public record Totals(int entries, long bytes, long checksum, long changedBytes, long evictions) {

    private Totals plus(StateEntry entry, int sign) {
      return new Totals(
          entries + (entry.isOfStage() ? sign : 0),
          bytes + sign * entry.bytes(),
          checksum + sign * entry.checksum(),
          changedBytes + entry.bytes(),
          evictions);
    }

    private Totals plusEviction() {
      return new Totals(entries, bytes, checksum, changedBytes, evictions + 1);
    }
  }

  /**
   * A record of the changelog topic. Its arrays must not be changed.
   *
   * @param value null if the key was deleted
   */
  public record Change(byte[] key, byte[] value) {}

  private StateSnapshot(
      ImmutableTree<StateEntry> byKey,
      ImmutableTree<StateEntry> byExpiry,
      Totals totals,
      long maxBytes,
      long lateEvents) {
    this.lateEvents = lateEvents;
    this.byKey = byKey;
    this.byExpiry = byExpiry;
    this.totals = totals;
    this.maxBytes = maxBytes;
  }

  /** Restores a snapshot from the last change of each key that was not deleted. */
  public static StateSnapshot fromChangelog(Collection<Change> changes) {
    var entries = new ArrayList<StateEntry>(changes.size());
    var totals = new Totals(0, 0, 0, 0, 0);
    for (var change : changes) {
      var entry = new StateEntry(change.key(), change.value());
      entries.add(entry);
      totals = totals.plus(entry, 1);
    }
    return new StateSnapshot(
        ImmutableTree.of(StateEntry.BY_KEY, entries),
        ImmutableTree.of(
            StateEntry.BY_EXPIRY, entries.stream().filter(StateEntry::expires).toList()),
        totals,
        Long.MAX_VALUE,
        0);
  }

  /** Reports the records that turn a changelog with the content {@code earlier} into this one. */
  public void changesSince(StateSnapshot earlier, Consumer<Change> changes) {
    byKey.changesSince(
        earlier.byKey,
        written -> changes.accept(new Change(written.key(), written.value())),
        removed -> changes.accept(new Change(removed.key(), null)));
  }

  /**
   * This content with about {@code bytes} of the changes that lead to {@code target}, or the target
   * itself if that needs no more.
   */
  public StateSnapshot towards(StateSnapshot target, long bytes) {
    var changes = new ArrayList<StateEntry>();
    target.byKey.changesSince(
        byKey, changes::add, removed -> changes.add(StateEntry.probe(removed.key())));
    var step = this;
    for (var change : changes) {
      if (step.totals.changedBytes - totals.changedBytes >= bytes) {
        return step;
      }
      step = step.without(change.key());
      step = change.value() == null ? step : step.with(change);
    }
    return target;
  }

  /** A store that starts with this content. Writing to it does not change this snapshot. */
  public StateStore open() {
    return new StateStore(this);
  }

  public Totals totals() {
    return totals;
  }

  /** The number of late events that the stage has counted since the store was restored. */
  public long lateEvents() {
    return lateEvents;
  }

  /** The same content, whose store may grow to {@code bytes}. */
  public StateSnapshot limitedTo(long bytes) {
    return new StateSnapshot(byKey, byExpiry, totals, bytes, lateEvents);
  }

  boolean exceedsLimit() {
    return totals.bytes > maxBytes;
  }

  ImmutableTree<StateEntry> byKey() {
    return byKey;
  }

  ImmutableTree<StateEntry> byExpiry() {
    return byExpiry;
  }

  StateEntry find(byte[] key) {
    return byKey.find(StateEntry.probe(key));
  }

  StateSnapshot with(StateEntry written) {
    var old = byKey.find(written);
    if (old != null && Arrays.equals(old.value(), written.value())) {
      return this;
    }
    // The garbage collector would have to move a new array for the same key.
    var entry = old == null ? written : new StateEntry(old.key(), written.value());
    var expiring = old != null && old.expires() ? byExpiry.without(old) : byExpiry;
    var rest = old == null ? totals : totals.plus(old, -1);
    return new StateSnapshot(
        byKey.with(entry),
        entry.expires() ? expiring.with(entry) : expiring,
        rest.plus(entry, 1),
        maxBytes,
        lateEvents);
  }

  StateSnapshot without(byte[] key) {
    var old = find(key);
    if (old == null) {
      return this;
    }
    return new StateSnapshot(
        byKey.without(old),
        old.expires() ? byExpiry.without(old) : byExpiry,
        totals.plus(old, -1),
        maxBytes,
        lateEvents);
  }

  StateSnapshot withLate(int events) {
    return new StateSnapshot(byKey, byExpiry, totals, maxBytes, lateEvents + events);
  }

  StateSnapshot withEviction() {
    return new StateSnapshot(byKey, byExpiry, totals.plusEviction(), maxBytes, lateEvents);
  }
}
