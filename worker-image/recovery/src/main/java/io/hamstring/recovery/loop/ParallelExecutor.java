package io.hamstring.recovery.loop;

import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.loop.StageCaller.Outcome;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.poison.BatchResultHandler;
import io.hamstring.stage.Batch;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;

/**
 * Runs the stage's processor on single records, several of a partition at the same time. Finished
 * records leave their {@link RecordWindow} only in order, as ordinary batches. So commits and
 * poison records need not know of it. Used by the loop thread only.
 */
final class ParallelExecutor implements StageExecutor {

  /** With fewer, a few poison records in a row would keep others from proving the service. */
  private static final int MIN_FAILING_LIMIT = 16;

  /** At most this part of the threads is kept free for partitions that have none. */
  private static final int RESERVE_DIVISOR = 8;

  /** This part of the memory for records is for results that wait for earlier records. */
  private static final int RESULTS_DIVISOR = 4;

  /** About this many calls run until the first result shows how much memory one needs. */
  private static final int FIRST_CALLS = 32;

  /** With each result, the size expected from an earlier, larger one falls by this part. */
  private static final int DECAY_DIVISOR = 8;

  private static final Comparator<RecordWindow> FEWEST_THREADS_FIRST =
      Comparator.comparingInt(RecordWindow::running).thenComparingLong(window -> window.lastTurn);

  private final ExecutorParts parts;
  private final LoopContext context;
  private final AssignedPartitions partitions;
  private final BatchResultHandler results;
  private final FinishedRecords finishedRecords;
  private final int threads;
  private final int maxAttempts;
  private final long maxResultBytes;
  private final RunningCalls<WindowSlot> running;
  private final Map<Partition, RecordWindow> windows = new TreeMap<>();
  private long turns;

  /** The memory that each running call reserves for its result; zero before the first result. */
  private long expectedBytes;

  /** The latest start of a call whose result has shown that there is no outage. */
  private long provenAt;

  ParallelExecutor(ExecutorParts parts, WorkerSettings settings) {
    this.parts = parts;
    this.context = parts.context();
    this.partitions = parts.partitions();
    this.results = parts.results();
    this.threads = settings.stage().recordLimits().parallelRecords();
    this.maxAttempts = settings.stage().onPoison().maxAttempts();
    this.finishedRecords = new FinishedRecords(parts, maxAttempts);
    this.maxResultBytes = context.memoryBudget().records() / RESULTS_DIVISOR;
    this.running = new RunningCalls<>(settings.timeouts().maxPollInterval());
    this.provenAt = context.nanos();
  }

  @Override
  public boolean isIdle() {
    return running.size() == 0
        && windows.values().stream().noneMatch(finishedRecords::canBeCollected);
  }

  @Override
  public long nanosOverdue(long now) {
    return running.nanosOverdue(now);
  }

  @Override
  public void interruptOverdue(long now) {
    followQueues();
    running.interruptOverdue(now);
  }

  private void followQueues() {
    for (var state : partitions.all()) {
      windows.computeIfAbsent(
          state.partition, partition -> new RecordWindow(Math.max(MIN_FAILING_LIMIT, threads)));
    }
    boolean hasDropped = false;
    for (var entry : windows.entrySet()) {
      hasDropped |= entry.getValue().follow(partitions.find(entry.getKey()).orElse(null));
    }
    if (hasDropped) {
      running.interrupt(slot -> slot.isDropped);
    }
    windows.values().removeIf(window -> window.partition() == null && window.running() == 0);
  }

  @Override
  public long heldBytes() {
    long bytes = 0;
    for (var window : windows.values()) {
      bytes += window.resultBytes();
    }
    return bytes;
  }

  @Override
  public int startedInQueue(PartitionState partitionState) {
    var window = windows.get(partitionState.partition);
    return window == null || window.partition() != partitionState
        ? 0
        : Math.min(window.size(), partitionState.queued());
  }

  @Override
  public void collectResults(long now) {
    finishedRecords.collect(windows.values(), now);
    followQueues();
  }

  /**
   * Each free thread goes to the partition that has the fewest. The last ones stay free for
   * partitions that have none, so that their next record does not wait for a slow call.
   */
  @Override
  public void startBatches(long now) {
    if (running.size() >= threads) {
      return;
    }
    var candidates = new PriorityQueue<>(FEWEST_THREADS_FIRST);
    int withoutThread = 0;
    for (var window : windows.values()) {
      if (window.partition() != null) {
        candidates.add(window);
        withoutThread += window.running() == 0 ? 1 : 0;
      }
    }
    int maxReserve = Math.max(1, threads / RESERVE_DIVISOR);
    while (!candidates.isEmpty() && parts.rateLimit().available(now) > 0) {
      var window = candidates.poll();
      int reserve = window.running() == 0 ? 0 : Math.min(withoutThread, maxReserve);
      if (running.size() + reserve >= threads) {
        return;
      }
      var slot = window.next(reach(window, now), now);
      if (slot != null) {
        withoutThread -= window.running() == 0 ? 1 : 0;
        start(window, slot, now);
        candidates.add(window);
      }
    }
  }

