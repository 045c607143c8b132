package io.hamstring.recovery.loop;

import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.LoopMetrics;
import io.hamstring.recovery.context.LoopObserver.PauseReason;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.CallAdmission;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.Partition;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Pauses partitions so that fetched records fit into the memory. A partition is paused while its
 * queue is full. If records of all partitions and their results use the whole budget, all
 * partitions are paused until some of them are committed. Used by the loop thread only.
 *
 * <p>It adds the sizes up in each iteration, so no counter can drift. If half of the budget is
 * used, all partitions get the same share of the rest. At the limit, also during a recovery,
 * partitions that wait drop their queues.
 */
final class Backpressure {

  /** A queue is full at two batches, or at this many records if batches are small. */
  private static final int MIN_QUEUE_RECORDS = 2 * CallAdmission.MAX_CALL_RECORDS;

  /**
   * Few busy partitions share this many records. While they are all paused, a fetch has only idle
   * partitions and waits at the broker, so their queues must last that long.
   */
  private static final int SHARED_QUEUE_RECORDS = 16_000;

  /** With parallel records, the others continue behind a call that takes many times as long. */
  private static final int QUEUE_RECORDS_PER_THREAD = 64;

  /** A queue is full at this many bytes, or earlier if half of the budget is used. */
  private static final long MAX_QUEUE_BYTES = 8L << 20;

  private final AssignedPartitions assignedPartitions;
  private final TransactionBuilder transactionBuilder;
  private final LoopContext context;
  private final LoopMetrics metrics;

  /** The memory of the state stores and the lookup tables. */
  private final LongSupplier storedBytes;

  /** Runs right before a partition is paused for lack of room. */
  private final BiConsumer<PartitionState, ConsumerClient> onFull;

  private final int ownQueueRecords;

  /** Maximum number of bytes for fetched records and their results. */
  final long limit;

  private boolean exhausted;
  private long updatedAt;

  Backpressure(
      LoopContext context,
      LoopMetrics metrics,
      AssignedPartitions assignedPartitions,
      TransactionBuilder transactionBuilder,
      LongSupplier storedBytes,
      BiConsumer<PartitionState, ConsumerClient> onFull) {
    this.onFull = onFull;
    this.context = context;
    this.metrics = metrics;
    this.storedBytes = storedBytes;
    this.assignedPartitions = assignedPartitions;
    this.transactionBuilder = transactionBuilder;
    var settings = assignedPartitions.settings;
    this.ownQueueRecords =
        Math.max(
            Math.max(2 * settings.batchSize(), MIN_QUEUE_RECORDS),
            settings.hasKeyLanes() ? QUEUE_RECORDS_PER_THREAD * settings.threads() : 0);
    this.limit = context.memoryBudget().records();
  }

  /** The size of all records that are not committed, and of their results. */
  long used() {
    long used = transactionBuilder.memory();
    for (var partitionState : assignedPartitions.all()) {
      used += partitionState.load().uncommittedBytes();
    }
    return used;
  }

  /** Pauses and resumes partitions. Must be called after each poll, also during a recovery. */
  void update(ConsumerClient consumerClient) {
    countPauses();
    long used = used() + Math.min(limit, storedBytes.getAsLong()) / 2;
    exhausted = used >= limit || (exhausted && used > limit - limit / 8);
    transactionBuilder.setMemoryFull(exhausted);
    int maxQueueRecords = maxQueueRecords();
    long maxQueueBytes = maxQueueBytes(used);
    var toPause = new TreeSet<Partition>();
    var toResume = new TreeSet<Partition>();
    for (var partitionState : assignedPartitions.all()) {
      boolean pause =
          exhausted
              || partitionState.input.delaysFetches()
              || isFull(partitionState, maxQueueRecords, maxQueueBytes);
      if (pause != partitionState.input.isPaused()) {
        if (pause && !partitionState.input.delaysFetches()) {
          onFull.accept(partitionState, consumerClient);
        }
        partitionState.input.setPaused(pause);
        (pause ? toPause : toResume).add(partitionState.partition);
      }
    }
    if (!toPause.isEmpty()) {
      consumerClient.pause(toPause);
    }
    if (!toResume.isEmpty()) {
      consumerClient.resume(toResume);
    }
    if (exhausted) {
      dropRecordsThatWait(consumerClient);
    }
  }

  private void countPauses() {
    long now = context.nanos();
    var unlessWaiting = exhausted ? PauseReason.MEMORY : PauseReason.QUEUE_FULL;
    for (var partitionState : assignedPartitions.all()) {
      if (partitionState.input.isPaused()) {
        var reason = partitionState.input.delaysFetches() ? PauseReason.WAITING : unlessWaiting;
        metrics.recordPause(partitionState.partition, reason, now - updatedAt);
      }
    }
    updatedAt = now;
  }

  /**
   * A paused partition stays full until half of its queue is free. A partition that waits for a
   * lookup table reads ahead, because the end of the wait releases only the records fetched so far.
   */
  private boolean isFull(PartitionState partitionState, int maxQueueRecords, long maxQueueBytes) {
    int divisor = partitionState.input.isPaused() ? 2 : 1;
    if (partitionState.tableHold.isLongWait()) {
      long share = limit / 2 / assignedPartitions.all().size();
      return partitionState.load().backlogBytes() >= share / divisor;
    }
    return partitionState.load().backlog() >= maxQueueRecords / divisor
        || partitionState.load().backlogBytes() >= maxQueueBytes / divisor;
  }

  private int maxQueueRecords() {
    int busy = 0;
    for (var partitionState : assignedPartitions.all()) {
      if (partitionState.load().backlog() >= MIN_QUEUE_RECORDS / 2) {
        busy++;
      }
    }
    return Math.max(ownQueueRecords, SHARED_QUEUE_RECORDS / Math.max(1, busy));
  }

  /** If the memory gets scarce, each partition gets the same share, so that all can continue. */
  private long maxQueueBytes(long used) {
    long max = Math.min(MAX_QUEUE_BYTES, limit / 4);
    int partitions = Math.max(1, assignedPartitions.all().size());
    return used < limit / 2 ? max : Math.min(max, limit / 2 / partitions);
  }

  /**
   * Drops the records of partitions that cannot be processed now, because the others need the
   * memory. They are fetched again later.
   */
  private void dropRecordsThatWait(ConsumerClient consumerClient) {
    for (var partitionState : assignedPartitions.all()) {
      partitionState
          .input
          .cutQueue()
          .ifPresent(next -> consumerClient.seek(partitionState.partition, next));
    }
  }
}
