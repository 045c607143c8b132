package io.hamstring.operator.telemetry;

import java.time.Duration;

/**
 * Shortens debounce times and time windows that the spec does not set, for demonstrations and
 * tests.
 *
 * @param speedUp divisor of these times; 1 in every real cluster
 */
public record TimeScale(int speedUp) {

  public static final TimeScale REAL_TIME = new TimeScale(1);

  public TimeScale {
    if (speedUp < 1) {
      throw new IllegalArgumentException("speedUp must be at least 1, was " + speedUp);
    }
  }

  public Duration scaled(Duration standard) {
    return standard.dividedBy(speedUp);
  }
}
