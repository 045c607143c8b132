package io.hamstring.stage.internal.storage;

/**
 * A position in an {@link ImmutableTree} that moves in key order. It points to an entry, or to a
 * whole child that can be skipped without reading it.
 */
final class TreeCursor {

  /** The nodes on the path from the root, and the index of the current child in each, by height. */
  private final TreeNode[] nodes;

  private final int[] indexes;

  /** The height of the lowest node on the path; above the root at the end. */
  private int level;

  /** The leaf of the current entry, or null if the cursor points to a child. */
  private byte[] leaf;

  private int entry;

  /** Creates a cursor before which all keys are below {@code key}. */
  TreeCursor(TreeNode root, byte[] key) {
    level = root.height();
    nodes = new TreeNode[level + 1];
    indexes = new int[level + 1];
    nodes[level] = root;
    while (leaf == null) {
      indexes[level] = nodes[level].childFor(key);
      descend();
    }
    skipEntries(Leaf.ceiling(leaf, key));
  }

  /**
   * Moves both cursors past their common entries. Afterwards, each points to an entry or is at its
   * end. Returns false if both are at their end.
   */
  static boolean skipEqual(TreeCursor left, TreeCursor right) {
    while (left.hasMore() || right.hasMore()) {
      if (left.height() > 0 && right.height() > 0 && left.child() == right.child()) {
        left.skipChild();
        right.skipChild();
      } else if (left.height() > 0 || right.height() > 0) {
        (left.height() > right.height() ? left : right).descend();
      } else if (!skipEqualEntries(left, right)) {
        return true;
      }
    }
    return false;
  }

  private static boolean skipEqualEntries(TreeCursor left, TreeCursor right) {
    if (!left.hasMore() || !right.hasMore()) {
      return false;
    }
    int equal = Leaf.countEqual(left.leaf, left.entry, right.leaf, right.entry);
    left.skipEntries(equal);
    right.skipEntries(equal);
    return equal > 0;
  }

  boolean hasMore() {
    return level < nodes.length;
  }

  /** The height of the current child's parent; zero at an entry and at the end. */
  int height() {
    return hasMore() && leaf == null ? level : 0;
  }

  /** Compares the current entries. A cursor at its end is after every entry. */
  int compareKey(TreeCursor other) {
    if (!hasMore() || !other.hasMore()) {
      return hasMore() ? -1 : 1;
    }
    return Leaf.entry(leaf, entry).compareKey(Leaf.entry(other.leaf, other.entry));
  }

  private Object child() {
    return nodes[level].child(indexes[level]);
  }

  /** Moves from the current child to its first child or entry. */
  void descend() {
    if (child() instanceof TreeNode node) {
      nodes[--level] = node;
      indexes[level] = 0;
    } else {
      leaf = (byte[]) child();
      entry = 0;
    }
  }

  private void skipChild() {
    leaf = null;
    while (hasMore() && ++indexes[level] == nodes[level].size()) {
      level++;
    }
  }

  private void skipEntries(int count) {
    entry += count;
    if (entry == Leaf.count(leaf)) {
      skipChild();
    }
  }

  /** Returns the current entry, and moves past it. */
  StateEntry take() {
    var current = Leaf.entry(leaf, entry);
    skipEntries(1);
    return current;
  }
}
