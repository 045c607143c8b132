package io.hamstring.recovery.membership;

import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.Intake;

/** The work that a worker would lose if it left its group now. */
public record UncommittedWork(
    RunningBatches batches, TransactionBuilder transactions, AssignedPartitions partitions) {

  /** Whether all batches are finished and committed. */
  private boolean isFinished() {
    return batches.isIdle() && transactions.isEmpty();
  }

  /** Whether a leaving worker has no work left. */
  boolean isFinished(Intake intake, long now) {
    return isFinished() && !(intake == Intake.GAPS && partitions.scheduler.hasGaps(now));
  }

  /**
   * Whether all batches are committed, and no partition is waiting for an offset commit of its own.
   * This includes the start position of a new partition, which could resolve to a higher offset if
   * it were looked up again.
   */
  boolean hasCommittedEverything() {
    return isFinished()
        && partitions.all().stream().noneMatch(state -> state.commits.awaitsOwnCommit());
  }
}
