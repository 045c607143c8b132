package io.hamstring.cli.status;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.StageStatus;
import io.hamstring.contract.names.KubernetesNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A stage's pod counts from its Deployment. Unlike the pipeline status, they are current even if
 * the operator is down.
 *
 * @param wanted the desired number of pods, including standby workers
 */
record DeployedStage(int ready, int wanted, Optional<Deployment> deployment) {

  /**
   * Reads the Deployments of a pipeline's stages.
   *
   * @return the Deployments by stage name; empty if they cannot be read
   */
  static Map<String, DeployedStage> read(KubernetesClient client, HamstringPipeline pipeline) {
    var metadata = pipeline.getMetadata();
    var deployments = client.apps().deployments().inNamespace(metadata.getNamespace());
    var stages = new HashMap<String, DeployedStage>();
    try {
      for (var stage :
          Optional.ofNullable(pipeline.getStatus())
              .map(status -> status.stages)
              .orElse(List.of())) {
        stages.put(
            stage.name,
            of(
                deployments.withName(KubernetesNames.of(metadata.getName(), stage.name)).get(),
                stage));
      }
      return stages;
    } catch (KubernetesClientException unreadable) {
      return Map.of();
    }
  }

  private static DeployedStage of(Deployment deployment, StageStatus stage) {
    if (deployment == null) {
      return new DeployedStage(0, sum(stage.replicas, stage.standbyReplicas), Optional.empty());
    }
    int wanted = Objects.requireNonNullElse(deployment.getSpec().getReplicas(), 1);
    int ready =
        Optional.ofNullable(deployment.getStatus())
            .map(DeploymentStatus::getReadyReplicas)
            .orElse(0);
    // Cap the ready count, because a rollout adds a surge pod.
    return new DeployedStage(Math.min(ready, wanted), wanted, Optional.of(deployment));
  }

  /**
   * Whether the stage's pod counts in the pipeline status differ from those of the Deployment.
   * Returns false for a status written by Hamstring's first release, which has no counts.
   *
   * <p>If the Deployment has zero replicas, only the ready counts are compared. The desired counts
   * can then differ in an up-to-date status: it shows one desired worker for a stage that fails to
   * scale up from zero.
   */
  boolean contradicts(StageStatus stage) {
    return stage.replicas != null
        && (wanted > 0 && wanted != sum(stage.replicas, stage.standbyReplicas)
            || ready != sum(stage.readyReplicas, stage.readyStandbyReplicas));
  }

  String workers() {
    return ready + "/" + wanted;
  }

  private static int sum(Integer active, Integer standby) {
    return Objects.requireNonNullElse(active, 0) + Objects.requireNonNullElse(standby, 0);
  }
}
