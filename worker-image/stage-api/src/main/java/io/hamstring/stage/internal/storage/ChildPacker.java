package io.hamstring.stage.internal.storage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * Builds the children of a {@link TreeNode} from parts that arrive in key order. The parts of a
 * leaf are entries, and the parts of a node are its children. Consecutive parts are distributed
 * evenly over as many new children as they require.
 */
final class ChildPacker {

  private final int height;
  private final List<Object> children = new ArrayList<>();
  private final List<Object> grandchildren = new ArrayList<>();
  private final List<StateEntry> entries = new ArrayList<>();
  private long entryBytes;

  /** Creates a packer for the children of a node at this height. */
  ChildPacker(int height) {
    this.height = height;
  }

  /** Adds an unchanged child. It absorbs preceding parts that are too few for a child. */
  ChildPacker keep(Object child) {
    if (isUnderfilled()) {
      return addPartsOf(child);
    }
    packParts();
    children.add(child);
    return this;
  }

  /** Whether there are unpacked parts, but too few for a child of their own. */
  boolean isUnderfilled() {
    return height == 1
        ? entryBytes > 0 && entryBytes < Leaf.MIN_BYTES
        : !grandchildren.isEmpty() && grandchildren.size() < TreeNode.MIN_CHILDREN;
  }

  ChildPacker addPartsOf(Object child) {
    return child instanceof byte[] leaf
        ? addEntries(leaf, 0, Leaf.count(leaf))
        : addGrandchildren(((TreeNode) child).children());
  }

  ChildPacker addGrandchildren(List<?> parts) {
    grandchildren.addAll(parts);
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
      children.addAll(Leaf.pack(entries, entryBytes));
      entries.clear();
      entryBytes = 0;
    }
    long count = grandchildren.size();
    long nodes = (count + TreeNode.MAX_CHILDREN - 1) / TreeNode.MAX_CHILDREN;
    for (int i = 0; i < nodes; i++) {
      var parts = grandchildren.subList((int) (count * i / nodes), (int) (count * (i + 1) / nodes));
      children.add(TreeNode.of(height - 1, parts));
    }
    grandchildren.clear();
  }
}
