package io.hamstring.recovery.commit;

import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.OffsetMetadata;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.Partition;
import java.util.Optional;

/**
 * Adds batches to transactions with their offsets and states, and passes the outcome back to their
 * partitions.
 */
record BatchOffsets(AssignedPartitions partitions) {

  /** Returns whether the transaction has taken the batch. */
  boolean add(Transaction transaction, ProcessedBatch batch) {
    var inFlight = batch.inFlight();
    var partition = partitions.find(inFlight).orElse(null);
    if (partition == null) {
      return transaction.add(batch, new CommittedOffset(inFlight.nextPosition(), ""));
    }
    var offset =
        new CommittedOffset(
            inFlight.nextPosition(), metadata(transaction, partition, batch).encoded());
    var state = batch.result().state();
    boolean isPoison = batch.hasPoisonRecord() && inFlight.batch().size() == 1;
    var described =
        partition.commits.withState(offset, state, isPoison ? inFlight.lastOffset() : -1);
    var update = partition.checkpoint.updateTo(state);
    if (!transaction.add(batch, described, update)) {
      return false;
    }
    if (update != null) {
      partition.changelogWriteStarted();
    }
    if (partition.commits.isRecordByRecord()) {
      // Its next record is processed after the commit.
      transaction.close();
    }
    return true;
  }

  private OffsetMetadata metadata(
      Transaction transaction, PartitionState partition, ProcessedBatch batch) {
    var inFlight = batch.inFlight();
    var metadata = partition.commits.metadataAt(inFlight.nextPosition().offset());
    if (partitions.settings.storesDeliveries()) {
      var earlier = transaction.offsets().get(partition.partition);
      var before = earlier == null ? metadata : OffsetMetadata.parse(earlier.metadata());
      long offset = inFlight.batch().records().get(0).offset();
      metadata =
          metadata.with(before.deliveries().after(offset, batch.result().recordsWithoutOutput()));
    }
    return batch.hasPoisonRecord() ? metadata.afterPoison(inFlight.lastOffset()) : metadata;
  }

  /** Updates the partitions of a transaction that are still assigned. */
  void transactionEnded(Transaction ended, boolean isCommitted) {
    for (var update : ended.updates()) {
      find(ended, update.input())
          .ifPresent(partition -> partition.changelogWriteEnded(update, isCommitted));
    }
    if (!isCommitted) {
      return;
    }
    for (var batch : ended.batches()) {
      partitions
          .find(batch.inFlight())
          .ifPresent(
              partition ->
                  partition.batchCommitted(batch.inFlight(), ended.stateOf(partition.partition)));
    }
    ended
        .offsets()
        .forEach(
            (name, offset) ->
                find(ended, name).ifPresent(partition -> partition.offsetCommitted(offset)));
  }

  /** Whether all partitions of a transaction have stayed assigned. */
  boolean isCurrent(Transaction transaction) {
    return transaction.epochs().keySet().stream()
        .allMatch(partition -> find(transaction, partition).isPresent());
  }

  private Optional<PartitionState> find(Transaction transaction, Partition partition) {
    return partitions.find(partition, transaction.epochs().get(partition));
  }
}
