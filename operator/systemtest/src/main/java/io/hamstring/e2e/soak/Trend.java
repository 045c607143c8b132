package io.hamstring.e2e.soak;

import java.util.List;

/**
 * The samples of one quantity. To detect growth, the last third of the samples is compared with the
 * second third. The first third is ignored, because the JVMs are still compiling their code and the
 * histories are still filling.
 */
record Trend(String subject, Quantity quantity, List<Long> samples) {

  boolean grows() {
    return medianOfThird(2) - medianOfThird(1) > quantity.tolerance();
  }

  private long medianOfThird(int index) {
    var third = samples.subList(samples.size() * index / 3, samples.size() * (index + 1) / 3);
    return third.stream().sorted().toList().get(third.size() / 2);
  }

  @Override
  public String toString() {
    return "%s, %s: %d, %d, %d"
        .formatted(subject, quantity, medianOfThird(0), medianOfThird(1), medianOfThird(2));
  }
}
