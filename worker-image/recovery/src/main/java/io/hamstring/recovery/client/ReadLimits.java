package io.hamstring.recovery.client;

import java.time.Duration;

/**
 * The time limits of {@link ConsumerClient#readOffsets}.
 *
 * @param timeout how long to wait for the topic metadata and the committed offsets before the read
 *     fails
 * @param leaderWait how long to wait for the partition leaders; extended if all brokers are slow. A
 *     partition whose leader takes longer is omitted from the result, but its request keeps
 *     running.
 * @param maxAge this read can use the late response to an earlier read's request, if that request
 *     was sent at most this long ago
 * @param awaitsSlowLeaders whether {@code leaderWait} is extended after a leader has responded late
 */
public record ReadLimits(
    Duration timeout, Duration leaderWait, Duration maxAge, boolean awaitsSlowLeaders) {

  /** Limits for a read that a slow leader must not delay. */
  public ReadLimits(Duration timeout, Duration leaderWait, Duration maxAge) {
    this(timeout, leaderWait, maxAge, false);
  }

  /** Limits for a read that uses only responses to its own requests. */
  public ReadLimits(Duration timeout, Duration leaderWait) {
    this(timeout, leaderWait, Duration.ZERO);
  }

  public ReadLimits awaitingSlowLeaders() {
    return new ReadLimits(timeout, leaderWait, maxAge, true);
  }
}
