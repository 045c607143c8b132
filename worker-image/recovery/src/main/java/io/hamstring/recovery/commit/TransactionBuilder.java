package io.hamstring.recovery.commit;

import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.GroupMembership;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.InFlightBatch;
import io.hamstring.recovery.partition.OffsetMetadata;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Collects processed batches into transactions. At most one transaction is open. Batches that
 * finish while it is being written are added to it, up to the limits of the group commit; the rest
 * goes into the next one. Used by the loop thread only.
 */
public final class TransactionBuilder {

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

  /**
   * How long the first batch of a new partition waits for the first batches of other new
   * partitions, so that they share a transaction.
   */
  private static final Duration FIRST_BATCHES_WAIT = Duration.ofMillis(50);

  /**
   * Maximum number of processed records that wait while a transaction is being written. More would
   * only fill the memory.
   */
  private static final int MAX_WAITING_RECORDS = 20_000;

  /** Maximum number of output bytes that wait. */
  private static final long MAX_WAITING_BYTES = 8L << 20;

  /**
   * Maximum memory of quick batches that are not sent yet. A stage that is faster than the producer
   * would pile up records, and the garbage collector would copy each of them.
   */
  private static final long MAX_UNSENT_BYTES = 1L << 20;

  /** A quick batch of this size comes from a backlog, so more will follow. */
  private static final long BACKLOG_BATCH_BYTES = 128 << 10;

  private static final Duration BACKLOG_LINGER = Duration.ofMillis(20);

  /** Under steady input, a transaction takes records until this long after the previous one. */
  private static final Duration TRANSACTION_PACE = Duration.ofMillis(11);

  private final GroupCommit groupCommit;
  private final TransactionSizeLimit sizeLimit;
  private final boolean keepsOutputs;
  private final AssignedPartitions assignedPartitions;

  /** Processed batches that wait for a transaction, with the sum of their records and outputs. */
  private final ArrayDeque<ProcessedBatch> waiting = new ArrayDeque<>();

  private long waitingRecords;
  private long waitingBytes;
  private long waitingQuickBytes;
  private Transaction openTransaction;
  private Transaction abortedTransaction;
  private long lastTransactionEndedAt;
  private long lastTransactionRecords;

  /** When the next small transaction is due if they come at regular intervals. */
  private long nextSmallTransactionAt;

  private long checkedEpoch;

  /** Where partitions have to be read again, because an aborted transaction had freed records. */
  private final Map<Partition, Position> rewinds = new TreeMap<>();

  /**
   * @param keepsOutputs whether a transaction keeps its output records until it is committed; if
   *     not, aborted batches are processed again
   */
  public TransactionBuilder(
      GroupCommit groupCommit, boolean keepsOutputs, AssignedPartitions assignedPartitions) {
    this.groupCommit = groupCommit;
    this.keepsOutputs = keepsOutputs;
    this.sizeLimit = new TransactionSizeLimit(groupCommit);
    this.assignedPartitions = assignedPartitions;
  }

  public TransactionSizeLimit sizeLimit() {
    return sizeLimit;
  }

  public boolean hasOpenTransaction() {
    return openTransaction != null;
  }

  public boolean isEmpty() {
    return waiting.isEmpty() && openTransaction == null && abortedTransaction == null;
  }

  public boolean hasWaitingBatches() {
    return !waiting.isEmpty();
  }

  /** Whether so many batches wait that no new ones should start. */
  public boolean isFull() {
    if (!groupCommit.enabled()) {
      return !waiting.isEmpty();
    }
    return waitingRecords >= Math.min(MAX_WAITING_RECORDS, groupCommit.maxRecords())
        || waitingBytes >= Math.min(MAX_WAITING_BYTES, groupCommit.maxBytes())
        || waitingQuickBytes + (openTransaction == null ? 0 : openTransaction.unsentBytes())
            >= MAX_UNSENT_BYTES;
  }

