package io.hamstring.stage;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * An immutable sorted set. A modified copy shares all nodes with the original, except those on the
 * path to the modified element. It is a B+ tree because binary tree lookups are dominated by cache
 * misses.
 */
final class ImmutableTree<E> {

  private static final int MAX_SLOTS = 32;

  /** The minimum size of every node except the root. */
  private static final int MIN_SLOTS = MAX_SLOTS / 4;

  private final TreeOrder<E> order;
  private final TreeNode<E> root;

  private ImmutableTree(TreeOrder<E> order, TreeNode<E> root) {
    this.order = order;
    this.root = root;
  }

  /**
   * A tree of elements that all differ in {@code order}. Sorts the list in place to save memory.
   */
  static <E> ImmutableTree<E> of(TreeOrder<E> order, List<E> elements) {
    RankSort.sort(elements, order);
    return withRoot(order, TreeNode.ofSorted(elements, MAX_SLOTS, order));
  }

  /** Adds or removes levels until the root's size is within the limits. */
  private static <E> ImmutableTree<E> withRoot(TreeOrder<E> order, TreeNode<E> node) {
    var root = node;
    while (root.size() > MAX_SLOTS) {
      root = root.split(MAX_SLOTS, order);
    }
    return new ImmutableTree<>(order, root.size() == 1 && !root.isLeaf() ? root.child(0) : root);
  }

  boolean isEmpty() {
    return root.size() == 0;
  }

  /** The smallest element. The tree must not be empty. */
  E first() {
    return root.firstOf(0);
  }

  /** The element that compares equal to {@code probe}, or null. */
  E find(E probe) {
    var node = root;
    while (!node.isLeaf()) {
      node = node.child(childFor(node, probe));
    }
    int index = node.search(probe, order);
    return index < 0 ? null : node.firstOf(index);
  }

  private int childFor(TreeNode<E> parent, E probe) {
    int index = parent.search(probe, order);
    return index >= 0 ? index : Math.max(0, ~index - 1);
  }

  /** Visits the elements in order, until the visitor returns false. */
  void visit(Predicate<E> visitor) {
    if (!isEmpty()) {
      visitFrom(first(), visitor);
    }
  }

  /** Visits the elements from {@code probe} on, in order, until the visitor returns false. */
  void visitFrom(E probe, Predicate<E> visitor) {
    visit(root, probe, visitor);
  }

  private boolean visit(TreeNode<E> node, E probe, Predicate<E> visitor) {
    int start = node.isLeaf() ? ceilingIn(node, probe) : childFor(node, probe);
    for (int i = start; i < node.size(); i++) {
      boolean continues =
          node.isLeaf() ? visitor.test(node.firstOf(i)) : visit(node.child(i), probe, visitor);
      if (!continues) {
        return false;
      }
    }
    return true;
  }

  /**
   * The total weight of the elements before {@code probe}. Nodes cache their weights, so all calls
   * must pass the same weigher. Only the nodes that changed since the last call are weighed again.
   */
  long weightBefore(E probe, ToLongFunction<E> weigher) {
    long sum = 0;
    var node = root;
    while (!node.isLeaf()) {
      int index = childFor(node, probe);
      sum += node.weightBefore(index, weigher);
      node = node.child(index);
    }
    return sum + node.weightBefore(ceilingIn(node, probe), weigher);
  }

  /** The index of a leaf's first element that is not before {@code probe}, or the leaf's size. */
  private int ceilingIn(TreeNode<E> leaf, E probe) {
    int index = leaf.search(probe, order);
    return index < 0 ? ~index : index;
  }

  ImmutableTree<E> with(E element) {
    return withRoot(order, insert(root, element));
  }

  private TreeNode<E> insert(TreeNode<E> node, E element) {
    if (!node.isLeaf()) {
      int index = childFor(node, element);
      return balanced(node, index, insert(node.child(index), element));
    }
    int index = node.search(element, order);
    return index >= 0 ? node.withElement(index, element) : node.inserted(~index, element, order);
  }

  /** Returns a copy without {@code element}, which must be in the tree. */
  ImmutableTree<E> without(E element) {
    return withRoot(order, remove(root, element));
  }

