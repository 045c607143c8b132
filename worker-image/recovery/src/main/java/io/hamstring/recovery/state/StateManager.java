package io.hamstring.recovery.state;

import io.hamstring.contract.StageType;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.StateUsage;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.ClientFactory;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.DueQueue;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Restores the state of assigned partitions and keeps all stores within their memory. Changelogs
 * are read on another thread, while the other partitions continue. Used by the loop thread only.
 */
public final class StateManager {

  /**
   * How long the state of a lost partition stays in memory, in case the partition is reassigned to
   * this worker. The limit applies only while the worker has assigned partitions.
   */
  private static final Duration KEEP_TIME = Duration.ofMinutes(2);

  /**
   * How often a partition that is blocked on memory is retried even if no memory was freed. A retry
   * can succeed because a changelog's size is only an estimate, and because entries in a full store
   * may have expired.
   */
  private static final Duration MEMORY_RETRY_DELAY = Duration.ofMinutes(1);

  private final WorkerSettings.Stage stage;
  private final int lookBack;

  /** The memory for all stores and lookup tables, in bytes. */
  private final long share;

  /** The part of {@link #share} that lookup tables use. */
  private final LongSupplier tableBytes;

  private final LoopContext context;
  private final AssignedPartitions partitions;
  private final StateReporter reporter;
  private final StateUsageTracker usageTracker;

  /** Reads the changelogs; null if the stage has no store. */
  private final ChangelogReader reader;

  private final Map<Partition, Assigned> assigned = new TreeMap<>();
  private final Map<Partition, KeptState> kept = new TreeMap<>();
  private long knownEpoch;

  /** The running restore turn, or null. */
  private RestoreTurn turn;

  private boolean isTurnShared;

  /** Creates the manager without connecting to Kafka. */
  public StateManager(
      WorkerSettings.Stage stage,
      StageProcessor<?> processor,
      LoopContext context,
      ClientFactory clients,
      AssignedPartitions partitions,
      LongSupplier tableBytes,
      Consumer<WorkerEvent> events) {
    this.tableBytes = tableBytes;
    this.stage = stage;
    this.lookBack = processor.lookBack();
    this.share = context.memoryBudget().state(stage.stateMemory());
    this.context = context;
    this.partitions = partitions;
    this.reporter = new StateReporter(context, events);
    this.reader =
        processor.initialState() instanceof StateSnapshot ? clients.changelogReader() : null;
    this.usageTracker =
        new StateUsageTracker(share, reader != null && stage.type() == StageType.CUSTOM);
  }

  private final class Assigned {
    private final PartitionState partition;
    private final PartitionRestorer restorer;
    private final PartitionChangelog changelog;
    private PartitionWait memoryWait;

    /**
     * The free memory required before the partition is retried; 0 if it is not waiting for memory.
     */
    private long neededBytes;

    private long waitsSince;
    private long lastBlockedAt;
    private long freeAtBatchStart;
    private boolean wasRequested;

    /** Whether {@link #memoryWait} is for a record that does not fit into a sort's buffer. */
    private boolean isBufferFull;

    /** Whether that wait's estimate does not include the partition's lag yet. */
    private boolean lacksLag;

    Assigned(PartitionState partition, long now) {
      this.partition = partition;
      this.restorer =
          new PartitionRestorer(
              partition,
              kept.remove(partition.partition),
              lookBack,
              stage.onStateMismatch(),
              reporter,
              now);
      var topic = ChangelogTopics.name(stage.group(), partition.partition.topic());
      var offsetCheck = new OffsetCheck(partition, context);
      this.changelog =
          new PartitionChangelog(
              partition, topic, lookBack > 0, restorer, reporter, offsetCheck, now);
    }

    boolean mayRead(long now) {
      return (neededBytes == 0 || (restorer.needsSource() && mayFitNow(now)))
          && changelog.isDue(now);
    }

    /**
     * Whether a partition that is blocked on memory is worth retrying although no more memory is
     * free.
     */
    boolean mayFitNow(long now) {
      boolean mayChange =
          restorer.needsSource()
              || partition.checkpoint.latestState() instanceof StateSnapshot store
                  && store.hasExpiringEntries();
      return mayChange && now - waitsSince > MEMORY_RETRY_DELAY.toNanos();
    }

