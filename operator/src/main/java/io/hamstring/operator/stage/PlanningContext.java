package io.hamstring.operator.stage;

import io.hamstring.operator.stage.RolloutHistory.Failure;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.StagePod;
import io.hamstring.operator.telemetry.StartProblem;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The inputs for planning one stage, and the predicates that the planner evaluates on them.
 *
 * @param replicas the planned number of pods
 * @param hasTurn whether the stage holds one of the operator's limited rollout slots. A rollout
 *     that no spec edit has started usually waits for a slot.
 */
record PlanningContext(
    StageRequest request,
    LiveStage live,
    RolloutHistory history,
    int replicas,
    boolean hasTurn,
    StageLimits limits,
    Instant now) {

  PlanningContext with(RolloutHistory other) {
    return new PlanningContext(request, live, other, replicas, hasTurn, limits, now);
  }

  /**
   * The version that the stage should run. This is the spec's version, or a {@linkplain FailedSpec
   * renewal} that must be rolled out first. If no pod template can be built from the spec, it is
   * the version that was applied last.
   */
  String wanted() {
    if (request.source().hasTemplate()) {
      var failed = history.failedSpec();
      return failed != null && failed.isRenewing() ? failed.renewal() : request.version();
    }
    return history.trial() == null ? history.proven() : history.trial().version();
  }

  /** The version to apply to the Deployment. */
  String target() {
    if (history.state() == VersionState.ROLLED_BACK && history.predecessor() == null) {
      return history.proven();
    }
    var keepsTemplate = history.state() == VersionState.QUEUED || !request.source().hasTemplate();
    return keepsTemplate ? live.version() : wanted();
  }

  WorkerEvidence provenWorkers() {
    return new WorkerEvidence(live, history.proven());
  }

  boolean isWantedProven() {
    return wanted().equals(history.proven());
  }

  boolean isAnotherVersionWanted() {
    return !history.trial().version().equals(wanted());
  }

  /**
   * Whether the rollout of the wanted version may start now. Most rollouts must wait for one of the
   * operator's limited rollout slots. The exceptions include rollouts that a spec edit has started,
   * and rollouts that replace no working pods.
   */
  boolean mayStart() {
    if (live.version().equals(wanted())) {
      return true;
    }
    if (awaitsRenewedWorkers()) {
      return false;
    }
    var mayBeFailing =
        !live.version().equals(history.proven())
            && (live.readyPodsOf(live.version()) == 0
                || new WorkerEvidence(live, live.version()).failure().isPresent());
    return request.source().hasTemplate()
        && (hasTurn
            || isRenewing()
            || request.source() == StageRequest.Source.EDIT
            || replicas == 0
            || live.pods().isEmpty()
            || !keepsWiring()
            || mayBeFailing);
  }

  /** Whether the proven pod template is on trial with new Secret values. */
  boolean isRenewing() {
    return history.failedSpec() != null
        && wanted().equals(history.failedSpec().renewal())
        && !isWantedProven();
  }

  /**
   * Whether the retry of a failed spec must wait, because some workers still run with the old
   * Secret values.
   */
  boolean awaitsRenewedWorkers() {
    return hasSpecFailed()
        && live.version().equals(history.proven())
        && live.podsOf(history.previous()).findAny().isPresent();
  }

  /**
   * Whether the wanted version belongs to a spec that has failed on valid records, under this
   * version or an earlier one.
   */
  boolean hasSpecFailed() {
    return history.isOfFailedSpec(wanted());
  }

  /**
   * Whether the Deployment is known to use the same brokers, consumer group and topics as the spec.
   */
  boolean keepsWiring() {
    return live.deployment()
        .flatMap(LiveStage.Deployment::wiring)
        .filter(wiring -> wiring.differenceFrom(request.wiring()).isEmpty())
        .isPresent();
  }

  Optional<Failure> failure() {
    return history.failureOf(wanted());
  }

  boolean hasFailed() {
    return failure().isPresent();
  }

  /**
   * Whether the stage has, or would soon have, fewer workers of the proven version than it needs.
   */
  boolean lacksProvenWorkers() {
    return replicas == 0 || live.podsOf(history.proven()).count() < replicas || stopsFirst();
  }

  boolean hasFailedOnRecords() {
    return failure().filter(failure -> failure.kind() == Failure.Kind.RECORDS).isPresent();
  }

  boolean isFailureFinal() {
    return history.hasFinalFailureOf(wanted());
  }

  /**
   * Whether the user has reverted to the version that was proven before the current one, and that
   * older version now fails on records. A crash counts only if one of its workers has run. An
   * earlier crash is a start failure.
   */
  boolean isFailedRevert() {
    return wanted().equals(history.previous())
        && hasFailedOnRecords()
        && (history.trial().hasStarted()
            || !history.trial().recordFailures().offsets().isEmpty()
            || new WorkerEvidence(live, wanted()).failure().isPresent());
  }

  boolean isRetryDue() {
    return !isFailureFinal()
        && request.source().hasTemplate()
        && !lacksProvenWorkers()
        && live.readyPodsOf(history.proven()) >= replicas
        && !isReplacingFor(history.proven())
        && hasLasted(history.trial().rolledBackAt(), limits.retry());
  }

  boolean isProvenBroken() {
    return history.trial() != null && hasLasted(history.trial().brokenSince(), limits.broken());
  }

  /** Why a rollback to the proven version is impossible; empty if it is possible. */
  Optional<String> rollbackObstacle() {
    if (live.fallback().isEmpty()) {
      return Optional.of("its pod template or its configuration no longer exists");
    }
    var fallback = live.fallback().get();
    var difference = fallback.wiring().differenceFrom(request.wiring());
    if (difference.isPresent()) {
      return difference;
    }
    if (history.hasOutdatedProof()) {
      return Optional.of("the values of its Secrets have changed");
    }
    if (history.trial().hasWrittenState()) {
      return Optional.of("the new version has committed state, which it may not understand");
    }
    if (isFailedRevert()) {
      return Optional.of("this rollout reverts it");
    }
    if (fallback.missing().isPresent()) {
      return Optional.of("it needs " + fallback.missing().get() + ", which does not exist");
    }
    if (isProvenBroken()) {
      return Optional.of("its workers do not become ready either");
    }
    return Optional.of("reconciliation is paused")
        .filter(_ -> request.source() == StageRequest.Source.PAUSED);
  }

  boolean needsRollback() {
    return (lacksProvenWorkers() || isFailureFinal()) && rollbackObstacle().isEmpty();
  }

  boolean isRollbackUseless() {
    return !isFailureFinal()
        && request.source().hasTemplate()
        && (isProvenBroken() || live.fallback().isEmpty());
  }

  /**
   * Whether a rollback is in progress and pods of the failed version may still be committing. These
   * pods must keep running until pods of the proven version replace them.
   */
  boolean rollsBackBesideWorkers() {
    return history.state() == VersionState.ROLLED_BACK
        && live.podsOtherThan(history.proven()).anyMatch(StagePod::mayCommit);
  }

  /** The problems that keep pods of the proven version from starting. */
  Stream<StartProblem> rollbackProblems() {
    var refusal =
        live.predecessor()
            .map(LiveStage.Predecessor::deployment)
            .or(live::deployment)
            .filter(holder -> holder.version().equals(history.proven()))
            .flatMap(LiveStage.Deployment::refusal);
    return Stream.concat(
        refusal.stream(), live.podsOf(history.proven()).flatMap(pod -> pod.problem().stream()));
  }

  /**
   * Whether this rollout has switched to stopping an old worker before starting a new one. If the
   * {@code stop-first} annotation caused the switch, the annotation must still be set.
   */
  boolean hasMadeRoom() {
    var room = history.room();
    return room != null
        && room.version().equals(wanted())
        && (request.stopsFirst() || !room.isRequested());
  }

  /** Whether Kubernetes has to replace pods to reach this version. */
  boolean isReplacingFor(String version) {
    return live.podsOtherThan(version).findAny().isPresent()
        || live.deployment().filter(LiveStage.Deployment::hasOldPods).isPresent();
  }

  boolean stopsFirst() {
    return request.stopsFirst() || history.room() != null;
  }

  /** The oldest reason why a pod of the Deployment's version does not run. */
  Optional<StartProblem> startProblem() {
    return startProblems().min(Comparator.comparing(StartProblem::since));
  }

  /** A start problem that has exceeded its time limit. */
  Optional<StartProblem> overdueProblem() {
    return startProblems().filter(this::isOverdue).max(Comparator.comparing(StartProblem::kind));
  }

  Stream<StartProblem> startProblems() {
    return Stream.concat(
        live.deployment().flatMap(LiveStage.Deployment::refusal).stream(),
        live.podsOf(live.version()).flatMap(pod -> pod.problem().stream()));
  }

  boolean isOverdue(StartProblem problem) {
    var room = history.room();
    var since =
        room != null && room.since().isAfter(problem.since()) ? room.since() : problem.since();
    return switch (problem.kind()) {
      case SLOW, NO_NODE, NO_ROOM -> hasLasted(since, limits.start());
      case ERROR ->
          hasLasted(since, live.hasReadyPods() ? limits.start() : limits.startWithoutWorkers());
      case TABLE_LOADING -> false;
      case TABLE_INACCESSIBLE -> hasLasted(since, limits.startWithoutWorkers());
      case INVALID, CRASHING -> true;
    };
  }

  boolean hasLasted(Instant since, Duration time) {
    return since != null && !now.isBefore(since.plus(time));
  }
}
