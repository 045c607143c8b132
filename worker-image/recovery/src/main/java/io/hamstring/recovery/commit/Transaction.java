package io.hamstring.recovery.commit;

import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.GroupMembership;
import io.hamstring.recovery.partition.ChangelogUpdate;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.Partition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A transaction with its batches and offsets. The loop thread adds batches while the producer
 * thread writes earlier ones, until there is nothing more to write or a limit is reached. {@link
 * #takeAddedBatches}, {@link #batchSent}, {@link #takenOffsets} and {@link #membership} are for the
 * producer thread, all other methods for the loop thread.
 *
 * <p>Without joining batches, each record would stay in memory for two transactions. One atomic
 * operation takes the batches or closes the transaction, so none is lost between two. The records
 * of quick batches are freed when they are sent, and read again after an abort, because the garbage
 * collector would copy each of them. Slow batches keep their outputs, because repeating them costs
 * more.
 */
public final class Transaction {

  /** Marks a transaction to which nothing can be added. */
  private static final Addition CLOSED = new Addition(null, null, null, null, null);

  final Linger linger = new Linger();
  final ChangelogWrites changelogs = new ChangelogWrites();

  /** The memory of the quick batches that the producer thread has not sent yet. */
  private final AtomicLong unsentBytes = new AtomicLong();

  private Runnable onQuickBatchSent = () -> {};
  private final GroupCommit groupCommit;
  private final boolean keepsOutputs;
  private final long startedAt;
  private final List<ProcessedBatch> batches = new ArrayList<>();
  private final Map<Partition, Long> epochs = new LinkedHashMap<>();
  private final Map<Partition, CommittedOffset> offsets = new TreeMap<>();
  private final Map<Partition, ChangelogUpdate> updates = new TreeMap<>();
  private final Map<Partition, Object> states = new HashMap<>();
  private final Set<Partition> withPoisonRecords = new HashSet<>();
  private long records;
  private long bytes;
  private long memory;
  private boolean full;
  private boolean changesOffsets;

  /** The latest addition that was not taken yet. Both threads change it. */
  private final AtomicReference<Addition> latestAddition = new AtomicReference<>();

  private volatile GroupMembership groupMembership;

  private final Map<Partition, CommittedOffset> takenOffsets = new TreeMap<>();
  private final Map<Partition, ChangelogUpdate> takenUpdates = new TreeMap<>();
  private GroupMembership lastUsedMembership;

  /**
   * @param keepsOutputs whether batches keep their outputs, so that they can be written again
   * @param groupMembership the membership after the latest poll
   * @param startedAt monotonic time
   */
  Transaction(
      GroupCommit groupCommit,
      boolean keepsOutputs,
      GroupMembership groupMembership,
      long startedAt) {
    this.groupCommit = groupCommit;
    this.keepsOutputs = keepsOutputs;
    this.groupMembership = groupMembership;
    this.lastUsedMembership = groupMembership;
    this.startedAt = startedAt;
  }

  /**
   * The next position of a partition, and the batch that led there.
   *
   * @param processedBatch null if the position advanced without a batch
   * @param update what the changelog needs for this position, or null
   * @param previous the previous addition, or null
   */
  private record Addition(
      Partition partition,
      CommittedOffset offset,
      ProcessedBatch processedBatch,
      ChangelogUpdate update,
      Addition previous) {}

  boolean isOpen() {
    return !full && latestAddition.get() != CLOSED;
  }

  public void close() {
    full = true;
    linger.end();
  }

  /** Sets what the producer thread does after a quick batch, before that thread gets this. */
  void onQuickBatchSent(Runnable action) {
    onQuickBatchSent = action;
  }

  void batchSent(ProcessedBatch processedBatch) {
    if (processedBatch.isQuick()) {
      unsentBytes.addAndGet(-processedBatch.quickBytes());
      onQuickBatchSent.run();
    }
  }

  long unsentBytes() {
    return unsentBytes.get();
  }

  /**
   * Adds a batch. Returns false if the transaction is closed or the batch does not fit, which
   * closes it.
   */
  public boolean add(ProcessedBatch processedBatch, CommittedOffset offset) {
    return add(processedBatch, offset, null);
  }

  /** Adds a batch with its changes of the state, which replace those of earlier batches. */
  boolean add(ProcessedBatch processedBatch, CommittedOffset offset, ChangelogUpdate update) {
    var inFlightBatch = processedBatch.inFlight();
    full |= !fits(processedBatch);
    if (full
        || !add(inFlightBatch.partition(), offset, inFlightBatch.epoch(), processedBatch, update)) {
      return false;
    }
    batches.add(
        (keepsOutputs || processedBatch.hasPoisonRecord()) && !processedBatch.isQuick()
            ? processedBatch
            : processedBatch.withoutOutputs());
    states.put(inFlightBatch.partition(), processedBatch.result().state());
    if (processedBatch.hasPoisonRecord()) {
      withPoisonRecords.add(inFlightBatch.partition());
    }
    records += processedBatch.records();
    bytes += processedBatch.outputBytes();
    memory += processedBatch.memory();
    full = !groupCommit.enabled();
    unsentBytes.addAndGet(processedBatch.quickBytes());
    linger.batchAdded();
    return true;
  }

  /**
   * Adds a position without a batch. Only allowed before the producer thread gets the transaction.
   */
  public void add(PartitionState partitionState, CommittedOffset offset) {
    changesOffsets |= !partitionState.offset.isStored(offset);

    var update = partitionState.commits.changelogUpdate();
    add(
        partitionState.partition,
        partitionState.commits.withState(offset),
        partitionState.epoch,
        null,
        update);
    if (update != null) {
      partitionState.checkpoint.writeStarted();
    }
  }

  private boolean add(
      Partition partition,
      CommittedOffset offset,
      long epoch,
      ProcessedBatch processedBatch,
      ChangelogUpdate update) {
    Addition before;
    do {
      before = latestAddition.get();
      if (before == CLOSED) {
        return false;
      }
    } while (!latestAddition.compareAndSet(
        before, new Addition(partition, offset, processedBatch, update, before)));
    if (update != null) {
      updates.put(partition, update);
    }
    offsets.put(partition, offset);
    epochs.put(partition, epoch);
    return true;
  }

  /**
   * Continues the copy of a partition whose offset it has. Only allowed before the producer thread
   * gets the transaction, which then replaces the empty update with each one that it takes.
   */
  void addSlice(PartitionState partitionState, byte[] fromKey) {
    var empty = partitionState.checkpoint.updateWithoutChanges();
    updates.putIfAbsent(partitionState.partition, empty);
    takenUpdates.put(partitionState.partition, empty);
    changelogs.addSlice(partitionState.partition, fromKey);
    partitionState.checkpoint.writeStarted();
  }

  private boolean fits(ProcessedBatch processedBatch) {
    if (offsets.isEmpty()) {
      return true;
    }
    var inFlightBatch = processedBatch.inFlight();
    return groupCommit.enabled()
        && records + processedBatch.records() <= groupCommit.maxRecords()
        && bytes + processedBatch.outputBytes() <= groupCommit.maxBytes()
        && epochs.getOrDefault(inFlightBatch.partition(), inFlightBatch.epoch())
            == inFlightBatch.epoch();
  }

  void updateMembership(GroupMembership renewed) {
    groupMembership = renewed;
  }

  /** The current membership, for sending offsets. */
  public GroupMembership membership() {
    lastUsedMembership = groupMembership;
    return lastUsedMembership;
  }

  /**
   * The membership that was last used for sending offsets. Only valid after the transaction has
   * ended.
   */
  GroupMembership lastUsedMembership() {
    return lastUsedMembership;
  }

  boolean hasAdditions() {
    return latestAddition.get() != null;
  }

  /**
   * Returns the batches that were added since the last call, in order. If there are none, the
   * transaction is closed and the result is empty.
   */
  Optional<Queue<ProcessedBatch>> takeAddedBatches() {
    if (latestAddition.compareAndSet(null, CLOSED)) {
      return Optional.empty();
    }
    var additions = new ArrayList<Addition>();
    for (var next = latestAddition.getAndSet(null); next != null; next = next.previous()) {
      additions.add(next);
    }
    Collections.reverse(additions);
    var added = new ArrayDeque<ProcessedBatch>(additions.size());
    for (var addition : additions) {
      takenOffsets.put(addition.partition(), addition.offset());
      if (addition.update() != null) {
        takenUpdates.put(addition.partition(), addition.update());
      }
      if (addition.processedBatch() != null) {
        added.add(addition.processedBatch());
      }
    }
    return Optional.of(added);
  }

  /** The next positions of all partitions whose batches were taken. */
  Map<Partition, CommittedOffset> takenOffsets() {
    return takenOffsets;
  }

  /** The changes of the state that belong to {@link #takenOffsets}. For the producer thread. */
  Collection<ChangelogUpdate> takenUpdates() {
    return takenUpdates.values();
  }

  Collection<ChangelogUpdate> updates() {
    return updates.values();
  }

  /** The stage's state after the partition's last batch. */
  Object stateOf(Partition partition) {
    return states.get(partition);
  }

  boolean hasBatchOf(Partition partition) {
    return states.containsKey(partition);
  }

  boolean hasPoisonRecordOf(Partition partition) {
    return withPoisonRecords.contains(partition);
  }

  public boolean hasPoisonRecord() {
    return !withPoisonRecords.isEmpty();
  }

  /** All batches in order. */
  public List<ProcessedBatch> batches() {
    return Collections.unmodifiableList(batches);
  }

  public Map<Partition, CommittedOffset> offsets() {
    return Collections.unmodifiableMap(offsets);
  }

  public Map<Partition, Long> epochs() {
    return Collections.unmodifiableMap(epochs);
  }

  public long outputBytes() {
    return bytes;
  }

  /** The memory of the outputs and state changes. */
  long memory() {
    return memory;
  }

  /** Monotonic time. */
  public long startedAt() {
    return startedAt;
  }

  /** The sum of {@link ProcessedBatch#records}. */
  long records() {
    return records;
  }

  /** Whether it only keeps offsets from expiring or copies state, which is no progress. */
  boolean isRefresh() {
    return batches.isEmpty() && !changesOffsets;
  }
}
