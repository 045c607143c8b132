package io.hamstring.recovery.commit;

import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.recovery.client.GroupMembership;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.Partition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The processed batches that are not in an open transaction: batches waiting for the next
 * transaction, batches of an aborted transaction, and batches whose dead-letter topic is
 * unavailable. Used by the loop thread only.
 */
public final class PendingBatches {

  /**
   * Limits the records waiting for a transaction. More would only use memory while the previous
   * transaction is being written.
   */
  private static final int MAX_WAITING_RECORDS = 20_000;

  private static final long MAX_WAITING_BYTES = 8L << 20;

  private final AssignedPartitions partitions;
  private final BiConsumer<Partition, Position> seek;
  private final ArrayDeque<ProcessedBatch> waiting = new ArrayDeque<>();

  /** The batches waiting for the dead-letter topic. Each is the last batch of its partition. */
  private final List<ProcessedBatch> held = new ArrayList<>();

  private Transaction aborted;
  private long records;
  private long outputBytes;
  private long retainedBytes;
  private long quickBytes;

  /**
   * @param seek moves the consumer back to records that an aborted transaction had already released
   *     from memory
   */
  public PendingBatches(AssignedPartitions partitions, BiConsumer<Partition, Position> seek) {
    this.partitions = partitions;
    this.seek = seek;
  }

  /** Whether there are no waiting or aborted batches. Held batches do not count. */
  boolean isEmpty() {
    return waiting.isEmpty() && aborted == null;
  }

  /** The batches for the next transaction, in order. */
  Collection<ProcessedBatch> waiting() {
    return Collections.unmodifiableCollection(waiting);
  }

  /** The first waiting batch, or null. */
  ProcessedBatch first() {
    return waiting.peekFirst();
  }

  long quickBytes() {
    return quickBytes;
  }

  /** The total size of the output records of all waiting, aborted and held batches. */
  long outputBytes() {
    return outputBytes + notWaiting(Transaction::outputBytes, ProcessedBatch::outputBytes);
  }

  /** The memory of the outputs and state changes of all waiting, aborted and held batches. */
  long memory() {
    return outputBytes + retainedBytes + notWaiting(Transaction::memory, ProcessedBatch::memory);
  }

  /** The size of the aborted and held batches. */
  private long notWaiting(
      ToLongFunction<Transaction> ofTransaction, ToLongFunction<ProcessedBatch> ofBatch) {
    long bytes = aborted == null ? 0 : ofTransaction.applyAsLong(aborted);
    for (var batch : held) {
      bytes += ofBatch.applyAsLong(batch);
    }
    return bytes;
  }

  boolean isFull(GroupCommit groupCommit) {
    if (!groupCommit.enabled()) {
      return !waiting.isEmpty();
    }
    return records >= Math.min(MAX_WAITING_RECORDS, groupCommit.maxRecords())
        || outputBytes >= Math.min(MAX_WAITING_BYTES, groupCommit.maxBytes());
  }

  void add(ProcessedBatch batch) {
    waiting.addLast(batch);
    count(batch, 1);
  }

  void removeFirst() {
    count(waiting.pollFirst(), -1);
  }

  private void count(ProcessedBatch batch, int sign) {
    records += sign * batch.records();
    outputBytes += sign * batch.outputBytes();
    retainedBytes += sign * batch.retainedBytes();
    quickBytes += sign * batch.quickBytes();
  }

  void hold(ProcessedBatch batch) {
    held.add(batch);
  }

  /** Whether any dead letters are waiting for the dead-letter topic. */
  public boolean hasHeldBatches() {
    return !held.isEmpty();
  }

  /** Queues the held batches for the next transaction, and unblocks their partitions. */
  public void releaseHeldBatches() {
    for (var batch : held) {
      add(batch);
      partitions.find(batch.inFlight()).ifPresent(each -> each.waits.deadLetterTopicFound());
    }
    held.clear();
  }

  /** Drops the batches from earlier partition assignments, and returns their number. */
  int dropStale() {
    return remove(batch -> !isCurrent(batch)).size();
  }

  /** Removes matching batches and returns them in order. */
  private List<ProcessedBatch> remove(Predicate<ProcessedBatch> condition) {
    var removed = new ArrayList<>(waiting.stream().filter(condition).toList());
    waiting.removeIf(condition);
    removed.forEach(batch -> count(batch, -1));
    held.stream().filter(condition).forEach(removed::add);
    held.removeIf(condition);
    return removed;
  }

  private boolean isCurrent(ProcessedBatch batch) {
    return partitions.find(batch.inFlight()).isPresent();
  }

  /**
   * Keeps an aborted transaction's batches until they can be retried. The transaction may be null.
   */
  void transactionAborted(Transaction transaction) {
    aborted = transaction;
  }

  List<ProcessedBatch> abortedBatches() {
    return aborted == null ? List.of() : aborted.batches();
  }

  /**
   * Whether the aborted batches can be retried with {@code membership}. True if its generation or
   * member ID has changed since the commit was refused. Also true if the worker has lost all
   * partitions of those batches.
   */
  boolean mayRetryCommit(GroupMembership membership) {
    if (aborted == null) {
      return true;
    }
    var refused = aborted.lastUsedMembership();
    boolean other =
        membership.isKnown()
            && (membership.generation() != refused.generation()
                || !membership.memberId().equals(refused.memberId()));
    return other
        || aborted.epochs().entrySet().stream()
            .allMatch(epoch -> partitions.find(epoch.getKey(), epoch.getValue()).isEmpty());
  }

  /**
   * Queues the aborted batches again if their partitions are still assigned. Batches whose outputs
   * are no longer in memory are reprocessed. Returns the number of dropped batches.
   */
  int requeueAbortedBatches() {
    int dropped = 0;
    var toReprocess = new TreeSet<Partition>();
    for (var batch : abortedBatches().reversed()) {
      if (!isCurrent(batch)) {
        dropped++;
        continue;
      }
      waiting.addFirst(batch);
      count(batch, 1);
      if (!batch.hasOutputs()) {
        toReprocess.add(batch.inFlight().partition());
      }
    }
    aborted = null;
    toReprocess.forEach(partition -> partitions.find(partition).ifPresent(this::reprocess));
    return dropped;
  }

  /** Reprocesses all uncommitted batches of a partition. They must not be in a transaction. */
  void reprocess(PartitionState partition) {
    var batches = remove(batch -> batch.inFlight().partition().equals(partition.partition));

    partition
        .requeue(
            batches.stream()
                .map(ProcessedBatch::inFlight)
                .filter(batch -> !batch.isDueWork())
                .toList())
        .ifPresent(position -> seek.accept(partition.partition, position));
  }

  /** Drops everything, and returns the number of batches. */
  int clear() {
    int dropped = remove(_ -> true).size() + abortedBatches().size();
    aborted = null;
    return dropped;
  }
}
