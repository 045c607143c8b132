package io.hamstring.operator.stage;

import io.hamstring.operator.stage.RolloutHistory.Failure;
import io.hamstring.operator.stage.RolloutHistory.Room;
import io.hamstring.operator.stage.RolloutHistory.Trial;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.StagePod;
import io.hamstring.operator.telemetry.StartProblem;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Updates a stage's rollout history with the current state of its pods and workers. Idempotent. */
final class HistoryUpdate {

  private HistoryUpdate() {}

  /**
   * The history of a stage for which none is stored. A version that is already running counts as
   * proven.
   */
  static RolloutHistory initial(StageRequest request, LiveStage live) {
    if (live.deployment().isPresent()) {
      return RolloutHistory.proven(runningVersion(live));
    }
    return live.predecessor()
        .map(RolloutHistory::succeeding)
        .orElseGet(() -> RolloutHistory.first(request.version()));
  }

  private static String runningVersion(LiveStage live) {
    return live.pods().stream()
        .filter(pod -> !pod.version().isEmpty())
        .max(
            Comparator.comparing(StagePod::isReady)
                .thenComparing(pod -> !pod.version().equals(live.version())))
        .filter(StagePod::isReady)
        .map(StagePod::version)
        .orElse(live.version());
  }

  static PlanningContext apply(PlanningContext before) {
    var context = before.with(withFailureRateAndOutputs(withProof(before), before.live()));
    context = context.with(context.history().withFailedSpec(FailedSpec.update(context)));
    var trial = context.history().trial();
    // Stop tracking the trial as soon as its version is proven. Another worker of that version may
    // still report a failure, which must not be recorded.
    var isTried =
        trial != null && trial.version().equals(context.wanted()) && !context.isWantedProven();
    if (isTried) {
      context = context.with(withTrial(context));
    }
    context = context.with(withRoom(context));
    if (!isTried) {
      return context;
    }
    context = context.with(withFailure(context));
    return context.with(withRecordFailures(context));
  }

  private static RolloutHistory withRecordFailures(PlanningContext context) {
    var history = context.history();
    var trial = history.trial();
    var failures = trial.recordFailures().update(context);
    return history.in(history.state(), trial.with(trial.rolledBackAt(), failures));
  }

  private static RolloutHistory withProof(PlanningContext context) {
    var history = context.history();
    var live = context.live();
    if (history.state() == VersionState.FIRST) {
      return history.withProofOf(live.hasReadyPods() ? runningVersion(live) : context.wanted());
    }
    // Check the Deployment's version too, because it may pass its trial just as the next version is
    // being applied.
    for (var version : List.of(context.wanted(), live.version())) {
      if (version.equals(history.proven())) {
        return history;
      }
      if (context.request().annotations().trusts(version) && version.equals(context.wanted())
          || !history.hasFinalFailureOf(version)
              && new WorkerEvidence(live, version).hasProof(context.now())) {
        return history.withProofOf(version);
      }
    }
    return history;
  }

  private static RolloutHistory withFailureRateAndOutputs(RolloutHistory history, LiveStage live) {
    var proven = new WorkerEvidence(live, history.proven());
    return history.withFailureRateAndOutputs(
        proven.failureRateAfter(history.tolerance()), proven.outputsAfter(history.outputs()));
  }

  private static RolloutHistory withTrial(PlanningContext context) {
    var history = context.history();
    var trial = history.trial();
    var proven = context.provenWorkers();
    return history.in(
        history.state(),
        new Trial(
            trial.version(),
            trial.hasStarted() || context.live().readyPodsOf(trial.version()) > 0,
            (trial.hasWrittenState() || proven.haveOthersWrittenState())
                && !proven.servesAllPartitions(),
            trial.isOutdated()
                || context
                    .live()
                    .fallback()
                    .filter(LiveStage.Fallback::hasOtherSecrets)
                    .isPresent(),
            proven.extend(trial.baseline(), trial.version()),
            brokenSince(context),
            trial.rolledBackAt(),
            trial.isSpecUnchanged(),
            trial.recordFailures()));
  }

