package io.hamstring.recovery.partition;

import io.hamstring.contract.Backoff;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.stage.InputRecord;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The failed calls of one partition, and the time at which the next call can start. This class only
 * stores facts, and makes no decisions. Used by the loop thread only.
 *
 * <p>A record is <em>undecided</em> if the stage cannot tell whether the record or a service caused
 * its failure. Isolating such a record is costly, so it is remembered across outages. It is also
 * remembered when the partition is unassigned and later returns to this worker, because a worker
 * leaves its group while its sidecar restarts. A record involved in a sidecar crash is retried
 * while no other call runs, because a crash fails all running calls.
 */
public final class FailureHistory {

  /** The retry delay for a record that blocks its partition. */
  static final Backoff WHILE_BLOCKED = new Backoff(Duration.ofSeconds(5), Duration.ofSeconds(30));

  /**
   * The retry delay for a blocking record that crashes a container on each attempt. The maximum is
   * the time after which the kubelet resets its restart backoff.
   */
  static final Backoff WHILE_CRASHING = new Backoff(Duration.ofMinutes(1), Duration.ofMinutes(10));

  private static final long NONE = -1;

  /**
   * The latest failure for each record key ({@link Lane}). The inner map is indexed by the offset
   * of the failed record, and has several entries only while earlier records are being reprocessed.
   * An entry remains even after its record was given up.
   */
  public final Map<Lane, NavigableMap<Long, Run>> runs = new HashMap<>();

  final DueRetries dueRetries = new DueRetries();

  /** The failing records by offset. */
  private final TreeMap<Long, FailingRecord> records = new TreeMap<>();

  private boolean isRetrying;
  private boolean isPaused;
  private long pausedUntil;
  private int outages;
  private int blocks;

  /**
   * The last offset of the records that {@link #conflicts} applies to. A {@code
   * RecordConflictException} for any record up to this offset increments that one counter.
   */
  private long conflictEnd = NONE;

  private int conflicts;

  /** The record whose output or dead letter Kafka rejected, or null. */
  private RecordFailure refused;

  private boolean awaitsEachCommit;

  /**
   * Below this offset, each batch with dead letters gets a transaction of its own. When Kafka
   * rejects a transaction with dead letters, the offset is set to the end of this partition's
   * records in that transaction.
   */
  private long refusedEnd = NONE;

  /**
   * The committed offset at the time the partition was unassigned; {@link #NONE} once the partition
   * has resumed.
   */
  private long suspendedAt = NONE;

  private PartitionWait suspendedWait;

  /**
   * Identifies the records whose failures are tracked together. Records with the same key share a
   * lane. A record without a key has its own lane, identified by its offset.
   */
  public record Lane(ByteBuffer key, long offset) {

    public static Lane of(InputRecord record) {
      var key = record.key();
      return key == null ? new Lane(null, record.offset()) : new Lane(ByteBuffer.wrap(key), -1);
    }
  }

  /**
   * The latest of a series of consecutive failures (a run) among the records of one key. Times are
   * monotonic.
   *
   * @param offset the offset of the record that failed
   * @param since when that record first failed
   * @param runSince when the lane's records started failing with this exception
   * @param isExplained whether an outage is ruled out, because another record succeeded between
   *     this failure and an earlier one in the run
   */
  public record Run(
      long offset,
      String exception,
      long since,
      long runSince,
      long latestAt,
      boolean isExplained) {}

  // Failing records

  /**
   * Records the failure of a call that started at {@code startedAt}, and returns the record's
   * entry.
   */
  public FailingRecord failed(InputRecord record, long startedAt, long now) {
    isRetrying = true;
    var failing = records.computeIfAbsent(record.offset(), _ -> new FailingRecord(startedAt));
    failing.callFailed(startedAt, now);
    return failing;
  }

  /**
   * Returns the failure history of {@code record}. Empty if the record is null or has not failed,
   * or if {@link #forgive} has reset its history after an outage.
   */
  public Optional<FailingRecord> of(InputRecord record) {
    return record == null || records.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(records.get(record.offset()));
  }

  public boolean isFailing(long offset) {
    return records.containsKey(offset);
  }

  /**
   * The offset of the first failing record after {@code record}, or {@code Long.MAX_VALUE} if there
   * is none. A call must end before that offset, so that the failing record is retried alone.
   */
  long nextFailingAfter(InputRecord record) {
    var next = records.isEmpty() ? null : records.higherKey(record.offset());
    return next == null ? Long.MAX_VALUE : next;
  }

  /** The offset of the first record that was being processed when the stage's process crashed. */
  OptionalLong firstCrashed() {
    return records.isEmpty()
        ? OptionalLong.empty()
        : records.entrySet().stream()
            .filter(entry -> entry.getValue().crashes() > 0)
            .mapToLong(Map.Entry::getKey)
            .findFirst();
  }

  /**
   * Forgets the failures of the records in this inclusive offset range, which have now succeeded.
   * Returns whether one of these records had already exhausted its attempts, which indicates that
   * there was an outage.
   */
  public boolean succeeded(long firstOffset, long lastOffset) {
    if (records.isEmpty()) {
      return false;
    }
    var done = records.subMap(firstOffset, true, lastOffset, true);
    boolean wasTolerated = done.values().stream().anyMatch(FailingRecord::isBeyondAttempts);
    done.clear();
    return wasTolerated;
  }

  /**
   * Forgets the failures of all records up to {@code lastOffset}, and ends the partition's backoff.
   * Called when these records leave the queue, with a result or because they were given up.
   *
   * @param lastOffset -1 after a call without records, which changes nothing
   */
  void passed(long lastOffset) {
    if (lastOffset == NONE) {
      return;
    }
    endBackoff();
    if (!records.isEmpty()) {
      records.headMap(lastOffset, true).clear();
    }
  }