  /** How long until the open transaction stops waiting for more batches; forever if it does not. */
  public long lingerNanos(long now) {
    return openTransaction == null ? Long.MAX_VALUE : openTransaction.linger.nanosLeft(now);
  }

  /** Lets the open transaction commit as soon as its batches are written. */
  public void stopLingering() {
    if (openTransaction != null) {
      openTransaction.linger.end();
    }
  }

  /** The size of all output records that are not committed. */
  public long outputBytes() {
    return waitingBytes
        + (openTransaction == null ? 0 : openTransaction.outputBytes())
        + (abortedTransaction == null ? 0 : abortedTransaction.outputBytes());
  }

  /** Adds a processed batch. The result of a replayed batch is not written. */
  public void add(PartitionState partitionState, ProcessedBatch finished) {
    var processedBatch = finished.withChangesSince(partitionState.stageState());
    partitionState.batchFinished(processedBatch.result().state());
    if (!processedBatch.inFlight().isReplay()) {
      waiting.addLast(processedBatch);
      countWaiting(processedBatch, 1);
      if (openTransaction != null) {
        if (!hasPartitionCommitted(processedBatch)
            && openTransaction.hasBatchOf(processedBatch.inFlight().partition())) {
          // The first output of a new partition does not wait for the second.
          openTransaction.close();
        }
        if (partitionState.crashTracker.mustWithdrawAttempt()) {
          openTransaction.close();
        }
        fill(openTransaction);
      }
    }
  }

  /** Drops waiting batches of partitions whose epoch has ended and returns their number. */
  public int dropStaleBatches() {
    // Batches become stale only when the assignment changes.
    long latest = assignedPartitions.latestEpoch();
    if (latest == checkedEpoch) {
      return 0;
    }
    checkedEpoch = latest;
    if (openTransaction != null && !isCurrent(openTransaction)) {
      openTransaction.close();
    }
    return removeWaiting(processedBatch -> !isCurrent(processedBatch)).size();
  }

  /** Removes matching batches and returns them in order. */
  private List<ProcessedBatch> removeWaiting(Predicate<ProcessedBatch> condition) {
    var removed = waiting.stream().filter(condition).toList();
    waiting.removeIf(condition);
    removed.forEach(processedBatch -> countWaiting(processedBatch, -1));
    return removed;
  }

  private void countWaiting(ProcessedBatch processedBatch, int sign) {
    waitingRecords += sign * processedBatch.inFlight().batch().size();
    waitingBytes += sign * processedBatch.outputBytes();
    waitingQuickBytes += sign * processedBatch.quickBytes();
  }

  /** Returns the next transaction, if there is something to commit and no transaction is open. */
  Optional<Transaction> nextTransaction(GroupMembership groupMembership, long now) {
    if (openTransaction != null) {
      updateOpenTransaction(openTransaction, groupMembership, now);
      return Optional.empty();
    }
    if (groupMembership.isKnown() && assignedPartitions.mustWithdrawAttempt()) {
      return offsetsTransaction(state -> state.commits.offsetToCommit(), groupMembership, now);
    }
    if (!groupMembership.isKnown() || delaysSmallTransaction(now) || awaitsOtherFirstBatches(now)) {
      return Optional.empty();
    }
    var next = new Transaction(sizeLimit.groupCommit(), keepsOutputs, groupMembership, now);
    boolean hasRecords = !waiting.isEmpty();
    boolean isSmall = hasRecords && waitingRecords < SMALL_TRANSACTION;
    boolean alone = hasRecords && waiting.peekFirst().hasPoisonRecord();
    paceIfSteady(next, now);
    fill(next);
    if (!alone) {
      addPositions(!hasRecords, now, next);
    }
    if (next.offsets().isEmpty()) {
      return Optional.empty();
    }
    if (isSmall) {
      countSmallTransaction(now);
    }
    updateLinger(next, now);
    openTransaction = next;
    return Optional.of(next);
  }

