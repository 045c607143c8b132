package io.hamstring.recovery.lookup;

import java.time.Duration;

/** When a request may be sent next. The delay doubles with each consecutive failure. */
final class RetryDelay {

  private static final Duration FIRST = Duration.ofMillis(100);
  private static final Duration MAX = Duration.ofSeconds(5);

  private long notBefore;
  private long nextDelay = FIRST.toNanos();

  RetryDelay(long now) {
    notBefore = now;
  }

  /** Zero if the request may be sent now. */
  long nanosLeft(long now) {
    return Math.max(0, notBefore - now);
  }

  void failed(long now) {
    notBefore = now + nextDelay;
    nextDelay = Math.min(2 * nextDelay, MAX.toNanos());
  }

  void succeeded() {
    nextDelay = FIRST.toNanos();
  }
}
