package io.hamstring.worker.rollout;

import io.hamstring.contract.report.FailedRecord;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.TimeReport;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Determines from a worker's reports whether its version passes the canary trial. A version passes
 * if it commits an output or a delivery, and then runs for the trial duration without failures. A
 * stage that only drops records has no output, so it must have traffic for at least {@link
 * #REQUIRED_TRAFFIC_TIME}. Times are measured from the start of the {@link VersionTrial}.
 */
final class VersionProof {

  private static final Duration REQUIRED_TRAFFIC_TIME = Duration.ofSeconds(30);

  /** At most this much of the gap between two commits counts as time with traffic. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(7);

  private static final TimeReport.Timers NO_TIMERS = new TimeReport.Timers(0, 0, 0, null);

  private static final Duration MAX_FAILURE_TIME = Duration.ofSeconds(5);

  /** How long records may wait for a commit, unless slow batches are normal. */
  static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(30);

  /**
   * Tracks how long a partition's records or overdue timers have been waiting for a commit.
   *
   * @param committed the partition's committed offset when the wait began
   * @param fired the partition's fired timers when the wait began
   * @param since when the wait began
   * @param time how long the records have waited, excluding recoveries and restores
   */
  private record Wait(long committed, long fired, Duration since, Duration time) {}

  /**
   * A failed attempt.
   *
   * @param record empty if the cause is not a record, as in an outage
   * @param isRejection whether the stage has explicitly rejected the record
   */
  record Failure(String detail, Optional<FailedRecord> record, boolean isRejection) {

    static Failure blockedIn(PartitionReport partition) {
      var wait = partition.waiting();
      if (KnownBadRecords.isBlockedByTimers(partition)) {
        var detail =
            "is blocked in %s-%d: %s"
                .formatted(partition.topic(), partition.partition(), wait.detail());
        return new Failure(detail, Optional.empty(), false);
      }
      var record = FailedRecord.nextIn(partition);
      return new Failure(
          record.describeError(wait.detail()),
          Optional.of(record),
          wait.code() == ProblemCode.EXPLICIT_REJECTION);
    }

    static Failure timeout(Duration limit, Optional<FailedRecord> stuck) {
      return new Failure(FailedRecord.describeTimeout(limit, stuck), stuck, false);
    }
  }

  private final Duration batchTimeout;
  private final Map<Partition, Wait> waits = new HashMap<>();

  /** The timers of each partition that has some, as of the latest report. */
  private final Map<Partition, TimeReport.Timers> timers = new HashMap<>();

  /** The records that blocked a partition when an attempt failed, except known bad ones. */
  private final Set<String> failedRecords = new HashSet<>();

  private Duration updatedAt = Duration.ZERO;
  private long outputs;
  private long goodRecords;
  private long goodInAttempt;
  private long discarded;
  private Duration trafficTime = Duration.ZERO;
  private boolean hasHadRecords;
  private boolean isWorking;
  private boolean isProven;

  // When the worker last committed records. This field and the following times are null until their
  // event has occurred.
  private Duration committedAt;
  private Duration trafficSince;
  private Duration trafficAt;
  private Duration trialStart;
  private Duration trialEnd;
  private Duration troubleSince;
  private Duration lostWaitSince;

  VersionProof(Duration batchTimeout) {
    this.batchTimeout = batchTimeout;
  }

  boolean isProven() {
    return isProven;
  }

  /** Whether the worker had records, or committed some, at the last update. */
  boolean isWorking() {
    return isWorking;
  }

  boolean hasCommittedSince(Duration time) {
    return committedAt != null && committedAt.compareTo(time) >= 0;
  }

  /**
   * Resets the trial for its next attempt after a failure. The failed attempt's successful and
   * failed records still count towards the tolerated failure rate, except for known bad records.
   */
  void startAgain(WorkerReport report, KnownBadRecords knownBad) {
    report.partitions().stream()
        .filter(Predicate.not(knownBad::containsNextOf))
        .forEach(partition -> RolloutState.recordId(partition).ifPresent(failedRecords::add));
    goodInAttempt = 0;
    waits.clear();
    hasHadRecords = false;
    troubleSince = null;
    restartTrial();
  }

  /**
   * Ignores the records committed so far. Called after a failure, so that late commits of the
   * failed attempt do not start the trial period of the next attempt.
   */
  void ignoreCommits(WorkerReport.Counters counters) {
    outputs = counters.recordsOut();
    goodRecords = counters.recordsIn() - counters.deadLettered() - counters.skipped();
  }

  private void restartTrial() {
    trafficSince = null;
    trialStart = null;
    trialEnd = null;
    trafficTime = Duration.ZERO;
  }

  /**
   * Evaluates a report, and returns the failure if the version has failed while processing records.
   */
  Optional<Failure> update(
      WorkerReport report, TrialCriteria criteria, KnownBadRecords knownBad, Duration now) {
    var elapsed = now.minus(updatedAt);
    updatedAt = now;
    noteTimers(report.extensions().time());
    var busy =
        report.partitions().stream()
            .filter(partition -> hasRecords(partition) && !Pacing.isPaced(report, partition))
            .filter(Predicate.not(knownBad::containsNextOf))
            .toList();
    hasHadRecords |= !busy.isEmpty();
    var hasCommitted = countCommits(report.counters(), now);
    isWorking = hasCommitted || !busy.isEmpty();

    var tolerated = toleratedFailures(busy, criteria);
    if (hasCommitted || !tolerated.isEmpty()) {
      countTraffic(now);
    }
    var judged = busy.stream().filter(partition -> !tolerated.contains(partition)).toList();
    countTime(report, judged, elapsed, now);

    var trouble = troubleIn(report, judged);
    if (trouble.isPresent()) {
      restartTrial();
      troubleSince = troubleSince == null ? now : troubleSince;
      return trouble.filter(_ -> now.minus(troubleSince).compareTo(MAX_FAILURE_TIME) >= 0);
    }
    troubleSince = null;
    if (isDiscardingKnownBad(report, knownBad) && !criteria.runsProvenCode()) {
      // Restart the trial period. Records in a known-bad range are discarded without failing the
      // trial, so this time does not show that the version works.
      trialStart = trialStart == null ? null : now;
      trialEnd = null;
      trafficTime = Duration.ZERO;
    }
    advanceTrial(criteria, !tolerated.isEmpty(), now);
    // Do not pass while a record that was already waiting at the end of the trial period is
    // uncommitted, because that record may still fail.
    isProven =
        trialEnd != null
            && report.recovery() == null
            && lostWaitSince == null
            && waits.values().stream().allMatch(wait -> wait.since().compareTo(trialEnd) >= 0);
    var limit =
        Collections.max(
            List.of(commitTimeout(report, criteria.batchTime()), criteria.minCommitTimeout()));
    return longestWait().compareTo(limit) < 0
        ? Optional.empty()
        : Optional.of(Failure.timeout(limit, stuckRecord(judged)));
  }

  private void noteTimers(TimeReport time) {
    timers.clear();
    Stream.ofNullable(time)
        .flatMap(report -> report.partitions().stream())
        .filter(one -> one.timers() != null)
        .forEach(one -> timers.put(new Partition(one.topic(), one.partition()), one.timers()));
  }

  private TimeReport.Timers timersOf(PartitionReport partition) {
    return timers.getOrDefault(partitionOf(partition), NO_TIMERS);
  }

  /**
   * Updates how long each partition has waited for a commit. Time during which a lookup table
   * blocks the worker counts neither towards the commit timeout nor towards the trial period.
   */
  private void countTime(
      WorkerReport report, List<PartitionReport> judged, Duration elapsed, Duration now) {
    boolean waitsForTable =
        report.diagnostics().problem(WorkerProblem.Kind.LOOKUP_TABLE).isPresent();
    if (report.recovery() == null && !isRestoring(report)) {
      checkLostRecords(report, now);
      countWaits(judged, waitsForTable ? Duration.ZERO : elapsed, now);
    }
    // Pause the trial period only if commits have stopped. A stage that keeps committing is merely
    // slowed down by its table.
    if (waitsForTable && trialStart != null && !hasCommittedSince(now.minus(MAX_FAILURE_TIME))) {
      trialStart = trialStart.plus(elapsed);
    }
  }

  private void advanceTrial(TrialCriteria criteria, boolean hasToleratedFailures, Duration now) {
    var isOutputShown = outputs > 0 || criteria.runsProvenCode();
    if (trialStart == null && trafficTime.compareTo(REQUIRED_TRAFFIC_TIME) >= 0) {
      trialStart = trafficSince;
    } else if (trialStart == null && hasToleratedFailures && isOutputShown) {
      // Normally, the next output starts the trial period. Start it now instead, because partitions
      // that are blocked on tolerated failures produce no further output.
      trialStart = now;
    }
    if (trialEnd == null
        && trialStart != null
        && now.minus(trialStart).compareTo(criteria.duration()) >= 0) {
      trialEnd = now;
    }
  }

  private boolean isDiscardingKnownBad(WorkerReport report, KnownBadRecords knownBad) {
    long before = discarded;
    discarded = report.counters().deadLettered() + report.counters().skipped();
    return report.partitions().stream()
        .filter(knownBad::isInRange)
        .anyMatch(partition -> discarded > before || hasRecords(partition));
  }

  /**
   * The record on which the stage code has been hanging the longest. Empty if the worker is waiting
   * for Kafka instead.
   */
  private Optional<FailedRecord> stuckRecord(List<PartitionReport> judged) {
    var longest = longestWait();
    return judged.stream()
        .filter(partition -> partition.inWork() > 0 && partition.waiting() == null)
        .filter(partition -> waitIn(partition).map(Wait::time).equals(Optional.of(longest)))
        .map(FailedRecord::nextIn)
        .findFirst();
  }

  /**
   * Whether any partition is waiting for its state to be restored. During a restore, no partition's
   * wait counts against the version. A slow restore would delay any version, and it also delays the
   * restores of the other partitions.
   */
  private static boolean isRestoring(WorkerReport report) {
    return report.partitions().stream()
        .anyMatch(
            partition ->
                partition.waiting() != null
                    && partition.waiting().cause() == ProblemCode.STATE_RESTORE);
  }

  /**
   * Whether the partition has records or overdue timers for the version to process. A state
   * mismatch and input that goes back in time do not count, because they require a user's decision
   * whichever version runs.
   */
  private boolean hasRecords(PartitionReport partition) {
    var cause = partition.waiting() == null ? null : partition.waiting().cause();
    return cause != ProblemCode.STATE_MISMATCH
        && cause != ProblemCode.TIME_WENT_BACK
        && (partition.oldestRecordAt() != null
            || timersOf(partition).overdue() > 0
            || partition.waitsFor(WaitReason.POISON_RECORD)
            || cause == ProblemCode.STATE_CHANGELOG);
  }

  /** Returns whether records were committed since the last update. */
  private boolean countCommits(WorkerReport.Counters counters, Duration now) {
    if (counters.recordsOut() > outputs && trialStart == null) {
      trialStart = now;
    }
    outputs = counters.recordsOut();
    long good = counters.recordsIn() - counters.deadLettered() - counters.skipped();
    if (good <= goodRecords) {
      return false;
    }
    goodInAttempt += good - goodRecords;
    goodRecords = good;
    committedAt = now;
    lostWaitSince = null;
    return true;
  }

  private void countTraffic(Duration now) {
    if (trafficSince == null) {
      trafficSince = now;
    } else {
      trafficTime = trafficTime.plus(Collections.min(List.of(now.minus(trafficAt), MAX_PAUSE)));
    }
    trafficAt = now;
  }

  /**
   * Returns the partitions that are blocked on a failed record, or an empty list if the failure
   * rate exceeds the tolerance. The rate is computed over all attempts of the trial. If no other
   * version has working pods, the trial is not restarted, so a tolerable rate in the current
   * attempt alone also suffices.
   */
  private List<PartitionReport> toleratedFailures(
      List<PartitionReport> busy, TrialCriteria criteria) {
    var blocked =
        busy.stream().filter(partition -> RolloutState.recordId(partition).isPresent()).toList();
    var failed = new HashSet<>(failedRecords);
    blocked.forEach(partition -> failed.add(RolloutState.recordId(partition).orElseThrow()));
    var isTolerated =
        criteria.tolerance().allows(failed.size(), goodRecords)
            || criteria.isAlone() && criteria.tolerance().allows(blocked.size(), goodInAttempt);
    return isTolerated ? blocked : List.of();
  }

  /**
   * The partition's ongoing wait for a commit; empty if there is none, or the partition has
   * committed since the wait began.
   */
  private Optional<Wait> waitIn(PartitionReport partition) {
    return Optional.ofNullable(waits.get(partitionOf(partition)))
        .filter(
            wait ->
                wait.committed() == partition.committed()
                    && wait.fired() == timersOf(partition).fired());
  }

  private static Partition partitionOf(PartitionReport report) {
    return new Partition(report.topic(), report.partition());
  }

  /**
   * Restarts the trial period if a rebalance or a recovery took away records on which the version
   * may have been hanging. That is assumed once they have waited for {@link #MAX_FAILURE_TIME},
   * unless the worker commits other records between their loss and that time.
   */
  private void checkLostRecords(WorkerReport report, Duration now) {
    var lost = new HashMap<>(waits);
    // A partition without a committed offset was just assigned again, and has committed nothing.
    report.partitions().stream()
        .filter(one -> hasRecords(one) || one.committed() >= 0 && waitIn(one).isEmpty())
        .forEach(partition -> lost.remove(partitionOf(partition)));
    var since =
        Stream.concat(Stream.ofNullable(lostWaitSince), lost.values().stream().map(Wait::since))
            .min(Duration::compareTo);
    var isLong = since.filter(time -> now.minus(time).compareTo(MAX_FAILURE_TIME) >= 0).isPresent();
    if (isLong) {
      restartTrial();
    }
    lostWaitSince = isLong || hasCommittedSince(now) ? null : since.orElse(null);
  }

  private void countWaits(List<PartitionReport> busy, Duration elapsed, Duration now) {
    var current = new HashMap<Partition, Wait>();
    for (var partition : busy) {
      current.put(
          partitionOf(partition),
          waitIn(partition)
              .map(
                  wait ->
                      new Wait(
                          wait.committed(), wait.fired(), wait.since(), wait.time().plus(elapsed)))
              .orElseGet(
                  () ->
                      new Wait(
                          partition.committed(), timersOf(partition).fired(), now, Duration.ZERO)));
    }
    waits.clear();
    waits.putAll(current);
  }

  private Duration longestWait() {
    return waits.values().stream().map(Wait::time).max(Duration::compareTo).orElse(Duration.ZERO);
  }

  /**
   * How long records may wait for a commit before the trial fails. The limit grows with the number
   * of waiting partitions, because they are processed in turn and each may wait for one batch of
   * every other.
   */
  private Duration commitTimeout(WorkerReport report, Duration provenBatch) {
    var ownBatch = report.latencies() == null ? Duration.ZERO : report.latencies().batchP99();
    var slowest = Collections.max(List.of(provenBatch, ownBatch.multipliedBy(waits.size())));
    return Collections.max(List.of(COMMIT_TIMEOUT, slowest.multipliedBy(2))).plus(batchTimeout);
  }

  private Optional<Failure> troubleIn(WorkerReport report, List<PartitionReport> judged) {
    var blocked =
        judged.stream()
            .filter(partition -> partition.waitsFor(WaitReason.POISON_RECORD))
            .map(Failure::blockedIn);
    var recovering =
        Stream.ofNullable(report.recovery())
            .filter(
                recovery -> hasHadRecords && recovery.general().has(ProblemCode.Trait.FAILS_TRIAL))
            .map(recovery -> new Failure(describe(recovery), Optional.empty(), false));
    return Stream.concat(blocked, recovering).findFirst();
  }

  static String describe(WorkerReport.RecoveryInProgress recovery) {
    return "fails with "
        + recovery.cause()
        + (recovery.detail() == null ? "" : ": " + recovery.detail());
  }
}
