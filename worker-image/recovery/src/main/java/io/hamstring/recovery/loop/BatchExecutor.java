package io.hamstring.recovery.loop;

import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.LoopMetrics;
import io.hamstring.recovery.loop.BatchSeries.Turn;
import io.hamstring.recovery.loop.StageCaller.Outcome;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.InFlightBatch;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.poison.BatchResultHandler;
import io.hamstring.recovery.state.StateManager;
import io.hamstring.stage.Partition;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateLimitException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Runs the stage's processor on batches, one after the other in each partition, and handles the
 * results. Used by the loop thread only.
 */
final class BatchExecutor implements StageExecutor {

  /** How long batches may run on the loop thread between two polls. */
  private static final long MAX_TURN_NANOS = 10_000_000;

  /** The most records that a processing thread gets at once. */
  static final int MAX_SERIES_RECORDS = 2_000;

  /** A series ends when its outputs have this size, or a part of a smaller limit. */
  private static final long MAX_SERIES_BYTES = 1 << 20;

  /** How long the other partitions should wait for a batch of slow single records. */
  private static final long SLOW_BATCH_NANOS = 100_000_000;

  private final StageProcessor<Object> processor;
  private final LoopContext context;
  private final AssignedPartitions partitions;
  private final TransactionBuilder transactions;
  private final LoopMetrics metrics;
  private final BatchResultHandler results;
  private final ProcessorOutage outage;
  private final RateLimit rateLimit;
  private final StateManager stateManager;
  private final BatchSeries series;
  private final int concurrency;
  private final RunningCalls<Running> running;

  /** For partitions with slow records, how many of them fit into {@link #SLOW_BATCH_NANOS}. */
  private final Map<Partition, Integer> slowBatchSizes = new HashMap<>();

  private boolean stoppedEarly;

  /** Compared by identity, because the same records can run twice. */
  private static final class Running {
    private final InFlightBatch batch;

    Running(InFlightBatch batch) {
      this.batch = batch;
    }
  }

  /**
   * @param isStopping whether the worker was asked to stop; called on processing threads
   */
  BatchExecutor(
      ExecutorParts parts,
      WorkerSettings settings,
      StateManager stateManager,
      BooleanSupplier isStopping) {
    this.processor = parts.caller().processor();
    this.context = parts.context();
    this.partitions = parts.partitions();
    this.transactions = parts.transactions();
    this.metrics = parts.metrics();
    this.results = parts.results();
    this.outage = parts.outage();
    this.rateLimit = parts.rateLimit();
    this.stateManager = stateManager;
    this.series = new BatchSeries(parts.caller(), context, partitions.batchSize, isStopping);
    this.concurrency = settings.stage().concurrency();
    this.running = new RunningCalls<>(settings.timeouts().maxPollInterval());
  }

  @Override
  public boolean isIdle() {
    return running.size() == 0;
  }

  /**
   * A non-blocking stage runs on this thread, until the time between two polls is over or an event
   * arrives.
   */
  @Override
  public void startBatches(long startedAt) {
    long now = startedAt;
    stoppedEarly = false;
    while (running.size() < concurrency) {
      if (transactions.isFull()) {
        stoppedEarly = true;
        return;
      }
      int maxRecords = Math.min(transactions.sizeLimit().batchRecords(), rateLimit.available(now));
      var ready = maxRecords > 0 ? partitions.takeNextBatch(maxRecords, now).orElse(null) : null;
      if (ready == null) {
        return;
      }
      startBatch(ready, maxRecords, now);
      if (processor.isNonBlocking()) {
        now = context.nanos();
        if (now - startedAt >= MAX_TURN_NANOS || context.hasEvents()) {
          stoppedEarly = true;
          return;
        }
      }
    }
  }

  @Override
  public boolean hasMoreWork() {
    return stoppedEarly && !transactions.isFull();
  }

  private void startBatch(PartitionState partitionState, int maxRecords, long now) {
    var stageState = stateManager.stateForBatch(partitionState);
    if (results.giveUpIfProven(partitionState)) {
      return;
    }
    if (!processor.isNonBlocking() && partitions.allowsPartialBatches) {
      fitToSpeed(partitionState, maxRecords);
    }
    var batch = partitionState.runningBatch();
    rateLimit.started(batch.batch().size());
    if (processor.isNonBlocking()) {
      var outcome = series.caller().call(batch.batch(), stageState);
      long end = context.nanos();
      metrics.recordBatch(end - batch.createdAt(), end);
      batchEnded(partitionState, outcome, end);
      return;
    }
    long maxBytes = maxSeriesBytes();
    var call = new Running(batch);
    Runnable task =
        () -> {
          var turn = series.process(batch.batch(), stageState, maxBytes);
          context.post(() -> turnEnded(call, turn));
        };
    running.started(call, now, context.submitBatch(task));
  }

