package io.hamstring.operator.rollout;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.desired.DesiredResources;
import io.hamstring.operator.desired.WorkerImage;
import io.hamstring.operator.resources.ApplyResult;
import io.hamstring.operator.resources.ResourceApplier;
import io.hamstring.operator.resources.RoleTokenKeyStore;
import io.hamstring.operator.resources.WorkerPodCache;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReplicaPolicy;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Builds the Kubernetes objects of a resolved pipeline and applies them. */
public final class PipelineApplier {

  private final WorkerImage workerImage;
  private final RoleTokenKeyStore roleTokens;
  private final ResourceApplier resourceApplier;
  private final WorkerPodCache pods;

  public PipelineApplier(
      WorkerImage workerImage,
      RoleTokenKeyStore roleTokens,
      ResourceApplier resourceApplier,
      WorkerPodCache pods) {
    this.workerImage = workerImage;
    this.roleTokens = roleTokens;
    this.resourceApplier = resourceApplier;
    this.pods = pods;
  }

  /** Applies all objects and deletes the others, except those of draining stages. */
  public ApplyResult apply(HamstringPipeline owner, Pipeline pipeline, DrainPlanner drain) {
    return resourceApplier.apply(
        owner, desired(pipeline, drain), namesOf(pipeline, PipelineStage::isDraining));
  }

  /** Applies only the operator's own decisions: autoscaling, and halting or resuming a rollout. */
  public ApplyResult applyDecisions(
      HamstringPipeline owner, Pipeline pipeline, DrainPlanner drain) {
    var decided =
        namesOf(
            pipeline,
            stage ->
                stage.replicaPolicy() instanceof ReplicaPolicy.Autoscaled
                    || stage.rollout() == PipelineStage.Rollout.HALTED
                    || pods.isPaused(pipeline, stage));
    var deployments =
        desired(pipeline, drain).stream()
            .filter(Deployment.class::isInstance)
            .map(Deployment.class::cast)
            .filter(deployment -> decided.contains(deployment.getMetadata().getName()))
            .toList();
    return resourceApplier.applyWithoutRollout(owner, deployments);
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
