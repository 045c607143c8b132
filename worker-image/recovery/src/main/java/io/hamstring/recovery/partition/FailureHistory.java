package io.hamstring.recovery.partition;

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
 * <p>Undecided records, whose failures cannot be attributed to either the record or a service, are
 * costly to isolate. They are therefore remembered across outages and until the partition's next
 * assignment to this worker, which leaves its group while its sidecar restarts. A record involved
 * in a sidecar crash is retried while no other call runs, because a crash fails all running calls.
 */
public final class FailureHistory {

  /** The delays between the attempts of a record that blocks its partition. */
  private static final Duration FIRST_BLOCKED_DELAY = Duration.ofSeconds(5);

  private static final Duration MAX_BLOCKED_DELAY = Duration.ofSeconds(30);

  /**
   * The retry delays if each attempt crashes a container. The kubelet resets its restart backoff
   * after ten minutes.
   */
  private static final Duration FIRST_CRASH_DELAY = Duration.ofMinutes(1);

  private static final Duration MAX_CRASH_DELAY = Duration.ofMinutes(10);

  private static final long NONE = -1;

  /**
   * The latest failure in each lane, by offset, even if the record was given up. A lane has several
   * entries only while earlier records are being reprocessed.
   */
  public final Map<Lane, NavigableMap<Long, Run>> runs = new HashMap<>();

  /** The failing records by offset. */
  private final TreeMap<Long, FailingRecord> records = new TreeMap<>();

  private boolean isRetrying;
  private boolean isPaused;
  private long pausedUntil;
  private int outages;
  private int blocks;

  /** The records up to this offset share one attempt count for conflicts. */
  private long conflictEnd = NONE;

  private int conflicts;

  /** The record whose output or dead letter Kafka rejected, or null. */
  private RecordFailure refused;

  private boolean awaitsEachCommit;

  /**
   * The offset after this partition's records in the latest rejected transaction with dead letters.
   */
  private long refusedEnd = NONE;

  /**
   * The committed offset and the wait to report again, kept while the partition is not assigned.
   */
  private long suspendedAt = NONE;

  private PartitionWait suspendedWait;

  /** Identifies a sequence of related records: the record key, or the offset if the key is null. */
  public record Lane(ByteBuffer key, long offset) {

    public static Lane of(InputRecord record) {
      var key = record.key();
      return key == null ? new Lane(null, record.offset()) : new Lane(ByteBuffer.wrap(key), -1);
    }
  }

  /**
   * The latest failure in a run of consecutive failures in one lane. Times are monotonic.
   *
   * @param runSince when the lane's records started failing with this exception
   * @param isExplained whether another record succeeded between this failure and an earlier one in
   *     the run
   */
  public record Run(
      long offset,
      String exception,
      long since,
      long runSince,
      long latestAt,
      boolean isExplained) {}

  /** The delay in nanoseconds after this many failures in a row. */
  public static long delay(Duration first, Duration max, int failures) {
    return (long) Math.min(first.toNanos() * Math.pow(2, failures - 1), max.toNanos());
  }

  // Failing records

  /**
   * Records the failure of a call that started at {@code startedAt}, and returns the record's
   * entry.
   */
  public FailingRecord failed(InputRecord record, long startedAt) {
    isRetrying = true;
    var failing = records.computeIfAbsent(record.offset(), offset -> new FailingRecord(startedAt));
    failing.callFailed(startedAt);
    return failing;
  }

  /**
   * The record's entry. Empty if the record is null or has not failed, or if an outage has ended
   * since.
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
   * The offset of the next failing record after this one. A call ends there, so that the failing
   * record is retried alone.
   */
  long nextFailingAfter(InputRecord record) {
    var next = records.isEmpty() ? null : records.higherKey(record.offset());
    return next == null ? Long.MAX_VALUE : next;
  }

  /** The offset of the first record that was in a crash of the stage's process. */
  OptionalLong firstCrashed() {
    return records.isEmpty()
        ? OptionalLong.empty()
        : records.entrySet().stream()
            .filter(entry -> entry.getValue().crashes() > 0)
            .mapToLong(Map.Entry::getKey)
            .findFirst();
  }

  /**
   * Forgets records that succeeded. Returns whether one of them had already exhausted its attempts.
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
   * Forgets the records up to this offset, which have left the queue with a result or were given
   * up.
   */
  void passed(long lastOffset) {
    isRetrying = false;
    isPaused = false;
    outages = 0;
    if (!records.isEmpty()) {
      records.headMap(lastOffset, true).clear();
    }
  }

  /**
   * Counts a conflict of the records from {@code offset} on, and returns their conflict count.
   *
   * @param lastOffset the last record that shares the attempts, if this is their first conflict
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
   * Resets the attempts, outage tolerance and evidence of all but undecided records, because an
   * outage may have caused the failures.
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

  /** Schedules a slow retry of a record that blocks its partition. */
  void blocked(long offset, long now) {
    blocks++;
    var record = records.computeIfAbsent(offset, unknown -> new FailingRecord(now));
    record.delayUntil(
        now
            + (record.crashes() > 0
                ? delay(FIRST_CRASH_DELAY, MAX_CRASH_DELAY, blocks)
                : delay(FIRST_BLOCKED_DELAY, MAX_BLOCKED_DELAY, blocks)));
  }

  /** Cancels the backoff of a blocking record, unless it crashes the stage's process. */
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

  /** Whether the latest call has failed. */
  boolean isRetrying() {
    return isRetrying || blocks > 0;
  }

  // Outputs that Kafka refuses

  /** Marks a record whose output Kafka rejected, so that it is given up without another call. */
  void refused(RecordFailure failure) {
    refused = failure;
  }

  /** Returns and clears the {@link #refused} failure. Empty if it belongs to another record. */
  Optional<RecordFailure> takeRefusal(InputRecord record) {
    var failure = Optional.ofNullable(refused);
    refused = null;
    return failure.filter(known -> known.record() == record);
  }

  /**
   * Makes each batch wait for the previous batch's commit until the record with the rejected output
   * is found, because a rejection is only detected at commit time.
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
   * Handles the loss of the partition.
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

  /** Whether someone has moved the offset back since {@link #suspend}. */
  boolean isRewoundTo(long offset) {
    return offset < suspendedAt;
  }

  /** Resumes at this offset after a reassignment. Returns the earlier wait if it still applies. */
  Optional<PartitionWait> resumeAt(long offset) {
    records.headMap(offset).clear();
    var wait = Optional.ofNullable(suspendedWait).filter(known -> known.offset() >= offset);
    blocks = wait.isPresent() ? blocks : 0;
    suspendedAt = NONE;
    suspendedWait = null;
    return wait;
  }
}