    void updateWait() {
      var ofChangelog = changelog.stopsPartition() ? changelog.problem().orElse(null) : null;
      partition.waits.setStateWait(neededBytes > 0 ? memoryWait : ofChangelog);
    }
  }

  /** Tracks newly assigned and lost partitions. Must be called after each poll. */
  public void followAssignment() {
    if (knownEpoch == partitions.latestEpoch()) {
      return;
    }
    knownEpoch = partitions.latestEpoch();
    long now = context.nanos();
    for (var gone :
        assigned.values().stream().filter(assignment -> !isCurrent(assignment)).toList()) {
      assigned.remove(gone.partition.partition);
      gone.changelog.noteTruncation(now);
      stateToKeep(gone, now).ifPresent(state -> kept.put(gone.partition.partition, state));
    }
    for (var partition : partitions.all()) {
      assigned.computeIfAbsent(partition.partition, _ -> new Assigned(partition, now));
    }
  }

  private boolean isCurrent(Assigned assignment) {
    return partitions.find(assignment.partition.partition, assignment.partition.epoch).isPresent();
  }

  private static Optional<KeptState> stateToKeep(Assigned gone, long now) {
    var partition = gone.partition;
    if (!partition.hasState()) {
      return gone.restorer.kept();
    }
    return Optional.of(
        new KeptState(
            partition.checkpoint.committedState(),
            partition.offset.topicId(),
            partition.offset.stateOffset(),
            gone.changelog.tailIfUpToDate(),
            now));
  }

  /** Continues all restores. Must be called before batches start. */
  public void advance(ConsumerClient consumer) {
    long now = context.nanos();
    if (!assigned.isEmpty()) {
      kept.values().removeIf(state -> now - state.since() > KEEP_TIME.toNanos());
    }
    for (var assignment : assigned.values()) {
      if (reader == null && assignment.restorer.needsSource()) {
        assignment.restorer.restoreWithoutStore();
      }
      assignment.restorer.advance(consumer);
      assignment.changelog.advance(consumer, now);
      if (assignment.neededBytes > 0) {
        assignment.lastBlockedAt = now;
        reviewMemoryWait(assignment, consumer, now);
      } else if (assignment.memoryWait != null
          && assignment.partition.hasState()
          && now - assignment.lastBlockedAt > MEMORY_RETRY_DELAY.toNanos()) {
        // The partition has not been blocked on memory for a while, so forget the earlier wait. The
        // autoscaler acts on the age of a wait, so a later one must start from zero.
        assignment.memoryWait = null;
      }
    }
    if (reader != null) {
      freeMemory();
      continueReading(now);
    }
  }

  /** Completes the report of a partition that waits for memory, and ends the wait if it can. */
  private void reviewMemoryWait(Assigned assignment, ConsumerClient consumer, long now) {
    if (assignment.lacksLag) {
      assignment.lacksLag = false;
      describeFullBuffer(assignment, consumer.lag(assignment.partition.partition).orElse(0));
      reporter.log(assignment.partition, assignment.memoryWait);
    }
    // Due work frees memory, so it must not wait for memory.
    if (freeBytes() >= assignment.neededBytes
        || (assignment.isBufferFull && assignment.partition.calls.due.isDue())
        || (!assignment.restorer.needsSource() && assignment.mayFitNow(now))) {
      assignment.neededBytes = 0;
    }
    assignment.updateWait();
  }

  /**
   * Frees memory by dropping the state of unassigned partitions first, and then expired entries.
   */
  private void freeMemory() {
    if (!shortage().exists()) {
      return;
    }
    kept.clear();
    var remaining = shortage();
    for (var assignment : assigned.values()) {
      remaining = remaining.shrinkIfAtRest(assignment.partition);
    }
  }

  private MemoryShortage shortage() {
    long awaited = 0;
    for (var assignment : assigned.values()) {
      awaited = Math.max(awaited, assignment.neededBytes);
    }
    return MemoryShortage.of(limit(), usedBytes(), awaited);
  }

