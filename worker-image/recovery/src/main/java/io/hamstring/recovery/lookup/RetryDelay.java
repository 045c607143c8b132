package io.hamstring.recovery.lookup;

import io.hamstring.contract.Backoff;
import java.time.Duration;

/** When a request may be sent next. The delay doubles with each consecutive failure. */
final class RetryDelay {

  private static final Duration FIRST = Duration.ofMillis(100);

  private final Backoff backoff;
  private long notBefore;
  private int failures;

  private RetryDelay(Duration max, long now) {
    backoff = new Backoff(FIRST, max);
    notBefore = now;
  }

  /** For offset requests. The delay stays short, because input waits for it after an election. */
  static RetryDelay ofChecks(long now) {
    return new RetryDelay(Duration.ofSeconds(1), now);
  }

  /** For reads, each of whose failures costs a new consumer. */
  static RetryDelay ofReads(long now) {
    return new RetryDelay(Duration.ofSeconds(5), now);
  }

  /** Zero if the request may be sent now. */
  long nanosLeft(long now) {
    return Math.max(0, notBefore - now);
  }

  void failed(long now) {
    notBefore = now + backoff.after(++failures).toNanos();
  }

  void succeeded() {
    failures = 0;
  }
}
