package io.hamstring.recovery.loop;

import io.hamstring.contract.report.SlowCalls;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.commit.AuditTrail;
import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.LoopMetrics;
import io.hamstring.recovery.failure.FailurePolicy;
import io.hamstring.recovery.failure.PoisonRecordHandler;
import io.hamstring.recovery.failure.SlowCallTracker;
import io.hamstring.recovery.membership.RunningBatches;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.Call;
import io.hamstring.recovery.partition.CallOutcome;
import io.hamstring.recovery.partition.CallScheduler;
import io.hamstring.recovery.partition.PartitionSettings;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.state.StateManager;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.DueCall;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs the stage's processor on the records of all partitions, with one call at a time per lane. A
 * lane is a partition, or a key with {@code parallelRecords}. A call occupies its lane and its
 * thread until it returns, even if its result is no longer wanted. Used by the loop thread only.
 *
 * <p>A call is interrupted only at its deadline, because an interrupt closes channels that the
 * stage shares between partitions. A batch of slow records is asked to stop between records, so
 * that a slow partition does not starve the others.
 */
final class LaneExecutor implements RunningBatches {

  /** How long batches may run on the loop thread between two polls. */
  private static final long MAX_TURN_NANOS = 10_000_000;

  private final StageCaller caller;
  private final LoopContext context;
  private final PartitionSettings settings;
  private final AssignedPartitions partitions;
  private final TransactionBuilder transactions;
  private final StateManager stateManager;
  private final LoopMetrics metrics;
  private final PoisonRecordHandler poisonRecords;
  private final FailurePolicy policy;
  private final RateLimit rateLimit;
  private final ResultMemory memory;
  private final RunningCalls running;
  private final LongCalls longCalls;
  private final SlowCallTracker slowCalls;
  private final CallResults results;
  private boolean stoppedEarly;

  LaneExecutor(
      WorkerSettings worker,
      StageCaller caller,
      AssignedPartitions partitions,
      TransactionBuilder transactions,
      StateManager stateManager,
      LoopMetrics metrics,
      AuditTrail auditTrail,
      PoisonRecordHandler poisonRecords,
      FailurePolicy policy,
      ProcessorOutage outage,
      LongCalls longCalls) {
    this.longCalls = longCalls;
    this.caller = caller;
    this.context = caller.context();
    this.settings = partitions.settings;
    this.partitions = partitions;
    this.transactions = transactions;
    this.stateManager = stateManager;
    this.metrics = metrics;
    this.poisonRecords = poisonRecords;
    this.policy = policy;
    this.rateLimit =
        new RateLimit(worker.stage().recordLimits().maxRecordsPerSecond(), context.nanos());
    this.memory = new ResultMemory(partitions, context.memoryBudget());
    this.running = new RunningCalls(worker.timeouts().maxPollInterval(), settings);
    this.slowCalls = new SlowCallTracker(worker.timeouts().maxPollInterval(), partitions);
    this.results =
        new CallResults(
            partitions,
            transactions,
            auditTrail,
            poisonRecords,
            policy,
            outage,
            stateManager,
            memory);
  }

  @Override
  public boolean isIdle() {
    return running.size() == 0 && !results.hasFinishedCalls();
  }

  /**
   * Whether any stage call is still running, including calls for partitions that are no longer
   * assigned.
   */
  boolean hasRunningCalls() {
    return running.size() > 0;
  }

  @Override
  public long nanosOverdue(long now) {
    return running.nanosOverdue(now);
  }

  /** Asks slow calls to stop, and interrupts those that are past their deadline. */
  void enforceLimits(long now) {
    running.enforceLimits(now, this::callCancelled);
    if (running.size() > 0) {
      longCalls.logIfLong(running.oldest(), now);
    }
  }

  private void callCancelled(Call call, Duration deadline) {
    // LongCalls has already reported a call without records, and its timeout blocks the partition.
    if (!call.isDueWork()) {
      policy.callCancelled(call, deadline);
      slowCalls.callCancelled(call);
    }
  }

  /** Returns null if there is currently no slow call to report. */
  SlowCalls slowCalls() {
    return slowCalls.report();
  }

  Optional<WorkerProblem> problem() {
    return Optional.ofNullable(running.oldest()).flatMap(longCalls::problem);
  }

  /** Collects the results of parallel records that were waiting for earlier records. */
  void collectResults(long now) {
    results.collect(now);
  }

  /** Whether {@link #startCalls} stopped early and can continue immediately. */
  boolean hasMoreWork() {
    return stoppedEarly && !transactions.isFull();
  }

