package io.hamstring.recovery.commit;

import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.PartitionPhase;
import io.hamstring.recovery.partition.PartitionState;
import java.time.Duration;

/**
 * Decides when a transaction starts, and how long it waits for more batches. Fewer transactions
 * cost the brokers less, but the first output of a new partition and the last one of a partition
 * that drains never wait. Used by the loop thread only.
 */
final class CommitSchedule {

  /** How long a position that advanced without records may wait for a transaction with records. */
  private static final Duration POSITION_COMMIT_DELAY = Duration.ofMillis(100);

  /** A transaction with fewer records is small. */
  private static final int SMALL_TRANSACTION = 20;

  /**
   * Average time between small transactions. A transaction costs a broker about 5 ms of one core,
   * whatever its size.
   */
  private static final Duration SMALL_TRANSACTION_INTERVAL = Duration.ofMillis(50);

  /** How many small transactions may follow each other without delay after a quiet time. */
  private static final int SMALL_TRANSACTION_BURST = 5;

  /** A quick batch of this size comes from a backlog, so more will follow. */
  private static final long BACKLOG_BATCH_BYTES = 128 << 10;

  private static final Duration BACKLOG_LINGER = Duration.ofMillis(20);

  /** Under steady input, a transaction takes records until this long after the previous one. */
  private static final Duration TRANSACTION_PACE = Duration.ofMillis(11);

  private final GroupCommit groupCommit;
  private final AssignedPartitions partitions;
  private final PendingBatches pending;

  private long lastEndedAt;
  private long lastRecords;

  /** When the next small transaction is due if they come at regular intervals. */
  private long nextSmallTransactionAt;

  CommitSchedule(GroupCommit groupCommit, AssignedPartitions partitions, PendingBatches pending) {
    this.groupCommit = groupCommit;
    this.partitions = partitions;
    this.pending = pending;
  }

  /** Whether the batches that wait have to wait for more. */
  boolean delaysBatches(long now) {
    boolean isEarly =
        isSmall(pending.records())
            ? now - nextSmallTransactionAt < 0
            : now - lastEndedAt < groupCommit.maxDelay().toNanos() && areAllDelivered();
    return groupCommit.enabled() && isEarly && !pending.isFull(groupCommit) && allMayWait();
  }

  /** A stage that stores its own offsets has delivered its results, so nobody waits for Kafka. */
  private boolean areAllDelivered() {
    return partitions.settings.storesDeliveries()
        && pending.records() > 0
        && pending.waiting().stream().noneMatch(ProcessedBatch::hasPoisonRecord);
  }

  /** Whether positions that advanced without records get a transaction of their own. */
  boolean arePositionsDue(long now) {
    return now - lastEndedAt >= POSITION_COMMIT_DELAY.toNanos();
  }

  /** Notes a transaction that is about to take the waiting batches. */
  void transactionStarts(Transaction next, long now) {
    if (isSmall(pending.records())) {
      long interval =
          Math.min(SMALL_TRANSACTION_INTERVAL.toNanos(), groupCommit.maxDelay().toNanos());
      long earliest = now - (SMALL_TRANSACTION_BURST - 1) * interval;
      nextSmallTransactionAt = Math.min(now, Math.max(earliest, nextSmallTransactionAt)) + interval;
    }
    // Single records and a backlog are not paced.
    long pace = Math.min(TRANSACTION_PACE.toNanos(), groupCommit.maxDelay().toNanos());
    boolean isSteady =
        pending.records() > 0 && Math.max(pending.records(), lastRecords) >= SMALL_TRANSACTION;
    if (isSteady && now - lastEndedAt < pace && pending.quickBytes() == 0 && allMayWait()) {
      next.linger.pace(lastEndedAt + pace);
    }
  }

  void batchAdded(Transaction transaction, ProcessedBatch batch) {
    if (batch.quickBytes() >= BACKLOG_BATCH_BYTES) {
      transaction.linger.extendTo(batch.inFlight().createdAt() + BACKLOG_LINGER.toNanos());
    }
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
    if (transaction.isOpen()) {
      transaction.linger.update(
          !partitions.settings.hasKeyLanes()
              && partitions.all().stream().anyMatch(state -> state.lanes.running() > 0),
          now);
    } else {
      transaction.linger.end();
    }
  }

  void transactionEnded(long records, long now) {
    lastEndedAt = now;
    lastRecords = records;
  }

  private static boolean isSmall(long records) {
    return records > 0 && records < SMALL_TRANSACTION;
  }

  private boolean allMayWait() {
    return pending.waiting().stream()
        .allMatch(
            batch -> partitions.find(batch.inFlight()).filter(CommitSchedule::mayWait).isPresent());
  }

  private static boolean mayWait(PartitionState partition) {
    return partition.commits.hasCommittedBatch() && partition.phase() != PartitionPhase.DRAINING;
  }
}
