package io.hamstring.operator.stage;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.FailedRecord;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.TrialPolicy;
import io.hamstring.contract.report.TrialReport;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StagePod;
import io.hamstring.operator.telemetry.StartProblem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A pod whose worker runs its trial as the real one does, seen from outside. */
final class SimulatedPod implements DeploymentModel.Pod {

  /** What a version does. It is the start of the version's name. */
  enum Behaviour {
    GOOD,
    /** Like GOOD, but it only drops records, so its proof takes longer. */
    FILTERING,
    THROWING,
    /**
     * Fails on one valid record per minute, the first of which arrives early in its first trial.
     */
    SOMETIMES_THROWING,
    HANGING,
    /** Like HANGING in one partition, while it commits in the others. */
    PARTLY_HANGING,
    CRASHING,
    WITHOUT_IMAGE,
    WITHOUT_NODE;

    static Behaviour of(String version) {
      return valueOf(version.substring(0, version.indexOf('-')));
    }

    boolean works() {
      return this == GOOD || this == FILTERING;
    }
  }

  private static final Duration START_TIME = Duration.ofSeconds(10);
  private static final Duration MIN_READY = Duration.ofSeconds(10);
  private static final int RECORDS_PER_SECOND = 20;
  private static final int QUIET_SECONDS = 10;
  private static final int MAX_JOIN_SECONDS = 25;

  private final String name;
  private final String version;

  /** Whether one in a hundred records fails with any version. */
  private final boolean hasBadRecords;

  private final Instant createdAt;
  private final Instant scheduledAt;

  private Behaviour behaviour;
  private boolean isUnstartable;
  private Instant now;
  private Instant readySince;
  private boolean isRunning;
  private boolean isOnTrial;
  private boolean isProven;
  private boolean hasFailed;
  private boolean isReadyWithoutProof;
  private int secondsWithRecords;
  private int quietSeconds;
  private int secondsWithoutKafka;
  private int attemptSeconds;
  private int withdrawals;
  private long extraDiscards;
  private Instant pausedUntil = Instant.MIN;

  /** The latest record that failed the trial, or null. One offset arrives per second. */
  private FailedRecord failedRecord;

  /** The offset at which the worker is blocked, or null. */
  private Long blockedAt;

  SimulatedPod(
      String name, String version, Instant now, Duration waitForNode, boolean hasBadRecords) {
    this.name = name;
    this.version = version;
    this.hasBadRecords = hasBadRecords;
    this.behaviour = Behaviour.of(version);
    this.createdAt = now;
    this.scheduledAt = now.plus(waitForNode);
    this.now = now;
  }

  @Override
  public String version() {
    return version;
  }

  @Override
  public boolean isAvailable() {
    return readySince != null && !now.isBefore(readySince.plus(MIN_READY));
  }

  boolean works() {
    return behaviour.works();
  }

  boolean isRunning() {
    return isRunning;
  }

  boolean commitsPartly() {
    return isRunning && behaviour == Behaviour.PARTLY_HANGING;
  }

  /**
   * Whether its worker has committed a record. A version that hangs has committed its first one.
   */
  boolean hasCommitted() {
    return behaviour != Behaviour.THROWING && secondsWithRecords > 0;
  }

  boolean hasPartitions() {
    return isRunning
        && (!hasFailed || failedRecord != null && !now.isBefore(pausedUntil))
        && secondsWithoutKafka == 0;
  }

  boolean isReady() {
    return readySince != null;
  }

  /** Whether it would write dead letters for good records. */
  boolean givesUpGoodRecords() {
    return isRunning && !works() && (!isOnTrial || isProven);
  }

  /** Sets what the pod finds if it has not started yet. */
  void prepare(boolean isSecretWrong, boolean lacksObject) {
    if (!isRunning) {
      var own = Behaviour.of(version);
      behaviour = isSecretWrong && own.works() ? Behaviour.THROWING : own;
      isUnstartable = lacksObject;
    }
  }

  /**
   * Lets some seconds pass.
   *
   * @param hasRecords whether its own partitions have traffic
   * @param isQuiet whether it finds no traffic in the whole group
   */
  void run(
      int seconds, RolloutState rollout, boolean hasKafka, boolean hasRecords, boolean isQuiet) {
    now = now.plusSeconds(seconds);
    if (!isRunning && problem().isEmpty() && !now.isBefore(scheduledAt.plus(START_TIME))) {
      isRunning = behaviour != Behaviour.CRASHING;
      isOnTrial = !rollout.accepts(version);
    }
    if (!isRunning) {
      return;
    }
    secondsWithoutKafka = hasKafka ? 0 : secondsWithoutKafka + seconds;
    int worked = hasKafka && hasRecords ? seconds : 0;
    secondsWithRecords += worked;
    quietSeconds = hasKafka && isQuiet ? quietSeconds + seconds : 0;
    attemptSeconds += now.isAfter(pausedUntil) ? worked : 0;
    if (isOnTrial) {
      continueTrial(rollout);
    }
    if (!hasKafka || isHeldByTrial()) {
      readySince = null;
    } else if (readySince == null) {
      readySince = now;
    }
  }