  /**
   * Starts the next restore turn with the longest-waiting partition and all others that can share
   * the turn.
   */
  private void continueReading(long now) {
    var due = assigned.values().stream().filter(assignment -> assignment.mayRead(now)).toList();
    if (turn == null && !due.isEmpty()) {
      var first =
          Collections.min(
              due,
              Comparator.comparingLong(assignment -> assignment.changelog.nextRequestAt() - now));
      isTurnShared = !first.changelog.readsAlone();
      startTurn(
          isTurnShared
              ? due.stream().filter(assignment -> !assignment.changelog.readsAlone()).toList()
              : List.of(first));
    } else if (isTurnShared && due.stream().anyMatch(assignment -> !assignment.wasRequested)) {
      turn.endEarly();
    }
  }

  private void startTurn(List<Assigned> members) {
    var scans = new LinkedHashMap<Assigned, ChangelogScan>();
    for (var assignment : members) {
      assignment.restorer.beforeRead();
      assignment.wasRequested = true;
      scans.put(assignment, assignment.changelog.scan());
    }
    var started =
        new RestoreTurn(List.copyOf(scans.values()), limit(), usedBytes(), kept.isEmpty());
    turn = started;
    context.restore(
        () -> started.run(reader),
        (outcomes, failure) -> {
          turn = null;
          scans.keySet().removeIf(assignment -> !isCurrent(assignment));
          scans.forEach(
              (assignment, scan) ->
                  turnEnded(
                      assignment,
                      failure == null
                          ? outcomes.get(scan.request.changelog())
                          : new ChangelogScan.Failed(failure),
                      started.freeBytes()));
        });
  }

  private void turnEnded(Assigned assignment, ChangelogScan.Outcome outcome, long freeBytes) {
    // The changelog's outcome can give the restorer its source.
    long neededAfterProgress = assignment.restorer.needsSource() ? 0 : assignment.neededBytes;
    assignment.changelog.turnEnded(outcome, context.nanos());
    switch (outcome) {
      case ChangelogScan.Finished _ -> {
        assignment.neededBytes = neededAfterProgress;
        reporter.changelogSettings(
            assigned.values().stream()
                .flatMap(each -> each.changelog.settingsProblem().stream())
                .findFirst());
      }
      case ChangelogScan.Unfinished _ -> assignment.neededBytes = neededAfterProgress;
      case ChangelogScan.TooLarge(long neededBytes) ->
          waitForMemory(assignment, freeBytes, neededBytes);
      case ChangelogScan.Failed _,
          ChangelogScan.Postponed _,
          ChangelogScan.Separated _,
          ChangelogScan.Truncated _,
          ChangelogScan.Unverified _ -> {}
    }
    assignment.updateWait();
  }

  /** The state for the partition's next batch. A store may grow by a share of the free memory. */
  public Object stateForBatch(PartitionState partition) {
    if (partition.checkpoint.latestState() instanceof StateSnapshot store) {
      int parallelBatches = Math.max(1, Math.min(stage.concurrency(), assigned.size()));
      long free = freeBytes();
      var assignment = assigned.get(partition.partition);
      assignment.freeAtBatchStart = free;
      return partition.calls.due.withClock(
          shortage()
              .shrink(store)
              .limitedTo(store.totals().memory() + free / parallelBatches)
              .withRecordLimit(assignment.changelog.maxRecordBytes())
              .at(context.nanos()));
    }
    return partition.checkpoint.latestState();
  }

  /**
   * Retries with single records after a store reached its memory limit. If a single record does not
   * fit, blocks the partition until more memory is free.
   */
  public void limitReached(PartitionState partition, int batchSize) {
    if (batchSize > 1) {
      partition.calls.passSingly();
      return;
    }
    var assignment = assigned.get(partition.partition);
    waitForMemory(assignment, assignment.freeAtBatchStart, 0);
    assignment.updateWait();
  }

