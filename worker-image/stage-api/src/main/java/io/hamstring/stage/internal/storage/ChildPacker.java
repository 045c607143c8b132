package io.hamstring.stage.internal.storage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * Builds the children of a {@link TreeNode} from parts that arrive in key order. The parts of a
 * leaf are entries, and the parts of a node are its children. Consecutive parts are distributed
 * evenly over as many new children as they require.
 *
 * <p>All children pass through {@link #append}, which joins neighbours that are too small. The
 * overhead of arrays and nodes therefore stays near the share that {@link StateEntry#memory}
 * charges for it, whatever the order of writes.
 */
final class ChildPacker {

  private final int height;
  private final List<Object> children = new ArrayList<>();
  private final List<StateEntry> entries = new ArrayList<>();
  private long entryBytes;

  /** The parts of the next nodes, or null if there are none. */
  private ChildPacker grandchildren;

  /** Creates a packer for the children of a node at this height. */
  ChildPacker(int height) {
    this.height = height;
  }

  /** Adds complete children. */
  ChildPacker keepAll(List<?> complete) {
    complete.forEach(this::keep);
    return this;
  }

  void keep(Object child) {
    packParts();
    append(child);
  }

  ChildPacker addGrandchildren(List<?> parts) {
    if (grandchildren == null) {
      grandchildren = new ChildPacker(height - 1);
    }
    grandchildren.keepAll(parts);
    return this;
  }

  ChildPacker addEntries(byte[] leaf, int from, int to) {
    for (int i = from; i < to; i++) {
      add(Leaf.entry(leaf, i));
    }
    return this;
  }

  /**
   * Adds the entries of a leaf with changes applied.
   *
   * @param changes sorted changes with distinct keys
   * @param replaced receives each entry that a change overwrites or deletes
   */
  ChildPacker addMerged(byte[] leaf, List<StateEntry> changes, Consumer<StateEntry> replaced) {
    int next = 0;
    for (var change : changes) {
      for (; next < Leaf.count(leaf); next++) {
        var old = Leaf.entry(leaf, next);
        int order = old.compareKey(change);
        if (order > 0) {
          break;
        }
        if (order == 0) {
          replaced.accept(old);
        } else {
          add(old);
        }
      }
      if (!change.isTombstone()) {
        add(change);
      }
    }
    return addEntries(leaf, next, Leaf.count(leaf));
  }

  private void add(StateEntry entry) {
    entries.add(entry);
    entryBytes += Leaf.sizeOf(entry);
  }

  List<Object> build() {
    packParts();
    return Collections.unmodifiableList(children);
  }

  private void packParts() {
    if (!entries.isEmpty()) {
      Leaf.pack(entries, entryBytes).forEach(this::append);
      entries.clear();
      entryBytes = 0;
    }
    if (grandchildren != null) {
      var parts = grandchildren.build();
      grandchildren = null;
      long count = parts.size();
      long nodes = Math.ceilDiv(count, TreeNode.MAX_CHILDREN);
      for (int i = 0; i < nodes; i++) {
        var own = parts.subList((int) (count * i / nodes), (int) (count * (i + 1) / nodes));
        append(TreeNode.of(height - 1, own));
      }
    }
  }

  private void append(Object child) {
    var last = children.isEmpty() ? null : children.getLast();
    if (last instanceof byte[] left
        && child instanceof byte[] right
        && Leaf.mustJoin(left, right)) {
      children.removeLast();
      append(Leaf.joined(left, right));
    } else if (last instanceof TreeNode left
        && child instanceof TreeNode right
        && Math.min(left.size(), right.size()) < TreeNode.MIN_CHILDREN) {
      children.removeLast();
      addGrandchildren(left.children()).addGrandchildren(right.children()).packParts();
    } else {
      children.add(child);
    }
  }
}
