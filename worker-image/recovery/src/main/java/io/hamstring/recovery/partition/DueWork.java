package io.hamstring.recovery.partition;

import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.Batch;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.DueProcessor;
import io.hamstring.stage.internal.DueQueue;
import io.hamstring.stage.internal.TimerStore;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/**
 * The clock of one partition of a {@link DueProcessor}, and the calls without records that its due
 * entries require. Due work precedes the next record, so a full store releases what it can before
 * it blocks. Used by the loop thread only.
 */
public final class DueWork {

  private final PartitionState state;
  private final PartitionSettings settings;
  private final DueRetries retries;

  private long clock = DueQueue.NO_TIME;

  /** The store whose first entry has the time {@link #earliest}. */
  private Object inspected;

  private long earliest;
  private boolean isBlocked;

  DueWork(PartitionState state, PartitionSettings settings) {
    this.state = state;
    this.settings = settings;
    this.retries = state.failures().dueRetries;
  }

  /** Whether the stage is a {@link DueProcessor}. */
  public boolean isEnabled() {
    return settings.dueProcessor().isPresent();
  }

  // The clock

  /**
   * The progress in front of the next record, minus the lateness. It is at least the committed
   * time, and stands during an attempt on a record, so that a crash has one possible cause.
   */
  private long clock() {
    if (!state.crashTracker.isAttempting()) {
      long progress = state.progress.progress();
      if (state.timers.areEnabled()) {
        progress = Math.max(progress, state.timers.input.nextTime());
      }
      clock = progress == DueQueue.NO_TIME ? progress : progress - settings.lateness().toMillis();
    }
    return Math.max(clock, state.progress.committedTime());
  }

  /** Gives a state the current clock. The state of a stage without due work stays as it is. */
  public Object withClock(Object stageState) {
    return isEnabled() ? DueQueue.at((StateSnapshot) stageState, clock()) : stageState;
  }

  /**
   * The time for an offset that is committed without a batch. It is unknown while a call is running
   * or uncommitted, because such a call has judged lateness by an earlier clock.
   */
  public long timeToCommit() {
    return isAtRest() ? Math.min(clock(), earliest()) : DueQueue.NO_TIME;
  }

  private boolean isAtRest() {
    return state.isActive() && state.lanes.running() == 0 && !state.load().hasUncommittedBatches();
  }

  /** The time of the store's first entry, or {@code Long.MAX_VALUE}. */
  long earliest() {
    var latest = state.checkpoint.latestState();
    if (latest != inspected) {
      inspected = latest;
      earliest = DueQueue.earliest((StateSnapshot) latest);
    }
    return earliest;
  }

  // Calls

  /** Entries with a lower time are due. */
  public long dueBefore() {
    return state.progress.drains() ? Long.MAX_VALUE : clock();
  }

  /** Whether the store has an entry that is due, including one that blocks the partition. */
  public boolean isDue() {
    return isEnabled() && state.hasState() && earliest() < dueBefore();
  }

  /** Whether the stage has a timer that is due. */
  boolean hasDueTimer() {
    return isDue() && state.timers.areEnabled();
  }

  /** The number of timers that are due, up to a limit. */
  public int countDueTimers(int limit) {
    return TimerStore.countDue((StateSnapshot) state.checkpoint.latestState(), dueBefore(), limit);
  }

  /** Whether no record can be passed to the stage. An attempt that has begun is completed first. */
  boolean holdsRecords() {
    return state.timers.stopPartition()
        || (isEnabled()
            && !state.crashTracker.isAttempting()
            && (state.progress.drains() || isDue()));
  }

  /** Whether an entry is due, and neither a failure nor a crash delays its call. */
  boolean mayStart(long now) {
    return isReady(now) && (!state.timers.areEnabled() || state.crashTracker.mayFireTimer());
  }

  private boolean isReady(long now) {
    return isDue()
        && !state.timers.stopPartition()
        && (!retries.isNarrowed() || !state.load().hasUncommittedBatches())
        && !retries.isBackingOff(now)
        && (!state.waits.waitsForService() || state.failures().nextAttemptAt(null, now) == now);
  }

