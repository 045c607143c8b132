package io.hamstring.recovery.client;

import io.hamstring.stage.Partition;

/**
 * The high watermark of a partition, as reported by one leader. A broker that is cut off from the
 * controller keeps responding as the leader, so a single low value does not prove a truncation.
 *
 * @param leaderEpoch the epoch of that leader, or -1 if it is unknown
 */
public record LogEnd(long offset, int leaderEpoch) {

  /**
   * Chooses between this log end and one that was reported later. If {@code later} has a higher
   * leader epoch, this log end was stale and {@code later} is returned. Otherwise the lower offset
   * wins, because new records can hide a truncation.
   */
  public LogEnd followedBy(LogEnd later) {
    return later.leaderEpoch > leaderEpoch || later.offset < offset ? later : this;
  }

  /** Whether the epoch of this leader is known, and lower than {@code epoch}. */
  public boolean isOfLeaderBefore(int epoch) {
    return leaderEpoch >= 0 && leaderEpoch < epoch;
  }

  /** Explains why a partition is blocked until the end of this log is verified. */
  public static String describeUnverified(Partition log, long offset) {
    return ("a broker reports that %s ends at offset %d, but it may be a stale leader; waiting for"
            + " other brokers to verify this. If this persists, check that all brokers are reachable")
        .formatted(log, offset);
  }
}
