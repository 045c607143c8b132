package io.hamstring.recovery.failure;

import io.hamstring.contract.Backoff;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.Call;
import io.hamstring.recovery.partition.CallOutcome;
import io.hamstring.recovery.partition.FailingRecord;
import io.hamstring.recovery.partition.FailureHistory;
import io.hamstring.recovery.partition.InFlightBatch;
import io.hamstring.recovery.partition.OutcomeHandler.Next;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.partition.RecordFailure;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.StateLimitException;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides how to handle a failed call, for every kind of stage, from the partition's {@link
 * FailureHistory}. A failed call with several records is retried in smaller calls. Used by the loop
 * thread only.
 *
 * <table>
 * <caption>A record that fails on its own</caption>
 * <tr><th>{@link FailureCause}<th>Handling of the record
 * <tr><td>{@code RECORD}<td>given up at once
 * <tr><td>{@code CONFLICT}<td>given up after its attempts, which are counted per batch
 * <tr><td>{@code UNKNOWN}<td>given up after its attempts, with {@link OutageEvidence proof} or after the outage tolerance, which discards only one record of a series
 * <tr><td>{@code TIMEOUT}<td>retried indefinitely, and reported as blocking after the outage tolerance
 * <tr><td>{@code UNDECIDED}, {@code CRASH}<td>reported, and retried indefinitely
 * <tr><td>{@code OUTAGE}, {@code STAGE}<td>not blamed, and retried indefinitely
 * </table>
 */
public final class FailurePolicy {

  /** How long a reported problem persists, so that it does not flap between failing records. */
  private static final Duration PROBLEM_RETENTION = Duration.ofSeconds(10);

  /**
   * A record that fails with {@link FailureCause#UNDECIDED} is reported once it has used up its
   * attempts, or when an attempt fails at least this long after the first one began. The time limit
   * matters if each attempt is slow.
   */
  private static final Duration REPORT_UNDECIDED_AFTER = Duration.ofSeconds(20);

  /**
   * The number of process crashes after which a record is reported. One crash is not enough,
   * because a concurrent call may have caused it. The retry runs alone, so a second crash points to
   * the record.
   */
  private static final int CRASHES_TO_REPORT = 2;

  private final OnPoison onPoison;
  private final Duration tolerance;
  private final LoopContext context;
  private final AssignedPartitions partitions;
  private final OutageEvidence evidence;
  private final PoisonRecords poisonRecords;
  private final SlowRetries slowRetries;
  private final FailureLog log;
  private WorkerProblem problem;
  private long reportedAt;
  private long successAtReport;

  /** Handles the records that will not be retried. */
  public interface PoisonRecords {

    /**
     * Whether a poison record would be dead-lettered or skipped now, instead of blocking its
     * partition.
     */
    boolean canGiveUp(PartitionState partition, InputRecord record);

    /** Gives up the only record of a batch, or blocks the partition. */
    void giveUp(PartitionState partition, InFlightBatch batch, RecordFailure failure);

    /** Whether a canary trial, or the state that a trial has written, protects the record. */
    boolean isHeldByRollout(PartitionState partition, InputRecord record);

    /** Blocks the partition at a record that must not be given up. */
    void block(PartitionState partition, RecordFailure failure, ProblemCode cause);
  }

  /** Creates the policy. A non-blocking stage calls no service, so its outage tolerance is zero. */
  public FailurePolicy(
      WorkerSettings.Stage stage,
      boolean isNonBlocking,
      LoopContext context,
      AssignedPartitions partitions,
      PoisonRecords poisonRecords,
      FailureLog log) {
    this.onPoison = stage.onPoison();
    this.tolerance = isNonBlocking ? Duration.ZERO : onPoison.retry().outageTolerance();
    this.context = context;
    this.partitions = partitions;
    this.poisonRecords = poisonRecords;
    this.slowRetries = new SlowRetries(partitions);
    this.log = log;
    this.evidence =
        new OutageEvidence(partitions, tolerance, !stage.outputs().isEmpty(), context.nanos());
  }

  /**
   * Records the start of a call. Required for every call, because its result may prove that there
   * is no outage.
   */
  public void callStarted(Call call) {
    evidence.callStarted(call);
  }

