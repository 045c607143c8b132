package io.hamstring.bench;

import java.util.HashMap;
import java.util.Map;

/**
 * Decides when the rounds of a workload begin to count: when no candidate still gets faster, and
 * the JVM has little left to compile.
 */
final class WarmUp {

  /**
   * The speedup factor above which a candidate is still warming up. Smaller gains are
   * indistinguishable from noise.
   */
  private static final double CLEAR_GAIN = 1.1;

  private static final double MAX_COMPILING_SHARE = 0.1;

  private final Length limits;
  private final Map<String, Double> bestSpeeds = new HashMap<>();
  private int rounds;
  private boolean isSteady;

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
    return rounds >= limits.max() || rounds >= limits.min() && isSteady;
  }

  /**
   * Records the result of a warm-up round.
   *
   * @param speeds the speed of each candidate; higher is better
   * @param compilingShare the JIT compilation time as a fraction of the round's duration
   */
  void roundEnded(Map<String, Double> speeds, double compilingShare) {
    rounds++;
    isSteady =
        compilingShare <= MAX_COMPILING_SHARE
            && speeds.entrySet().stream()
                .noneMatch(
                    speed ->
                        speed.getValue()
                            > CLEAR_GAIN * bestSpeeds.getOrDefault(speed.getKey(), 0.0));
    speeds.forEach((candidate, speed) -> bestSpeeds.merge(candidate, speed, Math::max));
  }
}
