package io.hamstring.recovery.client;

import java.time.Duration;

/**
 * The time limits of {@link ConsumerClient#readOffsets}.
 *
 * @param timeout for the topics and committed offsets, without which the read fails
 * @param leaderWait how long the read waits for partition leaders, or longer if all brokers are
 *     slow. A partition whose leader needs more time is left out, and its request continues
 * @param maxAge the read may use a leader's late response if its request is at most this old
 */
public record ReadLimits(Duration timeout, Duration leaderWait, Duration maxAge) {

  /** Limits for a read that uses only responses to its own requests. */
  public ReadLimits(Duration timeout, Duration leaderWait) {
    this(timeout, leaderWait, Duration.ZERO);
  }
}