  /** How many records from the front of the partition's queue may be started. */
  private int reach(RecordWindow window, long now) {
    var state = window.partition();
    boolean awaitsProbe =
        window.isPostponed && (window.probe != null || state.batchBisection.isBackingOff(now));
    if (awaitsProbe || !partitions.hasTurn(state)) {
      return 0;
    }
    long reserved =
        window.running() * (expectedBytes > 0 ? expectedBytes : maxResultBytes / FIRST_CALLS);
    boolean hasMemory = window.resultBytes() + reserved < maxResultBytes / windows.size();
    return Math.min(state.maxParallelRecords(), hasMemory ? Integer.MAX_VALUE : 1);
  }

  private void start(RecordWindow window, WindowSlot slot, long now) {
    window.started(slot, now);
    window.lastTurn = ++turns;
    if (window.isPostponed) {
      window.probe = slot;
    }
    slot.followsSuccess = slot.failures > 0 && provenAt - slot.firstFailedAt > 0;
    parts.rateLimit().started(1);
    var state = window.partition();
    var batch = new Batch(state.partition, List.of(slot.record), state.crashTracker.topicId());
    Runnable task =
        () -> {
          var outcome = withoutState(parts.caller().call(batch, null));
          context.post(() -> callEnded(window, slot, outcome));
        };
    running.started(slot, now, context.submitBatch(task));
  }

  /** Refuses state, and frees the spare capacity of the result's lists. */
  private static Outcome withoutState(Outcome outcome) {
    if (outcome.failure() != null) {
      return outcome;
    }
    var result = outcome.partial().result();
    if (result.state() != null) {
      var refusal = new ProcessorUnavailableException(ProcessingLoop.STATE_IS_REFUSED, null);
      return new Outcome(null, refusal, true);
    }
    var compact =
        new Result<Void>(
            List.copyOf(result.outputs()),
            List.copyOf(result.recordsWithoutOutput()),
            List.copyOf(result.rejectedRecords()),
            null);
    return new Outcome(new PartialResult<>(compact, 1, null), null, true);
  }

  private void callEnded(RecordWindow window, WindowSlot slot, Outcome returned) {
    long now = context.nanos();
    var outcome = running.ended(slot, returned);
    boolean isProbe = window.probe == slot;
    if (isProbe) {
      window.probe = null;
    }
    if (!window.ended(slot)) {
      parts.metrics().recordStaleBatches(1);
      return;
    }
    parts.metrics().recordBatch(now - slot.startedAt, now);
    if (outcome.isUnavailable()) {
      postpone(window, slot, outcome, isProbe);
      return;
    }
    if (isProbe) {
      window.isPostponed = false;
      parts.outage().resume(window.partition());
    }
    if (outcome.failure() != null) {
      failed(window, slot, outcome, now);
      return;
    }
    if (results.disprovesOutage(outcome.partial().result()) && slot.startedAt - provenAt > 0) {
      provenAt = slot.startedAt;
    }
    window.finish(slot, outcome);
    expectedBytes = Math.max(slot.bytes, expectedBytes - expectedBytes / DECAY_DIVISOR);
  }

  /** The calls that were running when the outage began count as one attempt. */
  private void postpone(RecordWindow window, WindowSlot slot, Outcome outcome, boolean isProbe) {
    var state = window.partition();
    window.makeReady(slot);
    state.attemptEnded();
    if ((isProbe || !window.isPostponed)
        && partitions.find(state.partition, state.epoch).isPresent()) {
      window.isPostponed = true;
      parts.outage().postpone(state, outcome);
    }
  }

  /**
   * Only the first record of a partition can be given up. Later ones use their attempts meanwhile,
   * so that their delays do not add up.
   */
  private void failed(RecordWindow window, WindowSlot slot, Outcome outcome, long now) {
    window.countFailure(slot, now);
    boolean isBad = slot.failures >= maxAttempts && slot.followsSuccess;
    if (window.isFirst(slot) || isBad || slot.record instanceof UnreadableRecords) {
      window.finish(slot, outcome);
      return;
    }
    if (slot.failures == 1) {
      results.logRetry(slot.record, outcome.failure());
    }
    window.retryAt(slot, now + window.partition().batchBisection.delayAfter(slot.failures));
  }
}
