package io.hamstring.stage;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * The sort order of an {@link ImmutableTree}. Besides a comparator, it defines a {@link Rank},
 * which is a {@code long} that approximates the order. Nodes store the ranks, so that a search
 * needs the comparator only for elements with the same rank.
 *
 * @param key the bytes by which elements are ordered; empty if they are ordered otherwise
 */
record TreeOrder<E>(Comparator<E> comparator, Function<E, byte[]> key, Rank<E> rank) {

  static final byte[] NO_BYTES = {};

  /**
   * The maximum prefix length. {@link StateSnapshot#ENTRY_OVERHEAD} includes the memory for
   * prefixes.
   */
  private static final int MAX_PREFIX = 64;

  /** Maps each element to a number that never decreases in sort order. */
  interface Rank<E> {

    /**
     * Returns the element's rank.
     *
     * @param skipped the length of the key prefix shared by all elements of the node
     */
    long of(E element, int skipped);
  }

  static <E> TreeOrder<E> byRank(Comparator<E> comparator, ToLongFunction<E> rank) {
    return new TreeOrder<>(
        comparator, element -> NO_BYTES, (element, skipped) -> rank.applyAsLong(element));
  }

  static <E> TreeOrder<E> byBytes(Function<E, byte[]> key) {
    return new TreeOrder<>(
        (left, right) -> Arrays.compareUnsigned(key.apply(left), key.apply(right)),
        key,
        (element, skipped) -> eightBytes(key.apply(element), skipped));
  }

  /** Encodes eight bytes as a signed number that preserves their order. */
  private static long eightBytes(byte[] key, int from) {
    long bytes = 0;
    for (int i = from; i < from + Long.BYTES; i++) {
      bytes = bytes << Byte.SIZE | (i < key.length ? Byte.toUnsignedLong(key[i]) : 0);
    }
    return bytes ^ Long.MIN_VALUE;
  }

  /**
   * The key prefix shared by {@code first}, {@code last} and all elements in between, up to {@link
   * #MAX_PREFIX} bytes. Empty if both keys fit in a rank's eight bytes. Ranks are computed from the
   * bytes after this prefix.
   */
  byte[] commonPrefix(E first, E last) {
    var from = key.apply(first);
    var to = key.apply(last);
    int common = Math.min(Arrays.mismatch(from, to), MAX_PREFIX);
    return common <= 0 || Math.max(from.length, to.length) <= Long.BYTES
        ? NO_BYTES
        : Arrays.copyOf(from, common);
  }

  /**
   * The length of the key prefix shared by all of these unsorted elements, up to {@link
   * #MAX_PREFIX}.
   */
  int commonPrefixLength(List<E> elements) {
    var first = key.apply(elements.get(0));
    int common = Math.min(first.length, MAX_PREFIX);
    for (int i = 1; i < elements.size() && common > 0; i++) {
      int mismatch = Arrays.mismatch(first, key.apply(elements.get(i)));
      common = mismatch < 0 ? common : Math.min(common, mismatch);
    }
    return common;
  }

  /** Zero if the element's key starts with the prefix; otherwise, the sign gives their order. */
  int compareToPrefix(E element, byte[] prefix) {
    if (prefix.length == 0) {
      return 0;
    }
    var bytes = key.apply(element);
    return Arrays.compareUnsigned(
        bytes, 0, Math.min(bytes.length, prefix.length), prefix, 0, prefix.length);
  }
}
