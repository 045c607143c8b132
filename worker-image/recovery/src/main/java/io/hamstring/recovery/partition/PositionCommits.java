package io.hamstring.recovery.partition;

import io.hamstring.contract.offsets.CrashMark;
import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.context.CopyLimits;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.DueQueue;
import java.util.Optional;

/**
 * Determines what a partition must commit: offsets without a batch, the metadata of each offset,
 * and state changes. Read-only for other packages. Used by the loop thread only.
 */
public final class PositionCommits {

  /** The number of queued records that counts as a backlog when the partition is revoked. */
  private static final int BACKLOG = 100;

  private final PartitionState partition;
  private final GroupOffset offset;
  private final CrashTracker crashTracker;

  /**
   * Whether the unchanged offset must be committed again. This keeps it from expiring, and is also
   * required in a transaction that writes part of a full copy of the store to the changelog.
   */
  private boolean refreshDue;

  private boolean isRefreshDeferred;

  /** Whether there are records to fetch and no offset has been committed since the assignment. */
  private boolean startNotCommitted;

  private boolean hasCommittedBatch;
  private boolean hasCommittedOffset;

  PositionCommits(PartitionState partition, GroupOffset offset, CrashTracker crashTracker) {
    this.partition = partition;
    this.offset = offset;
    this.crashTracker = crashTracker;
  }

  /**
   * Called when the partition resumes at its committed offset. Notes whether there are records to
   * fetch.
   *
   * @param end the offset after the last readable record of the log
   */
  void continueUpTo(long end) {
    startNotCommitted = end > offset.committed().offset();
  }

  /** The committed offset as described to the stage. The start position must be known. */
  public InputPosition inputPosition() {
    return offset.inputPosition();
  }

  void offsetCommitted() {
    startNotCommitted = false;
    refreshDue = false;
    isRefreshDeferred = false;
    hasCommittedOffset = true;
  }

  /** Whether an offset was committed since the partition was assigned. */
  boolean hasCommittedOffset() {
    return hasCommittedOffset;
  }

  void batchCommitted() {
    hasCommittedBatch = true;
  }

  /** Whether records were committed since the partition was assigned. */
  public boolean hasCommittedBatch() {
    return hasCommittedBatch;
  }

  /**
   * Returns the offset that must be committed although no batch was processed, if any. This can be
   * a new partition's start position, or a position that advanced without records. It can also be
   * the unchanged offset, to store new metadata, to accompany a changelog write, or to keep the
   * offset from expiring.
   */
  public Optional<CommittedOffset> offsetToCommit() {
    if (crashTracker.mustWithdrawAttempt()) {
      return Optional.of(atCommitted(crashTracker.startMark()));
    }
    if (changelogIsBehind()) {
      return partition.load().hasUncommittedBatches()
          ? Optional.empty()
          : Optional.of(offset.stored());
    }
    var changed = changedOffset();
    return changed.isEmpty() && (refreshDue || hasTimeToPublish())
        ? Optional.of(offset.stored())
        : changed;
  }

  /** Whether the partition's event time has advanced, and no batch is going to commit it. */
  public boolean hasTimeToPublish() {
    return partition.progress.publishes()
        && mayCommitAgain()
        && !isRefreshDeferred
        && timeWithoutBatch() > Math.max(0, partition.progress.committedTime());
  }

  /** The progress counts processed records, so it can be published only once they are committed. */
  private long timeWithoutBatch() {
    if (partition.timers.stopPartition()) {
      return DueQueue.NO_TIME;
    }
    if (partition.calls.due.isEnabled()) {
      return partition.calls.due.timeToCommit();
    }
    return partition.load().hasUncommittedBatches()
        ? DueQueue.NO_TIME
        : partition.progress.progress();
  }

  /**
   * Whether the worker must commit that it survived processing a record suspected of crashing it.
   * Until then, the offset metadata marks the record as being attempted; see {@link CrashTracker}.
   * This commit must precede the record's output, because writing the output can fail for unrelated
   * reasons.
   */
  public boolean mustWithdrawAttempt() {
    return crashTracker.mustWithdrawAttempt();
  }

  /** The metadata to commit with a batch that ends before the offset {@code later}. */
  public OffsetMetadata metadataAt(long later) {
    return offset.metadata().with(markAt(later)).withoutSkippedTimer();
  }

  private CrashMark markAt(long later) {
    return crashTracker.markAt(
        later, crashTracker.followsCrash() && partition.calls.due.hasDueTimer());
  }

  private CommittedOffset atCommitted(CrashMark mark) {
    return offset.with(offset.committed(), mark);
  }

  void requestRefresh() {
    refreshDue |= mayCommitAgain();
  }

  /**
   * Requests that the offset be committed again, to keep it from expiring. For a partition with a
   * changelog, the commit is deferred if Kafka's offset has moved back. The changelog may then have
   * been truncated too, and a commit would hide that.
   *
   * @param inKafka the offset that Kafka now returns for the group, or null if there is none
   */
  void refresh(CommittedOffset inKafka) {
    isRefreshDeferred = partition.checkpoint.tail().isPresent() && offset.isAheadOf(inKafka);
    if (!isRefreshDeferred) {
      requestRefresh();
    }
  }

  /** Whether recommitting the offset is deferred until the next changelog check. */
  public boolean isRefreshDeferred() {
    return isRefreshDeferred;
  }

  private boolean mayCommitAgain() {
    return offset.committed() != null && !partition.isReplaying();
  }

