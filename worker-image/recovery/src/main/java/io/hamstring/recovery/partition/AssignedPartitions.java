package io.hamstring.recovery.partition;

import io.hamstring.contract.StageType;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.FetchFailure;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The assigned partitions with their queues. It takes batches from the partitions in turn, so that
 * a partition with a long backlog does not delay the others. A logserver takes the oldest records
 * first instead, because it merges partitions without keys for the detectors. Used by the loop
 * thread only.
 */
public final class AssignedPartitions {

  public final int batchSize;
  private final Duration batchTimeout;

  /** Whether a batch can start before it is full or its timeout is over. */
  public final boolean allowsPartialBatches;

  private final Supplier<Object> initialState;
  private final Supplier<BatchBisection> newBatchBisection;
  private final Supplier<CrashTracker> newCrashTracker;
  private final TreeMap<Partition, PartitionState> partitions = new TreeMap<>();
  private final ArrayDeque<Partition> rotation = new ArrayDeque<>();

  /** Null if the partitions take turns. */
  private TimestampOrder timestampOrder;

  /** A local counter that increases with every change of the assignment. */
  private long latestEpoch;

  private final Map<Partition, KnownOffset> formerOffsets = new TreeMap<>();

  /** The partition whose next record is tried while no other batch runs, or null. */
  private PartitionState suspect;

  public AssignedPartitions(
      int size,
      Duration timeout,
      boolean allowsPartialBatches,
      Supplier<Object> initialState,
      Supplier<BatchBisection> newBatchBisection,
      Supplier<CrashTracker> newCrashTracker) {
    this.batchSize = size;
    this.batchTimeout = timeout;
    this.allowsPartialBatches = allowsPartialBatches;
    this.initialState = initialState;
    this.newBatchBisection = newBatchBisection;
    this.newCrashTracker = newCrashTracker;
  }

  /** Chooses the batch sizes from the settings and what the stage requires. */
  public static AssignedPartitions of(
      WorkerSettings settings,
      Incarnation incarnation,
      StageProcessor<Object> processor,
      GroupCommit groupCommit) {
    var stageLimits =
        new BatchLimits(processor.batchSize().orElse(null), processor.batchTimeout().orElse(null));
    var batch = settings.effectiveBatchLimits(stageLimits);
    boolean hasStageLimits = stageLimits.size() != null || stageLimits.timeout() != null;
    // Group commit makes waiting needless, so batches wait only if the user has asked for it.
    boolean hasOwnTimeout =
        !batch.timeout().isZero()
            && !batch.timeout().equals(BatchSettings.DEFAULT_LIMITS.timeout());
    boolean allowsPartialBatches = groupCommit.enabled() && !hasStageLimits && !hasOwnTimeout;
    int firstBatchSize = allowsPartialBatches ? BatchBisection.FIRST_BATCH_SIZE : batch.size();
    int maxAttempts = settings.stage().onPoison().maxAttempts();
    var assigned =
        new AssignedPartitions(
            batch.size(),
            // Parallel records start one by one, so there is no batch to wait for.
            settings.stage().recordLimits().isParallel() ? Duration.ZERO : batch.timeout(),
            allowsPartialBatches,
            processor::initialState,
            () ->
                new BatchBisection(
                    maxAttempts, firstBatchSize, settings.stage().onPoison().retry()),
            () -> new CrashTracker(incarnation.instanceId(), maxAttempts));
    if (settings.stage().type() == StageType.LOGSERVER) {
      assigned.takeOldestFirst();
    }
    return assigned;
  }

  void takeOldestFirst() {
    timestampOrder = new TimestampOrder();
  }

  public long latestEpoch() {
    return latestEpoch;
  }

  public Set<Partition> partitions() {
    return new TreeSet<>(partitions.keySet());
  }

  public Collection<PartitionState> all() {
    return partitions.values();
  }

  public Optional<PartitionState> find(Partition partition) {
    return Optional.ofNullable(partitions.get(partition));
  }

  /** The partition, if it still has this assignment epoch. */
  public Optional<PartitionState> find(Partition partition, long epoch) {
    return find(partition).filter(partitionState -> partitionState.epoch == epoch);
  }

  /** The partition of a batch, if it has stayed assigned since the batch was created. */
  public Optional<PartitionState> find(InFlightBatch inFlightBatch) {
    return find(inFlightBatch.partition(), inFlightBatch.epoch());
  }

  /** The partition of a batch, if it still waits for the result of this batch. */
  public Optional<PartitionState> findRunning(InFlightBatch inFlightBatch) {
    return find(inFlightBatch).filter(state -> state.runningBatch() == inFlightBatch);
  }

