package io.hamstring.worker.rollout;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.FailedRecord;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.WaitCause;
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
 * Finds out from a worker's reports whether its version works. Proof is a committed output or
 * delivery, and then a period without failures. A stage that only drops records needs a longer
 * period with traffic. Times count from the start of the worker.
 */
final class VersionProof {

  private static final Duration REQUIRED_TRAFFIC_TIME = Duration.ofSeconds(30);

  /** At most this much of the gap between two commits counts as time with traffic. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(7);

  private static final Duration MAX_FAILURE_TIME = Duration.ofSeconds(5);

  /** How long records may wait for a commit, unless slow batches are normal. */
  static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(30);

  /**
   * Failures that are more likely caused by the worker's version than by the cluster, if the worker
   * has had records.
   */
  private static final Set<FailureKind> OWN_FAILURES =
      Set.of(
          FailureKind.NOT_AUTHORIZED,
          FailureKind.MISCONFIGURED,
          FailureKind.TOPIC_MISSING,
          FailureKind.PROCESSOR_UNAVAILABLE);

  /**
   * Records in a partition that are waiting for the next commit after offset {@code committed}.
   *
   * @param time how long they have waited, excluding recoveries and restores
   */
  private record Wait(long committed, Duration since, Duration time) {}

  /** A failed attempt. The record is empty if the cause is not a record, as in an outage. */
  record Failure(String detail, Optional<FailedRecord> record) {

    static Failure blockedIn(PartitionReport partition) {
      var record = FailedRecord.nextIn(partition);
      return new Failure(record.describeError(partition.waiting().detail()), Optional.of(record));
    }

    static Failure timeout(Duration limit, Optional<FailedRecord> stuck) {
      return new Failure(FailedRecord.describeTimeout(limit, stuck), stuck);
    }
  }

  private final Duration batchTimeout;
  private final Map<Partition, Wait> waits = new HashMap<>();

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

  // Each of these times is null until the event has occurred.
  private Duration committedAt;
  private Duration trafficSince;
  private Duration trafficAt;
  private Duration trialStart;
  private Duration trialEnd;
  private Duration troubleSince;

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

  /** Ends a failed attempt. Its good and its failed records still count towards the tolerance. */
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

