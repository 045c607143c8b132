package io.hamstring.recovery.membership;

import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.partition.AssignedPartitions;

/** What a worker would have to drop if it left its group now. */
public record UncommittedWork(
    RunningBatches batches, TransactionBuilder transactions, AssignedPartitions partitions) {

  /** Whether all batches are finished and committed. */
  boolean isFinished() {
    return batches.isIdle() && transactions.isEmpty();
  }

  /** Also where new partitions start, because the next start could be a later one. */
  boolean hasCommittedEverything() {
    return isFinished()
        && partitions.all().stream().noneMatch(state -> state.commits.awaitsOwnCommit());
  }
}