  private TreeNode<E> remove(TreeNode<E> node, E element) {
    int index = childFor(node, element);
    return node.isLeaf()
        ? node.removed(index, order)
        : balanced(node, index, remove(node.child(index), element));
  }

  /**
   * Returns a copy of {@code parent} with a changed child, which is split or merged with a sibling
   * if necessary.
   */
  private TreeNode<E> balanced(TreeNode<E> parent, int index, TreeNode<E> changed) {
    if (changed.size() > MAX_SLOTS) {
      return parent.replaced(index, index + 1, changed.split(MAX_SLOTS, order), order);
    }
    if (changed.size() >= MIN_SLOTS) {
      return parent.withChild(index, changed, order);
    }
    var joined =
        index == 0
            ? changed.followedBy(parent.child(1), order)
            : parent.child(index - 1).followedBy(changed, order);
    int left = Math.max(0, index - 1);
    return parent.replaced(left, left + 2, joined.split(MAX_SLOTS, order), order);
  }

  /**
   * Reports in order how this tree differs from an earlier one. Shared nodes are not visited, so
   * the time depends on the number of changes and not on the size.
   */
  void changesSince(ImmutableTree<E> earlier, Consumer<E> written, Consumer<E> removed) {
    compare(new Cursor<>(earlier.root), new Cursor<>(root), written, removed, () -> true);
  }

  /** Reports only the changes from {@code probe} on, and only while {@code continues} is true. */
  void changesSince(
      ImmutableTree<E> earlier,
      E probe,
      Consumer<E> written,
      Consumer<E> removed,
      BooleanSupplier continues) {
    compare(earlier.cursorAt(probe), cursorAt(probe), written, removed, continues);
  }

  private Cursor<E> cursorAt(E probe) {
    var cursor = new Cursor<>(root);
    while (!cursor.node.isLeaf()) {
      cursor.moveTo(childFor(cursor.node, probe));
      cursor.descend();
    }
    cursor.moveTo(ceilingIn(cursor.node, probe));
    return cursor;
  }

  private void compare(
      Cursor<E> before,
      Cursor<E> after,
      Consumer<E> written,
      Consumer<E> removed,
      BooleanSupplier continues) {
    while ((before.hasMore() || after.hasMore()) && continues.getAsBoolean()) {
      if (before.slot() == after.slot()) {
        before.skip();
        after.skip();
      } else if (before.height() > 0 || after.height() > 0) {
        (before.height() > after.height() ? before : after).descend();
      } else {
        int side = compareNext(before, after);
        var old = side <= 0 ? before.take() : null;
        if (side < 0) {
          removed.accept(old);
        } else {
          written.accept(after.take());
        }
      }
    }
  }

  private int compareNext(Cursor<E> left, Cursor<E> right) {
    if (!left.hasMore() || !right.hasMore()) {
      return left.hasMore() ? -1 : 1;
    }
    if (left.index == right.index && left.node.hasSameSortKeysAs(right.node)) {
      return 0;
    }
    return order
        .comparator()
        .compare(left.node.firstOf(left.index), right.node.firstOf(right.index));
  }

  /** An in-order cursor that points to a slot and can skip the slot's entire subtree. */
  private static final class Cursor<E> {

    private record Resumption<E>(TreeNode<E> node, int index) {}

    private final ArrayDeque<Resumption<E>> parents = new ArrayDeque<>();
    private TreeNode<E> node;
    private int index;

    Cursor(TreeNode<E> root) {
      node = root;
    }

    boolean hasMore() {
      return index < node.size();
    }

    /** The current element or child node, or null at the end. */
    Object slot() {
      return hasMore() ? node.slot(index) : null;
    }

    /** The height of the current node: zero at an element and at the end. */
    int height() {
      return hasMore() ? node.height() : 0;
    }

    void descend() {
      parents.push(new Resumption<>(node, index + 1));
      node = node.child(index);
      index = 0;
    }

    void skip() {
      moveTo(index + 1);
    }

    void moveTo(int slot) {
      index = slot;
      while (!hasMore() && !parents.isEmpty()) {
        var parent = parents.pop();
        node = parent.node;
        index = parent.index;
      }
    }

    E take() {
      var element = node.firstOf(index);
      skip();
      return element;
    }
  }
}