  private Optional<CommittedOffset> changedOffset() {
    var start = offset.uncommittedStart();
    if (start.isPresent()) {
      // Commit the start position even if a state problem blocks the partition. Otherwise a later
      // start could resolve to a higher offset and skip records.
      return partition.hasState() || partition.waits.isStoppedByState()
          ? Optional.of(offset.with(start.get(), crashTracker.startMark()))
          : Optional.empty();
    }
    if (!partition.hasState()
        || partition.waits.isWaiting()
        || partition.load().hasUncommittedBatches()) {
      return Optional.empty();
    }
    if (hasWork()) {
      return partition
          .waits
          .blockingDeadLetter()
          .filter(blocking -> blocking.offset() > offset.committed().offset())
          .map(blocking -> offset.with(blocking, crashTracker.startMark()))
          .or(() -> crashTracker.markToCommit().map(this::atCommitted));
    }
    var position = partition.input.position();
    return position.offset() != offset.committed().offset() || changelogUpdate() != null
        ? Optional.of(offset.with(position, markAt(position.offset())))
        : Optional.empty();
  }

  /** Whether the partition cannot continue before an offset is committed. */
  public boolean awaitsOwnCommit() {
    return offset.uncommittedStart().isPresent()
        || changelogIsBehind()
        || (partition.hasState()
            && partition.isActive()
            && hasWork()
            && crashTracker.markToCommit().isPresent());
  }

  /**
   * Whether the processed batches must be committed immediately. This is the case if the partition:
   *
   * <ul>
   *   <li>has not committed a batch since it was assigned,
   *   <li>is draining,
   *   <li>had dead letters rejected by Kafka, or
   *   <li>has reached its limit of uncommitted records.
   * </ul>
   */
  public boolean awaitsCommitOfBatches() {
    return partition.load().hasUncommittedBatches()
        && (!hasCommittedBatch
            || partition.phase() == PartitionPhase.DRAINING
            || partition.failures().separatesDeadLetterAt(offset.committed().offset())
            || partition.admission.isAtLimit());
  }

  private boolean hasWork() {
    return !partition.queue().isEmpty() || startNotCommitted || partition.calls.due.hasDueTimer();
  }

  /**
   * Returns the offset to commit before the partition is revoked. Its metadata marks a clean
   * handover, so that the next owner does not assume a crash. The commit is skipped for a partition
   * without a backlog. The next owner then does assume a crash, but only until it has processed the
   * few remaining records.
   *
   * @param leavesGroup whether the worker is leaving its group. The offset is then committed even
   *     without a backlog, because old offsets can expire in an empty group.
   */
  public Optional<CommittedOffset> offsetToCommitOnRevocation(boolean leavesGroup) {
    boolean hasBacklog =
        !hasCommittedBatch || crashTracker.followsCrash() || partition.load().queued() >= BACKLOG;
    return mayCommitAgain() && (leavesGroup || (crashTracker.hasCommittedStart() && hasBacklog))
        ? Optional.of(atCommitted(crashTracker.markOnRevocation()))
        : Optional.empty();
  }

  /** Whether the next record is processed only after the previous one was committed. */
  public boolean isRecordByRecord() {
    return crashTracker.isSuspect() || partition.failures().awaitsEachCommit();
  }

  /**
   * The update that brings the changelog towards the committed state, or null if none is required.
   */
  public ChangelogUpdate changelogUpdate() {
    return partition.hasState() && !partition.waits.isStoppedByState()
        ? partition.checkpoint.stepTo()
        : null;
  }

  /**
   * The key at which to continue writing a full copy of the store to the changelog. Empty if no
   * copy is due, or the partition cannot write one now.
   */
  public Optional<byte[]> nextKeyToCopy(CopyLimits limits) {
    return partition.checkpoint.nextKeyToCopy(limits).filter(_ -> mayCopy());
  }

  private boolean mayCopy() {
    return partition.hasState()
        && offset.committed() != null
        && !partition.waits.isStoppedByState()
        && partition.calls.intake() == Intake.ALL;
  }

  /**
   * Whether a worker crash at this moment would be blamed on the partition's next record or timer.
   */
  public boolean isAttempting() {
    return crashTracker.hasAttempt();
  }

  boolean changelogIsBehind() {
    return partition.hasState()
        && offset.committed() != null
        && !partition.waits.isStoppedByState()
        && partition.checkpoint.mustCatchUp();
  }

  /** Adds the committed state and the time to an offset that is committed without a batch. */
  public CommittedOffset withState(CommittedOffset next) {
    var state =
        partition.hasState()
            ? partition.checkpoint.described(!partition.waits.isStoppedByState())
            : null;
    var described = describeState(next, state, null, -1);
    return partition.progress.publishes()
        ? partition.progress.describe(described, timeWithoutBatch())
        : described;
  }

  /** Adds the state and the time to the offset of a batch; see {@link StateCheckpoint#describe}. */
  public CommittedOffset describe(
      CommittedOffset next, Object state, CommittedOffset earlier, long givenUp) {
    var described = describeState(next, state, earlier, givenUp);
    if (!partition.progress.publishes()) {
      return described;
    }
    return partition.progress.describe(
        described,
        partition.calls.due.isEnabled() || partition.timers.pending() > 0
            ? DueQueue.heldTime((StateSnapshot) state)
            : partition.progress.at(next.position().offset()));
  }

  private CommittedOffset describeState(
      CommittedOffset next, Object state, CommittedOffset earlier, long givenUp) {
    return partition.partitionCount.describe(
        partition.checkpoint.describe(next, state, earlier, givenUp));
  }
}