  private void waitForMemory(Assigned assignment, long tooFewBytes, long estimate) {
    if (!kept.isEmpty()) {
      kept.clear();
      return;
    }
    // Require substantially more free memory, because each attempt repeats the stage's calls.
    assignment.neededBytes = Math.max(estimate, tooFewBytes + Math.max(1, share / 64));
    var detail =
        "the state exceeds this worker's limit of %d MiB (%d%% of its heap%s), so the worker requires more memory"
            .formatted(
                limit() >> 20,
                stage.stateMemory().percent(),
                limit() < share ? ", minus its lookup tables" : "");
    assignment.waitsSince = context.nanos();
    assignment.memoryWait =
        reporter.waiting(
            assignment.partition, ProblemCode.STATE_MEMORY, detail, assignment.memoryWait);
    assignment.isBufferFull =
        estimate == 0
            && assignment.partition.calls.due.isEnabled()
            && !assignment.partition.timers.areEnabled();
    assignment.lacksLag = assignment.isBufferFull;
    if (assignment.isBufferFull) {
      describeFullBuffer(assignment, 0);
    } else {
      reporter.log(assignment.partition, assignment.memoryWait);
    }
  }

  /**
   * @param lag the number of offsets after the partition's queued records
   */
  private void describeFullBuffer(Assigned assignment, long lag) {
    var partition = assignment.partition;
    var buffer =
        new FullBuffer(
            usedBytes(),
            DueQueue.earliest((StateSnapshot) partition.checkpoint.latestState()),
            partitions.settings.lateness(),
            partition.load().queuedRecord(0),
            partition.load().queued() + lag);
    var detail =
        "the sort buffer has reached this worker's limit of %d MiB (%d%% of its heap). %s"
            .formatted(limit() >> 20, stage.stateMemory().percent(), buffer.describeNeed());
    assignment.memoryWait =
        reporter
            .waiting(partition, ProblemCode.STATE_MEMORY, detail, assignment.memoryWait)
            .withCode(ProblemCode.SORT_BUFFER_FULL);
  }

  /** Handles a changelog record that Kafka rejected. Returns whether the partition has to wait. */
  boolean changelogRejected(PartitionState partition, String reason) {
    var assignment = assigned.get(partition.partition);
    if (assignment == null || assignment.partition != partition) {
      return false;
    }
    assignment.changelog.rejected(reason, context.nanos());
    assignment.updateWait();
    return assignment.changelog.stopsPartition();
  }

  /** The memory used by all stores, including those kept for unassigned partitions. */
  public long usedBytes() {
    if (reader == null) {
      return 0;
    }
    long used = 0;
    for (var assignment : assigned.values()) {
      used +=
          totals(
                  assignment
                      .restorer
                      .kept()
                      .map(KeptState::state)
                      .orElse(assignment.partition.checkpoint.latestState()))
              .memory();
      used += assignment.changelog.heldBytes();
    }
    for (var state : kept.values()) {
      used += totals(state.state()).memory();
    }
    return used;
  }

  /**
   * The memory limit for all stores, in bytes. It is at least 1, because a limit of 0 in the
   * worker's report means that the stage is stateless.
   */
  private long limit() {
    return Math.max(1, share - tableBytes.getAsLong());
  }

  private long freeBytes() {
    return Math.max(0, limit() - usedBytes());
  }

  private static StateSnapshot.Totals totals(Object state) {
    return (state instanceof StateSnapshot store ? store : StateSnapshot.EMPTY).totals();
  }

  /** The state section of the worker's report; null if the stage has no store. */
  public StateReport report() {
    if (reader == null) {
      return null;
    }
    long entries =
        assigned.values().stream()
            .mapToLong(
                assignment -> totals(assignment.partition.checkpoint.committedState()).entries())
            .sum();
    var problem =
        assigned.values().stream()
            .flatMap(assignment -> assignment.changelog.problem().stream())
            .findFirst();
    return reporter.report(
        usedBytes(), limit(), entries, problem.map(PartitionWait::detail).orElse(null));
  }

  /** The unexpired state's memory usage; null if the stage has no store. */
  public StateUsage usage() {
    if (reader == null) {
      return null;
    }
    long awaited = assigned.values().stream().mapToLong(assignment -> assignment.neededBytes).sum();
    return usageTracker.update(partitions.all(), awaited, tableBytes.getAsLong(), context.nanos());
  }

  /** Closes the connections for reading changelogs. */
  public void close() {
    if (reader != null) {
      reader.close();
    }
  }
}
