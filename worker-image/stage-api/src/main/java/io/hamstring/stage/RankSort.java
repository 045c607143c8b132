package io.hamstring.stage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Sorts the elements of a new {@link ImmutableTree}. It sorts an array of {@code long} {@linkplain
 * TreeOrder.Rank ranks} instead of the elements themselves. With millions of elements, a comparator
 * would cause several cache misses per comparison.
 */
final class RankSort {

  /** Lists below this size fit in the CPU cache, and are sorted with the comparator. */
  private static final int MIN_ELEMENTS = 32;

  private RankSort() {}

  /** Sorts a random-access list in place. */
  static <E> void sort(List<E> elements, TreeOrder<E> order) {
    if (elements.size() < MIN_ELEMENTS || !sortByRank(elements, order)) {
      elements.sort(order.comparator());
    }
  }

  /** Returns false, without sorting, if all elements have the same rank. */
  private static <E> boolean sortByRank(List<E> elements, TreeOrder<E> order) {
    int skipped = order.commonPrefixLength(elements);
    var codes = new long[elements.size()];
    Arrays.setAll(codes, i -> order.rank().of(elements.get(i), skipped));
    var ranks = Arrays.stream(codes).summaryStatistics();
    if (ranks.getMin() == ranks.getMax()) {
      return false;
    }
    // A code consists of the most significant bits of the rank, followed by the element's index.
    long indexMask = -1L >>> Long.numberOfLeadingZeros(codes.length);
    int unusedBits = Long.numberOfLeadingZeros(ranks.getMax() - ranks.getMin());
    for (int i = 0; i < codes.length; i++) {
      long scaled = ((codes[i] - ranks.getMin()) << unusedBits) ^ Long.MIN_VALUE;
      codes[i] = (scaled & ~indexMask) | i;
    }
    Arrays.sort(codes);

    var unsorted = new ArrayList<>(elements);
    var tied = new ArrayList<E>();
    int next = 0;
    for (int i = 0; i < codes.length; i++) {
      tied.add(unsorted.get((int) (codes[i] & indexMask)));
      if (i + 1 == codes.length || ((codes[i] ^ codes[i + 1]) & ~indexMask) != 0) {
        sort(tied, order);
        for (var element : tied) {
          elements.set(next++, element);
        }
        tied.clear();
      }
    }
    return true;
  }
}
