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
 * <p>For most of the interval, processed batches wait in memory and no transaction is open. An open
 * transaction would hide other workers' outputs in the same partitions from {@code read_committed}
 * consumers, and would delay the next owner after a crash.
 */
final class CommitSchedule {

  /**
   * The minimum time in nanoseconds between the end of a transaction and an offset-only commit.
   * Such a commit is required when a position advances without records, for example past
   * transaction markers.
   */
  private static final long POSITION_COMMIT_DELAY = Duration.ofMillis(100).toNanos();

  /**
   * A transaction starts this many nanoseconds before its commit is due, because the first requests
   * of a transaction are the slowest.
   */
  private static final long PREPARATION = Duration.ofMillis(10).toNanos();

  /**
   * With this much pending data, a transaction starts immediately, so that processing and sending
   * overlap.
   */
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

  /** Whether the pending batches should wait for more batches before a transaction starts. */
  boolean delaysBatches(long now) {
    return nanosUntilStart(now) > 0 && !hasBacklog() && !isCommitUrgent();
  }

  /** The time until the next transaction starts; 0 if it is due or no batch is pending. */
  long nanosUntilStart(long now) {
    return pending.first() == null ? 0 : Math.max(0, nanosUntilDue(now) - PREPARATION);
  }

  /**
   * The time until the next commit is due, or 0 if it is due now. Also 0 if {@code dueAt} is more
   * than one interval ahead, which can happen before {@code dueAt} is first set.
   */
  private long nanosUntilDue(long now) {
    return dueAt - now > interval ? 0 : Math.max(0, dueAt - now);
  }

  private boolean hasBacklog() {
    return pending.isFull(groupCommit)
        || Math.max(pending.quickBytes(), pending.outputBytes()) >= BACKLOG_BYTES;
  }

  /**
   * Whether enough time has passed since the last transaction for an offset-only commit of
   * positions that advanced without records.
   */
  boolean arePositionsDue(long now) {
    return now - lastEndedAt >= Math.max(POSITION_COMMIT_DELAY, interval);
  }

  /** Schedules the commit of a transaction that is about to receive the pending batches. */
  void transactionStarts(Transaction next, long now) {
    if (pending.first() == null) {
      return;
    }
    long wait = isCommitUrgent() ? 0 : nanosUntilDue(now);
    if (wait > 0) {
      next.linger.until(now + wait, !hasBacklog());
    }
    dueAt = now + wait + interval;
  }

  /**
   * Closes the open transaction to further batches if it is older than {@code maxDelay}, or if a
   * partition is waiting for the next transaction. Then updates the transaction's {@link Linger}.
   */
  void update(Transaction open, long now) {
    boolean isOld = now - open.startedAt() >= groupCommit.maxDelay().toNanos();
    if (isOld || partitions.all().stream().anyMatch(state -> state.commits.awaitsOwnCommit())) {
      open.close();
    }
    updateLinger(open, now);
  }

  void updateLinger(Transaction transaction, long now) {
    if (transaction.isOpen() && !isCommitUrgent()) {
      transaction.linger.update(
          !partitions.settings.hasKeyLanes()
              && partitions.all().stream().anyMatch(state -> state.load().runningCalls() > 0),
          now);
    } else {
      transaction.linger.end();
    }
  }

  /**
   * Schedules the next commit after a transaction has ended. That commit is at most one interval
   * away, even if this transaction committed early.
   *
   * <p>If the transaction committed batches, the next commit is at least half an interval away,
   * even if this transaction was slow. With a backlog, it is a full interval away, because each
   * commit writes all changed state keys again.
   */
  void transactionEnded(boolean hasCommittedBatches, long now) {
    lastEndedAt = now;
    long left = Math.min(interval, Math.max(0, dueAt - now));
    long least = hasBacklog() ? interval : interval / 2;
    dueAt = now + (hasCommittedBatches ? Math.max(least, left) : left);
  }

  /** Whether delaying the next commit would block progress, rather than only add latency. */
  private boolean isCommitUrgent() {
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
