package io.hamstring.operator.stage;

import io.hamstring.operator.desired.Replicas;
import io.hamstring.operator.telemetry.LiveStage;
import java.util.OptionalInt;

/**
 * Decides how many pods a stage has.
 *
 * <p>A Deployment that others scale keeps its current replicas in each apply, because the API
 * server would reset an abandoned field to 1. During a suspension, {@code
 * hamstring.io/replicas-before-none} keeps the number.
 */
final class ReplicaPlanner {

  private ReplicaPlanner() {}

  static Replicas plan(StageRequest request, LiveStage live) {
    int setByOthers = setByOthers(request, live);
    var isStopped = request.isSuspended() || request.stoppedFor().isPresent();
    if (isStopped || request.replicas().equals(OptionalInt.of(0))) {
      return stop(request, live);
    }
    if (request.source() == StageRequest.Source.REMOVED) {
      // Nobody else starts its workers, and the records would wait for ever.
      return new Replicas(Math.max(1, setByOthers), live.replicas() == 0, OptionalInt.empty());
    }
    return new Replicas(
        request.replicas().orElse(setByOthers),
        request.replicas().isPresent(),
        OptionalInt.empty());
  }

  static Replicas stop(StageRequest request, LiveStage live) {
    return new Replicas(0, true, OptionalInt.of(setByOthers(request, live)));
  }

  /**
   * The number of pods for a stage that something else scales. A renamed stage takes over its
   * former number. A new or edited stage gets at least one active worker and its standby workers,
   * but an edit leaves 0 unchanged.
   */
  private static int setByOthers(StageRequest request, LiveStage live) {
    int least = 1 + request.standby();
    if (live.deployment().isEmpty()) {
      return Math.max(
          least, live.predecessor().map(other -> withoutStop(other.deployment())).orElse(0));
    }
    int count = withoutStop(live.deployment().get());
    var isEdited =
        request.source() == StageRequest.Source.EDIT && !live.version().equals(request.version());
    return isEdited && count > 0 ? Math.max(least, count) : count;
  }

  private static int withoutStop(LiveStage.Deployment deployment) {
    return deployment.replicas() > 0
        ? deployment.replicas()
        : deployment.replicasBeforeStop().orElse(0);
  }
}
