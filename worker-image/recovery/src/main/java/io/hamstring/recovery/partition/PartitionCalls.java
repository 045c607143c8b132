package io.hamstring.recovery.partition;

import io.hamstring.stage.Batch;
import java.util.Optional;

/**
 * Starts, sizes and ends the stage calls of one partition, and drains them when the partition must
 * stop. {@link CallAdmission} decides which call can start. Used by the loop thread only.
 */
public final class PartitionCalls {

  public final DueWork due;
  private final PartitionState state;
  private final PartitionSettings settings;
  private final PartitionLifecycle lifecycle;
  private final CallSize callSize;
  private final Lanes lanes;
  private final OrderedOutcomes outcomes;

  /** Which records the worker still starts in any partition, and in this one. */
  private Intake workerIntake = Intake.ALL;

  private Intake ownIntake = Intake.ALL;

  PartitionCalls(
      PartitionState state,
      PartitionSettings settings,
      PartitionLifecycle lifecycle,
      CallSize callSize) {
    this.state = state;
    this.settings = settings;
    this.lifecycle = lifecycle;
    this.callSize = callSize;
    this.lanes = state.lanes;
    this.due = new DueWork(state, settings);
    this.outcomes = new OrderedOutcomes(state, settings, callSize);
  }

  void setIntake(Intake intake) {
    workerIntake = intake;
    updateDraining();
  }

  Intake intake() {
    return workerIntake.compareTo(ownIntake) > 0 ? workerIntake : ownIntake;
  }

  /**
   * Prepares a handover: starts only calls in front of those that have started, so that their
   * results can be committed. Returns whether it needs more time for that.
   */
  public boolean fillGaps(long now) {
    ownIntake = Intake.GAPS;
    updateDraining();
    return lanes.hasGaps()
        && (lanes.running() > 0 || state.admission.next(Integer.MAX_VALUE, 1, now) != null);
  }

  /** Starts no more calls. The results of the running ones can still be committed. */
  public void revoke() {
    ownIntake = Intake.NONE;
    updateDraining();
  }

  /** Drains until the calls from an earlier assignment of this partition have returned. */
  void follow(PartitionState earlier) {
    lanes.inherit(earlier.lanes);
    updateDraining();
  }

  private void updateDraining() {
    boolean isClosed =
        intake() == Intake.NONE || (intake() == Intake.GAPS && !settings.hasKeyLanes());
    boolean isDraining = isClosed || lanes.hasDroppedCalls();
    lifecycle.setDraining(isDraining);
    if (isDraining) {
      lanes.askToStop();
    }
  }

  /** Starts the call that {@link CallScheduler} has chosen, and returns what the stage gets. */
  public Batch startCall(Call call, boolean mayReject, long now) {
    if (state.phase() == PartitionPhase.DRAINING || !state.isActive()) {
      throw new IllegalStateException(
          state.partition + " cannot start a call while it is " + state.phase());
    }
    lanes.started(call, state.waits.waitsForService(), now);
    // A call ends at the next timer, and the rest of its records must not wait for a batch again.
    if (!call.isDueWork() && !state.timers.areEnabled()) {
      state.queue().restartWait();
    }
    var committed = state.offset.inputPosition();
    return new Batch(state.partition, call.records, committed.topicId(), committed, mayReject);
  }

  /** Returns whether the outcome of the call is still of use. */
  boolean callReturned(Call call) {
    lanes.returned(call);
    state.crashTracker.endAttempt();
    if (call.isDropped) {
      updateDraining();
    }
    return !call.isDropped;
  }

  /**
   * Takes the outcome of a call. Without parallel records, the handler gets it at once; otherwise
   * from {@link #collect}.
   */
  public void callEnded(
      Call call, CallOutcome outcome, OutcomeHandler.Next next, OutcomeHandler handler, long now) {
    outcomes.callEnded(call, outcome, next, handler, now);
  }

  /** Ends a call without records, and returns the batch for its result. */
  public InFlightBatch dueCallEnded(Call call, CallOutcome outcome) {
    lanes.finish(call, outcome, 0);
    lanes.removeFirst(1);
    return due.batchOf(call, outcome);
  }

  /** Whether a record after this call has a result. */
  public boolean hasResultBehind(Call call) {
    return lanes.hasResultBehind(call);
  }

  /** Whether {@link #collect} has something to do. */
  public boolean hasOutcomes() {
    return state.admission.acceptableRecords() > 0;
  }

  /** Passes on the next outcomes of parallel records, as one batch of at most this size. */
  public void collect(int maxRecords, OutcomeHandler handler, long now) {
    outcomes.collect(Math.min(maxRecords, state.admission.acceptableRecords()), handler, now);
  }

  /**
   * Takes a call back before it starts if its only record is known to fail: it crashes the worker,
   * or Kafka has refused its output. Returns that failure.
   */
  public Optional<RecordFailure> withdrawIfHopeless(Call call) {
    if (lanes.records() != 1 || !state.hasState()) {
      return Optional.empty();
    }
    var record = call.firstRecord();
    var failure =
        state.crashTracker.failureOf(record).or(() -> state.failures().takeRefusal(record));
    if (failure.isPresent()) {
      dropCalls();
    }
    return failure;
  }

  /** Forgets all calls. The partition drains until those that run have returned. */
  void dropCalls() {
    lanes.dropAll();
    updateDraining();
  }

  /**
   * One of these records has failed, so the next call gets fewer.
   *
   * @param slowNanos how long the call took if it may have been too slow, otherwise 0
   */
  public void narrow(InFlightBatch failed, long slowNanos, long now) {
    callSize.failed(failed.batch().size(), failed.lastOffset(), slowNanos, now);
  }

  /** The next call gets one record. */
  public void passSingly() {
    passSinglyUpTo(-1);
  }

  /** Each call gets one record, until one fails or this offset is reached. */
  public void passSinglyUpTo(long lastOffset) {
    callSize.singleRecordsUpTo(lastOffset);
  }

  /** Like {@link #passSingly}, and each batch waits for its commit until a record is given up. */
  public void commitSingly() {
    passSingly();
    state.failures().awaitEachCommit(true);
  }
}
