package io.hamstring.bench;

import java.util.stream.DoubleStream;

/**
 * The median of a benchmark's rounds, with a confidence interval of at least 90 % for the true
 * median. The bounds are the results of two of the rounds, so no particular distribution is
 * assumed. With fewer than five rounds there is no such interval, and the bounds are NaN.
 */
record Estimate(double median, double low, double high) {

  private static final double ERROR_ON_EACH_SIDE = 0.05;

  static Estimate of(DoubleStream rounds) {
    var sorted = rounds.sorted().toArray();
    int count = sorted.length;
    if (count == 0) {
      return new Estimate(Double.NaN, Double.NaN, Double.NaN);
    }
    double median = (sorted[(count - 1) / 2] + sorted[count / 2]) / 2;
    int rank = rankOfBounds(count);
    return rank == 0
        ? new Estimate(median, Double.NaN, Double.NaN)
        : new Estimate(median, sorted[rank - 1], sorted[count - rank]);
  }

  /**
   * Returns k such that the k-th lowest and k-th highest of {@code count} results bound the
   * confidence interval; 0 if there is no interval. Each result is below the true median with
   * probability 1/2, so the number of results below it has a binomial distribution.
   */
  private static int rankOfBounds(int count) {
    int rank = 0;
    double exactly = Math.pow(0.5, count);
    double atMost = exactly;
    while (exactly > 0 && atMost <= ERROR_ON_EACH_SIDE) {
      rank++;
      exactly *= (count - rank + 1.0) / rank;
      atMost += exactly;
    }
    return rank;
  }

  boolean hasInterval() {
    return !Double.isNaN(low);
  }
}