  /** Reports a call as soon as it is interrupted, because it may never return. */
  public void callCancelled(Call call, Duration deadline) {
    log.logCancellation(call, deadline);
  }

  /** Records a completed call in the partition's failure history, and returns the next action. */
  public Next callEnded(PartitionState partition, Call call, CallOutcome outcome) {
    evidence.callEnded(partition, call, outcome);
    if (isOutage(outcome)) {
      partition.failures().forgive();
      return Next.AWAIT_SERVICE;
    }
    if (call.isProbe()) {
      partition.waits.serviceIsBack();
    }
    if (outcome.failedRecords() != 1 || outcome.failure() instanceof StateLimitException) {
      return Next.KEEP_OUTCOME;
    }
    var record = call.records.get(outcome.finishedRecords());
    return count(partition, call, record, outcome.failure()) ? Next.KEEP_OUTCOME : Next.RETRY;
  }

  /**
   * Whether a call failed because of an outage. If the batch had grown beyond the configured size,
   * it may merely have been too large for the service. In that case, the failure counts as an
   * outage only if the processor's readiness check, {@code prepare}, fails too.
   */
  public boolean isOutage(CallOutcome outcome) {
    return outcome.failure() != null
        && FailureCause.of(outcome.failure()) == FailureCause.OUTAGE
        && (outcome.failedRecords() <= partitions.settings.batchSize()
            || !outcome.processorReady());
  }

  /**
   * Delays the partition's next call after {@code call} failed because of an outage. Returns false,
   * and adds no delay, if the call was already running when the partition began to wait for the
   * service.
   */
  public boolean postpone(PartitionState partition, Call call, CallOutcome outcome) {
    if (!partition.waits.waitForService(call, outcome.failedRecords())) {
      return false;
    }
    var history = partition.failures();
    history.pauseUntil(context.nanos() + delayAfter(history.countOutage()));
    return true;
  }

  /**
   * Handles the call's only record without passing it to the stage, if the record is already known
   * to fail. Returns whether the record was known to fail.
   */
  public boolean decideWithoutCall(PartitionState partition, Call call) {
    var failure = partition.calls.withdrawIfHopeless(call).orElse(null);
    if (failure == null) {
      return false;
    }
    if (partition.hasCrashedInEachAttempt()) {
      poisonRecords.block(
          partition,
          failure.withReason(FailureReport.crashes(failure)),
          ProblemCode.WORKER_CRASHES);
    } else {
      poisonRecords.giveUp(partition, partition.firstBatch(call, 1, context.nanos()), failure);
    }
    return true;
  }

  /**
   * Counts the failure of a single record. With {@code parallelRecords}, a record is retried even
   * before it is first in its partition, so that the retry delays of several records do not add up.
   *
   * @return true if the outcome is final and ready for {@link #decide}, false to retry the record
   */
  private boolean count(PartitionState partition, Call call, InputRecord record, Throwable thrown) {
    var cause = FailureCause.of(thrown, onPoison.rejectDataErrors());
    if (cause == FailureCause.RECORD) {
      return true;
    }
    long now = context.nanos();
    var failing = partition.failures().failed(record, call.startedAt(), now);
    switch (cause) {
      case UNDECIDED, CRASH -> failing.failedUndecided(cause == FailureCause.CRASH);
      case STAGE -> failing.failedUndecided(false);
      case TIMEOUT -> failing.timedOut(onPoison.maxAttempts());
      default -> {
        boolean isProven =
            cause == FailureCause.CONFLICT
                || evidence.isAtFault(partition, call, record, FailureCause.signature(thrown), now);
        failing.failed(isProven, onPoison.maxAttempts());
      }
    }
    // Delay this record's next attempt. Without parallelRecords, a conflict delays the whole
    // partition instead, in conflictHasAttemptsLeft.
    if (cause != FailureCause.CONFLICT || partitions.settings.hasKeyLanes()) {
      failing.delayUntil(now + delayAfter(failing.failures()));
    }
    boolean isSettled = failing.isAtFault() && failing.attempts() >= onPoison.maxAttempts();
    if (failing.failures() == 1 && !isSettled && cause != FailureCause.STAGE) {
      var retryDetail =
          cause == FailureCause.TIMEOUT ? FailureReport.timeoutRetryReason(thrown) : "";
      log.log(failureOf(record, thrown, 1), "will be retried" + retryDetail);
    }
    return isSettled;
  }

