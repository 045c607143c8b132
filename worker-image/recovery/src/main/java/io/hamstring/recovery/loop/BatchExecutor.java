package io.hamstring.recovery.loop;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.LoopMetrics;
import io.hamstring.recovery.context.RecoveryTracker;
import io.hamstring.recovery.membership.RunningBatches;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.InFlightBatch;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.plan.OngoingRecovery;
import io.hamstring.recovery.poison.BatchResultHandler;
import io.hamstring.recovery.state.StateManager;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateLimitException;
import java.time.Duration;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;

/** Runs the stage's processor on batches and handles the results. Used by the loop thread only. */
final class BatchExecutor implements RunningBatches {

  /** How long batches may run on the loop thread between two polls. */
  private static final long MAX_TURN_NANOS = 10_000_000;

  private final StageProcessor<Object> processor;
  private final LoopContext context;
  private final AssignedPartitions partitions;
  private final TransactionBuilder transactions;

  private final LoopMetrics metrics;
  private final RecoveryTracker recoveryTracker;
  private final BatchResultHandler results;
  private final StateManager stateManager;
  private final int concurrency;

  /** A batch that takes longer is interrupted. */
  private final Duration deadline;

  private final IdentityHashMap<InFlightBatch, RunningBatch> runningBatches =
      new IdentityHashMap<>();
  private boolean stoppedEarly;

  /** The partitions whose last batch waits for something that the stage depends on. */
  private final Set<PartitionState> postponed = new HashSet<>();

  /** Reported while batches are postponed, in the form of a recovery without steps, or null. */
  private OngoingRecovery processorOutage;

  BatchExecutor(
      StageProcessor<Object> processor,
      WorkerSettings settings,
      LoopContext context,
      AssignedPartitions partitions,
      TransactionBuilder transactions,
      LoopMetrics metrics,
      RecoveryTracker recoveryTracker,
      BatchResultHandler results,
      StateManager stateManager) {
    this.processor = processor;
    this.stateManager = stateManager;
    this.context = context;
    this.partitions = partitions;
    this.transactions = transactions;

    this.metrics = metrics;
    this.recoveryTracker = recoveryTracker;
    this.results = results;
    this.concurrency = settings.stage().concurrency();
    this.deadline = settings.timeouts().maxPollInterval();
  }

  Optional<OngoingRecovery> processorOutage() {
    return Optional.ofNullable(processorOutage);
  }

  @Override
  public boolean isIdle() {
    return runningBatches.isEmpty();
  }

  /**
   * Starts batches while there are free threads and batches ready. A non-blocking stage runs on
   * this thread, until the time between two polls is over or an event arrives.
   */
  void startBatches(long startedAt) {
    long now = startedAt;
    stoppedEarly = false;
    while (runningBatches.size() < concurrency) {
      if (transactions.isFull()) {
        stoppedEarly = true;
        return;
      }
      var ready = partitions.takeNextBatch(transactions.sizeLimit().batchRecords(), now);
      if (ready.isEmpty()) {
        return;
      }
      startBatch(ready.get());
      if (processor.isNonBlocking()) {
        now = context.nanos();
        if (now - startedAt >= MAX_TURN_NANOS || context.hasEvents()) {
          stoppedEarly = true;
          return;
        }
      }
    }
  }

  /** Whether more batches can start at once. */
  boolean hasMoreWork() {
    return stoppedEarly && !transactions.isFull();
  }

  private void startBatch(PartitionState partitionState) {
    var inFlightBatch = partitionState.runningBatch();
    var stageState = stateManager.stateForBatch(partitionState);
    if (results.giveUpIfProven(partitionState)) {
      return;
    }
    var runningBatch = new RunningBatch();
    runningBatches.put(inFlightBatch, runningBatch);
    if (processor.isNonBlocking()) {
      batchEnded(inFlightBatch, process(inFlightBatch, stageState));
    } else {
      runningBatch.interrupt =
          context.submitBatch(
              () -> {
                var outcome = process(inFlightBatch, stageState);
                context.post(() -> handle(inFlightBatch, outcome));
              });
    }
  }

  /**
   * The result is null if the stage threw without saying which record failed.
   *
   * @param processorReady whether the stage's processor could process other batches
   */
  private record Outcome(PartialResult<?> partial, Throwable failure, boolean processorReady) {}

  private Outcome process(InFlightBatch inFlightBatch, Object stageState) {
    if (inFlightBatch.firstRecord() instanceof UnreadableRecords unreadable) {
      // Only in a replay; otherwise such a record is given up without an attempt.
      return new Outcome(null, new IllegalStateException(unreadable.reason()), true);
    }
    try {
      var partial =
          processor
              .processUntilFailure(inFlightBatch.batch(), stageState)
              .checkedFor(inFlightBatch.batch());
      boolean isUnavailable = partial.failure() instanceof ProcessorUnavailableException;
      return new Outcome(partial, partial.failure(), !isUnavailable || isProcessorReady());
    } catch (ProcessorUnavailableException unavailable) {
      return new Outcome(null, unavailable, isProcessorReady());
    } catch (Exception | LinkageError | StackOverflowError | AssertionError failure) {
      return new Outcome(null, failure, true);
    }
  }

