package io.hamstring.stage.internal.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The rows behind a {@code LookupTable}. One thread writes, and any number of threads read without
 * locks.
 *
 * <p>Within a partition, a key's later record wins. Across partitions, the later timestamp wins,
 * and then the higher partition. Tombstones take part in that ranking only during the load.
 */
public final class LookupTableStore {

  /** The share of the free memory that unmerged rows can take while other tables load too. */
  private static final int CHUNK_DIVISOR = 4;

  /** The number of tombstones that are removed from the tree at once. */
  private static final int PURGED_SLICE = 1024;

  private final String name;
  private final ChangeChunk chunk = new ChangeChunk();

  /** What readers see; null while the table is not loaded. */
  private volatile ImmutableTree published;

  /** Replaced after each change that readers can see, so that its rows are already visible. */
  private volatile ChangedKeys changes = new ChangedKeys(0);

  private volatile boolean logsKeys;

  private ImmutableTree tree = ImmutableTree.EMPTY;
  private OutrankedRows outranked = OutrankedRows.NONE;

  /** Whether the tree contains tombstones. False after the load, or if they did not fit. */
  private boolean keepsDeletions = true;

  private long deletions;
  private long rows;
  private long bytes;

  /** Creates an empty store that cannot be read before {@link #finishLoad}. */
  public LookupTableStore(String name) {
    this.name = name;
  }

  public String name() {
    return name;
  }

  /** Makes the table readable. Each later change is visible immediately. */
  public void finishLoad() {
    forgetDeletions();
    publish(null);
  }

  /** Publishes the tree after a change of one row, or with null after a load. */
  private void publish(StateEntry row) {
    var log = changes;
    published = tree;
    changes = logsKeys && row != null ? log.with(row.key()) : new ChangedKeys(log.version() + 1);
  }

  /** Makes {@link #changesOf} include the keys of all later changes. */
  public static void logKeysOf(TableView table) {
    table.store.logsKeys = true;
  }

  /** The table's current version, and the changes that have led to it. */
  public static ChangedKeys changesOf(TableView table) {
    return table.store.changes;
  }

  public boolean isLoaded() {
    return published != null;
  }

  /** Drops all rows. The table cannot be read until the next {@link #finishLoad}. */
  public void unload() {
    published = null;
    chunk.drain(_ -> {});
    tree = ImmutableTree.EMPTY;
    outranked = OutrankedRows.NONE;
    keepsDeletions = true;
    deletions = 0;
    rows = 0;
    bytes = 0;
  }

  /** Applies a record of partition 0 that has no timestamp. */
  public boolean put(byte[] key, byte[] value, long maxBytes) {
    return put(key, value, 0, 0, maxBytes);
  }

  /**
   * Applies the next record of a partition.
   *
   * @param value null for a tombstone
   * @return false, without any change, if the store would grow beyond {@code maxBytes}
   */
  public boolean put(byte[] key, byte[] value, int partition, long timestamp, long maxBytes) {
    var row = StampedRows.of(key, value, partition, timestamp);
    if (chunk.isDue(bytes) || !fitsInChunk(row, maxBytes)) {
      mergeChunk();
    }
    if (!isLoaded() && fitsInChunk(row, maxBytes)) {
      chunk.add(row);
      return true;
    }
    if (putIntoTree(row, maxBytes)) {
      return true;
    }
    forgetDeletions();
    return putIntoTree(row, maxBytes);
  }

  private boolean putIntoTree(StateEntry row, long maxBytes) {
    var old = tree.find(row.key());
    var ranking = outranked.rank(old, row);
    var entry = entryFor(ranking.winner());
    long growth = memoryOf(entry) - memoryOf(old) + ranking.outranked().bytes() - outranked.bytes();
    if (growth > 0 && bytes() + growth > maxBytes) {
      return false;
    }
    count(old, -1);
    count(entry, 1);
    outranked = ranking.outranked();
    tree = tree.with(entry);
    if (isLoaded()) {
      publish(row);
    }
    return true;
  }

  /** The change of the tree that makes a record the winner of its key. */
  private StateEntry entryFor(StateEntry winner) {
    return keepsDeletions || !StampedRows.isDeletion(winner)
        ? winner
        : StateEntry.tombstone(winner.key());
  }

  private boolean fitsInChunk(StateEntry row, long maxBytes) {
    long free = maxBytes - bytes - outranked.bytes();
    return chunk.memory() + ChangeChunk.memoryOf(row) <= free / CHUNK_DIVISOR;
  }

  private void mergeChunk() {
    chunk.drain(
        (earlier, change) -> {
          var current = earlier == null ? tree.find(change.key()) : earlier;
          var ranking =
              outranked.rank(current == null || current.isTombstone() ? null : current, change);
          outranked = ranking.outranked();
          return entryFor(ranking.winner());
        },
        this::merge);
  }

  private void merge(List<StateEntry> slice) {
    tree = tree.merged(slice, replaced -> count(replaced, -1));
    slice.forEach(entry -> count(entry, 1));
  }

  private void forgetDeletions() {
    mergeChunk();
    keepsDeletions = false;
    var from = Keys.LOWEST;
    while (deletions > 0) {
      var slice = new ArrayList<StateEntry>();
      tree.visitFrom(
          from,
          entry -> {
            if (StampedRows.isDeletion(entry)) {
              slice.add(entryFor(entry));
            }
            return slice.size() < PURGED_SLICE;
          });
      from = slice.getLast().key();
      merge(slice);
    }
  }

  private static long memoryOf(StateEntry entry) {
    return entry == null || entry.isTombstone() ? 0 : entry.memory();
  }

  private void count(StateEntry entry, int sign) {
    if (entry == null || entry.isTombstone()) {
      return;
    }
    bytes += sign * entry.memory();
    if (StampedRows.isDeletion(entry)) {
      deletions += sign;
    } else {
      rows += sign;
    }
  }

  /** The number of keys that were found in several partitions. For the writing thread only. */
  public long keysInSeveralPartitions() {
    return outranked.keys();
  }

  /** The number of rows, which lags behind during a load. For the writing thread only. */
  public long rows() {
    return rows;
  }

  /** The memory that the rows use. For the writing thread only. */
  public long bytes() {
    return bytes + outranked.bytes() + chunk.memory();
  }

  /** A copy of the value, or null. */
  public byte[] find(byte[] key) {
    var current = loaded();
    var row = key == null ? null : current.find(key);
    return row == null ? null : StampedRows.valueOf(row);
  }

  public void visitFrom(byte[] key, Predicate<StateEntry> visitor) {
    loaded().visitFrom(key, visitor);
  }

  private ImmutableTree loaded() {
    var current = published;
    if (current == null) {
      throw new IllegalStateException(
          "the lookup table %s is not loaded; keep the table in a field in init, and read it only while processing records"
              .formatted(name));
    }
    return current;
  }
}