  /** First outputs of new partitions, single records and a backlog are not paced. */
  private void paceIfSteady(Transaction next, long now) {
    long pace = Math.min(TRANSACTION_PACE.toNanos(), groupCommit.maxDelay().toNanos());
    boolean isSteady =
        !waiting.isEmpty() && Math.max(waitingRecords, lastTransactionRecords) >= SMALL_TRANSACTION;
    if (isSteady
        && now - lastTransactionEndedAt < pace
        && waitingQuickBytes == 0
        && waiting.stream().allMatch(this::hasPartitionCommitted)) {
      next.linger.pace(lastTransactionEndedAt + pace);
    }
  }

  private void fill(Transaction transaction) {
    while (transaction.isOpen() && !waiting.isEmpty()) {
      var processedBatch = waiting.peekFirst();
      var inFlightBatch = processedBatch.inFlight();
      if (addWithState(
          transaction,
          processedBatch,
          new CommittedOffset(inFlightBatch.nextPosition(), offsetMetadata(processedBatch)))) {
        countWaiting(waiting.pollFirst(), -1);
        if (processedBatch.quickBytes() >= BACKLOG_BATCH_BYTES) {
          transaction.linger.extendTo(inFlightBatch.createdAt() + BACKLOG_LINGER.toNanos());
        }
        closeIfRecordByRecord(transaction, inFlightBatch);
      }
    }
  }

  private boolean addWithState(
      Transaction transaction, ProcessedBatch processedBatch, CommittedOffset offset) {
    var inFlightBatch = processedBatch.inFlight();
    var partitionState = assignedPartitions.find(inFlightBatch).orElse(null);
    if (partitionState == null) {
      return transaction.add(processedBatch, offset);
    }
    var state = processedBatch.result().state();
    boolean isPoison = processedBatch.hasPoisonRecord() && inFlightBatch.batch().size() == 1;
    var described =
        partitionState.withState(offset, state, isPoison ? inFlightBatch.lastOffset() : -1);
    var update = partitionState.checkpoint.updateTo(state);
    boolean added = transaction.add(processedBatch, described, update);
    if (added && update != null) {
      partitionState.checkpoint.writeStarted();
    }
    return added;
  }

  // The next record of such a partition is processed after the commit.
  private void closeIfRecordByRecord(Transaction transaction, InFlightBatch inFlightBatch) {
    assignedPartitions
        .find(inFlightBatch)
        .filter(PartitionState::isRecordByRecord)
        .ifPresent(partitionState -> transaction.close());
  }

  private void updateOpenTransaction(
      Transaction transaction, GroupMembership groupMembership, long now) {
    boolean isOld = now - transaction.startedAt() >= groupCommit.maxDelay().toNanos();
    if (isOld
        || assignedPartitions.all().stream().anyMatch(state -> state.commits.awaitsOwnCommit())) {
      transaction.close();
    }
    updateLinger(transaction, now);
    // A commit with the generation of its start would be refused after every rebalance.
    if (groupMembership.isKnown() && isCurrent(transaction)) {
      transaction.updateMembership(groupMembership);
    }
  }

  private void updateLinger(Transaction transaction, long now) {
    if (transaction.isOpen()) {
      transaction.linger.update(
          assignedPartitions.all().stream().anyMatch(state -> state.runningBatch() != null), now);
    } else {
      transaction.linger.end();
    }
  }

  private boolean delaysSmallTransaction(long now) {
    return groupCommit.enabled()
        && !waiting.isEmpty()
        && waitingRecords < SMALL_TRANSACTION
        && !isFull()
        && now - nextSmallTransactionAt < 0
        && waiting.stream().allMatch(this::hasPartitionCommitted);
  }

