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
 * All that a worker remembers about the failed calls of one partition, and when the next one may
 * start. It decides nothing. What it knows about undecided records outlasts outages and the next
 * assignment to this worker, because finding them is costly. Used by the loop thread only.
 *
 * <p>A worker leaves its group while its sidecar restarts, so undecided records are kept for the
 * next assignment. A record that was in a sidecar's crash is tried while no other call runs,
 * because all running calls fail with it.
 */
public final class FailureHistory {

  /** The delays between the attempts of a record that blocks its partition. */
  private static final Duration FIRST_BLOCKED_DELAY = Duration.ofSeconds(5);

  private static final Duration MAX_BLOCKED_DELAY = Duration.ofSeconds(30);

  /** The same if each attempt ends a container. The kubelet forgets a crash after ten minutes. */
  private static final Duration FIRST_CRASH_DELAY = Duration.ofMinutes(1);

  private static final Duration MAX_CRASH_DELAY = Duration.ofMinutes(10);

  private static final long NONE = -1;

  /**
   * The latest failure of each lane by its offset, also if its record was given up. A lane has
   * several only while earlier records are repeated.
   */
  public final Map<Lane, NavigableMap<Long, Run>> runs = new HashMap<>();

  /** By offset. */
  private final TreeMap<Long, FailingRecord> records = new TreeMap<>();

  private boolean isRetrying;
  private boolean isPaused;
  private long pausedUntil;
  private int outages;
  private int blocks;

  /** The records up to this offset share the attempts for conflicts. */
  private long conflictEnd = NONE;

  private int conflicts;

  /** The record whose output or dead letter Kafka has refused, or null. */
  private RecordFailure refused;

  private boolean awaitsEachCommit;

  /** The end of its records in the latest refused transaction with dead letters. */
  private long refusedEnd = NONE;

  /** While the partition is not assigned: its committed offset, and the wait to report again. */
  private long suspendedAt = NONE;

  private PartitionWait suspendedWait;

  /** A key, or the offset of a record without one. */
  public record Lane(ByteBuffer key, long offset) {

    public static Lane of(InputRecord record) {
      var key = record.key();
      return key == null ? new Lane(null, record.offset()) : new Lane(ByteBuffer.wrap(key), -1);
    }
  }

  /**
   * The latest record of a lane whose records fail. Times are monotonic.
   *
   * @param runSince since when the lane's records have failed with this exception
   * @param isExplained whether a success has come between this failure and an earlier one of the
   *     run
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

  // Records

  /** The entry of a record whose call, begun at {@code startedAt}, has failed. */
  public FailingRecord failed(InputRecord record, long startedAt) {
    isRetrying = true;
    var failing = records.computeIfAbsent(record.offset(), offset -> new FailingRecord(startedAt));
    failing.callFailed(startedAt);
    return failing;
  }

  /** Empty if the record is null, has not failed, or an outage has ended since. */
  public Optional<FailingRecord> of(InputRecord record) {
    return record == null || records.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(records.get(record.offset()));
  }

  public boolean isFailing(long offset) {
    return records.containsKey(offset);
  }

  /** The offset of the next failing record behind this one, so that it gets a call of its own. */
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

  /** Forgets records that have a result. Returns whether one of them was beyond its attempts. */
  public boolean succeeded(long firstOffset, long lastOffset) {
    if (records.isEmpty()) {
      return false;
    }
    var done = records.subMap(firstOffset, true, lastOffset, true);
    boolean wasTolerated = done.values().stream().anyMatch(FailingRecord::isBeyondAttempts);
    done.clear();
    return wasTolerated;
  }

  /** The records up to this offset have left the queue, with a result or given up. */
  void passed(long lastOffset) {
    isRetrying = false;
    isPaused = false;
    outages = 0;
    if (!records.isEmpty()) {
      records.headMap(lastOffset, true).clear();
    }
  }

  /**
   * Counts a conflict of the records from {@code offset} on, and returns how many they have had.
   *
   * @param lastOffset the last record that shares the attempts, if they begin now
   */
  public int countConflict(long offset, long lastOffset) {
    if (offset > conflictEnd) {
      conflictEnd = lastOffset;
      conflicts = 0;
    }
    return ++conflicts;
  }

  // Outages

  /** Counts a call that has met an outage, and returns how many have in a row. */
  public int countOutage() {
    return ++outages;
  }

  /** Forgets attempts, tolerance and proof, because an outage may have caused the failures. */
  public void forgive() {
    records.values().removeIf(record -> !record.isUndecided());
    runs.clear();
    conflictEnd = NONE;
  }

  // Delays

  /** Starts no call before this time, unless records pass meanwhile. */
  public void pauseUntil(long time) {
    isRetrying = true;
    isPaused = true;
    pausedUntil = time;
  }

  /** A record blocks its partition, and is tried again slowly. */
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
        .ifPresent(one -> one.cancelDelay(now));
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

  /** This record is given up without another call. */
  void refused(RecordFailure failure) {
    refused = failure;
  }

  /** Returns the {@link #refused} failure once, if it is that of this record. */
  Optional<RecordFailure> takeRefusal(InputRecord record) {
    var failure = Optional.ofNullable(refused);
    refused = null;
    return failure.filter(known -> known.record() == record);
  }

  /**
   * A refusal is only known at the commit. Until its record is found, each batch waits for the
   * commit of the previous one.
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
   * The partition is taken away.
   *
   * @param wait why a record blocks it, or null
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

  /** Continues at this offset. Returns the wait that still holds. */
  Optional<PartitionWait> resumeAt(long offset) {
    records.headMap(offset).clear();
    var wait = Optional.ofNullable(suspendedWait).filter(known -> known.offset() >= offset);
    blocks = wait.isPresent() ? blocks : 0;
    suspendedAt = NONE;
    suspendedWait = null;
    return wait;
  }
}
