package io.hamstring.recovery.partition;

import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One assigned partition. It owns the queue of fetched records, the calls for them, the committed
 * offset and the stage's state, and its {@link PartitionPhase} says what it may do. It exists from
 * the assignment until its last call has returned. Used by the loop thread only.
 */
public final class PartitionState {

  public final Partition partition;
  public final long epoch;
  private final Instant assignedAt;
  final CrashTracker crashTracker;
  final FetchRetry fetchRetry = new FetchRetry();
  public final GroupOffset offset;
  public final StateCheckpoint checkpoint;
  public final PositionCommits commits;
  public final GivenUpSeries series;
  final PartitionCount partitionCount;
  final Lanes lanes;
  final CallAdmission admission;

  private final PartitionSettings settings;
  private final PartitionLifecycle lifecycle;
  private final FailureHistory failures;
  private final CallSize callSize;
  private final OrderedOutcomes outcomes;
  private final PartitionLoad load;
  private final RecordQueue queue = new RecordQueue();
  public final TableHold tableHold = new TableHold(queue);
  private final UncommittedBatches uncommitted = new UncommittedBatches();

  private Position position;

  private boolean paused;

  /** Whether a corrupt batch has blocked the partition since it was last fetched. */
  private boolean mustFetchAgain;

  /** The request that delays the start, or null. Unlike other waits, it does not stop fetches. */
  private PartitionWait unansweredRequest;

  /** Whether the position has moved back, and is not committed yet. */
  private boolean isTruncated;

  /** Which records the worker still starts in any partition, and in this one. */
  private Intake workerIntake = Intake.ALL;

  private Intake ownIntake = Intake.ALL;

  PartitionState(
      Partition partition,
      long epoch,
      Instant assignedAt,
      PartitionSettings settings,
      FailureHistory failures,
      CallSize callSize,
      CrashTracker crashTracker,
      StateCheckpoint checkpoint) {
    this.partition = partition;
    this.epoch = epoch;
    this.assignedAt = assignedAt;
    this.settings = settings;
    this.failures = failures;
    this.callSize = callSize;
    this.crashTracker = crashTracker;
    this.checkpoint = checkpoint;
    this.offset = new GroupOffset(settings.group(), partition);
    this.partitionCount = new PartitionCount(partition, settings.checksPartitionCount());
    this.lifecycle = new PartitionLifecycle(partition);
    this.lanes = new Lanes(queue, failures, settings);
    this.outcomes = new OrderedOutcomes(this, settings, callSize);
    this.load = new PartitionLoad(queue, lanes, uncommitted, settings.hasKeyLanes());
    this.admission = new CallAdmission(this, settings, lifecycle, callSize);
    this.commits = new PositionCommits(this, offset, crashTracker);
    this.series =
        new GivenUpSeries(
            settings.maxConsecutive(partition),
            crashTracker::version,
            () -> offset.metadata().series(),
            uncommitted);
  }

  /** An immutable view for the report of the worker. */
  public PartitionReport report() {
    int started = load.inCalls();
    return new PartitionReport(
        partition.topic(),
        partition.number(),
        epoch,
        assignedAt,
        offsetOf(position),
        offsetOf(offset.committed()),
        load.queued() - started,
        started,
        paused,
        load.oldestUncommitted()
            .map(record -> Instant.ofEpochMilli(record.timestamp()))
            .orElse(null),
        waiting() == null ? tableHold.waiting() : waiting());
  }

  private static long offsetOf(Position position) {
    return position == null ? -1 : position.offset();
  }

  // Phases

  PartitionPhase phase() {
    return lifecycle.phase();
  }

  /** Whether its start is not known yet. */
  public boolean isNew() {
    return lifecycle.progress() == PartitionPhase.LOCATING;
  }

  /** Whether its start is known, but not the stage's state at that offset. */
  public boolean awaitsState() {
    return lifecycle.progress() == PartitionPhase.RESTORING;
  }

  /** Whether it processes the look-back that rebuilds the state. */
  public boolean isReplaying() {
    return lifecycle.progress() == PartitionPhase.REPLAYING;
  }

  /** Whether the stage's state is complete. */
  public boolean hasState() {
    return lifecycle.progress() == PartitionPhase.RUNNING;
  }

  /** Whether it has all that it needs to process records and to accept their results. */
  boolean isActive() {
    return (hasState() || isReplaying())
        && offset.committed() != null
        && !isWaiting()
        && !checkpoint.awaitsRewrite()
        && !commits.changelogIsBehind();
  }

