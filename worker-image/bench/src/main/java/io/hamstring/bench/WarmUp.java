package io.hamstring.bench;

import java.util.HashMap;
import java.util.Map;

/** Decides when the rounds of a workload begin to count: when no candidate still gets faster. */
final class WarmUp {

  /** Smaller gains cannot be told from noise. */
  private static final double CLEAR_GAIN = 1.1;

  private final Length limits;
  private final Map<String, Double> bestSpeeds = new HashMap<>();
  private int rounds;
  private boolean hasImproved = true;

  /** The fewest and the most rounds. */
  record Length(int min, int max) {

    static Length exactly(int count) {
      return new Length(count, count);
    }
  }

  WarmUp(Length limits) {
    this.limits = limits;
  }

  boolean isOver() {
    return rounds >= limits.max() || rounds >= limits.min() && !hasImproved;
  }

  /** Takes the speed of each candidate in a round; higher is better. */
  void roundEnded(Map<String, Double> speeds) {
    rounds++;
    hasImproved =
        speeds.entrySet().stream()
            .anyMatch(
                one -> one.getValue() > CLEAR_GAIN * bestSpeeds.getOrDefault(one.getKey(), 0.0));
    speeds.forEach((candidate, speed) -> bestSpeeds.merge(candidate, speed, Math::max));
  }
}
