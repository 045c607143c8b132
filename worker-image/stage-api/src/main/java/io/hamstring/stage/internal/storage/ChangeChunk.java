package io.hamstring.stage.internal.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;

/**
 * Collects changes in their order of arrival, so that they can be sorted and {@linkplain
 * ImmutableTree#merged merged} into a tree. That is several times faster than applying each change
 * to a random leaf.
 */
public final class ChangeChunk {

  /** The objects of a collected change, and its share of the arrays that sorting requires. */
  private static final int CHANGE_BYTES = 64;

  private static final long MIN_BYTES = 256 << 10;

  /**
   * The number of changes per merge. A merge copies the affected leaves while the original tree
   * still exists, so merging everything at once could double the memory.
   */
  private static final int SLICE = 1024;

  private List<StateEntry> changes = new ArrayList<>();
  private long memory;

  /** The memory that the change takes in a chunk, which is more than it takes in a tree. */
  static long memoryOf(StateEntry change) {
    return change.memory() + CHANGE_BYTES;
  }

  public void add(StateEntry change) {
    changes.add(change);
    memory += memoryOf(change);
  }

  public long memory() {
    return memory;
  }

  /**
   * Whether the chunk should be merged now. It grows with the tree, so that a load copies each
   * entry only a few times.
   */
  public boolean isDue(long treeMemory) {
    return memory >= Math.max(MIN_BYTES, treeMemory);
  }

  /** Empties the chunk, and passes on the last change of each key in sorted slices. */
  public void drain(Consumer<List<StateEntry>> slices) {
    drain((_, change) -> change, slices);
  }

  /**
   * Empties the chunk, and passes on one entry for each key in sorted slices.
   *
   * @param fold combines a change with the result of the key's earlier changes, or with null
   */
  void drain(BinaryOperator<StateEntry> fold, Consumer<List<StateEntry>> slices) {
    var sorted = changes;
    changes = new ArrayList<>();
    memory = 0;
    RankSort.sort(sorted);
    var slice = new ArrayList<StateEntry>();
    StateEntry folded = null;
    for (int i = 0; i < sorted.size(); i++) {
      var change = sorted.set(i, null);
      folded = fold.apply(folded, change);
      boolean isLast = i + 1 == sorted.size();
      if (isLast || change.compareKey(sorted.get(i + 1)) != 0) {
        slice.add(folded);
        folded = null;
      }
      if (isLast || slice.size() == SLICE) {
        slices.accept(slice);
        slice.clear();
      }
    }
  }
}
