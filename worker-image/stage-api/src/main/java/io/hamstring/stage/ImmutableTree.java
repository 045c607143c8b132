package io.hamstring.stage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A sorted set that never changes. A changed copy shares all nodes with the original, except those
 * on the way to the changed element. It is an AVL tree.
 */
final class ImmutableTree<E> {

  private final Comparator<E> order;
  private final Node<E> root;

  private record Node<E>(Node<E> left, E element, Node<E> right, int height) {}

  private ImmutableTree(Comparator<E> order, Node<E> root) {
    this.order = order;
    this.root = root;
  }

  /** A tree of elements that all differ in {@code order}. */
  static <E> ImmutableTree<E> of(Comparator<E> order, Collection<E> elements) {
    var sorted = new ArrayList<>(elements);
    sorted.sort(order);
    return new ImmutableTree<>(order, build(sorted, 0, sorted.size()));
  }

  private static <E> Node<E> build(List<E> sorted, int from, int to) {
    if (from == to) {
      return null;
    }
    int middle = (from + to) >>> 1;
    return node(build(sorted, from, middle), sorted.get(middle), build(sorted, middle + 1, to));
  }

  boolean isEmpty() {
    return root == null;
  }

  /** The smallest element. The tree must not be empty. */
  E first() {
    return firstOf(root);
  }

  private static <E> E firstOf(Node<E> node) {
    return node.left == null ? node.element : firstOf(node.left);
  }

  /** The element that has the place of {@code probe}, or null. */
  E find(E probe) {
    var node = root;
    while (node != null) {
      int side = order.compare(probe, node.element);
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
    if (order.compare(node.element, probe) < 0) {
      return visit(node.right, probe, visitor);
    }
    return visit(node.left, probe, visitor)
        && visitor.test(node.element)
        && visit(node.right, probe, visitor);
  }

  ImmutableTree<E> with(E element) {
    return new ImmutableTree<>(order, insert(root, element));
  }

  private Node<E> insert(Node<E> node, E element) {
    if (node == null) {
      return node(null, element, null);
    }
    int side = order.compare(element, node.element);
    if (side == 0) {
      return new Node<>(node.left, element, node.right, node.height);
    }
    var child = side < 0 ? node.left : node.right;
    var changed = insert(child, element);
    var left = side < 0 ? changed : node.left;
    var right = side < 0 ? node.right : changed;
    // Balancing reads the other child, which is rarely in the processor's cache.
    return changed.height == height(child)
        ? new Node<>(left, node.element, right, node.height)
        : balanced(left, node.element, right);
  }

  /** A copy without an element that the tree contains. */
  ImmutableTree<E> without(E element) {
    return new ImmutableTree<>(order, remove(root, element));
  }

  private Node<E> remove(Node<E> node, E element) {
    int side = order.compare(element, node.element);
    if (side < 0) {
      return balanced(remove(node.left, element), node.element, node.right);
    }
    if (side > 0) {
      return balanced(node.left, node.element, remove(node.right, element));
    }
    if (node.right == null) {
      return node.left;
    }
    var next = firstOf(node.right);
    return balanced(node.left, next, remove(node.right, next));
  }

  private static <E> Node<E> balanced(Node<E> left, E element, Node<E> right) {
    if (height(left) > height(right) + 1) {
      var inner = left.right;
      return height(left.left) >= height(inner)
          ? node(left.left, left.element, node(inner, element, right))
          : node(
              node(left.left, left.element, inner.left),
              inner.element,
              node(inner.right, element, right));
    }
    if (height(right) > height(left) + 1) {
      var inner = right.left;
      return height(right.right) >= height(inner)
          ? node(node(left, element, inner), right.element, right.right)
          : node(
              node(left, element, inner.left),
              inner.element,
              node(inner.right, right.element, right.right));
    }
    return node(left, element, right);
  }

  private static <E> Node<E> node(Node<E> left, E element, Node<E> right) {
    return new Node<>(left, element, right, 1 + Math.max(height(left), height(right)));
  }

  private static int height(Node<?> node) {
    return node == null ? 0 : node.height;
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
    return one.peek() == other.peek() ? 0 : order.compare(one.peek(), other.peek());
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
