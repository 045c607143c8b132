package io.hamstring.operator.autoscaler.runtime;

import io.hamstring.operator.autoscaler.ScalingDecision;
import io.hamstring.operator.autoscaler.ScalingPlan;
import io.hamstring.operator.autoscaler.ScalingPlanner;
import io.hamstring.operator.autoscaler.WorkerNeed;
import io.hamstring.operator.resources.WorkerPodCache;
import io.hamstring.operator.spec.Pipeline;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link ScalingPlanner} against a pipeline's current worker pods. */
public record PipelineScaler(ScalingPlanner planner, WorkerPodCache pods, Clock clock) {

  private static final Logger LOG = LoggerFactory.getLogger(PipelineScaler.class);

  /**
   * The plan before the first poll.
   *
   * @param stored looks up the decision that a previous operator process stored for a stage
   */
  public ScalingPlan initial(
      Pipeline pipeline, Function<String, Optional<ScalingDecision>> stored) {
    return new ScalingPlan(
        planner.initialDecisions(pipeline, stored, pods.statusOf(pipeline), clock.instant()));
  }

  /** Carries the existing decisions over to a spec whose stages may have changed. */
  public ScalingPlan continued(Pipeline pipeline, ScalingPlan before) {
    return before.withDefaultsFrom(initial(pipeline, stage -> Optional.empty()));
  }

  /** Updates the plan with the load from the latest poll. */
  public ScalingPlan next(
      Pipeline pipeline, ScalingPlan before, Function<String, WorkerNeed> needs) {
    var decisions =
        planner.nextDecisions(pipeline, before, pods.statusOf(pipeline), needs, clock.instant());
    decisions.forEach(
        (stage, decision) -> {
          if (before
              .scalingOf(stage)
              .filter(old -> old.isAsleep() != decision.isAsleep())
              .isPresent()) {
            LOG.info(
                "stage {} of {}/{}: {}",
                stage,
                pipeline.namespace(),
                pipeline.name(),
                decision.message());
          }
        });
    return new ScalingPlan(decisions);
  }
}
