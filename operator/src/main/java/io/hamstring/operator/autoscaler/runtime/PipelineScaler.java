package io.hamstring.operator.autoscaler.runtime;

import io.hamstring.operator.autoscaler.ScalingDecision;
import io.hamstring.operator.autoscaler.ScalingPlan;
import io.hamstring.operator.autoscaler.ScalingPlanner;
import io.hamstring.operator.autoscaler.WorkerNeed;
import io.hamstring.operator.resources.PipelineObjects;
import io.hamstring.operator.spec.Pipeline;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link ScalingPlanner} against the workers in a step's snapshot. */
public record PipelineScaler(ScalingPlanner planner) {

  private static final Logger LOG = LoggerFactory.getLogger(PipelineScaler.class);

  /**
   * The plan before the first poll.
   *
   * @param stored looks up the decision that a previous operator process stored for a stage
   */
  public ScalingPlan initial(
      Pipeline pipeline,
      Function<String, Optional<ScalingDecision>> stored,
      PipelineObjects objects,
      Instant now) {
    return new ScalingPlan(
        planner.initialDecisions(pipeline, stored, objects.workersOf(pipeline), now));
  }

  /** Carries the existing decisions over to a spec whose stages may have changed. */
  public ScalingPlan continued(
      Pipeline pipeline, ScalingPlan before, PipelineObjects objects, Instant now) {
    return before.withDefaultsFrom(initial(pipeline, _ -> Optional.empty(), objects, now));
  }

  /** Updates the plan with the load from the latest poll. */
  public ScalingPlan next(
      Pipeline pipeline,
      ScalingPlan before,
      Function<String, WorkerNeed> needs,
      PipelineObjects objects,
      Instant now) {
    var decisions =
        planner.nextDecisions(pipeline, before, objects.workersOf(pipeline), needs, now);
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
