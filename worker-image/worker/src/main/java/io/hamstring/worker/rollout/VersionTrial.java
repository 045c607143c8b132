package io.hamstring.worker.rollout;

import io.hamstring.contract.Backoff;
import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.FailedRecord;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.TrialPolicy.Flag;
import io.hamstring.contract.report.TrialReport;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.kafka.membership.PartitionHandover.Offsets;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The canary trial of a worker whose version is not proven. The trial runs in the worker, so that
 * it also protects the stage while the operator is down. One thread calls {@link #update}; any
 * thread may call the other methods.
 *
 * <p>Kubernetes terminates an old pod once this pod is ready, so the worker becomes ready only when
 * its version {@linkplain VersionProof has passed}. As an exception, a version that has never
 * failed becomes ready untested if there are no records to test it with. After a failure, the
 * worker releases its partitions to the old workers and retries later.
 */
public final class VersionTrial {

  /**
   * How long a recovery may keep the worker out of its group before this is reported as a trial
   * failure. Waiting is harmless, because a worker without partitions delays no records, and its
   * sidecar may still be starting.
   */
  private static final Duration MAX_JOIN_TIME = Duration.ofSeconds(25);

  /** The delay before a retrial. */
  private static final Backoff RETRIAL =
      new Backoff(Duration.ofSeconds(40), Duration.ofSeconds(640));

  /**
   * How long a commit counts as recent traffic. A worker with recent traffic does not take over
   * another member's partition.
   */
  private static final Duration RECENT_TRAFFIC = Duration.ofSeconds(30);

  private static final int REPORTED_HANDOVERS = 16;

  /** Failures that require manual intervention, and are therefore reported immediately. */
  private static final Set<FailureKind> PERMANENT_FAILURES =
      Set.of(FailureKind.NOT_AUTHORIZED, FailureKind.MISCONFIGURED);

  private static final Logger LOG = LoggerFactory.getLogger(VersionTrial.class);

  /** The operations that a trial performs on its worker. */
  public interface Worker {

    void assignRole(WorkerRole role);

    /** The offsets of each partition of the group; empty if they are unknown. */
    Optional<Map<Partition, Offsets>> activity();

    /** Takes a partition from its current owner. */
    void takeOver(Partition partition);
  }

  private final String version;
  private final Worker worker;
  private final VersionProof proof;
  private final TrafficSearch search;
  private final KnownBadRecords knownBad;

  private int failedTrials;
  private Duration backoffUntil = Duration.ZERO;
  private Duration recoveringSince;

  private volatile boolean isPassed;
  private volatile boolean isReadyUntested;
  private volatile WorkerProblem recordFailure;
  private volatile FailedRecord failedRecord;
  private volatile WorkerProblem joinFailure;
  private volatile List<Instant> handovers = List.of();

  /**
   * Starts a trial.
   *
   * @param batchTimeout how long records may wait until their batch is full
   * @param deadLetterTopic null if the stage has none
   */
  public VersionTrial(
      String version, Duration batchTimeout, String deadLetterTopic, Worker worker) {
    this.version = version;
    this.worker = worker;
    this.proof = new VersionProof(batchTimeout);
    this.search = new TrafficSearch(worker::activity);
    this.knownBad = new KnownBadRecords(deadLetterTopic);
  }

  public boolean isPassed() {
    return isPassed;
  }

  /** Whether the operator may make the worker a standby. Otherwise the trial sets its role. */
  public boolean acceptsRoles() {
    return isPassed || isReadyUntested && recordFailure == null;
  }

  /** Whether the worker may dead-letter or skip the record at this offset. */
  public boolean mayGiveUpRecord(Partition partition, long offset) {
    return isPassed || knownBad.contains(partition, offset);
  }

  /** The report of the worker's loop, with the state of the trial. */
  public WorkerReport addTo(WorkerReport report) {
    var passed = isPassed;
    var atRecords = Optional.ofNullable(recordFailure).filter(_ -> !passed);
    var failure = atRecords.or(() -> Optional.ofNullable(joinFailure).filter(_ -> !passed));
    var trial = new TrialReport(passed, atRecords.isPresent(), handovers);
    return report
        .with(
            report.ready() && (passed || isReadyUntested && failure.isEmpty()),
            report.diagnostics().withTrial(trial, failure.stream().toList()))
        .with(report.extensions().withFailedRecord(passed ? null : failedRecord));
  }

  /** Advances the trial. {@code now} is the monotonic time since the trial began. */
  public void update(WorkerReport report, RolloutState rollout, Duration now) {
    var criteria = TrialCriteria.of(version, rollout, Optional.ofNullable(failedRecord));
    // Do not use RolloutState.accepts(), which is also true if the accepted version is empty.
    // Unreadable rollout files yield an empty version, and must not make the trial pass.
    if (rollout.accepted().equals(version)) {
      pass();
    } else if (now.compareTo(backoffUntil) < 0 && !criteria.isAlone()) {
      proof.ignoreCommits(report.counters());
      // Assign the role on every update, because it would otherwise expire.
      worker.assignRole(WorkerRole.STANDBY);
    } else {
      backoffUntil = Duration.ZERO;
      if (report.role() != WorkerRole.ACTIVE && !acceptsRoles()) {
        worker.assignRole(WorkerRole.ACTIVE);
      }
      attempt(report, rollout, criteria, now);
    }
  }

  private void attempt(
      WorkerReport report, RolloutState rollout, TrialCriteria criteria, Duration now) {
    var isAlone = criteria.isAlone();
    knownBad.update(report, rollout.baseline(), criteria.runsProvenCode());
    var failure = proof.update(report, criteria, knownBad, now);
    checkJoin(report, now);
    if (proof.isProven()) {
      pass();
    } else if (failure.isPresent()) {
      failedRecord = failure.get().record().orElse(failedRecord);
      var code = failure.get().isRejection() ? ProblemCode.EXPLICIT_REJECTION : null;
      recordFailure = problem(code, failure.get().detail(), recordFailure, report);
      if (!isAlone) {
        proof.startAgain(report, knownBad);
        withdraw(failure.get().detail(), now);
      }
    } else {
      var hasFailed = recordFailure != null || rollout.policy().is(Flag.FAILED, version);
      var isJoined = report.ready() && report.role() == WorkerRole.ACTIVE;
      if (isJoined && !isAlone && !proof.isWorking() && (hasFailed || !isReadyUntested)) {
        findTraffic(report, criteria.provenCommitTimeout(), now);
      } else {
        search.interrupt();
      }
      isReadyUntested = !hasFailed && (isReadyUntested || isAlone || search.hasGivenUp());
    }
  }

  /**
   * Reports a recovery that keeps the worker out of its group. Unlike a record failure, this
   * failure clears as soon as the recovery ends.
   */
  private void checkJoin(WorkerReport report, Duration now) {
    var recovery = report.recovery();
    if (recovery == null) {
      recoveringSince = null;
      joinFailure = null;
      return;
    }
    recoveringSince = recoveringSince == null ? now : recoveringSince;
    if (PERMANENT_FAILURES.contains(recovery.cause())
        || now.minus(recoveringSince).compareTo(MAX_JOIN_TIME) >= 0) {
      joinFailure = problem(null, VersionProof.describe(recovery), joinFailure, report);
    }
  }

  private void findTraffic(WorkerReport report, Duration commitTimeout, Duration now) {
    search
        .update(report, proof.hasCommittedSince(now.minus(RECENT_TRAFFIC)), commitTimeout, now)
        .ifPresent(
            partition -> {
              var times = new ArrayList<>(handovers);
              times.add(report.at());
              int first = Math.max(0, times.size() - REPORTED_HANDOVERS);
              handovers = List.copyOf(times.subList(first, times.size()));
              worker.takeOver(partition);
            });
  }

  private void pass() {
    LOG.info("this version passed its canary trial and is now Proven");
    if (!acceptsRoles()) {
      worker.assignRole(WorkerRole.ACTIVE);
    }
    isPassed = true;
  }

  private void withdraw(String reason, Duration now) {
    var backoff = RETRIAL.after(++failedTrials);
    LOG.warn(
        "the canary trial failed because this worker {}; releasing its partitions to the"
            + " previous version's workers and retrying the trial in {}",
        reason,
        DurationFormat.format(backoff));
    backoffUntil = now.plus(backoff);
    search.startAgain();
    worker.assignRole(WorkerRole.STANDBY);
  }

  private static WorkerProblem problem(
      ProblemCode code, String reason, WorkerProblem earlier, WorkerReport report) {
    var since = earlier == null ? report.at() : earlier.since();
    return new WorkerProblem(WorkerProblem.Kind.TRIAL_FAILED, code, reason, since);
  }
}
