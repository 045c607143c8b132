package io.hamstring.recovery.partition;

import io.hamstring.stage.InputRecord;
import java.util.List;
import java.util.function.Supplier;

/**
 * Consecutive records of one lane that the stage gets in one turn of a thread. They stay in their
 * queue until their outcome is accepted. Used by the loop thread, except for {@link #shouldStop},
 * {@link #isCancelled} and {@link #stack}.
 */
public final class Call {

  enum Status {
    /** It waits for a thread, or for an earlier call of its lane. */
    WAITING,
    RUNNING,
    /** It has failed and waits for {@link Call#retryAt}. */
    BACKING_OFF,
    /** It has an outcome, and waits until the earlier records have theirs. */
    FINISHED
  }

  public final List<InputRecord> records;

  /** Consecutive among the calls of a partition, unlike offsets. */
  final long number;

  /** A copy of the key that names its lane, or null if no other call can share the lane. */
  final String key;

  Status status = Status.WAITING;
  Call nextOfLane;
  CallOutcome outcome;

  /** The memory of its outcome. */
  long outcomeBytes;

  /** Whether its records were taken back, so that its outcome is of no use. */
  boolean isDropped;

  /** Whether it finds out if a service is back. */
  boolean isProbe;

  long startedAt;
  long retryAt;

  /** The start of the latest successful call that was known when it started. */
  public long successBefore;

  /** The stack of the thread that runs it now, or null. That thread sets it. */
  public volatile Supplier<List<StackTraceElement>> stack;

  /** Whether it still runs although its time is over, so that its outcome will be a timeout. */
  public volatile boolean isCancelled;

  private volatile boolean shouldStop;

  Call(List<InputRecord> records, long number, String key) {
    this.records = records;

    this.number = number;
    this.key = key;
  }

  public InputRecord firstRecord() {
    return records.get(0);
  }

  /** The monotonic time of its latest start. */
  public long startedAt() {
    return startedAt;
  }

  public boolean isProbe() {
    return isProbe;
  }

  /** Lets the call end after its current record or batch. */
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

  /** A failed or rejected record keeps its lane busy, because it may be tried again. */
  boolean holdsLane() {
    return status != Status.FINISHED || !outcome.isClean();
  }
}