  /** Adds partitions. One that was assigned before gets a new epoch. */
  public void add(Set<Partition> added, Instant now) {
    latestEpoch++;
    // New partitions go first: their records have waited since the last owner stopped.
    for (var partition : new TreeSet<>(added).descendingSet()) {
      partitions.put(
          partition,
          new PartitionState(
              partition,
              latestEpoch,
              now,
              initialState.get(),
              newBatchBisection.get(),
              newCrashTracker.get()));
      rotation.remove(partition);
      rotation.addFirst(partition);
    }
  }

  /** Removes partitions and drops their queued records. */
  public void remove(Set<Partition> removed) {
    latestEpoch++;
    removed.forEach(partition -> find(partition).ifPresent(this::rememberOffset));
    partitions.keySet().removeAll(removed);
    rotation.removeAll(removed);
    if (timestampOrder != null) {
      timestampOrder.forget(removed);
    }
  }

  private void rememberOffset(PartitionState state) {
    if (state.committed() != null) {
      formerOffsets.put(
          state.partition,
          new KnownOffset(state.committed().offset(), state.crashTracker.topicId()));
    }
  }

  /** The committed offset that a partition had when this worker last gave it up. */
  Optional<KnownOffset> formerOffset(Partition partition) {
    return Optional.ofNullable(formerOffsets.get(partition));
  }

  /** Delays the fetches of partitions that could not be read, and ends delays that are over. */
  public void addFetchFailures(Map<Partition, FetchFailure> failures, Instant at, long now) {
    all().forEach(state -> state.fetchRetry.timePassed(now));
    failures.forEach(
        (partition, failure) ->
            find(partition).ifPresent(state -> state.fetchRetry.failed(failure, at, now)));
  }

  public void clear() {
    remove(partitions());
  }

  public void addRecords(PollResult pollResult, long now) {
    pollResult
        .records()
        .forEach(
            (partition, records) ->
                find(partition).ifPresent(partitionState -> partitionState.enqueue(records, now)));
    pollResult
        .positions()
        .forEach(
            (partition, next) ->
                find(partition).ifPresent(partitionState -> partitionState.moveTo(next)));
  }

  /** Notes after a poll which partitions have more records to fetch, if the order needs that. */
  public void noteLag(PollResult pollResult, Function<Partition, OptionalLong> lag) {
    if (timestampOrder != null) {
      int records = pollResult.records().values().stream().mapToInt(List::size).sum();
      timestampOrder.polled(records, all(), lag);
    }
  }

  /**
   * Chooses the next partition whose first record may have crashed a worker, unless one is being
   * tried. No other batch runs meanwhile, so that a crash has a single possible cause. Between two
   * attempts, the other partitions get a turn.
   *
   * @param isIdle whether no batch is running
   */
  public void chooseSuspect(boolean isIdle, long now) {
    if (suspect == null) {
      suspect =
          rotation.stream()
              .map(partitions::get)
              .filter(state -> state.hasSuspect(now))
              .findFirst()
              .orElse(null);
    }
    if (suspect == null) {
      return;
    }
    boolean isAttempting = suspect.crashTracker.isAttempting();
    if (partitions.get(suspect.partition) != suspect
        || (!isAttempting && !suspect.hasSuspect(now))) {
      suspect = null;
    } else if (isIdle && !isAttempting) {
      suspect.crashTracker.choose();
    }
  }

  /** Whether the partition may run the stage, which it may not while another one is suspect. */
  public boolean hasTurn(PartitionState partitionState) {
    return suspect == null || suspect == partitionState;
  }

  public Optional<PartitionState> takeNextBatch(int maxSize, long now) {
    int size = Math.min(batchSize, maxSize);
    if (timestampOrder != null && suspect == null) {
      var turn =
          timestampOrder.next(
              all(),
              each -> each.isBatchDue(size, batchTimeout, allowsPartialBatches, now),
              size,
              now);
      turn.ifPresent(each -> each.partition().takeBatch(each.size(), now));
      return turn.map(TimestampOrder.Turn::partition);
    }
    for (int i = rotation.size(); i > 0; i--) {
      var partition = rotation.pollFirst();
      rotation.addLast(partition);
      var partitionState = partitions.get(partition);
      if (hasTurn(partitionState)
          && partitionState.isBatchDue(size, batchTimeout, allowsPartialBatches, now)) {
        partitionState.takeBatch(size, now);
        return Optional.of(partitionState);
      }
    }
    return Optional.empty();
  }

  /** How long until the next incomplete batch has to start. */
  public long nanosUntilDue(long now) {
    return partitions.values().stream()
        .mapToLong(partitionState -> partitionState.nanosUntilDue(batchTimeout, now))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Whether the end of an attempt has to be committed before anything else. */
  public boolean mustWithdrawAttempt() {
    return suspect != null
        && partitions.get(suspect.partition) == suspect
        && suspect.crashTracker.mustWithdrawAttempt();
  }
}