  /** Whether nothing prevents the partition from processing its records. */
  public boolean canProcess() {
    return isActive() && !failures.isRetrying();
  }

  /**
   * Continues from the committed offset and keeps records that were already fetched.
   *
   * @param end where the readable records end; the start is committed while they are fetched
   */
  void continueFrom(Position committedAt, OffsetMetadata offsetMetadata, long end) {
    offset.continueFrom(committedAt, offsetMetadata);
    commits.continueUpTo(end);
    position = position == null ? committedAt : position;
    crashTracker.continueFrom(offsetMetadata.crashMark(), committedAt.offset(), end);
    located();
    if (failures.isRewoundTo(committedAt.offset())) {
      forgetFailures();
    }
    failures.resumeAt(committedAt.offset()).ifPresent(wait -> waitFor(WaitSource.RECORD, wait));
  }

  /** Starts from {@code chosen} after this position has been committed. */
  void startAt(Position chosen, OffsetMetadata offsetMetadata) {
    queue.clear();
    crashTracker.continueFrom(offsetMetadata.crashMark(), chosen.offset(), chosen.offset());
    offset.startAt(chosen, offsetMetadata);
    position = chosen;
    located();
    forgetFailures();
  }

  /** The same offsets may now be other records. */
  private void forgetFailures() {
    failures.resumeAt(Long.MAX_VALUE);
    callSize.reset();
  }

  private void located() {
    unansweredRequest = null;
    endWaitForOffset();
    lifecycle.advanceTo(PartitionPhase.RESTORING);
  }

  /** Replays the records up to the committed offset, then continues there. */
  void startReplay() {
    lifecycle.advanceTo(PartitionPhase.REPLAYING);
    dropRecordsThatWereGivenUp();
  }

  private void dropRecordsThatWereGivenUp() {
    var givenUp = checkpoint.replayLimits().skipped().stream();
    queue.drop(givenUp.filter(skipped -> skipped < offset.committed().offset()).toList());
  }

  /** Ends the replay when all records before the committed offset were processed. */
  public void endReplayIfDone() {
    if (isReplaying()
        && (queue.isEmpty() ? position.offset() : queue.peek().offset())
            >= offset.committed().offset()) {
      lifecycle.advanceTo(PartitionPhase.RUNNING);
    }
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
        && (lanes.running() > 0 || admission.next(Integer.MAX_VALUE, 1, now) != null);
  }

  /** Starts no more calls. The results of the running ones can still be committed. */
  public void revoke() {
    ownIntake = Intake.NONE;
    updateDraining();
  }

  /** The partition is no longer assigned. It is released when its running calls have returned. */
  void unassigned() {
    if (!isNew() && offset.committed() != null) {
      failures.suspend(offset.committed().offset(), lifecycle.reason(WaitSource.RECORD));
    }
    callSize.suspend();
    queue.clear();
    lanes.dropAll();
    revoke();
  }

