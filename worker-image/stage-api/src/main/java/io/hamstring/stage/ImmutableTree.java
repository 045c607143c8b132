package io.hamstring.stage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * A sorted set that never changes. A changed copy shares all nodes with the original, except those
 * on the way to the changed element. It is an AVL tree.
 */
final class ImmutableTree<E> {

  private static final long HEIGHT_BITS = 0xff;

  private final Order<E> order;
  private final Node<E> root;

  /**
   * The order of the elements. Each node keeps the rank of its element, so that a search reads only
   * the elements that have the same rank; few of them are in the processor's cache.
   *
   * @param rank never decreases from one element to the next; its lowest byte is ignored
   */
  record Order<E>(Comparator<E> comparator, ToLongFunction<E> rank) {

    private long rankOf(E element) {
      return rank.applyAsLong(element) & ~HEIGHT_BITS;
    }

    private int compare(E element, long rankOfElement, Node<E> node) {
      int side = Long.compare(rankOfElement, node.rank());
      return side != 0 ? side : comparator.compare(element, node.element);
    }
  }

  /** Rank and height share a field, which keeps a node at 32 bytes. */
  private record Node<E>(Node<E> left, E element, Node<E> right, long rankAndHeight) {

    long rank() {
      return rankAndHeight & ~HEIGHT_BITS;
    }

    /** This element between other children. */
    Node<E> between(Node<E> newLeft, Node<E> newRight) {
      return node(newLeft, element, newRight, rank());
    }
  }

  private ImmutableTree(Order<E> order, Node<E> root) {
    this.order = order;
    this.root = root;
  }

  /** A tree of elements that all differ in {@code order}. */
  static <E> ImmutableTree<E> of(Order<E> order, Collection<E> elements) {
    var sorted = new ArrayList<>(elements);
    sorted.sort(order.comparator);
    return new ImmutableTree<>(order, build(order, sorted, 0, sorted.size()));
  }

  private static <E> Node<E> build(Order<E> order, List<E> sorted, int from, int to) {
    if (from == to) {
      return null;
    }
    int middle = (from + to) >>> 1;
    var element = sorted.get(middle);
    return node(
        build(order, sorted, from, middle),
        element,
        build(order, sorted, middle + 1, to),
        order.rankOf(element));
  }

  boolean isEmpty() {
    return root == null;
  }

  /** The smallest element. The tree must not be empty. */
  E first() {
    return firstOf(root).element;
  }

  private static <E> Node<E> firstOf(Node<E> node) {
    return node.left == null ? node : firstOf(node.left);
  }

  /** The element that has the place of {@code probe}, or null. */
  E find(E probe) {
    long rank = order.rankOf(probe);
    var node = root;
    while (node != null) {
      int side = order.compare(probe, rank, node);
      if (side == 0) {
        return node.element;
      }
      node = side < 0 ? node.left : node.right;
    }
    return null;
  }

  /** Visits the elements from {@code probe} on, in order, until the visitor returns false. */
  void visitFrom(E probe, Predicate<E> visitor) {
    visit(root, probe, visitor);
  }

  private boolean visit(Node<E> node, E probe, Predicate<E> visitor) {
    if (node == null) {
      return true;
    }
    if (order.comparator.compare(node.element, probe) < 0) {
      return visit(node.right, probe, visitor);
    }
    return visit(node.left, probe, visitor)
        && visitor.test(node.element)
        && visit(node.right, probe, visitor);
  }

  ImmutableTree<E> with(E element) {
    return new ImmutableTree<>(order, insert(root, element, order.rankOf(element)));
  }

