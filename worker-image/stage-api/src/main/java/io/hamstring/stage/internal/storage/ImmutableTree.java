package io.hamstring.stage.internal.storage;

import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * An immutable set of entries in key order. A modified copy shares everything with the original,
 * except the modified {@link Leaf} and the nodes above it. It is a B+ tree because binary tree
 * lookups are dominated by cache misses, and its leaves contain the entries' bytes because objects
 * would take more memory than the entries themselves.
 */
public final class ImmutableTree {

  /** Only a tree without entries has an empty leaf. */
  public static final ImmutableTree EMPTY = new ImmutableTree(TreeNode.of(1, List.of(Leaf.EMPTY)));

  private final TreeNode root;

  private ImmutableTree(TreeNode root) {
    this.root = root;
  }

  /** Adds or removes levels until the root's size is within the limits. */
  private static ImmutableTree withRoot(TreeNode node) {
    var root = node;
    while (root.size() > TreeNode.MAX_CHILDREN) {
      int height = root.height() + 1;
      root = TreeNode.of(height, new ChildPacker(height).addGrandchildren(root.children()).build());
    }
    while (root.size() == 1 && root.child(0) instanceof TreeNode only) {
      root = only;
    }
    return root.size() == 0 ? EMPTY : new ImmutableTree(root);
  }

  TreeNode root() {
    return root;
  }

  public boolean hasExpiringEntries() {
    return root.earliestExpiry() != StateEntry.NEVER;
  }

  /** The entry with this key, or null. */
  public StateEntry find(byte[] key) {
    Object child = root;
    while (child instanceof TreeNode node) {
      child = node.child(node.childFor(key));
    }
    int index = Leaf.search((byte[]) child, key);
    return index < 0 ? null : Leaf.entry((byte[]) child, index);
  }

  /** Visits the entries from {@code key} on, in order, until the visitor returns false. */
  public void visitFrom(byte[] key, Predicate<StateEntry> visitor) {
    var cursor = new TreeCursor(root, key);
    boolean continues = true;
    while (continues && cursor.hasMore()) {
      if (cursor.height() > 0) {
        cursor.descend();
      } else {
        continues = visitor.test(cursor.take());
      }
    }
  }

  /** Returns a copy with the entry, or without its key if it is a tombstone. */
  public ImmutableTree with(StateEntry change) {
    return withRoot(apply(root, change.key(), change));
  }

  private static TreeNode apply(TreeNode node, byte[] key, StateEntry change) {
    int index = node.childFor(key);
    if (node.child(index) instanceof TreeNode child) {
      var changed = apply(child, key, change);
      return changed.size() >= TreeNode.MIN_CHILDREN && changed.size() <= TreeNode.MAX_CHILDREN
          ? node.with(index, changed)
          : repacked(node, index, packer -> packer.addGrandchildren(changed.children()));
    }
    var leaf = (byte[]) node.child(index);
    var changed = Leaf.with(leaf, key, change);
    return changed != null && !Leaf.hasShrunk(leaf, changed)
        ? node.with(index, changed)
        : repacked(node, index, packer -> packer.addMerged(leaf, List.of(change), _ -> {}));
  }

  /**
   * Replaces a child by its new parts, which are split or joined with its siblings if necessary.
   */
  private static TreeNode repacked(TreeNode parent, int index, Consumer<ChildPacker> parts) {
    int from = Math.max(0, index - 1);
    int to = Math.min(parent.size(), index + 2);
    var packer = new ChildPacker(parent.height());
    for (int i = from; i < to; i++) {
      if (i == index) {
        parts.accept(packer);
      } else {
        packer.keep(parent.child(i));
      }
    }
    return parent.replaced(from, to, packer.build());
  }

  /**
   * Applies many changes, and copies each affected leaf only once.
   *
   * @param changes sorted entries and tombstones with distinct keys
   * @param replaced receives each entry that a change overwrites or deletes
   */
  public ImmutableTree merged(List<StateEntry> changes, Consumer<StateEntry> replaced) {
    return changes.isEmpty()
        ? this
        : withRoot(TreeNode.of(root.height(), merge(root, changes, replaced)));
  }

  private static List<Object> merge(
      TreeNode node, List<StateEntry> changes, Consumer<StateEntry> replaced) {
    var packer = new ChildPacker(node.height());
    int from = 0;
    for (int i = 0; i < node.size(); i++) {
      var rest = changes.subList(from, changes.size());
      var own = i + 1 == node.size() ? rest : before(node.child(i + 1), rest);
      from += own.size();
      if (own.isEmpty()) {
        packer.keep(node.child(i));
      } else if (node.child(i) instanceof TreeNode child) {
        packer.addGrandchildren(merge(child, own, replaced));
      } else {
        packer.addMerged((byte[]) node.child(i), own, replaced);
      }
    }
    return packer.build();
  }

  private static List<StateEntry> before(Object child, List<StateEntry> changes) {
    if (changes.isEmpty()) {
      return changes;
    }
    int index =
        Collections.binarySearch(changes, TreeNode.firstEntryOf(child), StateEntry::compareKey);
    return changes.subList(0, index < 0 ? ~index : index);
  }

  /**
   * Returns a tree with this tree's entries below {@code key}, and the entries of {@code upper}
   * from that key on. It shares almost all of its memory with the two trees.
   */
  public ImmutableTree joinedAt(byte[] key, ImmutableTree upper) {
    int height = Math.max(root.height(), upper.root.height());
    return withRoot(
        TreeNode.of(height, join(raised(root, height), key, raised(upper.root, height))));
  }

  private static TreeNode raised(TreeNode node, int height) {
    return node.height() == height
        ? node
        : raised(TreeNode.of(node.height() + 1, List.of(node)), height);
  }

  private static List<Object> join(TreeNode lower, byte[] key, TreeNode upper) {
    int last = lower.childFor(key);
    int first = upper.childFor(key);
    var packer = new ChildPacker(lower.height());
    packer.keepAll(lower.children().subList(0, last));
    if (lower.child(last) instanceof TreeNode child) {
      packer.addGrandchildren(join(child, key, (TreeNode) upper.child(first)));
    } else {
      var left = (byte[]) lower.child(last);
      var right = (byte[]) upper.child(first);
      packer
          .addEntries(left, 0, Leaf.ceiling(left, key))
          .addEntries(right, Leaf.ceiling(right, key), Leaf.count(right));
    }
    return packer.keepAll(upper.children().subList(first + 1, upper.size())).build();
  }

  /** Whether {@link #visitChangesSince} would omit this entry of a later tree. */
  public boolean contains(StateEntry entry) {
    var own = find(entry.key());
    return own != null && own.isSameAs(entry);
  }

  /** Receives one difference between two trees. */
  public interface ChangeVisitor {

    /**
     * Returns whether to continue.
     *
     * @param before null if the key was added
     * @param after null if the key was removed
     */
    boolean visit(StateEntry before, StateEntry after);
  }

  /**
   * Reports in key order how this tree differs from an earlier one. Shared nodes and leaves are not
   * read, so the time depends on the number of changes and not on the size.
   */
  public void visitChangesSince(ImmutableTree earlier, ChangeVisitor visitor) {
    var before = new TreeCursor(earlier.root, Keys.LOWEST);
    var after = new TreeCursor(root, Keys.LOWEST);
    boolean continues = true;
    while (continues && TreeCursor.skipEqual(before, after)) {
      int order = before.compareKey(after);
      continues =
          visitor.visit(order <= 0 ? before.take() : null, order >= 0 ? after.take() : null);
    }
  }
}
