package io.hamstring.operator.continuity;

import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.telemetry.KnownStageState;

/** A stage as its Deployment runs it. It may have been removed from the spec. */
public record RunningStage(PipelineStage stage, KnownStageState known, int replicas) {

  /** Whether the first start of its consumer group has been allowed. */
  boolean hasStarted() {
    return replicas > 0 || known.hasHadWorkers();
  }
}
