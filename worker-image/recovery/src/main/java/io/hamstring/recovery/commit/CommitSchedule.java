package io.hamstring.recovery.commit;

import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.Intake;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * Decides when a transaction starts, and how long it waits for more batches. Under steady traffic,
 * there is one commit in each {@link GroupCommit#interval}, because a transaction costs a broker
 * about 5 ms of one core whatever its size. Used by the loop thread only.
 *
 * <p>Batches wait outside a transaction for most of that time. An open transaction would hold back
 * the outputs of other workers in the same partitions, and the next owner after a crash.
 */
final class CommitSchedule {

  /** The least time that a position which advanced without records waits for a batch. */
  private static final long POSITION_COMMIT_DELAY = Duration.ofMillis(100).toNanos();

  /** A transaction starts this long before its commit, because its first requests are slowest. */
  private static final long PREPARATION = Duration.ofMillis(10).toNanos();

  /** With this much data it starts at once, so that processing and sending overlap. */
  private static final long BACKLOG_BYTES = 128 << 10;

  private final GroupCommit groupCommit;
  private final long interval;
  private final AssignedPartitions partitions;
  private final PendingBatches pending;
  private final Predicate<Partition> isOnTrial;

  private long lastEndedAt;
  private boolean isMemoryFull;

  /** The earliest time of the next commit with batches. */
  private long dueAt;

  CommitSchedule(
      GroupCommit groupCommit,
      AssignedPartitions partitions,
      PendingBatches pending,
      Predicate<Partition> isOnTrial) {
    this.groupCommit = groupCommit;
    this.interval = groupCommit.enabled() ? groupCommit.limitedInterval().toNanos() : 0;
    this.partitions = partitions;
    this.pending = pending;
    this.isOnTrial = isOnTrial;
  }

  void setMemoryFull(boolean isFull) {
    isMemoryFull = isFull;
  }

  /** Whether the batches that wait have to wait for more. */
  boolean delaysBatches(long now) {
    return nanosUntilStart(now) > 0 && !hasBacklog() && !isAwaited();
  }

  /**
   * How long until the transaction for the waiting batches starts; 0 if none waits or it is due.
   */
  long nanosUntilStart(long now) {
    return pending.first() == null ? 0 : Math.max(0, nanosUntilDue(now) - PREPARATION);
  }

  /** A time that is further away than the interval was never set. */
  private long nanosUntilDue(long now) {
    return dueAt - now > interval ? 0 : Math.max(0, dueAt - now);
  }

  private boolean hasBacklog() {
    return pending.isFull(groupCommit)
        || Math.max(pending.quickBytes(), pending.outputBytes()) >= BACKLOG_BYTES;
  }

  /** Whether positions that advanced without records get a transaction of their own. */
  boolean arePositionsDue(long now) {
    return now - lastEndedAt >= Math.max(POSITION_COMMIT_DELAY, interval);
  }

  /** Notes a transaction that is about to take the waiting batches. */
  void transactionStarts(Transaction next, long now) {
    if (pending.first() == null) {
      return;
    }
    long wait = isAwaited() ? 0 : nanosUntilDue(now);
    if (wait > 0) {
      next.linger.until(now + wait, !hasBacklog());
    }
    dueAt = now + wait + interval;
  }

  /**
   * Closes the transaction if it is old or a partition waits for the next one, and updates its
   * linger.
   */
  void update(Transaction open, long now) {
    boolean isOld = now - open.startedAt() >= groupCommit.maxDelay().toNanos();
    if (isOld || partitions.all().stream().anyMatch(state -> state.commits.awaitsOwnCommit())) {
      open.close();
    }
    updateLinger(open, now);
  }

  void updateLinger(Transaction transaction, long now) {
    if (transaction.isOpen() && !isAwaited()) {
      transaction.linger.update(
          !partitions.settings.hasKeyLanes()
              && partitions.all().stream().anyMatch(state -> state.load().runningCalls() > 0),
          now);
    } else {
      transaction.linger.end();
    }
  }

  /**
   * After an early commit, the interval counts from now. After a slow one, half of it is left. A
   * backlog gets all of it, because each commit writes the changed keys of the state again.
   */
  void transactionEnded(boolean hasCommittedBatches, long now) {
    lastEndedAt = now;
    long left = Math.min(interval, Math.max(0, dueAt - now));
    long least = hasBacklog() ? interval : interval / 2;
    dueAt = now + (hasCommittedBatches ? Math.max(least, left) : left);
  }

  /** Whether more than the latency of some records depends on the next commit. */
  private boolean isAwaited() {
    if (isMemoryFull || partitions.scheduler.intake() != Intake.ALL) {
      return true;
    }
    for (var partition : partitions.all()) {
      if (partition.commits.awaitsOwnCommit()
          || partition.commits.awaitsCommitOfBatches()
          || (partition.load().hasUncommittedBatches() && isOnTrial.test(partition.partition))) {
        return true;
      }
    }
    return false;
  }
}
