package io.hamstring.recovery.partition;

import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.partition.PartitionState.Phase;
import java.util.Optional;

/** Decides which offset a partition commits without a batch. Used by the loop thread only. */
public final class PositionCommits {

  /** With this many queued records, the next owner has to catch up. */
  private static final int BACKLOG = 100;

  private final PartitionState partition;
  private final CrashTracker crashTracker;

  /** Whether the committed offset has to be committed again, so that it does not expire. */
  private boolean refreshDue;

  /** Whether there are records to fetch, and the start has not been committed. */
  private boolean startNotCommitted;

  PositionCommits(PartitionState partition, CrashTracker crashTracker) {
    this.partition = partition;
    this.crashTracker = crashTracker;
  }

  void started(boolean hasMoreRecords) {
    startNotCommitted = hasMoreRecords;
  }

  void committed() {
    startNotCommitted = false;
    refreshDue = false;
  }

  /**
   * The offset to commit without a batch: a start position, metadata that must be stored before
   * processing starts, a position that changed without records, or a refresh.
   */
  public Optional<CommittedOffset> offsetToCommit() {
    if (crashTracker.mustWithdrawAttempt()) {
      return Optional.of(
          new CommittedOffset(partition.committed(), crashTracker.startMetadata().encoded()));
    }
    if (partition.changelogIsBehind()) {
      return partition.hasUncommittedBatches() ? Optional.empty() : Optional.of(storedOffset());
    }
    var changed = changedOffset();
    return changed.isEmpty() && refreshDue ? Optional.of(storedOffset()) : changed;
  }

  private CommittedOffset storedOffset() {
    return new CommittedOffset(partition.committed(), crashTracker.stored().encoded());
  }

  /** Whether a commit of this offset would change nothing. */
  public boolean isStored(CommittedOffset offset) {
    return storedOffset().equals(offset);
  }

  void requestRefresh() {
    refreshDue = partition.phase() == Phase.READY;
  }

  private Optional<CommittedOffset> changedOffset() {
    // A start is not delayed for long, because the next one could be at a later offset.
    boolean startsWithoutState =
        partition.phase() == Phase.STARTING && partition.isStoppedByState();
    if ((partition.awaitsState() || partition.isStoppedByState()) && !startsWithoutState) {
      return Optional.empty();
    }
    if (partition.phase() == Phase.STARTING) {
      return Optional.of(
          new CommittedOffset(partition.startPosition(), crashTracker.startMetadata().encoded()));
    }
    return partition.phase() == Phase.READY ? offsetBetweenBatches() : Optional.empty();
  }

  private Optional<CommittedOffset> offsetBetweenBatches() {
    if (partition.isWaiting()
        || partition.runningBatch() != null
        || partition.hasUncommittedBatches()) {
      return Optional.empty();
    }
    if (hasRecords()) {
      return crashTracker
          .metadataToCommit()
          .map(
              offsetMetadata ->
                  new CommittedOffset(partition.committed(), offsetMetadata.encoded()));
    }
    return partition.position().offset() != partition.committed().offset()
            || partition.changelogUpdate() != null
        ? Optional.of(
            new CommittedOffset(
                partition.position(),
                crashTracker.metadataAt(partition.position().offset()).encoded()))
        : Optional.empty();
  }

  /** Whether the partition cannot continue before an offset is committed. */
  public boolean awaitsOwnCommit() {
    return partition.phase() == Phase.STARTING
        || partition.changelogIsBehind()
        || (partition.phase() == Phase.READY
            && partition.isActive()
            && hasRecords()
            && crashTracker.metadataToCommit().isPresent());
  }

  private boolean hasRecords() {
    return !partition.queue().isEmpty() || startNotCommitted;
  }

  /**
   * The offset to commit before the partition is revoked, so that the next owner does not assume a
   * crash. A partition without a backlog is handed over at once, because the assumption ends with
   * its few records.
   *
   * @param leavesGroup whether the group may become empty, so that old offsets expire
   */
  public Optional<CommittedOffset> offsetToCommitOnRevocation(boolean leavesGroup) {
    boolean hasBacklog =
        !partition.hasCommittedBatch()
            || crashTracker.followsCrash()
            || partition.queued() >= BACKLOG;
    return partition.phase() == Phase.READY
            && (leavesGroup || (crashTracker.hasCommittedStart() && hasBacklog))
        ? Optional.of(
            new CommittedOffset(
                partition.committed(), crashTracker.metadataOnRevocation().encoded()))
        : Optional.empty();
  }
}
