package io.hamstring.recovery.partition;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.InputRecord;
import java.time.Instant;
import java.util.Optional;

/**
 * Begins and ends the waits of one partition, and chooses the reason to report. Used by the loop
 * thread only.
 */
public final class PartitionWaits {

  private final PartitionState state;
  private final PartitionSettings settings;
  private final PartitionLifecycle lifecycle;
  private final CallSize callSize;
  private final RecordQueue queue;

  /** The request that delays the start, or null. Unlike other waits, it does not stop fetches. */
  private PartitionWait unansweredRequest;

  PartitionWaits(
      PartitionState state,
      PartitionSettings settings,
      PartitionLifecycle lifecycle,
      CallSize callSize) {
    this.state = state;
    this.settings = settings;
    this.lifecycle = lifecycle;
    this.callSize = callSize;
    this.queue = state.queue();
  }

  /** The reason to report, or null. */
  PartitionWait waiting() {
    var reason = lifecycle.reason() == null ? unansweredRequest : lifecycle.reason();
    return reason == null ? state.fetchRetry.waiting() : reason;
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
            .formatted(state.partition);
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
    var detail = LogEnd.describeUnverified(state.partition, suspect.offset());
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
    state.failures().blocked(reason.offset(), now);
    state.calls.passSingly();
    state.input.setCorrupt(reason.cause() == ProblemCode.CORRUPT_BATCH);
  }

  /** Reports a due entry that blocks the partition; null if there is none. */
  void waitForDueWork(PartitionWait reason) {
    if (reason == null) {
      lifecycle.endWait(WaitSource.DUE_WORK);
    } else {
      waitFor(WaitSource.DUE_WORK, reason);
    }
  }

  /** Stops this partition because of its timers; null lets it continue. */
  void setTimerWait(PartitionWait reason) {
    var known = lifecycle.reason(WaitSource.TIMERS);
    if (known == null || reason == null || known.code() != reason.code()) {
      setWait(WaitSource.TIMERS, reason);
    }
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
    return settings.hasDeadLetters(state.partition) && isBlocked()
        ? Optional.of(new Position(queue.peek().offset(), queue.peek().leaderEpoch()))
        : Optional.empty();
  }

  public boolean isBlockedAt(InputRecord record) {
    var wait = lifecycle.reason(WaitSource.RECORD);
    return wait != null && wait.offset() == record.offset();
  }

  /** Keeps the time of an earlier wait for the same reason. */
  void waitFor(WaitSource source, PartitionWait reason) {
    var known = lifecycle.reason(source);
    if (known == null
        || known.reason() != reason.reason()
        || known.cause() != reason.cause()
        || known.code() != reason.code()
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
    if (state.lanes.running() == 0) {
      state.crashTracker.endAttempt();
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
    state.failures().forgive();
    lifecycle.endWait(WaitSource.SERVICE);
  }

  /** Ends the wait at a blocking record if a later offset is committed. */
  void offsetCommitted(long offset) {
    var blockedAt = lifecycle.reason(WaitSource.RECORD);
    if (blockedAt != null && offset > blockedAt.offset()) {
      lifecycle.endWait(WaitSource.RECORD);
      state.failures().unblocked();
    }
  }
}