  private Node<E> insert(Node<E> node, E element, long rank) {
    if (node == null) {
      return node(null, element, null, rank);
    }
    int side = order.compare(element, rank, node);
    if (side == 0) {
      return new Node<>(node.left, element, node.right, node.rankAndHeight);
    }
    var child = side < 0 ? node.left : node.right;
    var changed = insert(child, element, rank);
    var left = side < 0 ? changed : node.left;
    var right = side < 0 ? node.right : changed;
    // Balancing reads the other child, which is rarely in the processor's cache.
    return height(changed) == height(child)
        ? new Node<>(left, node.element, right, node.rankAndHeight)
        : balanced(left, node, right);
  }

  /** A copy without an element that the tree contains. */
  ImmutableTree<E> without(E element) {
    return new ImmutableTree<>(order, remove(root, element, order.rankOf(element)));
  }

  private Node<E> remove(Node<E> node, E element, long rank) {
    int side = order.compare(element, rank, node);
    if (side < 0) {
      return balanced(remove(node.left, element, rank), node, node.right);
    }
    if (side > 0) {
      return balanced(node.left, node, remove(node.right, element, rank));
    }
    if (node.right == null) {
      return node.left;
    }
    var next = firstOf(node.right);
    return balanced(node.left, next, remove(node.right, next.element, next.rank()));
  }

  /** The element of {@code middle} between two trees whose heights differ by at most two. */
  private static <E> Node<E> balanced(Node<E> left, Node<E> middle, Node<E> right) {
    if (height(left) > height(right) + 1) {
      var inner = left.right;
      return height(left.left) >= height(inner)
          ? left.between(left.left, middle.between(inner, right))
          : inner.between(left.between(left.left, inner.left), middle.between(inner.right, right));
    }
    if (height(right) > height(left) + 1) {
      var inner = right.left;
      return height(right.right) >= height(inner)
          ? right.between(middle.between(left, inner), right.right)
          : inner.between(
              middle.between(left, inner.left), right.between(inner.right, right.right));
    }
    return middle.between(left, right);
  }

  private static <E> Node<E> node(Node<E> left, E element, Node<E> right, long rank) {
    return new Node<>(left, element, right, rank | (1 + Math.max(height(left), height(right))));
  }

  private static int height(Node<?> node) {
    return node == null ? 0 : (int) (node.rankAndHeight & HEIGHT_BITS);
  }

  /**
   * Reports in order how this tree differs from an earlier one. Shared nodes are not visited, so
   * the time depends on the number of changes and not on the size.
   */
  void changesSince(ImmutableTree<E> earlier, Consumer<E> written, Consumer<E> removed) {
    var before = new Cursor<>(earlier.root);
    var after = new Cursor<>(root);
    while (before.hasMore() || after.hasMore()) {
      if (before.subtree != after.subtree) {
        (height(before.subtree) > height(after.subtree) ? before : after).descend();
      } else if (before.subtree != null) {
        before.subtree = null;
        after.subtree = null;
      } else {
        int side = compareNext(before, after);
        var old = side <= 0 ? before.take() : null;
        var current = side >= 0 ? after.take() : null;
        if (current == null) {
          removed.accept(old);
        } else if (current != old) {
          written.accept(current);
        }
      }
    }
  }

  private int compareNext(Cursor<E> one, Cursor<E> other) {
    if (!one.hasMore() || !other.hasMore()) {
      return one.hasMore() ? -1 : 1;
    }
    return one.peek() == other.peek() ? 0 : order.comparator.compare(one.peek(), other.peek());
  }

  /** What is left of a walk in order: a whole subtree, then each parent with its right side. */
  private static final class Cursor<E> {
    private final ArrayDeque<Node<E>> parents = new ArrayDeque<>();
    private Node<E> subtree;

    Cursor(Node<E> root) {
      subtree = root;
    }

    boolean hasMore() {
      return subtree != null || !parents.isEmpty();
    }

    void descend() {
      parents.push(subtree);
      subtree = subtree.left;
    }

    E peek() {
      return parents.element().element;
    }

    E take() {
      var parent = parents.pop();
      subtree = parent.right;
      return parent.element;
    }
  }
}
