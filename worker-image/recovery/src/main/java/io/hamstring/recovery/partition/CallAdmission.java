package io.hamstring.recovery.partition;

import io.hamstring.stage.InputRecord;
import java.time.Duration;

/**
 * Decides which records of a partition may be passed to the stage now. Used by the loop thread
 * only.
 */
public final class CallAdmission {

  /** The maximum number of records passed to a processing thread at once. */
  public static final int MAX_CALL_RECORDS = 2_000;

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  private final PartitionState partition;
  private final PartitionSettings settings;
  private final PartitionLifecycle lifecycle;
  private final CallSize callSize;

  /** Records from this offset on are held back, because they may come from a recreated topic. */
  private long checkedEnd = Long.MAX_VALUE;

  /**
   * The record that was first in the queue when the end of the queue was dropped to free memory.
   * Cleared once this record has left the queue.
   */
  private InputRecord headAtQueueCut;

  /**
   * The sequence number that the scheduler gave this partition's most recent call. The partition
   * with the lowest number has waited longest.
   */
  long lastTurn;

  CallAdmission(
      PartitionState partition,
      PartitionSettings settings,
      PartitionLifecycle lifecycle,
      CallSize callSize) {
    this.callSize = callSize;
    this.partition = partition;
    this.settings = settings;
    this.lifecycle = lifecycle;
  }

  /**
   * The call that can start now, or null.
   *
   * @param maxReach only this many calls from the head of the queue can start
   * @param maxRecords the maximum number of records in a new call
   */
  Call next(int maxReach, int maxRecords, long now) {
    if (partition.calls.due.holdsRecords()) {
      return mayCallWithoutRecords(now)
          ? partition.lanes.withoutRecords(partition.partition)
          : null;
    }
    int reach = Math.min(maxReach, reach(now));
    if (partition.calls.intake() == Intake.GAPS) {
      reach = Math.min(reach, partition.lanes.upToLastStarted());
    }
    if (reach == 0) {
      return null;
    }
    long end = partition.isReplaying() ? partition.offset.committed().offset() : Long.MAX_VALUE;
    if (!settings.hasKeyLanes() && !partition.queue().isEmpty()) {
      end = Math.min(end, partition.failures().nextFailingAfter(partition.queue().peek()));
    }
    end = Math.min(end, Math.min(partition.tableHold.end(), partition.progress.end()));
    return partition.lanes.next(
        partition.partition, reach, callSize(maxRecords), Math.min(end, checkedEnd), now);
  }

  /**
   * Whether a call for due work can start. A record that blocks the partition does not delay it.
   */
  boolean mayCallWithoutRecords(long now) {
    return partition.calls.due.mayStart(now)
        && mayCall()
        && partition.lanes.running() == 0
        && !isAtLimit()
        && !partition.crashTracker.isAttempting();
  }

  /** How many calls from the head of the queue can start. */
  private int reach(long now) {
    var lanes = partition.lanes;
    boolean isRetry = lanes.isEmpty() || lifecycle.waitsFor(WaitSource.SERVICE);
    if (!mayCall() || awaitsCommit() || lanes.isProbing() || (isRetry && isBackingOff(now))) {
      return 0;
    }
    if (!settings.hasKeyLanes()
        || lifecycle.waitsFor(WaitSource.RECORD)
        || isCut()
        || mustRunAlone()) {
      return 1;
    }
    int limit =
        partition.failures().awaitsEachCommit()
            ? batchLimit(Integer.MAX_VALUE)
            : uncommittedLimit();
    return Math.min(limit, reachBeforeCrash());
  }

  /**
   * How many queued calls are eligible to start, counted from the oldest. The count stops before
   * the first record that was being processed when the stage's process crashed. That record must
   * run alone, so it has to wait until it is first in the queue.
   */
  private int reachBeforeCrash() {
    var crashed = partition.failures().firstCrashed();
    if (crashed.isEmpty()) {
      return Integer.MAX_VALUE;
    }
    var queue = partition.queue();
    int reach = 1;
    while (reach < queue.size() && queue.get(reach).offset() < crashed.getAsLong()) {
      reach++;
    }
    return reach;
  }

  /**
   * The number of records for the next call. A call on a processing thread can get several batches,
   * and any call can get one grown batch, unless the partition is replaying, retrying or committing
   * record by record.
   */
  private int callSize(int maxRecords) {
    if (settings.hasKeyLanes() || partition.failures().of(partition.queue().peek()).isPresent()) {
      return 1;
    }
    int size = batchLimit(Math.min(settings.batchSize(), maxRecords));
    boolean isHealthy =
        !partition.isReplaying()
            && !partition.commits.isRecordByRecord()
            && !partition.failures().isRetrying();
    int most = settings.growsBatches() ? callSize.records() : MAX_CALL_RECORDS;
    return isHealthy
            && size == settings.batchSize()
            && (settings.isBlocking() || settings.growsBatches())
            && settings.allowsPartialBatches()
        ? Math.max(size, Math.min(most, Math.min(maxRecords, uncommittedLimit())))
        : size;
  }

