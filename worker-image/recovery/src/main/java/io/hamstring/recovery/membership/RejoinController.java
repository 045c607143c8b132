package io.hamstring.recovery.membership;

import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.context.LoopMetrics;
import io.hamstring.recovery.context.LoopObserver.RebalanceReason;
import java.time.Duration;

/**
 * Rejoins the consumer group when another member has released partitions. The worker obtains them
 * sooner this way than by waiting for its next heartbeat. Used by the loop thread only.
 */
public final class RejoinController {

  /** How long to wait for running batches before abandoning an early rejoin. */
  private static final Duration MAX_JOIN_AGAIN_DELAY = Duration.ofMillis(500);

  /**
   * How long to wait after an abandoned rejoin before trying again. A regular heartbeat triggers
   * the rebalance within this time.
   */
  private static final Duration HEARTBEAT_WAIT = Duration.ofSeconds(10);

  private final UncommittedWork work;
  private final LoopMetrics metrics;
  private boolean joiningAgain;
  private long joinAgainDeadline;
  private long joinAgainEpoch;
  private long nextJoinAgainAt;

  public RejoinController(UncommittedWork work, LoopMetrics metrics, long now) {
    this.metrics = metrics;
    this.work = work;
    this.nextJoinAgainAt = now;
  }

  public boolean isJoiningAgain() {
    return joiningAgain;
  }

  public void cancel() {
    joiningAgain = false;
  }

  /**
   * Rejoins the group if partitions were released. Rejoining discards uncommitted work, so the
   * running batches are committed first.
   */
  public void takeReleasedPartitions(ConsumerClient consumer, long now) {
    if (!joiningAgain && now - nextJoinAgainAt >= 0 && consumer.mustJoinAgain()) {
      joiningAgain = true;
      joinAgainDeadline = now + MAX_JOIN_AGAIN_DELAY.toNanos();
      joinAgainEpoch = work.partitions().latestEpoch();
    }
    if (!joiningAgain) {
      return;
    }
    if (joinAgainEpoch != work.partitions().latestEpoch()) {
      // A heartbeat has already triggered the rebalance.
      joiningAgain = false;
    } else if (work.hasCommittedEverything()) {
      joiningAgain = false;
      metrics.expectRebalance(RebalanceReason.TAKEOVER);
      consumer.joinAgain();
    } else if (now - joinAgainDeadline >= 0) {
      // The batches take too long, so the worker waits for its heartbeat.
      joiningAgain = false;
      nextJoinAgainAt = now + HEARTBEAT_WAIT.toNanos();
    }
  }
}
