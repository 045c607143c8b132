package io.hamstring.recovery.state;

import io.hamstring.stage.StateSnapshot.Change;
import java.util.AbstractCollection;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The latest change per key, in insertion order. Unlike a {@code LinkedHashMap}, this
 * open-addressing table allocates no objects per key, which keeps a restore within the memory that
 * it accounts for and reduces garbage collection.
 */
public final class ChangeTable {

  private static final int MIN_CAPACITY = 16;
  private static final int FREE = -1;
  private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

  /**
   * The hash seed. Keys come from input records, so the set of colliding keys must differ per
   * topic.
   */
  private final long seed;

  /** Filled up to {@link #end}; a removed change leaves a null until the next rebuild. */
  private Change[] changes;

  private int[] hashes;

  /** Indexes into {@link #changes}, with linear probing. At least half of the slots are free. */
  private int[] slots;

  private int end;
  private int size;

  public ChangeTable(long seed) {
    this.seed = seed;
    rebuild();
  }

  /** Stores a change, or removes the key of a tombstone. Returns the previous change, or null. */
  public Change apply(Change change) {
    int hash = hash(change.key());
    int slot = slotFor(change.key(), hash);
    var previous = slots[slot] == FREE ? null : changes[slots[slot]];
    if (previous != null) {
      changes[slots[slot]] = change.value() == null ? null : change;
      size -= change.value() == null ? 1 : 0;
    } else if (change.value() != null) {
      append(slot, change, hash);
      size++;
    }
    if (end == changes.length || changes.length > MIN_CAPACITY + 3L * size) {
      rebuild();
    }
    return previous;
  }

  void removeIf(Predicate<Change> filter, Consumer<Change> removed) {
    for (int i = 0; i < end; i++) {
      if (changes[i] != null && filter.test(changes[i])) {
        removed.accept(changes[i]);
        changes[i] = null;
        size--;
      }
    }
    rebuild();
  }

  /**
   * Empties the table and returns its changes. The result can be iterated only once: it releases
   * each change as it goes, so that the changes and the store built from them are not both in
   * memory.
   */
  public Collection<Change> drain() {
    var drained = new Drained(changes, size);
    end = 0;
    size = 0;
    rebuild();
    return drained;
  }

  /** The slot that contains the key, or else the slot in which to insert it. */
  private int slotFor(byte[] key, int hash) {
    int reusable = FREE;
    int slot = firstSlot(hash);
    for (; slots[slot] != FREE; slot = nextSlot(slot)) {
      int index = slots[slot];
      if (hashes[index] == hash) {
        if (changes[index] == null) {
          reusable = slot;
        } else if (Arrays.equals(changes[index].key(), key)) {
          return slot;
        }
      }
    }
    return reusable == FREE ? slot : reusable;
  }

  private int firstSlot(int hash) {
    return (int) (Integer.toUnsignedLong(hash) * slots.length >>> Integer.SIZE);
  }

  private int nextSlot(int slot) {
    return slot + 1 == slots.length ? 0 : slot + 1;
  }

  private void append(int slot, Change change, int hash) {
    slots[slot] = end;
    hashes[end] = hash;
    changes[end++] = change;
  }

  /** Closes the gaps, and resizes the table to twice the number of keys. */
  private void rebuild() {
    var oldChanges = changes;
    var oldHashes = hashes;
    int oldEnd = end;
    changes = new Change[Math.max(MIN_CAPACITY, 2 * size)];
    hashes = new int[changes.length];
    slots = new int[2 * changes.length];
    Arrays.fill(slots, FREE);
    end = 0;
    for (int i = 0; i < oldEnd; i++) {
      if (oldChanges[i] != null) {
        int slot = firstSlot(oldHashes[i]);
        while (slots[slot] != FREE) {
          slot = nextSlot(slot);
        }
        append(slot, oldChanges[i], oldHashes[i]);
      }
    }
  }

  private int hash(byte[] key) {
    long hash = seed;
    for (byte next : key) {
      hash = Long.rotateLeft((hash ^ next) * MULTIPLIER, Integer.SIZE);
    }
    return (int) (hash * MULTIPLIER >>> Integer.SIZE);
  }

  private static final class Drained extends AbstractCollection<Change> {

    private Change[] changes;
    private int remaining;
    private int position;

    Drained(Change[] changes, int size) {
      this.changes = changes;
      this.remaining = size;
    }

    @Override
    public int size() {
      return remaining;
    }

    @Override
    public Iterator<Change> iterator() {
      return Stream.generate(this::take).limit(remaining).iterator();
    }

    private Change take() {
      while (changes[position] == null) {
        position++;
      }
      var change = changes[position];
      changes[position] = null;
      if (--remaining == 0) {
        changes = null;
      }
      return change;
    }
  }
}
