package io.hamstring.recovery.time;

import io.hamstring.contract.StageType;
import io.hamstring.contract.report.TimeReport;
import io.hamstring.contract.report.TimeReport.Awaited;
import io.hamstring.contract.report.TimeReport.PartitionTime;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.DueProcessor;
import io.hamstring.stage.internal.DueQueue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Makes a worker take part in a sorted chain for as long as the operator says so. Outside a chain,
 * it sends no request and touches no record. Used by the loop thread only.
 */
public final class TimeManager {

  private static final Duration CHAIN_INTERVAL = Duration.ofSeconds(1);

  /** A read or a commit that is due may not be possible yet, for example during a recovery. */
  private static final Duration SHORTEST_WAIT = Duration.ofMillis(25);

  private final LoopContext context;
  private final AssignedPartitions partitions;
  private final boolean isSort;
  private final long maxRequestBytes;
  private final LongSupplier lateRecords;
  private final InputTimes inputs;
  private final OwnStageTime ownStage;
  private final Pacer pacer;
  private final SortedSource sortedSource;
  private Supplier<Optional<TimeChain>> chains = Optional::empty;
  private TimeChain chain = TimeChain.NONE;
  private long chainReadAt;

  /** The assigned partitions that publish a time, as of {@link #configuredEpoch}. */
  private List<PartitionState> timed = List.of();

  private long configuredEpoch = -1;

  public TimeManager(
      WorkerSettings.Stage stage,
      LoopContext context,
      AssignedPartitions partitions,
      long maxRequestBytes,
      LongSupplier lateRecords) {
    this.context = context;
    this.partitions = partitions;
    this.isSort = stage.type() == StageType.SORT;
    this.maxRequestBytes = maxRequestBytes;
    this.lateRecords = lateRecords;
    this.inputs = new InputTimes(context);
    this.ownStage = new OwnStageTime(context, stage.group());
    this.pacer = new Pacer(context, ownStage, inputs);
    this.sortedSource = new SortedSource(context.memoryBudget().state(stage.stateMemory()));
  }

  /**
   * Sets where the stage's part in a chain comes from, and reads it, so that it applies to the
   * first output. While the supplier returns nothing, the previous value stays in force.
   */
  public void follow(Supplier<Optional<TimeChain>> supplier) {
    chains = supplier;
    partitions.prepareWith(this::configureProgress);
    readChain();
  }

  private void readChain() {
    chainReadAt = context.nanos();
    var next = chains.get().orElse(chain);
    if (!next.equals(chain)) {
      chain = next;
      configuredEpoch = -1;
      inputs.configure(next);
      ownStage.configure(next.inputs());
      if (next.finalTime().isPresent()) {
        partitions.settings.dueProcessor().ifPresent(DueProcessor::ignoreWallClock);
      }
    }
  }

  /** Whether the stage writes towards a {@code sort} stage. */
  private boolean isUpstream() {
    return !isSort && !chain.timedOutputs().isEmpty();
  }

  /** Applies the chain to the assigned partitions, after either has changed. */
  private void configurePartitions() {
    if (configuredEpoch == partitions.latestEpoch()) {
      return;
    }
    configuredEpoch = partitions.latestEpoch();
    var topics = chain.inputs();
    timed =
        partitions.all().stream().filter(one -> topics.contains(one.partition.topic())).toList();
    var headers = new TimeHeaders(chain.timedOutputs(), maxRequestBytes);
    for (var state : partitions.all()) {
      configureProgress(state);
      state.timers.input.configure(chain.isSorted(state.partition.topic()), headers::lacksRoom);
      if (isSort) {
        state.progress.writeThrough((_, outputs) -> headers.stampSorted(outputs));
      } else if (chain.timedOutputs().isEmpty()) {
        state.progress.writeThrough(null);
      } else {
        state.progress.writeThrough((_, outputs) -> headers.stampWithoutTime(outputs));
      }
    }
    sortedSource.configure(isSort ? timed : List.of());
    pacer.configure(chain, headers, isUpstream() ? timed : List.of());
    updatePacing();
  }

