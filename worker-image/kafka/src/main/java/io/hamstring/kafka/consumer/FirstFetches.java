package io.hamstring.kafka.consumer;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Decides how long the end of the process counts as one of the {@link FetchCrashes} after an
 * assignment. A worker that restarts in front of an oversized record fetches it within seconds. Not
 * thread-safe.
 */
final class FirstFetches {

  private static final Duration MAX_TIME = Duration.ofSeconds(10);
  private static final Duration LAG_CHECK_INTERVAL = Duration.ofSeconds(1);

  private final FetchCrashes crashes;
  private boolean hasBegun;
  private long endsAt;
  private long nextLagCheckAt;

  FirstFetches(FetchCrashes crashes) {
    this.crashes = crashes;
  }

  /** Partitions were assigned, or are still waiting for their first fetch. */
  void begin(long now) {
    crashes.riskBegins();
    hasBegun = true;
    endsAt = now + MAX_TIME.toNanos();
    nextLagCheckAt = now + LAG_CHECK_INTERVAL.toNanos();
  }

  /**
   * Must be called after each poll.
   *
   * @param hasNoLag whether the consumer has read all of its partitions to their ends
   */
  void polled(long now, BooleanSupplier hasNoLag) {
    crashes.expire();
    if (hasBegun && crashes.isAtRisk() && now - nextLagCheckAt >= 0) {
      nextLagCheckAt = now + LAG_CHECK_INTERVAL.toNanos();
      if (now - endsAt >= 0 || hasNoLag.getAsBoolean()) {
        crashes.riskEnds();
      }
    }
  }
}