  /**
   * The time since which the proven version has had a failing pod and no ready pod; null if that is
   * not the case. A pod that is only waiting for a node or an image does not count as failing.
   */
  private static Instant brokenSince(PlanningContext context) {
    var live = context.live();
    var proven = context.history().proven();
    var since = context.history().trial().brokenSince();
    var isBroken =
        live.readyPodsOf(proven) == 0
            && live.podsOf(proven)
                .anyMatch(
                    pod ->
                        pod.problem().filter(problem -> isOnlyWaiting(problem, context)).isEmpty());
    if (!isBroken || live.kafka().isPresent() && !live.isKafkaReachable()) {
      return null;
    }
    return since == null && live.isKafkaReachable() ? context.now() : since;
  }

  /**
   * Whether the pod is only waiting, for example for a node or an image. A pod that matches no node
   * counts as failing after the start timeout, because its node pool may be gone permanently. Only
   * a rollout of another version can fix that.
   */
  private static boolean isOnlyWaiting(StartProblem problem, PlanningContext context) {
    return problem.kind() == StartProblem.Kind.NO_NODE
        ? !context.hasLasted(problem.since(), context.limits().start())
        : problem.isOnlyWaiting();
  }

  private static RolloutHistory withRoom(PlanningContext context) {
    var history = context.history();
    var wanted = context.wanted();
    if (!context.isReplacingFor(wanted) && history.trial() == null
        || StopFirstRule.of(context) == StopFirstRule.MayStop.NONE) {
      return history.with((Room) null);
    }
    if (context.hasMadeRoom()) {
      return history;
    }
    var hadNoRoom =
        context.failure().filter(failure -> failure.kind() == Failure.Kind.NO_ROOM).isPresent();
    return (hadNoRoom ? history.withoutFailureOf(wanted) : history)
        .with(new Room(wanted, context.request().stopsFirst(), context.now()));
  }

  private static RolloutHistory withFailure(PlanningContext context) {
    var history = context.history();
    var known = context.failure();
    var current = currentFailure(context);
    var hasFailedOnRecords =
        known.filter(failure -> failure.kind() == Failure.Kind.RECORDS).isPresent();
    if (current.filter(failure -> failure.kind() == Failure.Kind.RECORDS).isPresent()) {
      return history.with(current.get());
    }
    if (hasFailedOnRecords) {
      return history;
    }
    return context.live().readyPodsOf(context.wanted()) > 0
        ? history.withoutFailureOf(context.wanted())
        : current.map(history::with).orElse(history);
  }

  /**
   * The current failure of the wanted version; empty if there is none, or if the Deployment has
   * another version. Once one of the version's pods has been ready, a lost node or a Kafka outage
   * does not count as a failure.
   */
  private static Optional<Failure> currentFailure(PlanningContext context) {
    var version = context.wanted();
    var live = context.live();
    if (!live.version().equals(version)) {
      return Optional.empty();
    }
    var change = live.deployment().orElseThrow().change();
    var hasStarted = context.history().trial().hasStarted();
    var ofWorker =
        new WorkerEvidence(live, version)
            .failure()
            .filter(
                failure ->
                    failure.kind() == Failure.Kind.RECORDS
                        || !hasStarted
                        || !failure.isKafkaUnreachable())
            .map(
                failure ->
                    new Failure(
                        version, failure.kind(), change, failure.reason(), failure.isRejection()));
    return ofWorker.or(
        () ->
            context
                .overdueProblem()
                .filter(problem -> !hasStarted || problem.kind() == StartProblem.Kind.CRASHING)
                .map(problem -> new Failure(version, kindOf(problem), change, problem.reason())));
  }

  /**
   * The kind of failure that a start problem causes. A crash counts as a failure on records,
   * because a record may have caused it.
   */
  private static Failure.Kind kindOf(StartProblem problem) {
    return switch (problem.kind()) {
      case CRASHING -> Failure.Kind.RECORDS;
      case NO_ROOM -> Failure.Kind.NO_ROOM;
      case SLOW, NO_NODE, TABLE_LOADING, TABLE_INACCESSIBLE, ERROR, INVALID -> Failure.Kind.START;
    };
  }
}