  private void countSmallTransaction(long now) {
    long interval =
        Math.min(SMALL_TRANSACTION_INTERVAL.toNanos(), groupCommit.maxDelay().toNanos());
    long earliest = now - (SMALL_TRANSACTION_BURST - 1) * interval;
    nextSmallTransactionAt = Math.min(now, Math.max(earliest, nextSmallTransactionAt)) + interval;
  }

  private boolean awaitsOtherFirstBatches(long now) {
    return groupCommit.enabled()
        && !waiting.isEmpty()
        && now - waiting.peekFirst().inFlight().createdAt() < FIRST_BATCHES_WAIT.toNanos()
        && assignedPartitions.all().stream().anyMatch(PartitionState::isProcessingFirstBatch)
        && !waiting.stream().allMatch(this::hasPartitionCommitted);
  }

  /** Newly assigned partitions commit their first output without delay. */
  private boolean hasPartitionCommitted(ProcessedBatch processedBatch) {
    return assignedPartitions
        .find(processedBatch.inFlight())
        .filter(PartitionState::hasCommittedBatch)
        .isPresent();
  }

  private void addPositions(boolean hasNoBatches, long now, Transaction next) {
    boolean waited = now - lastTransactionEndedAt >= POSITION_COMMIT_DELAY.toNanos();
    for (var partitionState : assignedPartitions.all()) {
      boolean later = hasNoBatches && !waited && !partitionState.commits.awaitsOwnCommit();
      if (!next.offsets().containsKey(partitionState.partition) && !later) {
        partitionState
            .commits
            .offsetToCommit()
            .ifPresent(offset -> next.add(partitionState, offset));
      }
    }
  }

  /**
   * Returns a transaction that commits final offsets before partitions are revoked, if there are
   * any.
   */
  public Optional<Transaction> revocationTransaction(
      Set<Partition> revoked, boolean leavesGroup, GroupMembership groupMembership, long now) {
    if (openTransaction != null || !groupMembership.isKnown()) {
      return Optional.empty();
    }
    return offsetsTransaction(
        state ->
            revoked.contains(state.partition)
                ? state.commits.offsetToCommitOnRevocation(leavesGroup)
                : Optional.empty(),
        groupMembership,
        now);
  }

  /** A transaction without batches. */
  private Optional<Transaction> offsetsTransaction(
      Function<PartitionState, Optional<CommittedOffset>> offsets,
      GroupMembership groupMembership,
      long now) {
    var transaction = new Transaction(groupCommit, keepsOutputs, groupMembership, now);
    for (var partitionState : assignedPartitions.all()) {
      offsets.apply(partitionState).ifPresent(offset -> transaction.add(partitionState, offset));
    }
    if (transaction.offsets().isEmpty()) {
      return Optional.empty();
    }
    transaction.close();
    openTransaction = transaction;
    return Optional.of(openTransaction);
  }

  private String offsetMetadata(ProcessedBatch processedBatch) {
    var inFlightBatch = processedBatch.inFlight();
    return assignedPartitions
        .find(inFlightBatch)
        .map(state -> state.crashTracker.metadataAt(inFlightBatch.nextPosition().offset()))
        .map(
            metadata ->
                processedBatch.hasPoisonRecord()
                    ? metadata.afterPoison(inFlightBatch.lastOffset())
                    : metadata)
        .orElse(OffsetMetadata.NONE)
        .encoded();
  }

  void transactionCommitted(long now) {
    var committed = endTransaction(now, true);
    if (committed == null) {
      return;
    }
    for (var processedBatch : committed.batches()) {
      var inFlightBatch = processedBatch.inFlight();
      assignedPartitions
          .find(inFlightBatch)
          .ifPresent(
              partitionState ->
                  partitionState.batchCommitted(
                      inFlightBatch, committed.stateOf(partitionState.partition)));
    }
    committed
        .offsets()
        .forEach(
            (partition, offset) ->
                assignedPartitions
                    .find(partition, committed.epochs().get(partition))
                    .ifPresent(partitionState -> partitionState.offsetCommitted(offset)));
  }