  /** Shortens the batch if its records are slow. Otherwise further batches may follow at once. */
  private void fitToSpeed(PartitionState partitionState, int maxRecords) {
    var slowSize = slowBatchSizes.get(partitionState.partition);
    if (slowSize != null) {
      partitionState.shortenRunningBatch(slowSize);
    } else if (partitionState.runningBatch().batch().size() == partitions.batchSize) {
      int perTransaction = transactions.sizeLimit().groupCommit().maxRecords();
      partitionState.extendRunningBatch(
          Math.min(MAX_SERIES_RECORDS, Math.min(maxRecords, perTransaction)));
    }
  }

  private long maxSeriesBytes() {
    long perTransaction = transactions.sizeLimit().groupCommit().maxBytes();
    long memory = context.memoryBudget().records() / concurrency;
    return Math.min(MAX_SERIES_BYTES, Math.min(perTransaction / 2, memory / 16));
  }

  @Override
  public void interruptOverdue(long now) {
    running.interrupt(call -> partitions.find(call.batch).isEmpty());
    running.interruptOverdue(now);
  }

  @Override
  public long nanosOverdue(long now) {
    return running.nanosOverdue(now);
  }

  private void turnEnded(Running call, Turn turn) {
    long now = context.nanos();
    var outcome = running.ended(call, turn.last());
    rateLimit.notStarted(call.batch.batch().size() - turn.earlierRecords() - turn.lastRecords());
    var partitionState = partitions.findRunning(call.batch).orElse(null);
    if (partitionState == null) {
      metrics.recordStaleBatches(1);
      return;
    }
    metrics.recordBatch(turn.lastNanos(), now);
    noteSpeed(partitionState.partition, turn);
    int records = turn.earlierRecords() + turn.lastRecords();
    boolean isQuick =
        records / 2 >= partitions.batchSize && turn.lastNanos() < BatchSeries.TURN_NANOS;
    if (isQuick && outcome.isClean()) {
      // Several batches in one turn have not waited for anything.
      outage.resume(partitionState);
      partitionState.shortenRunningBatch(records);
      results.succeededQuickly(
          partitionState, turn.earlier().add(outcome.partial().result()).build());
    } else if (acceptFirst(
        partitionState, turn.earlierRecords(), turn.earlier().build(), turn.lastRecords(), now)) {
      batchEnded(partitionState, outcome, now);
    }
  }

  private void noteSpeed(Partition partition, Turn turn) {
    if (processor.processesSingleRecords() && turn.last().failure() == null) {
      long size = SLOW_BATCH_NANOS * turn.lastRecords() / Math.max(1, turn.lastNanos());
      if (size < partitions.batchSize) {
        slowBatchSizes.put(partition, (int) Math.max(1, size));
      } else {
        slowBatchSizes.remove(partition);
      }
    }
  }

  private void batchEnded(PartitionState partitionState, Outcome outcome, long now) {
    int size = partitionState.runningBatch().batch().size();
    var partial = outcome.partial();
    boolean knowsFailedRecord = partial != null && outcome.failure() != null;
    if (knowsFailedRecord
        && !acceptFirst(partitionState, partial.records(), partial.result(), 1, now)) {
      return;
    }
    if (outcome.failure() instanceof StateLimitException) {
      partitionState.requeueRunningBatch();
      stateManager.limitReached(partitionState, size);
    } else if (outcome.isUnavailable()) {
      partitionState.requeueRunningBatch();
      outage.postpone(partitionState, outcome);
    } else {
      outage.resume(partitionState);
      if (outcome.failure() != null) {
        results.failed(partitionState, outcome.failure(), false);
      } else {
        results.succeeded(partitionState, partial.result());
      }
    }
  }

  /**
   * Accepts the result of the first {@code records} of the running batch. The {@code next} ones
   * become the running batch. Returns false if the partition has to stop at an accepted record.
   */
  private boolean acceptFirst(
      PartitionState partitionState, int records, Result<?> result, int next, long now) {
    if (records == 0) {
      partitionState.shortenRunningBatch(next);
      return true;
    }
    var following = partitionState.runningBatch().batch().records().get(records);
    partitionState.shortenRunningBatch(records);
    results.succeeded(partitionState, result);
    if (!partitionState.continuesWith(following)) {
      return false;
    }
    partitionState.takeBatch(next, now);
    return true;
  }
}
