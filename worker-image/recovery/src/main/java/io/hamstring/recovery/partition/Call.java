package io.hamstring.recovery.partition;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.util.List;
import java.util.function.Supplier;

/**
 * Consecutive records of one lane (a partition, or a key with {@code parallelRecords}) that one
 * thread passes to the stage, or no record at all for {@link DueWork}. The records stay queued
 * until their outcome is accepted. Used by the loop thread, except for {@link #shouldStop}, {@link
 * #isCancelled} and {@link #stack}.
 */
public final class Call {

  enum Status {
    /** Waiting for a thread, or for an earlier call in the same lane. */
    WAITING,
    RUNNING,
    /** Failed, and waiting until {@link Call#retryAt}. */
    BACKING_OFF,
    /** Completed, and waiting for the earlier records to complete. */
    FINISHED
  }

  public final Partition partition;
  public final List<InputRecord> records;

  /**
   * The call's sequence number within its partition. Unlike offsets, these numbers have no gaps.
   */
  final long number;

  /**
   * A copy of the record key that identifies the lane, or null if no other call can share the lane.
   */
  final String key;

  Status status = Status.WAITING;
  Call nextOfLane;
  CallOutcome outcome;

  /** The memory used by {@link #outcome}. */
  long outcomeBytes;

  /** Whether the call was dropped, for example after an abort, so that its outcome is discarded. */
  boolean isDropped;

  /** Whether this call is a probe, which tests whether an unavailable service has recovered. */
  boolean isProbe;

  long startedAt;
  long retryAt;

  /**
   * The value of {@code OutageEvidence.latestSuccess()} when this call started, which is the start
   * time of the latest successful call. If this call fails, the value shows whether another record
   * had succeeded since this call's record first failed.
   */
  public long successBefore;

  /** Supplies the stack trace of the thread running the call, or null. Set by that thread. */
  public volatile Supplier<List<StackTraceElement>> stack;

  /** Whether the call is still running past its deadline, so that its outcome will be a timeout. */
  public volatile boolean isCancelled;

  private volatile boolean shouldStop;

  Call(Partition partition, List<InputRecord> records, long number, String key) {
    this.partition = partition;
    this.records = records;

    this.number = number;
    this.key = key;
  }

  /** Whether the call has no records, because it is for {@link DueWork}. */
  public boolean isDueWork() {
    return records.isEmpty();
  }

  public InputRecord firstRecord() {
    return records.getFirst();
  }

  /** The monotonic time at which the latest attempt started. */
  public long startedAt() {
    return startedAt;
  }

  public boolean isProbe() {
    return isProbe;
  }

  /** Asks the call to return after its current record or batch. */
  public void askToStop() {
    shouldStop = true;
  }

  /** Safe to call from any thread. */
  public boolean shouldStop() {
    return shouldStop;
  }

  boolean hasResult() {
    return status == Status.FINISHED && outcome.failure() == null;
  }

  /**
   * Whether the call blocks later calls in its lane. A failed or rejected record does, because it
   * may be retried.
   */
  boolean holdsLane() {
    return status != Status.FINISHED || !outcome.isClean();
  }
}