  /** Marks the open transaction as aborted. Its batches may be committed again. */
  void transactionFailed(long now) {
    abortedTransaction = endTransaction(now, false);
  }

  private Transaction endTransaction(long now, boolean committed) {
    var ended = openTransaction;
    if (ended != null) {
      for (var update : ended.updates()) {
        assignedPartitions
            .find(update.input(), ended.epochs().get(update.input()))
            .ifPresent(partitionState -> partitionState.checkpoint.writeEnded(update, committed));
      }
    }
    openTransaction = null;
    lastTransactionEndedAt = now;
    lastTransactionRecords = ended == null ? 0 : ended.records();
    return ended;
  }

  /**
   * Whether the aborted batches may be committed with {@code membership}: the group has a new
   * generation since the refusal, or none of their partitions is assigned any more.
   */
  public boolean mayRetryCommit(GroupMembership groupMembership) {
    if (abortedTransaction == null) {
      return true;
    }
    var refused = abortedTransaction.lastUsedMembership();
    boolean other =
        groupMembership.isKnown()
            && (groupMembership.generation() != refused.generation()
                || !groupMembership.memberId().equals(refused.memberId()));
    return other || abortedTransaction.epochs().entrySet().stream().noneMatch(this::isCurrent);
  }

  List<ProcessedBatch> abortedBatches() {
    return abortedTransaction == null ? List.of() : abortedTransaction.batches();
  }

  /**
   * Queues the aborted batches again if their partitions are still assigned. Batches without
   * outputs are processed again. Returns the number of dropped batches.
   */
  int requeueAbortedBatches() {
    int dropped = 0;
    var toReprocess = new TreeSet<Partition>();
    var batches = abortedBatches();
    for (int i = batches.size() - 1; i >= 0; i--) {
      var processedBatch = batches.get(i);
      if (!isCurrent(processedBatch)) {
        dropped++;
        continue;
      }
      waiting.addFirst(processedBatch);
      countWaiting(processedBatch, 1);
      if (!processedBatch.hasOutputs()) {
        toReprocess.add(processedBatch.inFlight().partition());
      }
    }
    abortedTransaction = null;
    toReprocess.forEach(partition -> assignedPartitions.find(partition).ifPresent(this::reprocess));
    return dropped;
  }

  /** Processes all uncommitted batches of a partition again. */
  public void reprocess(PartitionState partitionState) {
    var batches =
        removeWaiting(
            processedBatch ->
                processedBatch.inFlight().partition().equals(partitionState.partition));
    partitionState.requeue(batches.stream().map(ProcessedBatch::inFlight).toList());
    if (!batches.stream().allMatch(ProcessedBatch::hasInputs)) {
      var position = batches.get(0).inFlight().afterFirstRecord();
      partitionState.dropAllButFirst();
      partitionState.moveTo(position);
      rewinds.put(partitionState.partition, position);
    }
  }

  /** Returns where the consumer has to be moved before its next poll, and forgets it. */
  public Map<Partition, Position> takeRewinds() {
    var taken = Map.copyOf(rewinds);
    rewinds.clear();
    return taken;
  }

  private boolean isCurrent(Transaction transaction) {
    return transaction.epochs().entrySet().stream().allMatch(this::isCurrent);
  }

  private boolean isCurrent(Map.Entry<Partition, Long> epoch) {
    return assignedPartitions.find(epoch.getKey(), epoch.getValue()).isPresent();
  }

  private boolean isCurrent(ProcessedBatch processedBatch) {
    return assignedPartitions.find(processedBatch.inFlight()).isPresent();
  }

  /**
   * Drops everything, because the group membership has ended. Returns the number of dropped
   * batches.
   */
  public int clear() {
    int dropped = waiting.size() + abortedBatches().size();
    removeWaiting(processedBatch -> true);
    stopLingering();
    rewinds.clear();
    abortedTransaction = null;
    openTransaction = null;
    return dropped;
  }
}
