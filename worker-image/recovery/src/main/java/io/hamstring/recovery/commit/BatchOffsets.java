package io.hamstring.recovery.commit;

import io.hamstring.contract.offsets.Deliveries;
import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.RecordWithoutOutput;
import java.util.List;
import java.util.Optional;

/**
 * Adds batches to transactions with their offsets and states, and passes the outcome back to their
 * partitions.
 */
record BatchOffsets(AssignedPartitions partitions) {

  /**
   * Adds a batch and its offset to the transaction. Returns false if it must wait for the next one.
   */
  boolean add(Transaction transaction, ProcessedBatch batch) {
    var inFlight = batch.inFlight();
    var partition = partitions.find(inFlight).orElse(null);
    if (partition == null) {
      return transaction.add(batch, new CommittedOffset(inFlight.nextPosition(), ""));
    }
    boolean isAlone = needsOwnTransaction(batch);
    if (isAlone && !transaction.offsets().isEmpty()) {
      transaction.close();
      return false;
    }
    var state = batch.result().state();
    var described = offsetAfter(transaction, partition, batch);
    var update = partition.checkpoint.updateTo(state);
    if (!transaction.add(batch, described, update)) {
      return false;
    }
    if (update != null) {
      partition.checkpoint.writeStarted();
    }
    if (isAlone || partition.commits.isRecordByRecord()) {
      transaction.close();
    }
    return true;
  }

  /**
   * Whether the batch must be committed in a transaction of its own. This is required if the batch
   * has dead letters, and its records were in a transaction with dead letters that Kafka rejected.
   */
  boolean needsOwnTransaction(ProcessedBatch batch) {
    if (!batch.hasPoisonRecord()) {
      return false;
    }
    long offset = batch.inFlight().firstRecord().offset();
    return partitions
        .find(batch.inFlight())
        .filter(partition -> partition.failures().separatesDeadLetterAt(offset))
        .isPresent();
  }

  /**
   * Builds the offset to commit after {@code batch}. A transaction commits only one offset per
   * partition, so the new offset replaces that of the partition's previous batch and carries over
   * its metadata.
   */
  private CommittedOffset offsetAfter(
      Transaction transaction, PartitionState partition, ProcessedBatch batch) {
    var inFlight = batch.inFlight();
    var metadata = partition.commits.metadataAt(inFlight.nextPosition().offset());
    var earlier = transaction.offsets().get(partition.partition);
    boolean storesDeliveries = partitions.settings.storesDeliveries();
    if (earlier != null
        && (storesDeliveries
            || partition.series.isEndedBySuccess(metadata.series())
            || transaction.hasPoisonRecordOf(partition.partition))) {
      metadata = metadata.continuing(OffsetMetadata.parse(earlier.metadata()));
    }
    if (storesDeliveries) {
      metadata =
          metadata.with(
              deliveriesAfter(
                  metadata.deliveries(),
                  inFlight.firstRecord().offset(),
                  batch.result().recordsWithoutOutput()));
    }
    if (batch.hasPoisonRecord()) {
      metadata = metadata.afterPoison(inFlight.lastOffset());
    }
    metadata =
        metadata.with(
            partition.series.markAfter(metadata.series(), inFlight.batch(), batch.failures()));
    var state = batch.result().state();
    var stateBefore =
        transaction.hasBatchOf(partition.partition)
            ? transaction.stateOf(partition.partition)
            : partition.checkpoint.committedState();
    boolean isLeftOut =
        batch.hasPoisonRecord() && inFlight.batch().size() == 1 && state == stateBefore;
    return partition.commits.describe(
        new CommittedOffset(
            inFlight.nextPosition(), partitions.keyFormats.addTo(metadata.encoded())),
        state,
        earlier,
        isLeftOut ? inFlight.lastOffset() : -1);
  }

  /**
   * Extends the range of delivered offsets, {@code before}, by the records that a batch delivered
   * to the stage's database. The batch begins at {@code offset}.
   */
  private static Deliveries deliveriesAfter(
      Deliveries before, long offset, List<RecordWithoutOutput> outcomes) {
    long end =
        outcomes.stream()
            .filter(each -> each.outcome() == RecordOutcome.DELIVERED)
            .mapToLong(each -> each.record().offset() + 1)
            .max()
            .orElse(before.end());
    if (!before.equals(Deliveries.NONE)) {
      return new Deliveries(before.first(), end);
    }
    boolean hasLeftOut =
        outcomes.stream()
            .anyMatch(
                each ->
                    each.outcome() == RecordOutcome.FILTERED && each.record().offset() == offset);
    return new Deliveries(hasLeftOut ? Deliveries.UNKNOWN : offset, end);
  }

  /** Passes the outcome of a transaction to each of its partitions that is still assigned. */
  void transactionEnded(Transaction ended, boolean isCommitted) {
    for (var update : ended.updates()) {
      find(ended, update.input())
          .ifPresent(partition -> partition.checkpoint.writeEnded(update, isCommitted));
    }
    if (isCommitted) {
      committed(ended);
    }
    for (var write : ended.changelogs.sent()) {
      find(ended, write.input())
          .ifPresent(partition -> partition.changelogGrown(write, isCommitted));
    }
  }

  private void committed(Transaction ended) {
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