  private void continueTrial(RolloutState rollout) {
    var passes = canPass(rollout);
    if (behaviour == Behaviour.SOMETIMES_THROWING && attemptSeconds >= (passes ? 60 : 5)) {
      failOnRecord();
    }
    isProven |= rollout.accepts(version) || passes && attemptSeconds >= secondsToPass(rollout);
    hasFailed =
        !isProven && (failedRecord != null || !passes && attemptSeconds >= secondsToDecide());
    isReadyWithoutProof =
        !hasFailed
            && !rollout.failed().equals(version)
            && (isReadyWithoutProof
                || rollout.alone().equals(version)
                || quietSeconds >= QUIET_SECONDS);
  }

  /** A sporadic failure escapes a retrial that ends before the next failing record. */
  private boolean canPass(RolloutState rollout) {
    var isTolerant = rollout.baseline().recordsPerFailure() > 0;
    return behaviour == Behaviour.SOMETIMES_THROWING
        ? rollout.failed().equals(version) && !isTolerant
        : works() && (!hasBadRecords || isTolerant);
  }

  /** Fails the current attempt on the next record, and pauses before the next attempt. */
  void failOnRecord() {
    failedRecord = new FailedRecord("in-0", offset());
    attemptSeconds = 0;
    pausedUntil = now.plusSeconds(40L << Math.min(withdrawals++, 4));
  }

  void discardRecord() {
    extraDiscards++;
  }

  void setBlocked(boolean isBlocked) {
    blockedAt = isBlocked ? offset() : null;
  }

  private long offset() {
    return Duration.between(StageObservations.T0, now).toSeconds();
  }

  private long secondsToPass(RolloutState rollout) {
    var isLongRetrial =
        rollout.policy().retrial().equals(version) && rollout.baseline().recordsPerFailure() == 0;
    var duration = isLongRetrial ? TrialPolicy.MAX_DURATION : rollout.policy().duration();
    return Math.max(secondsToDecide(), duration.toSeconds());
  }

  private boolean isHeldByTrial() {
    return isOnTrial && !isProven && !isReadyWithoutProof;
  }

  private int secondsToDecide() {
    return switch (behaviour) {
      case GOOD -> 15;
      case FILTERING, HANGING, PARTLY_HANGING -> 35;
      default -> 5;
    };
  }

  Optional<StartProblem> problem() {
    if (behaviour == Behaviour.WITHOUT_NODE) {
      return Optional.of(new StartProblem(StartProblem.Kind.NO_NODE, "no node matches", createdAt));
    }
    if (now.isBefore(scheduledAt)) {
      return Optional.of(
          new StartProblem(StartProblem.Kind.NO_ROOM, "Insufficient cpu", createdAt));
    }
    if (isUnstartable) {
      return Optional.of(
          new StartProblem(StartProblem.Kind.SLOW, "ContainerCreating", scheduledAt));
    }
    if (behaviour == Behaviour.WITHOUT_IMAGE) {
      return Optional.of(
          new StartProblem(
              StartProblem.Kind.ERROR, "ErrImagePull", "correct the spec", scheduledAt));
    }
    return behaviour == Behaviour.CRASHING && !now.isBefore(scheduledAt.plusSeconds(25))
        ? Optional.of(new StartProblem(StartProblem.Kind.CRASHING, "exit code 1", scheduledAt))
        : Optional.empty();
  }

  /**
   * The time until the pod shows a start problem. The wait for an image begins only when the pod
   * has a node.
   */
  Duration timeBeforeProblem() {
    return problem().map(one -> Duration.between(createdAt, one.since())).orElse(Duration.ZERO);
  }

  StagePod observe(boolean hasState, boolean isReachable) {
    var report =
        Optional.of(this).filter(pod -> isRunning && isReachable).map(pod -> report(hasState));
    return new StagePod(
        name,
        version,
        Optional.ofNullable(readySince),
        problem(),
        Optional.of(
            new StagePod.Poll(
                isReady(),
                report,
                Optional.empty(),
                report.filter(any -> hasFailed).map(any -> failedRecord))));
  }

  private WorkerReport report(boolean hasState) {
    var builder = StageObservations.Report.of(name, 1).recordsIn(hasCommitted() ? 1 : 0);
    if (works()) {
      long records = (long) RECORDS_PER_SECOND * secondsWithRecords;
      builder
          .recordsIn(records)
          .deadLettered(
              extraDiscards + (hasBadRecords && (!isOnTrial || isProven) ? records / 100 : 0));
    }
    if (behaviour != Behaviour.HANGING) {
      builder.lastCommitAt(now.minusSeconds(secondsWithoutKafka));
    }
    if (hasState) {
      builder.state(null, null);
    }
    if (secondsWithoutKafka > 0) {
      builder.recovering(FailureKind.TRANSPORT_LOST, 0);
    } else if (blockedAt != null) {
      builder.waiting(0, WorkerReport.WaitReason.POISON_RECORD, blockedAt);
    } else if (hasPartitions()) {
      builder.committed(0, offset());
    }
    return isOnTrial ? withTrial(builder.report()) : builder.report();
  }

  private WorkerReport withTrial(WorkerReport report) {
    var detail = failedRecord == null ? "fails" : failedRecord.describeError("refund");
    var failure = new WorkerProblem(WorkerProblem.Kind.TRIAL_FAILED, detail, now);
    var isFailing = hasFailed || !isProven && secondsWithoutKafka >= MAX_JOIN_SECONDS;
    var trial = new TrialReport(isProven, hasFailed, List.of());
    return report.with(
        isReady(), report.diagnostics().withTrial(trial, isFailing ? List.of(failure) : List.of()));
  }
}
