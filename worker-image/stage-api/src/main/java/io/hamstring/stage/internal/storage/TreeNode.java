package io.hamstring.stage.internal.storage;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * An immutable inner node of an {@link ImmutableTree}. Its children are {@linkplain Leaf leaves} at
 * height 1, and nodes otherwise. Size limits are enforced by the tree, not by the node.
 *
 * <p>A node stores the {@linkplain Keys#rank rank} of each child's first key and each child's
 * earliest expiry time. Searches then rarely read a child, which is seldom in the CPU cache.
 */
final class TreeNode {

  static final int MAX_CHILDREN = 32;

  /** A node with fewer children is merged with a neighbour. */
  static final int MIN_CHILDREN = MAX_CHILDREN / 4;

  private static final int MAX_PREFIX = 64;

  private final int height;
  private final Object[] children;

  /** A common prefix of the first keys of all children except the first, which is not searched. */
  private final byte[] prefix;

  /** The ranks of the children's first keys after {@link #prefix}. */
  private final long[] ranks;

  private final long[] expiries;
  private final long earliestExpiry;
  private final byte[] firstLeaf;

  private TreeNode(
      int height,
      Object[] children,
      byte[] prefix,
      long[] ranks,
      long[] expiries,
      long earliestExpiry,
      byte[] firstLeaf) {
    this.height = height;
    this.children = children;
    this.prefix = prefix;
    this.ranks = ranks;
    this.expiries = expiries;
    this.earliestExpiry = earliestExpiry;
    this.firstLeaf = firstLeaf;
  }

  static TreeNode of(int height, List<?> children) {
    var slots = children.toArray();
    var expiries = new long[slots.length];
    Arrays.setAll(expiries, i -> earliestExpiryOf(slots[i]));
    var prefix = Keys.LOWEST;
    if (slots.length > 2) {
      var second = firstEntryOf(slots[1]);
      int common = second.commonKeyLength(firstEntryOf(slots[slots.length - 1]));
      prefix = Arrays.copyOf(second.key(), Math.min(common, MAX_PREFIX));
    }
    var ranks = new long[slots.length];
    for (int i = 1; i < slots.length; i++) {
      ranks[i] = firstEntryOf(slots[i]).rank(prefix.length);
    }
    var firstLeaf = slots.length == 0 ? Leaf.EMPTY : firstLeafOf(slots[0]);
    return new TreeNode(height, slots, prefix, ranks, expiries, min(expiries), firstLeaf);
  }

  private static long earliestExpiryOf(Object child) {
    return child instanceof TreeNode node
        ? node.earliestExpiry
        : Leaf.earliestExpiry((byte[]) child);
  }

  private static byte[] firstLeafOf(Object child) {
    return child instanceof TreeNode node ? node.firstLeaf : (byte[]) child;
  }

  static StateEntry firstEntryOf(Object child) {
    return Leaf.entry(firstLeafOf(child), 0);
  }

  private static long min(long[] times) {
    long min = StateEntry.NEVER;
    for (long time : times) {
      min = Math.min(min, time);
    }
    return min;
  }

  int height() {
    return height;
  }

  int size() {
    return children.length;
  }

  Object child(int index) {
    return children[index];
  }

  List<Object> children() {
    return Collections.unmodifiableList(Arrays.asList(children));
  }

  long earliestExpiry() {
    return earliestExpiry;
  }

  long earliestExpiry(int index) {
    return expiries[index];
  }

  /** The index of the child that contains the key, or that would contain it. */
  int childFor(byte[] key) {
    int order =
        Arrays.compareUnsigned(
            key, 0, Math.min(key.length, prefix.length), prefix, 0, prefix.length);
    if (order != 0) {
      return order < 0 ? 0 : children.length - 1;
    }
    long rank = Keys.rank(key, prefix.length, key.length);
    int low = 1;
    int high = children.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      if (ranks[middle] < rank
          || (ranks[middle] == rank && firstEntryOf(children[middle]).compareKey(key) <= 0)) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return low - 1;
  }

  /** Returns a copy with one child replaced. The copy shares the arrays that do not change. */
  TreeNode with(int index, Object child) {
    var slots = children.clone();
    slots[index] = child;
    var newRanks = ranks;
    if (index > 0 && firstLeafOf(child) != firstLeafOf(children[index])) {
      var first = firstEntryOf(child);
      if (!first.startsWith(prefix)) {
        return of(height, Arrays.asList(slots));
      }
      newRanks = with(ranks, index, first.rank(prefix.length));
    }
    var newExpiries = with(expiries, index, earliestExpiryOf(child));
    return new TreeNode(
        height,
        slots,
        prefix,
        newRanks,
        newExpiries,
        newExpiries == expiries ? earliestExpiry : min(newExpiries),
        index == 0 ? firstLeafOf(child) : firstLeaf);
  }

  private static long[] with(long[] values, int index, long value) {
    if (values[index] == value) {
      return values;
    }
    var copy = values.clone();
    copy[index] = value;
    return copy;
  }

  /** Returns a copy in which the children from {@code from} until {@code to} are replaced. */
  TreeNode replaced(int from, int to, List<?> replacements) {
    int end = from + replacements.size();
    int rest = children.length - to;
    var slots = Arrays.copyOf(children, end + rest);
    var newRanks = Arrays.copyOf(ranks, end + rest);
    var newExpiries = Arrays.copyOf(expiries, end + rest);
    System.arraycopy(children, to, slots, end, rest);
    System.arraycopy(ranks, to, newRanks, end, rest);
    System.arraycopy(expiries, to, newExpiries, end, rest);
    boolean keepsPrefix = children.length > 2 && slots.length > 0;
    for (int i = from; i < end; i++) {
      slots[i] = replacements.get(i - from);
      var first = firstEntryOf(slots[i]);
      keepsPrefix &= i == 0 || first.startsWith(prefix);
      newRanks[i] = first.rank(prefix.length);
      newExpiries[i] = earliestExpiryOf(slots[i]);
    }
    return keepsPrefix
        ? new TreeNode(
            height, slots, prefix, newRanks, newExpiries, min(newExpiries), firstLeafOf(slots[0]))
        : of(height, Arrays.asList(slots));
  }
}