  /** Excludes commits that complete after a failure, so that they cannot start the next attempt. */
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
    var busy =
        report.partitions().stream()
            .filter(VersionProof::hasRecords)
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
      return trouble.filter(any -> now.minus(troubleSince).compareTo(MAX_FAILURE_TIME) >= 0);
    }
    troubleSince = null;
    if (isDiscardingKnownBad(report, knownBad) && !criteria.runsProvenCode()) {
      // Failures inside a known-bad range are invisible to the trial, so this time proves nothing.
      trialStart = trialStart == null ? null : now;
      trialEnd = null;
      trafficTime = Duration.ZERO;
    }
    advanceTrial(criteria, !tolerated.isEmpty(), now);
    // A record that has waited since before the end of the trial may still fail.
    isProven =
        trialEnd != null
            && report.recovery() == null
            && waits.values().stream().allMatch(wait -> wait.since().compareTo(trialEnd) >= 0);
    var limit =
        Collections.max(
            List.of(commitTimeout(report, criteria.batchTime()), criteria.minCommitTimeout()));
    return longestWait().compareTo(limit) < 0
        ? Optional.empty()
        : Optional.of(Failure.timeout(limit, stuckRecord(judged)));
  }

  /** Time during which the worker waits for a lookup table counts neither for nor against it. */
  private void countTime(
      WorkerReport report, List<PartitionReport> judged, Duration elapsed, Duration now) {
    boolean waitsForTable =
        report.diagnostics().problem(WorkerProblem.Kind.LOOKUP_TABLE).isPresent();
    if (report.recovery() == null && !isRestoring(report)) {
      if (hasLostLongWait(report, now)) {
        restartTrial();
      }
      countWaits(judged, waitsForTable ? Duration.ZERO : elapsed, now);
    }
    // A stage that keeps committing is only slowed down by its table, so its trial continues.
    if (waitsForTable && trialStart != null && !hasCommittedSince(now.minus(MAX_FAILURE_TIME))) {
      trialStart = trialStart.plus(elapsed);
    }
  }

  private void advanceTrial(TrialCriteria criteria, boolean hasToleratedFailures, Duration now) {
    var isOutputShown = outputs > 0 || criteria.runsProvenCode();
    if (trialStart == null && trafficTime.compareTo(REQUIRED_TRAFFIC_TIME) >= 0) {
      trialStart = trafficSince;
    } else if (trialStart == null && hasToleratedFailures && isOutputShown) {
      // Blocked partitions produce no further output that could start the trial.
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

  /** The record whose call has not returned. Empty if the worker is waiting for Kafka instead. */
  private Optional<FailedRecord> stuckRecord(List<PartitionReport> judged) {
    var longest = longestWait();
    return judged.stream()
        .filter(partition -> partition.inWork() > 0 && partition.waiting() == null)
        .filter(partition -> waitIn(partition).map(Wait::time).equals(Optional.of(longest)))
        .map(FailedRecord::nextIn)
        .findFirst();
  }

  /**
   * Whether a slow state restore is in progress. It would delay any version, and also delays the
   * restores of the other partitions.
   */
  private static boolean isRestoring(WorkerReport report) {
    return report.partitions().stream()
        .anyMatch(
            partition ->
                partition.waiting() != null
                    && partition.waiting().cause() == WaitCause.STATE_RESTORE);
  }

  /**
   * Whether the partition has records for the version to process. A state mismatch does not count,
   * because it requires a user's decision whichever version runs.
   */
  private static boolean hasRecords(PartitionReport partition) {
    var cause = partition.waiting() == null ? null : partition.waiting().cause();
    return cause != WaitCause.STATE_MISMATCH
        && (partition.oldestRecordAt() != null
            || partition.waitsFor(WaitReason.POISON_RECORD)
            || cause == WaitCause.STATE_CHANGELOG);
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
   * All blocked partitions if the failures of all attempts are within the tolerance, otherwise
   * none. A lone version gets no further attempt, so it can also pass on the current one alone.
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

  /** The wait of this partition, unless it has committed since. */
  private Optional<Wait> waitIn(PartitionReport partition) {
    return Optional.ofNullable(waits.get(partitionOf(partition)))
        .filter(wait -> wait.committed() == partition.committed());
  }

  private static Partition partitionOf(PartitionReport report) {
    return new Partition(report.topic(), report.partition());
  }

  /**
   * Whether a rebalance or a recovery took away records on which the version may have been hanging.
   */
  private boolean hasLostLongWait(WorkerReport report, Duration now) {
    var lost = new HashMap<>(waits);
    report.partitions().stream()
        .filter(partition -> hasRecords(partition) || waitIn(partition).isEmpty())
        .forEach(partition -> lost.remove(partitionOf(partition)));
    return lost.values().stream()
        .anyMatch(wait -> now.minus(wait.since()).compareTo(MAX_FAILURE_TIME) >= 0);
  }

  private void countWaits(List<PartitionReport> busy, Duration elapsed, Duration now) {
    var current = new HashMap<Partition, Wait>();
    for (var partition : busy) {
      current.put(
          partitionOf(partition),
          waitIn(partition)
              .map(wait -> new Wait(wait.committed(), wait.since(), wait.time().plus(elapsed)))
              .orElseGet(() -> new Wait(partition.committed(), now, Duration.ZERO)));
    }
    waits.clear();
    waits.putAll(current);
  }

  private Duration longestWait() {
    return waits.values().stream().map(Wait::time).max(Duration::compareTo).orElse(Duration.ZERO);
  }

  /**
   * How long records can wait for a commit. Partitions are processed in turn, so each may wait for
   * one batch of every other.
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
            .filter(recovery -> hasHadRecords && OWN_FAILURES.contains(recovery.cause()))
            .map(recovery -> new Failure(describe(recovery), Optional.empty()));
    return Stream.concat(blocked, recovering).findFirst();
  }

  static String describe(WorkerReport.RecoveryInProgress recovery) {
    return "fails with "
        + recovery.cause()
        + (recovery.detail() == null ? "" : ": " + recovery.detail());
  }
}
