package io.hamstring.operator.rollout;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.desired.DesiredResources;
import io.hamstring.operator.desired.WorkerImage;
import io.hamstring.operator.resources.ApplyResult;
import io.hamstring.operator.resources.DeploymentDecision;
import io.hamstring.operator.resources.ResourceApplier;
import io.hamstring.operator.resources.RoleTokenKeyStore;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Builds the Kubernetes objects of a resolved pipeline and applies them. */
public final class PipelineApplier {

  private final WorkerImage workerImage;
  private final RoleTokenKeyStore roleTokens;
  private final ResourceApplier resourceApplier;

  public PipelineApplier(
      WorkerImage workerImage, RoleTokenKeyStore roleTokens, ResourceApplier resourceApplier) {
    this.workerImage = workerImage;
    this.roleTokens = roleTokens;
    this.resourceApplier = resourceApplier;
  }

  /** Applies all objects and deletes the others, except those of draining stages. */
  public ApplyResult apply(
      HamstringPipeline owner, Pipeline pipeline, DrainPlanner drain, RolloutTracker rollouts) {
    var desired =
        rollouts.complete(
            owner, pipeline, desired(pipeline, drain), resourceApplier::templateHashOf);
    return resourceApplier.apply(owner, desired, namesOf(pipeline, PipelineStage::isDraining));
  }

  /** Applies only the operator's own decisions: autoscaling, and halting or resuming a rollout. */
  public ApplyResult applyDecisions(HamstringPipeline owner, Pipeline pipeline) {
    var decisions =
        pipeline.stages().stream()
            .filter(stage -> !stage.isDraining())
            .map(stage -> DeploymentDecision.of(pipeline, stage))
            .toList();
    return resourceApplier.applyDecisions(owner, decisions);
  }

  private List<HasMetadata> desired(Pipeline pipeline, DrainPlanner drain) {
    var current =
        pipeline.with(pipeline.stages().stream().filter(stage -> !stage.isDraining()).toList());
    return drain.annotate(
        current, DesiredResources.of(current, workerImage, roleTokens.tokenOf(current)));
  }

  private static Set<String> namesOf(Pipeline pipeline, Predicate<PipelineStage> which) {
    return pipeline.stages().stream()
        .filter(which)
        .map(PipelineStage::objectName)
        .collect(Collectors.toSet());
  }
}
