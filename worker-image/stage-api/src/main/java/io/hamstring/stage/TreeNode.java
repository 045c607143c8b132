package io.hamstring.stage;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * An immutable node of an {@link ImmutableTree}. The slots hold elements in a leaf, and children
 * otherwise. Size limits are enforced by the tree, not by the node.
 */
final class TreeNode<E> {

  private final Object[] slots;

  /** The common key prefix of the first elements of all slots. */
  private final byte[] prefix;

  /**
   * The {@link TreeOrder.Rank} of each slot's first element, computed from the key bytes after
   * {@link #prefix}.
   */
  private final long[] ranks;

  private final int height;

  /** The smallest element in this subtree; null in an empty leaf. */
  private final E first;

  /** Caches {@link #weight}; 0 until first requested, so that writes do not pay for it. */
  private volatile long weight;

  private TreeNode(Object[] slots, byte[] prefix, long[] ranks, int height) {
    this.prefix = prefix;
    this.slots = slots;
    this.ranks = ranks;
    this.height = height;
    this.first = slots.length == 0 ? null : firstOf(0);
  }

  /**
   * Copies a node and replaces one slot. The other slots are not dereferenced, because they are
   * rarely in the CPU cache.
   */
  private TreeNode(TreeNode<E> original, int index, Object slot, long[] ranks) {
    this.slots = original.slots.clone();
    this.slots[index] = slot;
    this.prefix = original.prefix;
    this.ranks = ranks;
    this.height = original.height;
    this.first = index == 0 ? firstOf(0) : original.first;
  }

  /**
   * Distributes the elements over as few leaves as possible, and returns the parent of those
   * leaves. Returns an empty leaf if there are no elements.
   */
  static <E> TreeNode<E> ofSorted(List<E> elements, int maxSlots, TreeOrder<E> order) {
    return elements.isEmpty()
        ? ranked(new Object[0], 0, order)
        : split(elements, 0, maxSlots, order);
  }

  /**
   * Builds a node, and computes its longest common key prefix and the ranks of its slots. This
   * requires reading every slot.
   */
  private static <E> TreeNode<E> ranked(Object[] slots, int height, TreeOrder<E> order) {
    var prefix =
        slots.length == 0
            ? TreeOrder.NO_BYTES
            : order.commonPrefix(
                firstIn(slots[0], height), firstIn(slots[slots.length - 1], height));
    var ranks = new long[slots.length];
    for (int i = 0; i < slots.length; i++) {
      ranks[i] = order.rank().of(firstIn(slots[i], height), prefix.length);
    }
    return new TreeNode<>(slots, prefix, ranks, height);
  }

  @SuppressWarnings("unchecked")
  private static <E> E firstIn(Object slot, int height) {
    return height == 0 ? (E) slot : ((TreeNode<E>) slot).first;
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
  E firstOf(int index) {
    return firstIn(slots[index], height);
  }

  /**
   * Whether two leaves are known to have the same sort keys, because one was derived from the other
   * using only {@link #withElement}.
   */
  boolean hasSameSortKeysAs(TreeNode<E> other) {
    return ranks == other.ranks;
  }

  /**
   * The index of the slot whose first element compares equal to {@code probe}, or the complement of
   * the insertion point if there is none.
   */
  int search(E probe, TreeOrder<E> order) {
    int outside = order.compareToPrefix(probe, prefix);
    if (outside != 0) {
      return outside < 0 ? ~0 : ~size();
    }
    long rank = order.rank().of(probe, prefix.length);
    int low = 0;
    int high = ranks.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int side = Long.compare(rank, ranks[middle]);
      side = side != 0 ? side : order.comparator().compare(probe, firstOf(middle));
      if (side == 0) {
        return middle;
      }
      low = side > 0 ? middle + 1 : low;
      high = side > 0 ? high : middle - 1;
    }
    return ~low;
  }

  /** The total weight of the elements in or below the slots before {@code end}. */
  long weightBefore(int end, ToLongFunction<E> weigher) {
    long sum = 0;
    for (int i = 0; i < end; i++) {
      sum += isLeaf() ? weigher.applyAsLong(firstOf(i)) : child(i).weight(weigher);
    }
    return sum;
  }

  private long weight(ToLongFunction<E> weigher) {
    if (weight == 0) {
      weight = weightBefore(size(), weigher);
    }
    return weight;
  }

  /** A copy of this leaf with one element replaced by an element that compares equal. */
  TreeNode<E> withElement(int index, E element) {
    return new TreeNode<>(this, index, element, ranks);
  }

  TreeNode<E> withChild(int index, TreeNode<E> child, TreeOrder<E> order) {
    return child.first == firstOf(index)
        ? new TreeNode<>(this, index, child, ranks)
        : replaced(index, index + 1, new Object[] {child}, order);
  }

  TreeNode<E> inserted(int index, E element, TreeOrder<E> order) {
    return replaced(index, index, new Object[] {element}, order);
  }

  TreeNode<E> removed(int index, TreeOrder<E> order) {
    return replaced(index, index + 1, new Object[0], order);
  }

  TreeNode<E> followedBy(TreeNode<E> neighbour, TreeOrder<E> order) {
    return replaced(size(), size(), neighbour, order);
  }

  /** A copy with a range of slots replaced by the slots of {@code other}. */
  TreeNode<E> replaced(int from, int to, TreeNode<E> other, TreeOrder<E> order) {
    return replaced(from, to, other.slots, order);
  }

  /**
   * Replaces a range of slots. Only the added slots are ranked, unless one of them does not share
   * this node's prefix.
   */
  private TreeNode<E> replaced(int from, int to, Object[] added, TreeOrder<E> order) {
    int rest = size() - to;
    var newSlots = Arrays.copyOf(slots, from + added.length + rest);
    System.arraycopy(added, 0, newSlots, from, added.length);
    System.arraycopy(slots, to, newSlots, from + added.length, rest);

    var newRanks = Arrays.copyOf(ranks, newSlots.length);
    System.arraycopy(ranks, to, newRanks, from + added.length, rest);
    for (int i = 0; i < added.length; i++) {
      E element = firstIn(added[i], height);
      if (order.compareToPrefix(element, prefix) != 0) {
        return ranked(newSlots, height, order);
      }
      newRanks[from + i] = order.rank().of(element, prefix.length);
    }
    return new TreeNode<>(newSlots, prefix, newRanks, height);
  }

  /**
   * Distributes this node's slots evenly over as few nodes as possible, and returns their parent.
   */
  TreeNode<E> split(int maxSlots, TreeOrder<E> order) {
    return split(Arrays.asList(slots), height, maxSlots, order);
  }

  private static <E> TreeNode<E> split(
      List<?> slots, int height, int maxSlots, TreeOrder<E> order) {
    int count = (slots.size() + maxSlots - 1) / maxSlots;
    var children = new Object[count];
    for (int i = 0; i < count; i++) {
      int from = (int) ((long) slots.size() * i / count);
      int to = (int) ((long) slots.size() * (i + 1) / count);
      children[i] = ranked(slots.subList(from, to).toArray(), height, order);
    }
    return ranked(children, height + 1, order);
  }
}
