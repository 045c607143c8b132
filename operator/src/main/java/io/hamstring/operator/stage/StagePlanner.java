package io.hamstring.operator.stage;

import io.hamstring.operator.desired.Replicas;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.desired.Strategy;
import io.hamstring.operator.stage.RolloutHistory.Failure;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.StartProblem;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides for one stage which version runs, with how many workers, and why. It is a pure function
 * of the request, the live state, the stored history and the time.
 */
public final class StagePlanner {

  private static final String NOT_CHECKED =
      "the operator has not checked the new workers since it started";

  private final PlanningContext context;
  private final StageRequest request;
  private final LiveStage live;
  private final RolloutHistory history;

  private record Status(StagePhase phase, String message) {}

  private StagePlanner(PlanningContext context) {
    this.context = context;
    this.request = context.request();
    this.live = context.live();
    this.history = context.history();
  }

  /**
   * Plans the next state of a stage.
   *
   * @param stored the history of the last plan that was written
   * @param hasTurn whether the stage has a rollout slot
   */
  public static StagePlan plan(
      StageRequest request,
      LiveStage live,
      Optional<RolloutHistory> stored,
      boolean hasTurn,
      StageLimits limits,
      Instant now) {
    var replicas = ReplicaPlanner.plan(request, live);
    var settled = settle(request, live, stored, replicas, hasTurn, limits, now);
    var awake = new StagePlanner(settled).planWith(replicas);
    return sleeps(request, live, awake) ? awake.asleep(ReplicaPlanner.stop(request, live)) : awake;
  }

  /** The history that a plan would store. It tells which proven version the caller must look up. */
  public static RolloutHistory nextHistory(
      StageRequest request,
      LiveStage live,
      Optional<RolloutHistory> stored,
      StageLimits limits,
      Instant now) {
    var replicas = ReplicaPlanner.plan(request, live);
    return settle(request, live, stored, replicas, false, limits, now).history();
  }

  private static PlanningContext settle(
      StageRequest request,
      LiveStage live,
      Optional<RolloutHistory> stored,
      Replicas replicas,
      boolean hasTurn,
      StageLimits limits,
      Instant now) {
    var history = stored.orElseGet(() -> HistoryUpdate.initial(request, live));
    return VersionTransitions.settle(
        new PlanningContext(request, live, history, replicas.count(), hasTurn, limits, now));
  }

  /**
   * Whether the stage sleeps. If an upgrade or a Secret changes the version of a sleeping stage,
   * the trial waits until the stage wakes.
   */
  private static boolean sleeps(StageRequest request, LiveStage live, StagePlan awake) {
    var isAsleep = live.deployment().isPresent() && live.replicas() == 0;
    return request.asksForSleep()
        && request.source() != StageRequest.Source.EDIT
        && (awake.allowsSleep() || isAsleep && awake.phase() == StagePhase.ON_TRIAL);
  }

  private StagePlan planWith(Replicas replicas) {
    var rollout = rollout();
    var status = stop().orElse(rollout);
    return new StagePlan(
        status.phase(),
        status.message(),
        rollout.phase(),
        context.target(),
        isStoppedForPredecessor() ? ReplicaPlanner.stop(request, live) : replicas,
        strategy(),
        mayRunOldTemplate(),
        predecessorReplicas(),
        history,
        TrialTerms.forWorkers(context),
        new TrialProgress(context).in(status.phase()));
  }

  /**
   * Whether the Deployment may run its existing pod template if Kubernetes rejects the new one. Two
   * cases forbid this:
   *
   * <ul>
   *   <li>The brokers, group or topics have changed. The workers would still use the old ones.
   *   <li>A replay is unfinished. It waits for the spec to be applied, and the workers must not
   *       move their offsets before it runs.
   * </ul>
   */
  private boolean mayRunOldTemplate() {
    return context.keepsWiring() && !request.hasOpenReplay();
  }

  /**
   * Why the rollout has failed; empty if it has not. A rollout also fails if a new pod does not
   * start in time, even if its version has already run or is proven.
   */
  private Optional<Failure> failure() {
    if (history.state() == VersionState.FAILED || history.state() == VersionState.ROLLED_BACK) {
      return context.failure();
    }
    return context
        .overdueProblem()
        .filter(_ -> isReplacingPods() && live.hasReadyPods())
        .map(
            problem ->
                new Failure(
                    live.version(),
                    problem.kind() == StartProblem.Kind.NO_ROOM
                        ? Failure.Kind.NO_ROOM
                        : Failure.Kind.START,
                    live.deployment().orElseThrow().change(),
                    problem.reason()));
  }

  /**
   * Whether the Deployment already has the target version, and Kubernetes still has old pods to
   * replace.
   */
  private boolean isReplacingPods() {
    return live.version().equals(context.target()) && context.isReplacingFor(live.version());
  }

