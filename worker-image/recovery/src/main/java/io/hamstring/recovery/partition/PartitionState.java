package io.hamstring.recovery.partition;

import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One assigned partition. It takes the partition through its {@linkplain PartitionPhase phases},
 * and its batches from the queue to the commit. Fetching, stage calls and waits are the jobs of
 * {@link #input}, {@link #calls} and {@link #waits}. It exists from the assignment until its last
 * call has returned. Used by the loop thread only.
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
  public final PartitionInput input;
  public final PartitionCalls calls;
  public final PartitionWaits waits;
  public final PartitionTimers timers;
  final PartitionCount partitionCount;
  final Lanes lanes;
  final CallAdmission admission;

  private final PartitionLifecycle lifecycle;
  private final FailureHistory failures;
  private final CallSize callSize;
  private final PartitionLoad load;
  private final RecordQueue queue = new RecordQueue();
  public final TableHold tableHold = new TableHold(queue);
  public final PartitionProgress progress = new PartitionProgress(this);
  private final UncommittedBatches uncommitted = new UncommittedBatches();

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
    this.failures = failures;
    this.callSize = callSize;
    this.crashTracker = crashTracker;
    this.checkpoint = checkpoint;
    this.offset = new GroupOffset(settings.group(), partition);
    this.partitionCount = new PartitionCount(partition, settings.checksPartitionCount());
    this.lifecycle = new PartitionLifecycle(partition);
    this.lanes = new Lanes(queue, failures, settings);
    this.input = new PartitionInput(this, settings, uncommitted);
    this.calls = new PartitionCalls(this, settings, lifecycle, callSize);
    this.timers = new PartitionTimers(this, settings);
    this.waits = new PartitionWaits(this, settings, lifecycle, callSize);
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
        offsetOf(input.position()),
        offsetOf(offset.committed()),
        load.queued() - started,
        started,
        input.isPaused(),
        load.oldestUncommitted()
            .map(record -> Instant.ofEpochMilli(record.timestamp()))
            .orElse(null),
        waits.waiting() == null ? tableHold.waiting() : waits.waiting());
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
        && !waits.isWaiting()
        && !checkpoint.awaitsRewrite()
        && !commits.changelogIsBehind();
  }

  /** Whether nothing prevents the partition from processing its records. */
  public boolean canProcess() {
    return isActive() && !failures.isRetrying() && !progress.isPaced();
  }

  /**
   * Continues from the committed offset and keeps records that were already fetched.
   *
   * @param end where the readable records end; the start is committed while they are fetched
   */
  void continueFrom(Position committedAt, OffsetMetadata offsetMetadata, long end) {
    offset.continueFrom(committedAt, offsetMetadata);
    commits.continueUpTo(end);
    input.continueFrom(committedAt);
    crashTracker.continueFrom(
        offsetMetadata.crashMark(), committedAt.offset(), end, timers.areEnabled());
    located();
    if (failures.isRewoundTo(committedAt.offset())) {
      forgetFailures();
    }
    failures
        .resumeAt(committedAt.offset())
        .ifPresent(wait -> waits.waitFor(WaitSource.RECORD, wait));
  }

  /** Starts from {@code chosen} after this position has been committed. */
  void startAt(Position chosen, OffsetMetadata offsetMetadata) {
    input.startAt(chosen);
    crashTracker.continueFrom(offsetMetadata.crashMark(), chosen.offset(), chosen.offset(), false);
    offset.startAt(chosen, offsetMetadata);
    located();
    forgetFailures();
  }

  /** The same offsets may now be other records. */
  private void forgetFailures() {
    failures.resumeAt(Long.MAX_VALUE);
    callSize.reset();
  }

  private void located() {
    waits.setUnansweredRequest(null);
    waits.endWaitForOffset();
    lifecycle.advanceTo(PartitionPhase.RESTORING);
  }

  /** Replays the records up to the committed offset, then continues there. */
  void startReplay() {
    lifecycle.advanceTo(PartitionPhase.REPLAYING);
    input.dropRecordsThatWereGivenUp();
  }

  /** Ends the replay when all records before the committed offset were processed. */
  public void endReplayIfDone() {
    if (isReplaying()
        && (queue.isEmpty() ? input.position().offset() : queue.peek().offset())
            >= offset.committed().offset()) {
      lifecycle.advanceTo(PartitionPhase.RUNNING);
    }
  }

  /** The partition is no longer assigned. It is released when its running calls have returned. */
  void unassigned() {
    if (!isNew() && offset.committed() != null) {
      failures.suspend(offset.committed().offset(), lifecycle.reason(WaitSource.RECORD));
    }
    callSize.suspend();
    queue.clear();
    lanes.dropAll();
    calls.revoke();
  }

  void release() {
    lifecycle.release();
  }

  // Failures

  /** Whether the worker has crashed or was killed during each attempt of the next record. */
  public boolean hasCrashedInEachAttempt() {
    return crashTracker.hasNoAttemptsLeft();
  }

  public FailureHistory failures() {
    return failures;
  }

  /** Gives this record up at its next turn, because Kafka has refused its output or dead letter. */
  public void giveUpWithoutCall(RecordFailure failure) {
    failures.refused(failure);
  }

  // The queue and its batches

  RecordQueue queue() {
    return queue;
  }

  public PartitionLoad load() {
    return load;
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
        size == queue.size() ? input.position() : new Position(end, last.leaderEpoch()),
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
    calls.dropCalls();
    for (int i = batches.size() - 1; i >= 0; i--) {
      queue.putBack(batches.get(i).batch().records());
    }
    uncommitted.clear();
    checkpoint.rollBack();
    waits.deadLetterTopicFound();
    if (batches.stream().allMatch(InFlightBatch::hasRecords)) {
      return Optional.empty();
    }
    queue.keepFirst(1);
    input.moveTo(batches.get(0).afterFirstRecord());
    return Optional.of(input.position());
  }

  // Commits

  public void batchCommitted(InFlightBatch inFlightBatch, Object newStageState) {
    checkpoint.commit(newStageState);
    uncommitted.removeFirst(inFlightBatch);
    offset.batchCommitted(inFlightBatch);
    crashTracker.recordsCommitted(inFlightBatch.recordsAndTimers());
    timers.committed(inFlightBatch);
    commits.batchCommitted();
  }

  public void offsetCommitted(CommittedOffset to) {
    offset.offsetCommitted(to);
    input.offsetCommitted();
    crashTracker.committed(offset.metadata().crashMark());
    commits.offsetCommitted();
    progress.offsetCommitted(to);
    checkpoint.offsetCommitted(to);
    waits.offsetCommitted(offset.committed().offset());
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
            && !waits.isWaiting()
            && lanes.isEmpty()
            && uncommitted.isEmpty();
    return isAtRest ? checkpoint.shrink(shrink) : 0;
  }

  /** The changelog ends before the records that this worker has written or read. */
  public void changelogTruncated() {
    checkpoint.truncated();
    requestCommit();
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
