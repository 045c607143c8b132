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
   * Whether all batches are committed, and the start positions of new partitions too. An
   * uncommitted start position could later resolve to a higher offset.
   */
  boolean hasCommittedEverything() {
    return isFinished()
        && partitions.all().stream().noneMatch(state -> state.commits.awaitsOwnCommit());
  }
}
