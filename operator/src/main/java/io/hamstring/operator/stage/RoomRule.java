package io.hamstring.operator.stage;

import io.hamstring.operator.stage.StageMemory.Failure;
import io.hamstring.operator.telemetry.StagePod;
import io.hamstring.operator.telemetry.StartProblem;

/**
 * Decides how many old pods may stop before their replacements start, when the cluster has no room
 * for an additional pod.
 */
final class RoomRule {

  enum MayStop {
    NONE,
    ONE,
    /**
     * All old pods may stop. With more replicas than room, a limit of one would let Kubernetes stop
     * only a pod that never ran.
     */
    ALL
  }

  private RoomRule() {}

  static MayStop of(Situation situation) {
    var live = situation.live();
    var target = situation.target();
    var isAllowed =
        situation.request().stopsFirst()
            || situation.hasMadeRoom()
            || mayStopForWanted(situation)
            || mayStopForReturn(situation);
    if (!isAllowed) {
      return MayStop.NONE;
    }
    var isReturn = target.equals(situation.memory().proven());
    var problems = isReturn ? situation.returnProblems() : situation.startProblems();
    var isHeldByIdlePods =
        (isReturn || isTrialWithoutProvenWorkers(situation))
            && problems.anyMatch(RoomRule::isLackOfRoom)
            && live.podsOtherThan(target).findAny().isPresent()
            && live.podsOtherThan(target).noneMatch(StagePod::isReady)
            && areOthersIdle(situation, target);
    return isHeldByIdlePods ? MayStop.ALL : MayStop.ONE;
  }

  /**
   * Whether an old pod may stop to make room for the wanted version. The only working pod never
   * stops for a version that has not been tried.
   */
  private static boolean mayStopForWanted(Situation situation) {
    var live = situation.live();
    long ready = live.pods().stream().filter(StagePod::isReady).count();
    var hasNothingToLose =
        ready == 0 && (situation.memory().trial() == null || situation.isProvenBroken());
    var hasFailedOtherwise =
        situation.failure().filter(one -> one.kind() != Failure.Kind.NO_ROOM).isPresent();
    // Of several pods, Kubernetes stops those first that are not ready.
    var keepsOneReady = ready > 1 || ready == 1 && situation.replicas() > 1;
    var problem = hasNothingToLose ? situation.startProblem() : situation.overdueProblem();
    return live.version().equals(situation.wanted())
        && situation.isReplacingFor(situation.wanted())
        && (hasNothingToLose || keepsOneReady && !hasFailedOtherwise)
        && problem.filter(RoomRule::isLackOfRoom).isPresent();
  }

  /**
   * Whether a pod may stop to make room for the proven version during a rollback. The rollback does
   * not wait for workers that have committed nothing lately.
   */
  private static boolean mayStopForReturn(Situation situation) {
    var isIdle = areOthersIdle(situation, situation.memory().proven());
    return situation.returnsBesideWorkers()
        && situation
            .returnProblems()
            .filter(RoomRule::isLackOfRoom)
            .anyMatch(problem -> isIdle || situation.isOverdue(problem));
  }

  private static boolean isTrialWithoutProvenWorkers(Situation situation) {
    var memory = situation.memory();
    return memory.state() == VersionState.ON_TRIAL
        && (situation.isProvenBroken()
            || situation.live().podsOf(memory.proven()).findAny().isEmpty());
  }

  /**
   * Whether no pod of another version has committed lately. It is false while Kafka is unreachable,
   * because healthy workers then look idle too.
   */
  private static boolean areOthersIdle(Situation situation, String version) {
    var lately = situation.now().minus(situation.limits().broken());
    return situation.live().isKafkaReachable()
        && situation
            .live()
            .podsOtherThan(version)
            .noneMatch(pod -> pod.mayHaveCommittedSince(lately));
  }

  private static boolean isLackOfRoom(StartProblem problem) {
    return problem.kind() == StartProblem.Kind.NO_ROOM;
  }
}