  /** The status of a removed, stopped or suspended stage, which overrides the rollout status. */
  private Optional<Status> stop() {
    if (request.source() == StageRequest.Source.REMOVED) {
      return Optional.of(new Status(StagePhase.DRAINING, ""));
    }
    if (request.stoppedFor().isPresent()) {
      return Optional.of(new Status(StagePhase.STOPPED_FOR_REPLAY, request.stoppedFor().get()));
    }
    return request.isSuspended()
        ? Optional.of(new Status(StagePhase.SUSPENDED, ""))
        : request.offsetWait().map(reason -> new Status(StagePhase.WAITING_FOR_OFFSETS, reason));
  }

  private Status rollout() {
    var failure = failure();
    if (failure.isPresent()) {
      return new Status(StagePhase.ROLLOUT_FAILED, RolloutMessages.failed(context, failure.get()));
    }
    if (context.isRenewing()) {
      return new Status(StagePhase.ROLLOUT_FAILED, RolloutMessages.renewing(history.failedSpec()));
    }
    if (history.state() == VersionState.QUEUED) {
      return new Status(StagePhase.QUEUED, RolloutMessages.queued(context));
    }
    var isOnTrial = history.state() == VersionState.ON_TRIAL;
    var halt = haltReason().filter(_ -> isOnTrial);
    if (halt.isPresent()) {
      return new Status(StagePhase.ROLLOUT_HALTED, halt.get());
    }
    var waiting =
        context
            .startProblem()
            .filter(problem -> isReplacingPods() && problem.kind() != StartProblem.Kind.SLOW)
            .map(problem -> RolloutMessages.waiting(context, problem))
            .orElse(context.hasSpecFailed() ? RolloutMessages.RETRYING : "");
    if (context.replicas() > 0 && live.podsOtherThan(context.target()).findAny().isPresent()) {
      return new Status(StagePhase.ROLLING_OUT, waiting);
    }
    return new Status(isOnTrial ? StagePhase.ON_TRIAL : StagePhase.RUNNING, waiting);
  }

  /**
   * Why the rollout is halted; empty if it is not. A halted rollout stays halted while Kafka is
   * unreachable, because the new workers cannot be checked then.
   */
  private Optional<String> haltReason() {
    if (!isReplacingPods() || live.podsOf(live.version()).findAny().isEmpty()) {
      return Optional.empty();
    }
    return live.isKafkaReachable()
        ? new WorkerEvidence(live, live.version()).haltReason()
        : live.deployment().filter(LiveStage.Deployment::isHalted).map(_ -> NOT_CHECKED);
  }

  private Strategy strategy() {
    if (isChangingGroup()) {
      return Strategy.RECREATE;
    }
    var isRollingBack =
        history.state() == VersionState.ROLLED_BACK
            && history.predecessor() == null
            && context.isReplacingFor(history.proven());
    if (isRollingBack && !context.rollsBackBesideWorkers()) {
      return Strategy.REPLACE_ALL;
    }
    if (context.stopsFirst()) {
      return StopFirstRule.of(context) == StopFirstRule.MayStop.ALL
          ? Strategy.REPLACE_ALL
          : Strategy.STOP_FIRST;
    }
    return isRollingBack ? Strategy.START_ALL : Strategy.START_FIRST;
  }

  /**
   * Whether the stage is moving to another consumer group. This lasts until Kubernetes has created
   * a pod for the new group.
   */
  private boolean isChangingGroup() {
    return context.replicas() > 0
        && live.deployment()
            .filter(
                deployment ->
                    deployment
                                .wiring()
                                .filter(old -> !old.group().equals(request.wiring().group()))
                                .isPresent()
                            && !deployment.version().equals(context.target())
                        || deployment.strategy() == Strategy.RECREATE
                            && live.podsOf(deployment.version()).findAny().isEmpty())
            .isPresent();
  }

  private boolean rollsBackToPredecessor() {
    return history.state() == VersionState.ROLLED_BACK && history.predecessor() != null;
  }

  /**
   * Whether a renamed stage stops its pods while it is rolled back to the Deployment with its
   * former name (the predecessor). Otherwise, the failed pods would take partitions and cluster
   * capacity from the predecessor.
   */
  private boolean isStoppedForPredecessor() {
    return rollsBackToPredecessor()
        && (live.readyPodsOf(history.proven()) > 0
            || !context.rollsBackBesideWorkers()
            || context.stopsFirst());
  }

  /**
   * The replica count for the Deployment with a renamed stage's former name (the predecessor).
   * Kubernetes does not replace pods across Deployments, so the operator scales the predecessor
   * down during the rollout.
   */
  private int predecessorReplicas() {
    int wanted = context.replicas();
    if (rollsBackToPredecessor()) {
      return wanted;
    }
    if (history.predecessor() == null
        || live.predecessor().filter(other -> other.deployment().replicas() > 0).isEmpty()) {
      return 0;
    }
    int missing = wanted - (int) live.readyPodsOf(context.wanted());
    if (history.state() != VersionState.ON_TRIAL) {
      return wanted;
    }
    return missing <= 0 ? 0 : context.stopsFirst() ? missing - 1 : wanted;
  }
}