  void release() {
    lifecycle.release();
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

  // Waits

  /** The reason to report, or null. */
  PartitionWait waiting() {
    var reason = lifecycle.reason() == null ? unansweredRequest : lifecycle.reason();
    return reason == null ? fetchRetry.waiting() : reason;
  }

  /** Whether it waits for something that no call can end. */
  boolean isWaiting() {
    return lifecycle.isStopped();
  }

  void waitForOffset(WaitReason reason, Instant now) {
    waitFor(WaitSource.OFFSET, new PartitionWait(reason, -1, null, now));
  }

  /** Stops fetches until the start is confirmed. Only a long wait is reported. */
  void waitForConfirmation() {
    lifecycle.waitFor(WaitSource.OFFSET, null);
  }

  void waitForMatchingOffsets(Instant now) {
    var detail =
        "the group coordinator has not confirmed the committed offset of %s: two responses differ, and one may come from a former coordinator. If this persists, check that all brokers can reach the controller"
            .formatted(partition);
    waitFor(WaitSource.OFFSET, new PartitionWait(WaitReason.LEADER, -1, detail, now));
  }

  /** Reports the request that delays the start; null if there is none. */
  void setUnansweredRequest(PartitionWait request) {
    unansweredRequest = request;
  }

  void waitForVerification(LogEnd suspect, Instant now) {
    waitFor(WaitSource.OFFSET, verificationWait(suspect, now));
  }

  /** Blocks a stage with its own stored offsets until a log end is verified; null unblocks it. */
  public void setUnverifiedLogEnd(LogEnd suspect, Instant now) {
    if (suspect == null) {
      lifecycle.endWait(WaitSource.STORED_OFFSET);
    } else {
      waitFor(WaitSource.STORED_OFFSET, verificationWait(suspect, now));
    }
  }

  private PartitionWait verificationWait(LogEnd suspect, Instant now) {
    var detail = LogEnd.describeUnverified(partition, suspect.offset());
    return new PartitionWait(WaitReason.LEADER, suspect.offset(), detail, now);
  }

  void endWaitForOffset() {
    lifecycle.endWait(WaitSource.OFFSET);
  }

  public void waitForDeadLetterTopic(long recordOffset, String detail, Instant now) {
    waitFor(
        WaitSource.DEAD_LETTER_TOPIC,
        new PartitionWait(WaitReason.DEAD_LETTER_TOPIC, recordOffset, detail, now));
  }

  public void deadLetterTopicFound() {
    lifecycle.endWait(WaitSource.DEAD_LETTER_TOPIC);
  }

  /** Tries a record again later, and reports it until a later offset is committed. */
  public void block(PartitionWait reason, long now) {
    waitFor(WaitSource.RECORD, reason);
    failures.blocked(reason.offset(), now);
    passSingly();
    mustFetchAgain = reason.cause() == ProblemCode.CORRUPT_BATCH;
  }

  /**
   * Drops the queue after a corrupt batch has blocked the partition, because the next fetch may
   * come from an intact replica.
   *
   * @return the position from which to read on; empty if nothing was dropped
   */
  public Optional<Position> dropCorruptBatch() {
    if (!mustFetchAgain || lanes.running() > 0 || !isBlocked()) {
      return Optional.empty();
    }
    mustFetchAgain = false;
    dropCalls();
    position = Position.at(queue.peek().offset());
    queue.clear();
    return Optional.of(position);
  }

  /** Whether the first queued record blocks the partition. */
  public boolean isBlocked() {
    return !queue.isEmpty() && isBlockedAt(queue.peek());
  }

  /**
   * The position of a replayed dead letter that blocks the partition. It is committed so that the
   * operator can verify a skip, because that request ends the replay and with it the report.
   */
  Optional<Position> blockingDeadLetter() {
    return settings.hasDeadLetters(partition) && isBlocked()
        ? Optional.of(new Position(queue.peek().offset(), queue.peek().leaderEpoch()))
        : Optional.empty();
  }

  /** Whether the worker has crashed or was killed during each attempt of the next record. */
  public boolean hasCrashedInEachAttempt() {
    return crashTracker.hasNoAttemptsLeft();
  }

  public boolean isBlockedAt(InputRecord record) {
    var wait = lifecycle.reason(WaitSource.RECORD);
    return wait != null && wait.offset() == record.offset();
  }

  /** Keeps the time of an earlier wait for the same reason. */
  private void waitFor(WaitSource source, PartitionWait reason) {
    var known = lifecycle.reason(source);
    if (known == null
        || known.reason() != reason.reason()
        || known.cause() != reason.cause()
        || known.offset() != reason.offset()
        || (known.detail() == null) != (reason.detail() == null)) {
      lifecycle.waitFor(source, reason);
    }
  }

  /** Stops this partition because of its state; null lets it continue. */
  public void setStateWait(PartitionWait reason) {
    setWait(WaitSource.STATE, reason);
  }

  /** Stops this partition because its topic may have grown; null lets it continue. */
  void setPartitionCountWait(PartitionWait reason) {
    setWait(WaitSource.PARTITION_COUNT, reason);
  }

  private void setWait(WaitSource source, PartitionWait reason) {
    if (reason == null) {
      lifecycle.endWait(source);
      return;
    }
    lifecycle.waitFor(source, reason);
    if (lanes.running() == 0) {
      crashTracker.endAttempt();
    }
  }

  boolean isStoppedByState() {
    return lifecycle.waitsFor(WaitSource.STATE);
  }

  /**
   * Something that the stage calls is unavailable, so one call tries again after a delay. Returns
   * false for the other calls that were running when the outage began: they count as one attempt.
   */
  public boolean waitForService(Call refused, int refusedRecords) {
    if (!refused.isProbe() && waitsForService()) {
      return false;
    }
    callSize.refused(refusedRecords);
    lifecycle.waitFor(WaitSource.SERVICE, null);
    return true;
  }

  boolean waitsForService() {
    return lifecycle.waitsFor(WaitSource.SERVICE);
  }

  public void serviceIsBack() {
    failures.forgive();
    lifecycle.endWait(WaitSource.SERVICE);
  }

  // Failures and the size of calls

  public FailureHistory failures() {
    return failures;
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
    failures.awaitEachCommit(true);
  }

  /** Gives this record up at its next turn, because Kafka has refused its output or dead letter. */
  public void giveUpWithoutCall(RecordFailure failure) {
    failures.refused(failure);
  }

  // The queue

  RecordQueue queue() {
    return queue;
  }

  /** The position after the last fetched record, or null. */
  public Position position() {
    return position;
  }

  public boolean isPaused() {
    return paused;
  }

  public void setPaused(boolean paused) {
    this.paused = paused;
  }

  public PartitionLoad load() {
    return load;
  }

  /** Whether fetching more records is of no use now. */
  public boolean delaysFetches() {
    return isWaiting() || isTruncated || fetchRetry.isDelayed();
  }

  void enqueue(List<InputRecord> records, long now) {
    queue.add(records, lanes.records(), now);
    if (isReplaying()) {
      dropRecordsThatWereGivenUp();
    }
  }

  void moveTo(Position next) {
    position = next;
    fetchRetry.positionChanged(next.offset());
  }

  /**
   * Continues in a truncated log. No new record is fetched before that position is committed,
   * because a stage would take it for one that Kafka has committed. A look-back has to read on.
   */
  void moveBackTo(Position next) {
    moveTo(next);
    isTruncated = (hasState() || !settings.hasLookBack()) && !isPositionCommitted();
  }

  private boolean isPositionCommitted() {
    return queue.isEmpty() && uncommitted.isEmpty() && position.offset() == offset.stateOffset();
  }

  /**
   * Drops all queued records before any has a call. The consumer must be moved before it fetches
   * again.
   */
  void dropFetched() {
    queue.clear();
    position = null;
  }

  /**
   * Frees memory if the partition cannot process now. The first record stays, because it may be the
   * reason why the partition waits, and so do all that have calls while one of these runs.
   *
   * @return the position from which to read on; empty if nothing was dropped
   */
  public Optional<Position> cutQueue() {
    int kept = Math.max(1, lanes.running() > 0 ? lanes.records() : 0);
    if (canProcess() || queue.size() <= kept) {
      return Optional.empty();
    }
    if (lanes.records() > kept) {
      lanes.dropAll();
      admission.queueCut();
    }
    position = Position.at(queue.get(kept).offset());
    queue.keepFirst(kept);
    return Optional.of(position);
  }

  // Calls and batches

  /** Starts the call that {@link CallScheduler} has chosen, and returns what the stage gets. */
  public Batch startCall(Call call, boolean mayReject, long now) {
    if (phase() == PartitionPhase.DRAINING || !isActive()) {
      throw new IllegalStateException(partition + " cannot start a call while it is " + phase());
    }
    lanes.started(call, waitsForService(), now);
    queue.restartWait();
    var committed = offset.inputPosition();
    return new Batch(partition, call.records, committed.topicId(), committed, mayReject);
  }

  /** Returns whether the outcome of the call is still of use. */
  boolean callReturned(Call call) {
    lanes.returned(call);
    crashTracker.endAttempt();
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

  /** Whether a record after this call has a result. */
  public boolean hasResultBehind(Call call) {
    return lanes.hasResultBehind(call);
  }

  /** Whether {@link #collect} has something to do. */
  public boolean hasOutcomes() {
    return admission.acceptableRecords() > 0;
  }

  /** Passes on the next outcomes of parallel records, as one batch of at most this size. */
  public void collect(int maxRecords, OutcomeHandler handler, long now) {
    outcomes.collect(Math.min(maxRecords, admission.acceptableRecords()), handler, now);
  }

  /**
   * Takes a call back before it starts if its only record is known to fail: it crashes the worker,
   * or Kafka has refused its output. Returns that failure.
   */
  public Optional<RecordFailure> withdrawIfHopeless(Call call) {
    if (lanes.records() > 1 || !hasState()) {
      return Optional.empty();
    }
    var record = call.firstRecord();
    var failure = crashTracker.failureOf(record).or(() -> failures.takeRefusal(record));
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

  /** The first records of the queue, beginning with some of this call. They stay in the queue. */
  public InFlightBatch firstBatch(Call call, int size, long createdAt) {
    boolean isWholeCall = size == call.records.size() && queue.peek() == call.firstRecord();
    var records = isWholeCall ? call.records : queue.look(0, size, Long.MAX_VALUE);
    var last = records.get(size - 1);
    long end = last instanceof UnreadableRecords none ? none.endOffset() : last.offset() + 1;
    return new InFlightBatch(
        new Batch(partition, records, offset.topicId()),
        epoch,
        size == queue.size() ? position : new Position(end, last.leaderEpoch()),
        isReplaying(),
        queue.bytes(0, size),
        createdAt);
  }

  /**
   * Takes the records of a {@link #firstBatch} from the queue, because their result is accepted.
   */
  public void batchFinished(InFlightBatch finished, Object nextState, List<RecordFailure> givenUp) {
    if (!givenUp.isEmpty()) {
      failures.awaitEachCommit(false);
    }
    queue.removeFirst(finished.batch().size());
    failures.passed(finished.lastOffset());
    checkpoint.advance(nextState);
    if (finished.isReplay()) {
      checkpoint.commit(nextState);
      endReplayIfDone();
    } else {
      series.batchFinished(finished.batch(), givenUp);
      uncommitted.add(finished);
    }
  }

  /**
   * Puts the records of all uncommitted batches, given in order, back into the queue, and resets
   * the state to the last committed one. A blocked partition continues up to its poison record,
   * because the records before it are good. If records were freed, all behind the first are read
   * again.
   *
   * @return the position from which to read on; empty if the consumer need not move
   */
  public Optional<Position> requeue(List<InFlightBatch> batches) {
    dropCalls();
    for (int i = batches.size() - 1; i >= 0; i--) {
      queue.putBack(batches.get(i).batch().records());
    }
    uncommitted.clear();
    checkpoint.rollBack();
    deadLetterTopicFound();
    if (batches.stream().allMatch(InFlightBatch::hasRecords)) {
      return Optional.empty();
    }
    queue.keepFirst(1);
    moveTo(batches.get(0).afterFirstRecord());
    return Optional.of(position);
  }

  // Commits

  public void batchCommitted(InFlightBatch inFlightBatch, Object newStageState) {
    checkpoint.commit(newStageState);
    uncommitted.removeFirst(inFlightBatch);
    offset.batchCommitted(inFlightBatch);
    crashTracker.recordsCommitted(inFlightBatch.batch().size());
    commits.batchCommitted();
  }

  public void offsetCommitted(CommittedOffset to) {
    offset.offsetCommitted(to);
    isTruncated = isTruncated && !isPositionCommitted();
    crashTracker.committed(offset.metadata().crashMark());
    commits.offsetCommitted();
    checkpoint.offsetCommitted(to);
    var blockedAt = lifecycle.reason(WaitSource.RECORD);
    if (blockedAt != null && offset.committed().offset() > blockedAt.offset()) {
      lifecycle.endWait(WaitSource.RECORD);
      failures.unblocked();
    }
  }

  // The stage's state

  /** Starts to run with this committed state. */
  public void stateRestored(Object state) {
    checkpoint.reset(state);
    lifecycle.advanceTo(PartitionPhase.RUNNING);
  }

  /**
   * Replaces the store with a smaller one, unless a batch is running or uncommitted. The next
   * commit writes the tombstones. Returns the freed bytes.
   */
  public long shrinkState(UnaryOperator<StateSnapshot> shrink) {
    boolean isAtRest =
        hasState()
            && offset.committed() != null
            && !isWaiting()
            && lanes.isEmpty()
            && uncommitted.isEmpty();
    return isAtRest ? checkpoint.shrink(shrink) : 0;
  }

  /** Notes that a decision about the state is open, so that the next owner finds the same. */
  public void doubtState() {
    checkpoint.doubt();
  }

  /** Lets the next transactions update a changelog that has this content now. */
  public void startLogging(String topic, StateSnapshot content, ChangelogTail tail) {
    checkpoint.startLogging(topic, content, tail);
  }

  public void stopLogging() {
    checkpoint.stopLogging();
  }

  /** The changelog ends before the records that this worker has written or read. */
  public void changelogTruncated() {
    checkpoint.truncated();
    requestCommit();
  }

  public void changelogWriteStarted() {
    checkpoint.writeStarted();
  }

  public void changelogWriteEnded(ChangelogUpdate update, boolean isCommitted) {
    checkpoint.writeEnded(update, isCommitted);
  }

  /** After the last slice of a copy, one more commit has to name it. */
  public void changelogGrown(ChangelogWrite write, boolean isCommitted) {
    if (checkpoint.grown(write, isCommitted)) {
      requestCommit();
    }
  }

  /** Has the offset committed soon, also if it stays where it is. */
  public void requestCommit() {
    commits.requestRefresh();
  }
}
