package io.hamstring.stage;

import io.hamstring.stage.StateSnapshot.Change;
import java.util.ArrayList;
import java.util.Collection;
import java.util.function.Predicate;

/**
 * The rows behind a {@link LookupTable}. Used by the worker, not by stage code. One thread writes,
 * and any number of threads read without locks. The store keeps the arrays that it receives.
 */
public final class LookupTableStore {

  private static final TreeOrder<Change> BY_KEY = TreeOrder.byBytes(Change::key);

  private final String name;

  /** Null while the table is not loaded. */
  private volatile ImmutableTree<Change> tree;

  private long rows;
  private long bytes;

  /** Creates a store that cannot be read before {@link #load}. */
  public LookupTableStore(String name) {
    this.name = name;
  }

  /** The memory of a row, counted like that of a state store entry; 0 for a tombstone. */
  public static long bytesOf(byte[] key, byte[] value) {
    return value == null ? 0 : (long) key.length + value.length + StateSnapshot.ENTRY_OVERHEAD;
  }

  public String name() {
    return name;
  }

  /** Replaces the content with rows that have distinct keys and non-null values. */
  public void load(Collection<Change> content) {
    var all = new ArrayList<>(content);
    rows = all.size();
    bytes = all.stream().mapToLong(row -> bytesOf(row.key(), row.value())).sum();
    tree = ImmutableTree.of(BY_KEY, all);
  }

  /** Drops all rows. The table cannot be read until the next {@link #load}. */
  public void unload() {
    tree = null;
    rows = 0;
    bytes = 0;
  }

  /**
   * Sets a row, or deletes it if the value is null.
   *
   * @return false, without any change, if the store would grow beyond {@code maxBytes}
   */
  public boolean put(byte[] key, byte[] value, long maxBytes) {
    var current = loaded();
    var row = new Change(key, value);
    var old = current.find(row);
    long growth = bytesOf(key, value) - (old == null ? 0 : bytesOf(key, old.value()));
    if (growth > 0 && bytes + growth > maxBytes) {
      return false;
    }
    if (value != null) {
      tree = current.with(row);
    } else if (old != null) {
      tree = current.without(old);
    }
    rows += (value == null ? 0 : 1) - (old == null ? 0 : 1);
    bytes += growth;
    return true;
  }

  /** The number of rows. For the writing thread only. */
  public long rows() {
    return rows;
  }

  /** The memory that the rows use. For the writing thread only. */
  public long bytes() {
    return bytes;
  }

  byte[] find(byte[] key) {
    var current = loaded();
    var row = key == null ? null : current.find(new Change(key, null));
    return row == null ? null : row.value();
  }

  void visitFrom(byte[] key, Predicate<Change> visitor) {
    loaded().visitFrom(new Change(key, null), visitor);
  }

  private ImmutableTree<Change> loaded() {
    var current = tree;
    if (current == null) {
      throw new IllegalStateException(
          "the lookup table %s is not loaded; keep the table in a field in init, and read it only while processing records"
              .formatted(name));
    }
    return current;
  }
}
