package io.hamstring.stage.internal.storage;

import java.util.PriorityQueue;
import java.util.function.Predicate;

/**
 * The entries of a tree that expire at or before a time. Visits skip the children that have no such
 * entry, and end when the visitor returns false.
 */
public record ExpiredEntries(ImmutableTree tree, long until) {

  /** The child of a node, or the entry of a leaf, that expires next within that node or leaf. */
  private record Next(long expiresAt, Object parent, int index) implements Comparable<Next> {

    @Override
    public int compareTo(Next other) {
      return Long.compare(expiresAt, other.expiresAt);
    }
  }

  public ExpiredEntries {
    until = Math.min(until, StateEntry.NEVER - 1);
  }

  /** Visits in key order, which is several times faster than {@link #visitOldestFirst}. */
  public void visit(Predicate<StateEntry> visitor) {
    visit(tree.root(), visitor);
  }

  private boolean visit(Object parent, Predicate<StateEntry> visitor) {
    for (int i = 0; i < sizeOf(parent); i++) {
      if (expiryOf(parent, i) > until) {
        continue;
      }
      boolean continues =
          parent instanceof TreeNode node
              ? visit(node.child(i), visitor)
              : visitor.test(Leaf.entry((byte[]) parent, i));
      if (!continues) {
        return false;
      }
    }
    return true;
  }

  public void visitOldestFirst(Predicate<StateEntry> visitor) {
    var queue = new PriorityQueue<Next>();
    offerNext(queue, tree.root(), Long.MIN_VALUE, -1);
    while (!queue.isEmpty()) {
      var next = queue.remove();
      if (next.parent instanceof TreeNode node) {
        offerNext(queue, node.child(next.index), Long.MIN_VALUE, -1);
      } else if (!visitor.test(Leaf.entry((byte[]) next.parent, next.index))) {
        return;
      }
      offerNext(queue, next.parent, next.expiresAt, next.index);
    }
  }

  /** Offers the part of {@code parent} that follows the given one by expiry time and index. */
  private void offerNext(PriorityQueue<Next> queue, Object parent, long time, int index) {
    long earliest = until + 1;
    int found = -1;
    for (int i = 0; i < sizeOf(parent); i++) {
      long expiresAt = expiryOf(parent, i);
      if (expiresAt < earliest && (expiresAt > time || (expiresAt == time && i > index))) {
        earliest = expiresAt;
        found = i;
      }
    }
    if (found >= 0) {
      queue.add(new Next(earliest, parent, found));
    }
  }

  private static int sizeOf(Object parent) {
    return parent instanceof TreeNode node ? node.size() : Leaf.count((byte[]) parent);
  }

  private static long expiryOf(Object parent, int index) {
    return parent instanceof TreeNode node
        ? node.earliestExpiry(index)
        : Leaf.entry((byte[]) parent, index).expiresAt();
  }
}