  /**
   * The time until the next call is due, for example for an incomplete batch, allowing for the rate
   * limit. Meaningful only while no call is running.
   */
  long nanosUntilDue(long now) {
    return Math.max(partitions.scheduler.nanosUntilDue(now), rateLimit.nanosUntilAvailable(now));
  }

  /**
   * Starts calls while there are free threads and records that are ready. A non-blocking stage runs
   * on this thread, until the next poll is due or an event arrives.
   */
  void startCalls(long startedAt) {
    stoppedEarly = false;
    if (running.size() >= settings.threads()) {
      return;
    }
    partitions.scheduler.beginRound();
    long now = startedAt;
    while (running.size() < settings.threads() && !stoppedEarly) {
      // With parallelRecords, calls start even if the next transaction is full, because their
      // waiting results have a separate memory limit.
      stoppedEarly = !settings.hasKeyLanes() && transactions.isFull();
      var turn = stoppedEarly ? null : nextTurn(now);
      if (turn == null) {
        return;
      }
      if (turn.call().isDueWork()) {
        startWithoutRecords(turn.partition(), turn.call(), now);
      } else if (!policy.decideWithoutCall(turn.partition(), turn.call())) {
        start(turn.partition(), turn.call(), now);
      }
      if (!settings.isBlocking()) {
        now = context.nanos();
        stoppedEarly = now - startedAt >= MAX_TURN_NANOS || context.hasEvents();
      }
    }
  }

  private CallScheduler.Turn nextTurn(long now) {
    var sizeLimit = transactions.sizeLimit();
    int perTransaction = Math.max(settings.batchSize(), sizeLimit.groupCommit().maxRecords());
    int maxRecords =
        Math.min(Math.min(perTransaction, sizeLimit.batchRecords()), rateLimit.available(now));
    return maxRecords == 0
        ? null
        : partitions.scheduler.next(
            settings.threads() - running.size(), maxRecords, memory::reach, now);
  }

  private void start(PartitionState partition, Call call, long now) {
    var batch =
        partition.calls.startCall(call, poisonRecords.canGiveUpAnyOf(partition, call.records), now);
    rateLimit.started(call.records.size());
    var state = stateManager.stateForBatch(partition);
    long maxBytes = memory.maxOutputBytesOfCall(transactions.sizeLimit().groupCommit());
    boolean passesRejections = poisonRecords.passesRejections(partition, call.records);
    policy.callStarted(call);
    partitions.keyFormats.adoptFrom(partitions.all());
    run(call, () -> caller.call(call, batch, state, maxBytes, passesRejections));
  }

  private void startWithoutRecords(PartitionState partition, Call call, long now) {
    var none = partition.calls.startCall(call, false, now);
    var state = (StateSnapshot) stateManager.stateForBatch(partition);
    var sizeLimit = transactions.sizeLimit();
    int maxEntries = Math.min(sizeLimit.batchRecords(), sizeLimit.groupCommit().maxRecords());
    maxEntries = Math.clamp(maxEntries, 1, partition.calls.due.maxEntries());
    if (rateLimit.isEnabled() && partition.timers.areEnabled()) {
      maxEntries =
          partition.calls.due.countDueTimers(Math.min(maxEntries, rateLimit.available(now)));
      rateLimit.started(maxEntries);
    }
    var due =
        new DueCall(
            call.partition,
            partition.calls.due.dueBefore(),
            maxEntries,
            memory.maxOutputBytesOfCall(sizeLimit.groupCommit()),
            caller.shouldStop(call),
            none.topicId());
    partitions.keyFormats.adoptFrom(partitions.all());
    var skipped = poisonRecords.skipTimer(partition, state);
    run(call, () -> skipped.orElseGet(() -> caller.callWithoutRecords(call, none, due, state)));
  }

  private void run(Call call, Supplier<CallOutcome> stage) {
    if (!settings.isBlocking()) {
      callEnded(call, stage.get());
      return;
    }
    Runnable task =
        () -> {
          call.stack = context.stackOfThisThread();
          var outcome = stage.get();
          call.stack = null;
          context.post(() -> callEnded(call, running.ended(call, outcome)));
        };
    running.started(call, context.submitBatch(task));
  }

  private void callEnded(Call call, CallOutcome outcome) {
    long now = context.nanos();
    rateLimit.notStarted(call.records.size() - outcome.passedRecords());
    var partition = partitions.callReturned(call.partition, call).orElse(null);
    if (partition == null) {
      metrics.recordStaleBatches(1);
      return;
    }
    metrics.recordBatch(outcome.lastBatchNanos(), now);
    if (call.isDueWork()) {
      results.dueCallEnded(partition, call, outcome);
    } else {
      results.callEnded(partition, call, outcome, now);
      slowCalls.callEnded(partition, call, outcome);
    }
  }
}
