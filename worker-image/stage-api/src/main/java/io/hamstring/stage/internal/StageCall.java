package io.hamstring.stage.internal;

import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.Partition;
import java.util.HashSet;
import java.util.Set;

/**
 * Tracks one stage call for a batch to detect late results. A record's output accepts results until
 * the entire batch completes. Can be queried from any thread.
 */
public final class StageCall {

  public static final String SEND = "send a record";
  public static final String REJECT = "reject a record";
  public static final String CHANGE_STATE = "change the state";

  /** The placeholder for code that runs outside a {@link CallGuard}. This call never ends. */
  public static final StageCall NONE = new StageCall(null, null, null);

  private static final ThreadLocal<StageCall> RUNNING = ThreadLocal.withInitial(() -> NONE);

  private final Partition partition;
  private final CallGuard guard;

  /** The call that ran on this thread before, which is {@link #NONE} unless calls are nested. */
  private final StageCall outer;

  /** The records that failed in this call; null while the call is running. */
  private volatile Failures failures;

  /**
   * The records of a call that failed: the {@code rejected} offsets, and all offsets starting at
   * {@code from}. A late result for one of these records does not count as lost.
   */
  private record Failures(Set<Long> rejected, long from) {

    static final Failures NO_RECORD = new Failures(Set.of(), Long.MAX_VALUE);
    static final Failures ALL_RECORDS = new Failures(Set.of(), Long.MIN_VALUE);

    static Failures of(Batch batch, PartialResult<?> partial) {
      if (partial == null || partial.result() == null) {
        return ALL_RECORDS;
      }
      var rejections = partial.result().rejectedRecords();
      if (partial.failure() == null && rejections.isEmpty()) {
        return NO_RECORD;
      }
      var rejected = new HashSet<Long>();
      rejections.forEach(rejection -> rejected.add(rejection.record().offset()));
      int done = partial.records();
      boolean hasRest = done >= 0 && done < batch.size();
      return new Failures(rejected, hasRest ? batch.records().get(done).offset() : Long.MAX_VALUE);
    }

    boolean include(InputRecord record) {
      return record.offset() >= from || rejected.contains(record.offset());
    }
  }

  private StageCall(Partition partition, CallGuard guard, StageCall outer) {
    this.partition = partition;
    this.guard = guard;
    this.outer = outer;
  }

  /** The call that runs on this thread, or {@link #NONE}. */
  public static StageCall current() {
    return RUNNING.get();
  }

  static StageCall begin(Partition partition, CallGuard guard) {
    var call = new StageCall(partition, guard, current());
    RUNNING.set(call);
    return call;
  }

  /** Completes the call. The result is null if the call threw an exception or timed out. */
  void end(Batch batch, PartialResult<?> result) {
    RUNNING.set(outer);
    failures = Failures.of(batch, result);
  }

  /**
   * Returns whether a result for this record is still accepted, which is the case until the call
   * has returned. A later result is reported as lost, unless the record failed.
   *
   * @throws IllegalStateException if the result is lost and no other call is running on this thread
   */
  public boolean accepts(String action, InputRecord record) {
    var ended = failures;
    if (ended != null && !ended.include(record)) {
      reportLoss(action);
    }
    return ended == null;
  }

  /**
   * Returns whether a change that is not tied to a record is still accepted, which is the case
   * until the call has returned. A later change is reported as lost. It is not reported if any
   * record failed, because the change might belong to that record.
   */
  public boolean accepts(String action) {
    var ended = failures;
    if (Failures.NO_RECORD.equals(ended)) {
      reportLoss(action);
    }
    return ended == null;
  }

  /**
   * Reports a lost result. Throws only if no call is running on this thread, because the exception
   * would otherwise fail a record that is not at fault.
   */
  private void reportLoss(String action) {
    var message = guard.reportLoss(action, partition);
    if (current() == NONE) {
      throw new LostResultException(message);
    }
  }
}