  /**
   * Decides what happens to a failed batch at the head of a partition's queue. The records stay
   * queued for a retry, unless the batch is a single record that is given up. For a single record,
   * {@link #callEnded} must already have counted the failure.
   *
   * @param nanos how long the call took
   */
  public void decide(PartitionState partition, InFlightBatch batch, Throwable thrown, long nanos) {
    var cause = FailureCause.of(thrown, onPoison.rejectDataErrors());
    if (cause == FailureCause.STAGE) {
      stageFailed(partition, batch.firstRecord(), thrown);
    } else if (cause == FailureCause.CONFLICT && conflictHasAttemptsLeft(partition, batch)) {
      return;
    } else if (batch.batch().size() == 1) {
      boolean wasBlocked = partition.waits.isBlocked();
      decideOnRecord(partition, batch, thrown, cause);
      if (wasBlocked && partition.waits.isBlocked()) {
        slowRetries.retryFailed(partition, context.nanos());
      }
    } else if (cause == FailureCause.CRASH) {
      partition.calls.passSinglyUpTo(batch.lastOffset());
    } else {
      boolean mayBeTooSlow = cause == FailureCause.TIMEOUT || cause == FailureCause.UNDECIDED;
      partition.calls.narrow(batch, mayBeTooSlow ? nanos : 0, context.nanos());
    }
  }

  /**
   * Counts a {@code RecordConflictException}. If attempts remain, delays the partition's next call
   * and returns true. The records at the head of the queue, up to a full batch, share one attempt
   * counter, because each delay holds back all of them.
   */
  private boolean conflictHasAttemptsLeft(PartitionState partition, InFlightBatch batch) {
    if (partitions.settings.hasKeyLanes()) {
      return false;
    }
    int sharing = Math.max(batch.batch().size(), partitions.settings.batchSize());
    var last = partition.load().queuedRecord(Math.min(sharing, partition.load().queued()) - 1);
    int conflicts = partition.failures().countConflict(batch.firstRecord().offset(), last.offset());
    if (conflicts >= onPoison.maxAttempts()) {
      return false;
    }
    partition.failures().pauseUntil(context.nanos() + delayAfter(conflicts));
    return true;
  }

  private void decideOnRecord(
      PartitionState partition, InFlightBatch batch, Throwable thrown, FailureCause cause) {
    var record = batch.firstRecord();
    var failing = partition.failures().of(record).orElse(null);
    var failure = failureOf(record, thrown, failing == null ? 1 : Math.max(1, failing.failures()));
    if (cause == FailureCause.RECORD) {
      poisonRecords.giveUp(partition, batch, failure);
      return;
    }
    partition.calls.narrow(batch, 0, context.nanos());
    if (failing == null) {
      // An outage has ended since the failure, so the record's attempts were reset.
      return;
    }
    if (cause == FailureCause.UNDECIDED || cause == FailureCause.CRASH) {
      if (isWorthReporting(failing)) {
        waitAt(partition, ProblemCode.UNDECIDED, failure);
      }
    } else if (cause == FailureCause.TIMEOUT) {
      decideOnTimeout(partition, failing, failure);
    } else if (cause == FailureCause.CONFLICT && !partitions.settings.hasKeyLanes()) {
      // The batch has no attempts left. Its records share one counter, so this record may have
      // failed only once. Give it a second attempt, unless maxAttempts is 1.
      if (failing.attempts() >= Math.min(2, onPoison.maxAttempts())) {
        poisonRecords.giveUp(partition, batch, failure);
      }
    } else {
      decideOnAttempts(partition, batch, failing, failure);
    }
  }

  /**
   * Reports a record whose failure points to a service. A stage that would block at any failing
   * record does not wait for the tolerance. A canary trial judges the record like any other.
   */
  private void decideOnTimeout(
      PartitionState partition, FailingRecord failing, RecordFailure failure) {
    if (!failing.isBeyondAttempts()) {
      return;
    }
    if (poisonRecords.isHeldByRollout(partition, failure.record())) {
      poisonRecords.block(partition, failure, ProblemCode.BAD_RECORD);
    } else if (failing.hasFailedFor(tolerance, context.nanos())
        || !partitions.settings.givesUpRecords()) {
      waitAt(partition, ProblemCode.UNDECIDED, failure);
    } else {
      report(failure);
    }
  }

