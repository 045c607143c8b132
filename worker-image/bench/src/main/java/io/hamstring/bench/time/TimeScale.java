package io.hamstring.bench.time;

import java.time.Duration;

/**
 * The durations of {@link OrderJob}, compressed by a speed-up.
 *
 * @param speedUp a divisor of 1,000, so that a second is a whole number of milliseconds
 */
record TimeScale(int speedUp) {

  static final TimeScale REAL = new TimeScale(1);
  static final int TIMEOUT_SECONDS = 30 * 60;
  static final int WINDOW_SECONDS = 5 * 60;

  long millis(long seconds) {
    return Duration.ofSeconds(seconds).toMillis() / speedUp;
  }

  long timeoutMillis() {
    return millis(TIMEOUT_SECONDS);
  }

  long windowMillis() {
    return millis(WINDOW_SECONDS);
  }
}