  /** Ends the partition's backoff, because the stage has answered a call. */
  public void endBackoff() {
    isRetrying = false;
    isPaused = false;
    outages = 0;
  }

  /**
   * Counts a {@code RecordConflictException} for the batch that begins at {@code offset}, and
   * returns the new count. All records up to {@link #conflictEnd} share one counter. A batch that
   * begins after that offset starts a new counter.
   *
   * @param lastOffset the last offset that a new counter covers
   */
  public int countConflict(long offset, long lastOffset) {
    if (offset > conflictEnd) {
      conflictEnd = lastOffset;
      conflicts = 0;
    }
    return ++conflicts;
  }

  // Outages

  /**
   * Counts a call that failed because of an outage, and returns the number of consecutive such
   * calls.
   */
  public int countOutage() {
    return ++outages;
  }

  /**
   * Forgets the failures that an outage may have caused, so that the records start again with all
   * their attempts and their full outage tolerance. A record keeps its history if the stage could
   * not tell whether that record caused the failure.
   */
  public void forgive() {
    records.values().removeIf(record -> !record.isUndecided());
    runs.clear();
    conflictEnd = NONE;
  }

  // Delays

  /** Delays all calls until this time, unless records leave the queue in the meantime. */
  public void pauseUntil(long time) {
    isRetrying = true;
    isPaused = true;
    pausedUntil = time;
  }

  /**
   * Schedules the next retry of the record at {@code offset}, which blocks its partition. The delay
   * doubles with each retry, and is longer if the record crashes the stage's process.
   */
  void blocked(long offset, long now) {
    blocks++;
    var record = records.computeIfAbsent(offset, _ -> new FailingRecord(now));
    record.delayUntil(
        now + (record.crashes() > 0 ? WHILE_CRASHING : WHILE_BLOCKED).after(blocks).toNanos());
  }

  /**
   * Lets the blocking record at {@code offset} be retried immediately. A record that crashes the
   * stage's process keeps its backoff.
   */
  public void retryNow(long offset, long now) {
    Optional.ofNullable(records.get(offset))
        .filter(failing -> failing.crashes() == 0)
        .ifPresent(failing -> failing.cancelDelay(now));
  }

  void unblocked() {
    blocks = 0;
    awaitsEachCommit = false;
  }

  /** When a call for this record may start; {@code now} if it need not wait. */
  long nextAttemptAt(InputRecord record, long now) {
    long paused = isPaused && pausedUntil - now > 0 ? pausedUntil : now;
    var failing = of(record).orElse(null);
    return failing != null && failing.retryAt() - paused > 0 ? failing.retryAt() : paused;
  }

  /** Whether the partition is retrying after a failed call, or is blocked by a failing record. */
  boolean isRetrying() {
    return isRetrying || blocks > 0;
  }

  // Outputs that Kafka refuses

  /** Marks a record whose output Kafka rejected, so that it is given up without another call. */
  void refused(RecordFailure failure) {
    refused = failure;
  }

  /**
   * Returns the failure stored by {@link #refused(RecordFailure)} if it belongs to {@code record}.
   * The stored failure is cleared in either case.
   */
  Optional<RecordFailure> takeRefusal(InputRecord record) {
    var failure = Optional.ofNullable(refused);
    refused = null;
    return failure.filter(known -> known.record() == record);
  }

  /**
   * Sets whether each batch must wait until the previous batch is committed. This isolates a record
   * whose output Kafka rejects, because the rejection only shows when the transaction fails.
   */
  void awaitEachCommit(boolean awaits) {
    awaitsEachCommit = awaits;
  }

  boolean awaitsEachCommit() {
    return awaitsEachCommit;
  }

  /** Gives each batch with dead letters before this offset a transaction of its own. */
  public void separateDeadLettersBefore(long offset) {
    refusedEnd = Math.max(refusedEnd, offset);
  }

  public boolean separatesDeadLetterAt(long offset) {
    return offset < refusedEnd;
  }

  // Assignments

  /**
   * Resets the history when the partition is unassigned. Only the undecided records are kept for
   * {@link #resumeAt}, along with {@code wait} if it refers to one of them.
   *
   * @param wait why a record blocks the partition, or null
   */
  void suspend(long committedOffset, PartitionWait wait) {
    forgive();
    suspendedAt = committedOffset;
    suspendedWait = wait != null && records.containsKey(wait.offset()) ? wait : null;
    blocks = suspendedWait == null ? 0 : blocks;
    isRetrying = false;
    isPaused = false;
    outages = 0;
    refusedEnd = NONE;
    refused = null;
    awaitsEachCommit = false;
  }

  /**
   * Whether {@code offset} is below the offset that was committed when the partition was
   * unassigned, which means that the group's offset was moved back in the meantime.
   */
  boolean isRewoundTo(long offset) {
    return offset < suspendedAt;
  }

  /**
   * Forgets the failures before {@code offset}, where the partition resumes after a reassignment.
   * If a record at or after that offset was blocking the partition when it was unassigned, returns
   * the reason to report again.
   */
  Optional<PartitionWait> resumeAt(long offset) {
    records.headMap(offset).clear();
    var wait = Optional.ofNullable(suspendedWait).filter(known -> known.offset() >= offset);
    blocks = wait.isPresent() ? blocks : 0;
    suspendedAt = NONE;
    suspendedWait = null;
    return wait;
  }
}
