package io.hamstring.operator.telemetry;

import io.hamstring.operator.telemetry.LastOffset.Fate;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/**
 * The times that determine when Kafka expires the offsets of a consumer group.
 *
 * @param usedAt the latest time at which the offsets are known to have been renewed, or null
 * @param unusedSince since when a group with offsets has had no members and no workers, or null
 * @param retention the brokers' {@code offsets.retention.minutes}, or null if unknown
 * @param checkedAt the time of the latest poll that read all offsets, or null
 */
record GroupUsage(Instant usedAt, Instant unusedSince, Duration retention, Instant checkedAt) {

  /**
   * The interval at which a worker commits an unchanged offset again. With the consumer protocol,
   * Kafka counts the retention from the last commit.
   */
  private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(30);

  /** Whether no worker has renewed the offsets for half of their retention. */
  boolean isHalfOver(Instant now) {
    return hasPassed(orDefault(retention).dividedBy(2), now);
  }

  private boolean hasPassed(Duration time, Instant now) {
    var since = usedAt == null ? unusedSince : usedAt;
    return since != null && !now.isBefore(since.plus(time));
  }

  private static Duration orDefault(Duration retention) {
    return Objects.requireNonNullElse(retention, GroupHistory.DEFAULT_RETENTION);
  }

  /** Tells from the time of a poll why it misses an offset. */
  Fate fateAt(StageObservation poll) {
    var stated = retentionIn(poll);
    if (hasPassed(orDefault(stated).minus(RENEWAL_INTERVAL), poll.at())) {
      return Fate.EXPIRED;
    }
    if (usedAt == null) {
      return Fate.UNEXPLAINED;
    }
    return stated == null ? Fate.EXPIRED : Fate.DELETED;
  }

  private Duration retentionIn(StageObservation poll) {
    return poll.retention().offsets() == null ? retention : poll.retention().offsets();
  }

  /**
   * The times after a poll that has read all offsets.
   *
   * @param renewedAt the new {@link #usedAt}, unless the poll finds workers in the group
   * @param idleSince the new {@link #unusedSince}, unless the poll finds a worker or a member
   */
  GroupUsage after(StageObservation poll, Instant renewedAt, Instant idleSince) {
    var hasMembers = !poll.group().members().isEmpty();
    return new GroupUsage(
        poll.hasStartedWorker() && hasMembers ? poll.at() : renewedAt,
        poll.hasStartedWorker() || hasMembers ? null : idleSince,
        retentionIn(poll),
        poll.at());
  }
}
