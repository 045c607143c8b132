package io.hamstring.recovery.partition;

import io.hamstring.contract.records.WorkerVersion;
import io.hamstring.recovery.client.FetchFailure;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.stage.Partition;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The partitions of a worker: those that are assigned, and those that it has lost while their calls
 * still run. Used by the loop thread only.
 *
 * <p>Each partition has an assignment epoch, and a batch of an ended epoch is dropped, because the
 * broker checks only the member at a commit. One epoch for the whole worker would also discard
 * batches of partitions that stay. Nothing may poll between this check and the transaction.
 */
public final class AssignedPartitions {

  public final PartitionSettings settings;
  public final CallScheduler scheduler;
  public final OutputKeyFormats keyFormats;

  private final Supplier<Object> initialState;
  private final Supplier<CallSize> newCallSize;
  private final Supplier<CrashTracker> newCrashTracker;
  private final Supplier<WorkerVersion> version;
  private final TreeMap<Partition, PartitionState> partitions = new TreeMap<>();
  private final Map<Partition, PartitionState> unassigned = new HashMap<>();
  private final Map<Partition, KnownOffset> formerOffsets = new TreeMap<>();

  /** These outlast an assignment, because a worker leaves its group while its sidecar restarts. */
  private final Map<Partition, FailureHistory> failures = new HashMap<>();

  private final Map<Partition, CallSize> callSizes = new HashMap<>();

  /** A local counter that increases with every change of the assignment. */
  private long latestEpoch;

  private Consumer<PartitionState> preparation = _ -> {};

  public AssignedPartitions(
      PartitionSettings settings,
      OutputKeyFormats keyFormats,
      Supplier<Object> initialState,
      Supplier<CallSize> newCallSize,
      Supplier<CrashTracker> newCrashTracker,
      Supplier<WorkerVersion> version) {
    this.settings = settings;
    this.keyFormats = keyFormats;
    this.initialState = initialState;
    this.newCallSize = newCallSize;
    this.newCrashTracker = newCrashTracker;
    this.version = version;
    this.scheduler = new CallScheduler(partitions.values(), settings);
  }

  /** Sets what happens to each added partition before anything can be committed for it. */
  public void prepareWith(Consumer<PartitionState> action) {
    preparation = action;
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

  /** Adds partitions. One that was assigned before gets a new epoch. */
  public void add(Set<Partition> added, Instant now) {
    remove(added);
    for (var partition : added) {
      var state =
          new PartitionState(
              partition,
              latestEpoch,
              now,
              settings,
              failures.computeIfAbsent(partition, first -> new FailureHistory()),
              callSizes.computeIfAbsent(partition, first -> newCallSize.get()),
              newCrashTracker.get(),
              new StateCheckpoint(partition, version, initialState.get(), settings.hasLookBack()));
      state.calls.setIntake(scheduler.intake());
      preparation.accept(state);
      var earlier = unassigned.remove(partition);
      if (earlier != null) {
        state.calls.follow(earlier);
        earlier.release();
      }
      partitions.put(partition, state);
    }
  }

  /** Removes partitions and drops their queued records. Their running calls are not interrupted. */
  public void remove(Set<Partition> removed) {
    latestEpoch++;
    for (var partition : removed) {
      var state = partitions.remove(partition);
      if (state != null) {
        rememberOffset(state);
        state.unassigned();
        unassigned.put(partition, state);
        releaseIfDrained(state);
      }
    }
    scheduler.forget(removed);
  }

  private void releaseIfDrained(PartitionState state) {
    if (state.lanes.running() == 0 && unassigned.remove(state.partition, state)) {
      state.release();
    }
  }

  /** Frees the lane of a call. Returns its partition if its outcome is still of use. */
  public Optional<PartitionState> callReturned(Partition partition, Call call) {
    var state = find(partition).orElseGet(() -> unassigned.get(partition));
    if (state.calls.callReturned(call)) {
      return Optional.of(state);
    }
    releaseIfDrained(state);
    return Optional.empty();
  }

  private void rememberOffset(PartitionState state) {
    if (state.offset.committed() != null) {
      formerOffsets.put(
          state.partition,
          new KnownOffset(state.offset.committed().offset(), state.offset.topicId()));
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
                find(partition)
                    .ifPresent(partitionState -> partitionState.input.enqueue(records, now)));
    pollResult
        .positions()
        .forEach(
            (partition, next) ->
                find(partition).ifPresent(partitionState -> partitionState.input.moveTo(next)));
  }
}