  /** Whether the next timer is suspected of crashing a worker and can be attempted now. */
  boolean hasSuspect(long now) {
    return state.crashTracker.isSuspect()
        && hasDueTimer()
        && isReady(now)
        && !hasCrashedInEachAttempt()
        && isAtRest()
        && state.phase() != PartitionPhase.DRAINING
        && !state.tableHold.holdsFirstRecord()
        && !state.progress.isPaced();
  }

  private boolean hasCrashedInEachAttempt() {
    return state.crashTracker.isSuspect()
        && state.timers.areEnabled()
        && state.crashTracker.hasNoAttemptsLeftFor(state.timers.nextId());
  }

  /** The maximum number of entries in the next call. Timers have the limits of records. */
  public int maxEntries() {
    if (!state.timers.areEnabled()) {
      return retries.entries();
    }
    int uncommitted = state.crashTracker.maxUncommittedRecords() - state.load().processedRecords();
    return Math.min(retries.entries(), Math.min(settings.batchSize(), uncommitted));
  }

  /** The batch of a call that has returned. It leaves the position in front of the next record. */
  InFlightBatch batchOf(Call call, CallOutcome outcome) {
    var next = state.queue().peek();
    int timers = 0;
    if (outcome.failure() == null && state.timers.areEnabled()) {
      var after = (StateSnapshot) outcome.parts().getFirst().result().state();
      timers = Math.max(1, state.timers.pending() - TimerStore.count(after));
    }
    return new InFlightBatch(
        new Batch(state.partition, List.of(), state.offset.topicId()),
        state.epoch,
        next == null ? state.input.position() : new Position(next.offset(), next.leaderEpoch()),
        false,
        0,
        call.startedAt,
        true,
        timers);
  }

  // Failures

  /** Gives the next call one entry. Returns false if the latest call had only one. */
  public boolean narrow() {
    return retries.narrow();
  }

  /**
   * Handles a failed call or a refused output. Returns whether a single entry has used its
   * attempts, in which case the partition is blocked for {@code reason}.
   */
  public boolean failed(PartitionWait reason, boolean isCrash, long now) {
    if (isCrash) {
      retries.isolate(countDueTimers(maxEntries()));
    }
    if (!retries.narrow()) {
      retries.failed(firstEntry(), reason, isCrash, settings.onPoison(), now);
      block(retries.block());
    }
    return isBlocked;
  }

  /** Whether the next timer was in a call during which the sidecar crashed. */
  boolean mustRunAlone() {
    return retries.isIsolated() && isDue();
  }

  private String firstEntry() {
    return state.timers.areEnabled() ? state.timers.nextId() : Long.toString(earliest());
  }

  boolean isBlocked() {
    return isBlocked;
  }

  /** A call without records has been committed. */
  public void committed() {
    retries.committed();
    block(null);
  }

  /**
   * Begins and ends the waits that no call decides. A block ends when its entry is no longer due,
   * as after a removal of the stage was undone.
   *
   * @return the wait that has just begun, or null
   */
  public PartitionWait reviewWaits(Supplier<Instant> now) {
    var before = state.waits.waiting();
    state.waits.setTimerWait(state.timers.stopPartition() ? state.timers.problem(now.get()) : null);
    if (!state.load().hasUncommittedBatches()) {
      reviewBlock(now);
    }
    var after = state.waits.waiting();
    return after != before && (isBlocked || state.timers.stopPartition()) ? after : null;
  }

  private void reviewBlock(Supplier<Instant> now) {
    if (!isDue()) {
      block(null);
    } else if (hasCrashedInEachAttempt()) {
      var reason =
          "the process crashed or was killed %d times while it fired only this timer"
              .formatted(state.crashTracker.attempts());
      block(state.timers.failure(reason, now.get()));
    } else if (retries.hasFailed()) {
      retries.forgetUnless(firstEntry());
      block(retries.block());
    }
  }

  /** Reports the entry that blocks the partition; null if there is none. */
  private void block(PartitionWait reason) {
    isBlocked = reason != null;
    state.waits.waitForDueWork(reason);
  }
}