  private void decideOnAttempts(
      PartitionState partition, InFlightBatch batch, FailingRecord failing, RecordFailure failure) {
    boolean isToleranceOver = failing.useTolerance(tolerance, context.nanos());
    if (failing.attempts() < onPoison.maxAttempts()) {
      return;
    }
    // Before a record is dead-lettered or skipped, an outage must be ruled out or the outage
    // tolerance must be over. Blocking the partition loses no data, so it requires neither.
    boolean needsProof = poisonRecords.canGiveUp(partition, failure.record()) || batch.isReplay();
    if (failing.isAtFault() || !needsProof || tolerance.isZero()) {
      poisonRecords.giveUp(partition, batch, failure);
    } else if (!isToleranceOver) {
      report(failure);
    } else if (partition.series.hasUnproven() && !batch.isReplay()) {
      var reason = FailureReport.possibleOutage(failure, onPoison.rejectDataErrors());
      poisonRecords.block(partition, failure.withReason(reason), ProblemCode.POSSIBLE_OUTAGE);
    } else {
      poisonRecords.giveUp(partition, batch, failure.asUnproven());
    }
  }

  private boolean isWorthReporting(FailingRecord failing) {
    return failing.crashes() > 0
        ? failing.crashes() >= CRASHES_TO_REPORT
        : failing.failures() >= onPoison.maxAttempts()
            || failing.hasFailedFor(REPORT_UNDECIDED_AFTER, context.nanos());
  }

  private void stageFailed(PartitionState partition, InputRecord record, Throwable thrown) {
    var reason =
        "the stage cannot load its code: "
            + thrown
            + "; check that its class path has all dependencies";
    waitAt(partition, ProblemCode.STAGE_FAULT, new RecordFailure(record, reason, thrown, 1));
  }

  private void waitAt(PartitionState partition, ProblemCode cause, RecordFailure failure) {
    partition.waits.block(
        PartitionWait.of(cause, failure.record().offset(), failure.reason(), context.now()),
        context.nanos());
    log.log(failure, "is held, with its partition paused, until the cause is fixed");
  }

  private long delayAfter(int failures) {
    return new Backoff(onPoison.retry().delay(), onPoison.retry().maxDelay())
        .after(failures)
        .toNanos();
  }

  private static RecordFailure failureOf(InputRecord record, Throwable thrown, int attempts) {
    return record instanceof UnreadableRecords unreadable
        ? new RecordFailure(record, unreadable.reason(), null, 1)
        : new RecordFailure(record, FailureCause.describe(thrown), thrown, attempts);
  }

  private void report(RecordFailure failure) {
    problem =
        new WorkerProblem(
            WorkerProblem.Kind.NO_RECORD_SUCCEEDS,
            FailureCause.faultOfStage(failure.thrown()).orElse(null),
            FailureReport.of(failure, tolerance, onPoison.rejectDataErrors()),
            problem == null ? context.now() : problem.since());
    reportedAt = context.nanos();
    successAtReport = evidence.latestSuccess();
  }

  /**
   * Expires old evidence, and returns the problem to report while records are retried beyond their
   * attempts.
   */
  public Optional<WorkerProblem> problem() {
    long now = context.nanos();
    evidence.expire(now);
    if (problem == null) {
      return Optional.empty();
    }
    var failing =
        partitions.all().stream()
            .filter(partition -> !partition.waits.isBlocked())
            .flatMap(
                partition -> partition.failures().of(partition.load().queuedRecord(0)).stream())
            .filter(first -> first.attempts() > 0 || first.timesOut())
            .toList();
    boolean isDisproved =
        evidence.latestSuccess() != successAtReport
            && failing.stream().noneMatch(FailingRecord::timesOut);
    if (isDisproved || (failing.isEmpty() && now - reportedAt > PROBLEM_RETENTION.toNanos())) {
      problem = null;
    }
    return Optional.ofNullable(problem);
  }
}
