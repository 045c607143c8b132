package io.hamstring.operator.stage.runtime;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.hamstring.operator.resources.StageDeployment;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.stage.StagePlan;
import io.hamstring.operator.telemetry.WorkerPod;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The plan of a stage with the objects that it refers to.
 *
 * @param template the pod template for the Deployment; empty if the Deployment keeps its current
 *     one
 * @param fallback the pod template of the proven version, if it must be stored
 * @param live the Deployment on which the plan is based
 * @param rolloutEntries the entries of the rollout ConfigMap on which the plan is based
 * @param outputWarning a missing-output warning to emit once, before the plan is written
 */
public record PlannedStage(
    StageInputs inputs,
    StagePlan plan,
    Optional<PodTemplateSpec> template,
    Optional<PodTemplateSpec> fallback,
    Optional<StageDeployment> live,
    Optional<StageDeployment> predecessor,
    Map<String, String> rolloutEntries,
    Optional<String> outputWarning) {

  public PipelineStage stage() {
    return inputs.stage();
  }

  /** Whether workers of an older version than the spec's are running, or can return. */
  boolean mayRunOlderVersion() {
    var versions =
        Stream.concat(
            live.map(StageDeployment::version).stream(),
            live.stream().flatMap(own -> own.pods().stream()).map(WorkerPod::template));
    return plan.history().trial() != null
        || versions.anyMatch(version -> !version.equals(plan.version()));
  }
}