  /** A commit can follow an assignment at once, and would otherwise remove the committed time. */
  private void configureProgress(PartitionState state) {
    state.progress.configure(chain.inputs().contains(state.partition.topic()), chain.drains());
  }

  /** Takes the time headers of fetched records. Returns the records to queue. */
  public PollResult polled(PollResult result) {
    if (!chain.takesPart() || result.records().isEmpty()) {
      return result;
    }
    var records = new HashMap<>(result.records());
    records.replaceAll(
        (name, fetched) ->
            partitions.find(name).map(state -> fetched(state, fetched)).orElse(fetched));
    return new PollResult(records, result.positions(), result.outOfRange(), result.failures());
  }

  private List<InputRecord> fetched(PartitionState state, List<InputRecord> records) {
    if (isSort && chain.sources().contains(state.partition.topic())) {
      return sortedSource.fetched(state, records, inputs.latestMedian());
    }
    inputs.fetched(state, records);
    return records;
  }

  /**
   * Starts the reads that are due, and decides which partitions are paced. Call it before calls.
   */
  public void advance(ConsumerClient consumer) {
    if (context.nanos() - chainReadAt >= CHAIN_INTERVAL.toNanos()) {
      readChain();
    }
    configurePartitions();
    if (timed.isEmpty()) {
      return;
    }
    if (inputs.nanosUntilDue() == 0) {
      inputs.read(consumer.timeReader(), timed);
    }
    updatePacing();
    if (isUpstream() && ownStage.nanosUntilDue() == 0) {
      ownStage.read(consumer.timeReader());
    }
  }

  private void updatePacing() {
    if (isUpstream()) {
      ownStage.update(timed);
      pacer.update();
    }
  }

  /** Shortens a wait of the loop so that it ends when a read or the commit of a time is due. */
  public Duration limitWait(Duration wait) {
    if (timed.isEmpty()) {
      return wait;
    }
    long untilRead =
        Math.min(inputs.nanosUntilDue(), isUpstream() ? ownStage.nanosUntilDue() : Long.MAX_VALUE);
    boolean mustCommit = timed.stream().anyMatch(state -> state.commits.hasTimeToPublish());
    long nanos = Math.max(SHORTEST_WAIT.toNanos(), mustCommit ? 0 : untilRead);
    return nanos < wait.toNanos() ? Duration.ofNanos(nanos) : wait;
  }

  /** The time section of the worker's report; null outside a chain. */
  public TimeReport report() {
    if (!chain.takesPart()) {
      return null;
    }
    return new TimeReport(
        timed.stream()
            .filter(state -> partitions.find(state.partition, state.epoch).isPresent())
            .map(this::report)
            .toList(),
        isUpstream() ? ownStage.report() : null,
        inputs.report(),
        isSort ? lateRecords.getAsLong() : 0);
  }

  private PartitionTime report(PartitionState state) {
    return new PartitionTime(
        state.partition.topic(),
        state.partition.number(),
        PublishedTimes.instantOf(state.progress.progress()),
        PublishedTimes.instantOf(state.progress.committedTime()),
        pacer.pacedSince(state),
        state.calls.due.isDue(),
        awaitedBy(state),
        buffer(state)
            .flatMap(
                store -> partitions.settings.dueProcessor().map(due -> due.bufferedRecords(store)))
            .orElse(0L),
        state.timers.report(context.nanos()));
  }

  private Awaited awaitedBy(PartitionState state) {
    if (chain.drains()
        && !state.load().hasUncommittedBatches()
        && buffer(state).filter(store -> DueQueue.earliest(store) == Long.MAX_VALUE).isPresent()
        && state.load().runningCalls() == 0) {
      return Awaited.DRAINED;
    }
    if (pacer.pacedSince(state) != null) {
      return ownStage.partitionCount() == 0 ? Awaited.KAFKA : Awaited.OTHER_PARTITIONS;
    }
    return inputs.awaitedBy(state);
  }

  /** The committed store of a stage that buffers records, once it is restored. */
  private Optional<StateSnapshot> buffer(PartitionState state) {
    return partitions
        .settings
        .dueProcessor()
        .filter(due -> state.hasState() && !due.firesTimers())
        .map(_ -> (StateSnapshot) state.checkpoint.committedState());
  }
}
