package io.hamstring.stage;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * A node of an {@link ImmutableTree}. Its slots hold the elements of a leaf, or else its children.
 * It never changes, and may have any size; the tree keeps the sizes within their limits.
 */
final class TreeNode<E> {

  private final Object[] slots;

  /** The rank of each slot's first element. */
  private final long[] ranks;

  private final int height;

  /** Null in an empty leaf. */
  private final E first;

  private TreeNode(Object[] slots, long[] ranks, int height) {
    this.slots = slots;
    this.ranks = ranks;
    this.height = height;
    this.first = slots.length == 0 ? null : firstOf(0);
  }

  /** A copy in which one slot differs. It does not read the others, which are rarely cached. */
  private TreeNode(TreeNode<E> original, int index, Object slot, long[] ranks) {
    this.slots = original.slots.clone();
    this.slots[index] = slot;
    this.ranks = ranks;
    this.height = original.height;
    this.first = index == 0 ? firstOf(0) : original.first;
  }

  static <E> TreeNode<E> leaf(List<E> sorted, ToLongFunction<E> rank) {
    return new TreeNode<>(sorted.toArray(), sorted.stream().mapToLong(rank).toArray(), 0);
  }

  int size() {
    return slots.length;
  }

  /** The number of levels below this node. */
  int height() {
    return height;
  }

  boolean isLeaf() {
    return height == 0;
  }

  Object slot(int index) {
    return slots[index];
  }

  @SuppressWarnings("unchecked")
  TreeNode<E> child(int index) {
    return (TreeNode<E>) slots[index];
  }

  /** The element of a slot, or the smallest one below it. */
  @SuppressWarnings("unchecked")
  E firstOf(int index) {
    return isLeaf() ? (E) slots[index] : child(index).first;
  }

  /**
   * Whether two leaves are known to have the same places, because only {@link #withElement} has led
   * from one to the other.
   */
  boolean hasPlacesOf(TreeNode<E> other) {
    return ranks == other.ranks;
  }

  /**
   * The slot whose first element has the place of {@code probe}. If there is none, the complement
   * of the index that such a slot would get.
   */
  int search(E probe, long rank, Comparator<E> comparator) {
    int low = 0;
    int high = ranks.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int side = Long.compare(rank, ranks[middle]);
      side = side != 0 ? side : comparator.compare(probe, firstOf(middle));
      if (side == 0) {
        return middle;
      }
      low = side > 0 ? middle + 1 : low;
      high = side > 0 ? high : middle - 1;
    }
    return ~low;
  }

  /** A leaf with another element that has the same place. */
  TreeNode<E> withElement(int index, E element) {
    return new TreeNode<>(this, index, element, ranks);
  }

  TreeNode<E> withChild(int index, TreeNode<E> child) {
    var changedRanks = ranks;
    if (ranks[index] != child.ranks[0]) {
      changedRanks = ranks.clone();
      changedRanks[index] = child.ranks[0];
    }
    return new TreeNode<>(this, index, child, changedRanks);
  }

  TreeNode<E> inserted(int index, E element, long rank) {
    return replaced(index, index, new TreeNode<>(new Object[] {element}, new long[] {rank}, 0));
  }

  TreeNode<E> removed(int index) {
    return replaced(index, index + 1, part(0, 0));
  }

  TreeNode<E> followedBy(TreeNode<E> neighbour) {
    return replaced(size(), size(), neighbour);
  }

  /** A copy in which the slots of {@code other} stand for those in a range. */
  TreeNode<E> replaced(int from, int to, TreeNode<E> other) {
    int rest = size() - to;
    var newSlots = Arrays.copyOf(slots, from + other.size() + rest);
    System.arraycopy(other.slots, 0, newSlots, from, other.size());
    System.arraycopy(slots, to, newSlots, from + other.size(), rest);
    var newRanks = Arrays.copyOf(ranks, newSlots.length);
    System.arraycopy(other.ranks, 0, newRanks, from, other.size());
    System.arraycopy(ranks, to, newRanks, from + other.size(), rest);
    return new TreeNode<>(newSlots, newRanks, height);
  }

  /** A parent of as few children as possible, which share this node's slots evenly. */
  TreeNode<E> split(int maxSlots) {
    int count = (size() + maxSlots - 1) / maxSlots;
    var children = new Object[count];
    var childRanks = new long[count];
    for (int i = 0; i < count; i++) {
      int from = (int) ((long) size() * i / count);
      children[i] = part(from, (int) ((long) size() * (i + 1) / count));
      childRanks[i] = ranks[from];
    }
    return new TreeNode<>(children, childRanks, height + 1);
  }

  private TreeNode<E> part(int from, int to) {
    return new TreeNode<>(
        Arrays.copyOfRange(slots, from, to), Arrays.copyOfRange(ranks, from, to), height);
  }
}
