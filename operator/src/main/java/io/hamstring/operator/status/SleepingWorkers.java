package io.hamstring.operator.status;

import io.hamstring.operator.autoscaler.ScalingDecision;
import io.hamstring.operator.autoscaler.ScalingPlan;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.stage.StagePlan;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Distinguishes a stage that is sleeping or waking from one that a user has stopped. */
final class SleepingWorkers {

  private static final String NOT_SCALED =
      "the operator has not scaled its Deployment up; fix the problem reported in the"
          + " Progressing condition";

  private SleepingWorkers() {}

  /**
   * Returns each stage's worker status, adjusted for sleeping and waking, as the conditions use it.
   */
  static List<StageWorkerStatus> in(
      Pipeline pipeline,
      List<StageWorkerStatus> counted,
      Map<String, StagePlan> plans,
      ScalingPlan scaling) {
    var workers = new ArrayList<>(counted);
    for (int i = 0; i < workers.size(); i++) {
      var stage = pipeline.stages().get(i);
      var plan = plans.get(stage.name());
      if (plan != null && stage.replicaPolicy().maySleep()) {
        workers.set(i, of(counted.get(i), plan, scaling.scalingOf(stage.name())));
      }
    }
    return workers;
  }

  /**
   * Adjusts the worker status of a stage that can scale to zero. A stage that should wake counts as
   * missing a worker, even if its Deployment still has no replicas.
   */
  private static StageWorkerStatus of(
      StageWorkerStatus counted, StagePlan plan, Optional<ScalingDecision> scaling) {
    if (plan.phase() == StagePhase.SLEEPING) {
      return with(counted, counted.wanted(), StagePhase.SLEEPING, counted.detail());
    }
    if (plan.replicas().count() == 0) {
      return counted;
    }
    var isWaking =
        plan.message().isEmpty() && scaling.filter(ScalingDecision::sleepsOrWakes).isPresent();
    return with(
        counted,
        Math.max(1, counted.wanted()),
        isWaking ? StagePhase.SLEEPING : counted.phase(),
        counted.wanted() == 0 && counted.detail().isEmpty() ? NOT_SCALED : counted.detail());
  }

  private static StageWorkerStatus with(
      StageWorkerStatus counted, int wanted, StagePhase phase, String detail) {
    return new StageWorkerStatus(
        counted.stage(),
        wanted,
        counted.ready(),
        0,
        phase,
        counted.progressedAt(),
        detail,
        counted.isOnlyWaiting(),
        counted.addedAt());
  }
}
