package io.hamstring.recovery.state;

import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OutputRecordRejectedException;
import io.hamstring.recovery.commit.AbortHandler;
import io.hamstring.recovery.commit.Transaction;
import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.ChangelogUpdate;
import io.hamstring.stage.Partition;
import java.util.Optional;

/**
 * Handles transactions that failed because of a changelog record, which is never the fault of an
 * input record.
 *
 * @param others handles all other failures
 */
public record ChangelogAbortHandler(
    StateManager stateManager,
    AssignedPartitions partitions,
    TransactionBuilder transactions,
    AbortHandler others)
    implements AbortHandler {

  @Override
  public boolean isPartitionFailure(Transaction aborted, KafkaCallException failure) {
    return rejectedPartition(failure).isPresent() || others.isPartitionFailure(aborted, failure);
  }

  @Override
  public void transactionAborted(Transaction aborted, KafkaCallException failure) {
    var rejected = rejectedPartition(failure);
    if (rejected.isEmpty()) {
      others.transactionAborted(aborted, failure);
      return;
    }
    var partition = partitions.find(rejected.get(), aborted.epochs().get(rejected.get()));
    if (partition.isPresent()
        && stateManager.changelogRejected(partition.get(), failure.getMessage())) {
      transactions.reprocess(partition.get());
    }
  }

  private static Optional<Partition> rejectedPartition(KafkaCallException failure) {
    return failure instanceof OutputRecordRejectedException rejected
            && rejected.source() instanceof ChangelogUpdate.WholePartition source
        ? Optional.of(source.partition())
        : Optional.empty();
  }
}