  private boolean isProcessorReady() {
    try {
      processor.prepare();
      return true;
    } catch (ProcessorUnavailableException notReady) {
      return false;
    } catch (InterruptedException cancelled) {
      return true;
    }
  }

  /** Interrupts batches that are over the deadline or whose partition was taken away. */
  void interruptOverdue(long now) {
    postponed.removeIf(
        partition -> partitions.find(partition.partition, partition.epoch).isEmpty());
    endOutageIfNothingWaits();
    runningBatches.forEach(
        (inFlightBatch, runningBatch) -> {
          boolean isOverdue = now - inFlightBatch.createdAt() >= deadline.toNanos();
          boolean isStale = partitions.find(inFlightBatch).isEmpty();
          if ((isOverdue || isStale)
              && !runningBatch.interrupted
              && runningBatch.interrupt != null) {
            runningBatch.interrupted = true;
            runningBatch.interrupt.run();
          }
        });
  }

  /** How far the longest running batch is over the deadline; negative if none is. */
  @Override
  public long nanosOverdue(long now) {
    return runningBatches.keySet().stream()
        .mapToLong(inFlightBatch -> now - inFlightBatch.createdAt() - deadline.toNanos())
        .max()
        .orElse(-1);
  }

  private void handle(InFlightBatch inFlightBatch, Outcome outcome) {
    if (batchEnded(inFlightBatch, outcome)) {
      // Another worker may have what this one lacks, such as a working sidecar.
      recoveryTracker.fail(FailureKind.PROCESSOR_UNAVAILABLE, outcome.failure.getMessage());
    }
  }

  /** Handles the end of a batch. Returns whether another worker should process it instead. */
  private boolean batchEnded(InFlightBatch inFlightBatch, Outcome outcome) {
    var now = context.nanos();
    var runningBatch = runningBatches.remove(inFlightBatch);
    var found = partitions.findRunning(inFlightBatch);
    if (found.isEmpty()) {
      metrics.recordStaleBatches(1);
      return false;
    }
    var partitionState = found.get();
    metrics.recordBatch(now - inFlightBatch.createdAt(), now);
    boolean knowsFailedRecord =
        outcome.partial != null && outcome.failure != null && !runningBatch.interrupted;
    if (knowsFailedRecord && !keepOnlyFailedRecord(partitionState, outcome.partial, now)) {
      return false;
    }
    if (outcome.failure instanceof StateLimitException) {
      partitionState.requeueRunningBatch();
      stateManager.limitReached(partitionState, inFlightBatch.batch().size());
      return false;
    }
    if (outcome.failure instanceof ProcessorUnavailableException unavailable) {
      partitionState.requeueRunningBatch();
      partitionState.batchBisection.postponed(now);
      if (outcome.processorReady) {
        postponed.add(partitionState);
        reportOutage(unavailable.getMessage());
      }
      return !outcome.processorReady;
    }
    postponed.remove(partitionState);
    endOutageIfNothingWaits();
    if (runningBatch.interrupted) {
      results.failed(
          partitionState,
          new TimeoutException("the batch took longer than " + deadline)
              .initCause(outcome.failure));
    } else if (outcome.failure != null) {
      results.failed(partitionState, outcome.failure);
    } else {
      results.succeeded(partitionState, outcome.partial.result());
    }
    return false;
  }

  /**
   * Accepts the records before the one that failed, which becomes the running batch. Returns false
   * if the partition has to stop at one of the earlier records.
   */
  private boolean keepOnlyFailedRecord(
      PartitionState partitionState, PartialResult<?> partial, long now) {
    if (partial.records() == 0) {
      partitionState.shortenRunningBatch(1);
      return true;
    }
    var failed = partitionState.runningBatch().batch().records().get(partial.records());
    partitionState.shortenRunningBatch(partial.records());
    results.succeeded(partitionState, partial.result());
    if (!partitionState.continuesWith(failed)) {
      return false;
    }
    partitionState.takeBatch(1, now);
    return true;
  }

  private void reportOutage(String reason) {
    boolean begins = processorOutage == null;
    processorOutage =
        new OngoingRecovery(
            OngoingRecovery.Purpose.RECOVER,
            FailureKind.PROCESSOR_UNAVAILABLE,
            reason,
            begins ? context.moment() : processorOutage.since(),
            begins ? 1 : processorOutage.attempt() + 1,
            Duration.ZERO,
            List.of());
    if (begins) {
      recoveryTracker.recoveryStarted(processorOutage);
    }
  }

  private void endOutageIfNothingWaits() {
    if (processorOutage != null && postponed.isEmpty()) {
      var report = processorOutage.report(context.moment());
      processorOutage = null;
      recoveryTracker.recoveryEnded(report);
    }
  }

  private static final class RunningBatch {
    /** Null if the batch runs on the loop thread. */
    Runnable interrupt;

    boolean interrupted;
  }
}
