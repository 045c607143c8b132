package io.hamstring.stage.internal.storage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Sorts entries by key, and keeps the order of equal keys. It sorts an array of {@linkplain
 * Keys#rank ranks} instead of the entries themselves. With millions of entries, a comparator would
 * cause several cache misses per comparison.
 */
final class RankSort {

  /** Lists below this size fit in the CPU cache, and are sorted with the comparator. */
  private static final int MIN_ELEMENTS = 32;

  /** Limits the depth of the recursion into entries with equal ranks. */
  private static final int MAX_PREFIX = 64;

  private RankSort() {}

  /** Sorts a random-access list in place. */
  static void sort(List<StateEntry> elements) {
    if (elements.size() < MIN_ELEMENTS || !sortByRank(elements)) {
      elements.sort(StateEntry::compareKey);
    }
  }

  /** Returns false, without sorting, if all elements have the same rank. */
  private static boolean sortByRank(List<StateEntry> elements) {
    int skipped = commonPrefixLength(elements);
    var codes = new long[elements.size()];
    Arrays.setAll(codes, i -> elements.get(i).rank(skipped));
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
    var tied = new ArrayList<StateEntry>();
    int next = 0;
    for (int i = 0; i < codes.length; i++) {
      tied.add(unsorted.get((int) (codes[i] & indexMask)));
      if (i + 1 == codes.length || ((codes[i] ^ codes[i + 1]) & ~indexMask) != 0) {
        sort(tied);
        for (var element : tied) {
          elements.set(next++, element);
        }
        tied.clear();
      }
    }
    return true;
  }

  private static int commonPrefixLength(List<StateEntry> elements) {
    int common = MAX_PREFIX;
    for (int i = 1; i < elements.size() && common > 0; i++) {
      common = Math.min(common, elements.getFirst().commonKeyLength(elements.get(i)));
    }
    return common;
  }
}
