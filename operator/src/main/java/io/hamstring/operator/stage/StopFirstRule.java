package io.hamstring.operator.stage;

import io.hamstring.operator.stage.RolloutHistory.Failure;
import io.hamstring.operator.telemetry.StagePod;
import io.hamstring.operator.telemetry.StartProblem;

/**
 * Decides how many old pods may stop before their replacements start, when the cluster has no
 * capacity for an additional pod.
 */
final class StopFirstRule {

  enum MayStop {
    NONE,
    ONE,
    /**
     * All old pods may stop. This is needed if the stage has more replicas than fit into the
     * cluster, so that some old pods are pending. With {@code ONE}, Kubernetes would stop a pending
     * pod, which frees no capacity.
     */
    ALL
  }

  private StopFirstRule() {}

  static MayStop of(PlanningContext context) {
    var live = context.live();
    var target = context.target();
    var isAllowed =
        context.request().stopsFirst()
            || context.hasMadeRoom()
            || mayStopForWanted(context)
            || mayStopForRollback(context);
    if (!isAllowed) {
      return MayStop.NONE;
    }
    var isRollback = target.equals(context.history().proven());
    var problems = isRollback ? context.rollbackProblems() : context.startProblems();
    var isHeldByIdlePods =
        (isRollback || isTrialWithoutProvenWorkers(context))
            && problems.anyMatch(StopFirstRule::isLackOfRoom)
            && live.podsOtherThan(target).findAny().isPresent()
            && live.podsOtherThan(target).noneMatch(StagePod::isReady)
            && areOthersIdle(context, target);
    return isHeldByIdlePods ? MayStop.ALL : MayStop.ONE;
  }

  /**
   * Whether an old pod may stop to make room for the wanted version. The only working pod never
   * stops for a version that has not been tried.
   */
  private static boolean mayStopForWanted(PlanningContext context) {
    var live = context.live();
    long ready = live.pods().stream().filter(StagePod::isReady).count();
    var hasNothingToLose =
        ready == 0 && (context.history().trial() == null || context.isProvenBroken());
    var hasFailedOtherwise =
        context.failure().filter(failure -> failure.kind() != Failure.Kind.NO_ROOM).isPresent();
    // Kubernetes stops unready pods first. If only one of several replicas is ready, that pod
    // therefore keeps running.
    var keepsOneReady = ready > 1 || ready == 1 && context.replicas() > 1;
    var problem = hasNothingToLose ? context.startProblem() : context.overdueProblem();
    return live.version().equals(context.wanted())
        && context.isReplacingFor(context.wanted())
        && (hasNothingToLose || keepsOneReady && !hasFailedOtherwise)
        && problem.filter(StopFirstRule::isLackOfRoom).isPresent();
  }

  /**
   * Whether a pod of the failed version may stop to free capacity for the proven version during a
   * rollback. If the failed version's workers have committed nothing recently, this is allowed
   * immediately. Otherwise, it is allowed after the start timeout.
   */
  private static boolean mayStopForRollback(PlanningContext context) {
    var isIdle = areOthersIdle(context, context.history().proven());
    return context.rollsBackBesideWorkers()
        && context
            .rollbackProblems()
            .filter(StopFirstRule::isLackOfRoom)
            .anyMatch(problem -> isIdle || context.isOverdue(problem));
  }

  private static boolean isTrialWithoutProvenWorkers(PlanningContext context) {
    var history = context.history();
    return history.state() == VersionState.ON_TRIAL
        && (context.isProvenBroken()
            || context.live().podsOf(history.proven()).findAny().isEmpty());
  }

  /**
   * Whether no pod of another version has committed recently. It is false while Kafka is
   * unreachable, because healthy workers then look idle too.
   */
  private static boolean areOthersIdle(PlanningContext context, String version) {
    var lately = context.now().minus(context.limits().broken());
    return context.live().isKafkaReachable()
        && context
            .live()
            .podsOtherThan(version)
            .noneMatch(pod -> pod.mayHaveCommittedSince(lately));
  }

  private static boolean isLackOfRoom(StartProblem problem) {
    return problem.kind() == StartProblem.Kind.NO_ROOM;
  }
}