  /** Whether the next record or timer was in a call during which the stage's process crashed. */
  boolean mustRunAlone() {
    var first = partition.failures().of(partition.queue().peek()).orElse(null);
    return (first != null && first.crashes() > 0) || partition.calls.due.mustRunAlone();
  }

  private boolean isBackingOff(long now) {
    return partition.failures().nextAttemptAt(partition.queue().peek(), now) != now;
  }

  /** Whether a call can start, without considering which keys are busy. */
  boolean isDue(int maxRecords, long now) {
    if (partition.calls.due.holdsRecords()) {
      return mayCallWithoutRecords(now);
    }
    var queue = partition.queue();
    if (queue.isEmpty() || queue.peek().offset() >= checkedEnd || reach(now) == 0) {
      return false;
    }
    if (settings.hasKeyLanes()) {
      return true;
    }
    // The lane can contain a call that has not started, because it has waited for its turn to run
    // alone. A paused partition receives no more records, so its batch does not wait to fill up.
    return partition.lanes.running() == 0
        && (settings.allowsPartialBatches()
            || partition.input.isPaused()
            || partition.isReplaying()
            || partition.tableHold.admits(
                batchLimit(Math.min(settings.batchSize(), maxRecords)) - 1)
            || queue.nanosToWait(settings.batchTimeout(), now) == 0);
  }

  /**
   * The time until an incomplete batch must start or a blocked partition must be rechecked; {@code
   * Long.MAX_VALUE} if there is no work.
   */
  long nanosUntilDue(long now) {
    if (partition.calls.due.holdsRecords()) {
      return mayCallWithoutRecords(now) ? 0 : CHECK_INTERVAL.toNanos();
    }
    if (partition.queue().isEmpty()) {
      return Long.MAX_VALUE;
    }
    return isFree(now)
        ? partition.queue().nanosToWait(settings.batchTimeout(), now)
        : CHECK_INTERVAL.toNanos();
  }

  /** Whether the first queued record is suspected of crashing a worker and can be attempted now. */
  boolean hasSuspect(long now) {
    noteNextRecord();
    return partition.crashTracker.isSuspect()
        && !partition.crashTracker.hasNoAttemptsLeft()
        && !partition.isReplaying()
        && !partition.queue().isEmpty()
        && !partition.load().hasUncommittedBatches()
        && !partition.calls.due.holdsRecords()
        && isFree(now);
  }

  /** How many finished records may leave the queue as the next batch; 0 if none can now. */
  int acceptableRecords() {
    boolean mayAccept = partition.lanes.startsFinished() && partition.isActive() && !isAtLimit();
    return mayAccept ? batchLimit(settings.batchSize()) : 0;
  }

  private boolean isFree(long now) {
    return mayCall() && partition.lanes.running() == 0 && !isBackingOff(now);
  }

  private boolean mayCall() {
    return lifecycle.phase() != PartitionPhase.DRAINING
        && partition.isActive()
        && !partition.tableHold.holdsFirstRecord()
        && !partition.progress.isPaced();
  }

  private boolean awaitsCommit() {
    noteNextRecord();
    return !partition.isReplaying() && (isAtLimit() || !partition.crashTracker.mayProcess());
  }

  boolean isAtLimit() {
    return (partition.commits.isRecordByRecord() && partition.load().hasUncommittedBatches())
        || uncommittedLimit() <= 0;
  }

  private void noteNextRecord() {
    if (partition.crashTracker.isSuspect() && partition.hasState()) {
      partition
          .load()
          .oldestUncommitted()
          .ifPresent(record -> partition.crashTracker.nextRecordIs(record.offset()));
    }
  }

  private int batchLimit(int size) {
    int limit = Math.min(size, callSize.records());
    return partition.isReplaying() ? limit : Math.min(limit, uncommittedLimit());
  }

  private int uncommittedLimit() {
    return partition.crashTracker.maxUncommittedRecords() - partition.load().processedRecords();
  }

  /**
   * Notes that the end of the queue was dropped to free memory. Until the first queued record
   * completes, no other record starts, because later records would be dropped again after each
   * call.
   */
  void queueCut() {
    headAtQueueCut = partition.queue().peek();
  }

  private boolean isCut() {
    headAtQueueCut = headAtQueueCut == partition.queue().peek() ? headAtQueueCut : null;
    return headAtQueueCut != null;
  }

  /** Holds back the records from this offset on until the topic ID has been verified. */
  void uncheckedFrom(long offset) {
    checkedEnd = Math.min(checkedEnd, offset);
  }

  void checkedUpTo(long offset) {
    checkedEnd = Math.max(checkedEnd, offset);
  }

  boolean hasUncheckedRecords() {
    return partition.input.position() != null && partition.input.position().offset() > checkedEnd;
  }
}
