package io.hamstring.operator.stage.runtime;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.hamstring.operator.resources.StageDeployment;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.stage.StagePlan;
import java.util.Optional;

/**
 * The plan of a stage with the objects that it refers to.
 *
 * @param template the pod template for the Deployment; empty if the Deployment keeps its current
 *     one
 * @param fallback the pod template of the proven version, if it must be stored
 * @param live the Deployment on which the plan is based
 * @param outputWarning a missing-output warning to emit once, before the plan is written
 */
public record PlannedStage(
    PipelineStage stage,
    StagePlan plan,
    Optional<PodTemplateSpec> template,
    Optional<PodTemplateSpec> fallback,
    Optional<StageDeployment> live,
    Optional<StageDeployment> predecessor,
    Optional<String> outputWarning) {}
