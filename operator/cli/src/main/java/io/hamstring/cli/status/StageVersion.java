package io.hamstring.cli.status;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReservedPodNames;
import java.util.Map;
import java.util.Optional;

/**
 * The version in a stage's Deployment, and the operator's rollout state for that stage.
 *
 * @param version the hash of the pod template
 */
record StageVersion(String version, RolloutState rollout) {

  /** Reads the version; empty if the stage has none, or its rollout ConfigMap cannot be read. */
  static Optional<StageVersion> read(KubernetesClient client, Deployment deployment) {
    var namespace = deployment.getMetadata().getNamespace();
    var name = deployment.getMetadata().getName();
    try {
      var version = ReservedPodNames.templateOf(deployment.getSpec().getTemplate().getMetadata());
      var rollout =
          client
              .configMaps()
              .inNamespace(namespace)
              .withName(PipelineStage.rolloutStateName(name))
              .get();
      var entries = rollout == null ? Map.<String, String>of() : rollout.getData();
      return Optional.of(
              new StageVersion(version, RolloutState.read(key -> entries.getOrDefault(key, ""))))
          .filter(found -> !found.version().isEmpty());
    } catch (KubernetesClientException unreadable) {
      return Optional.empty();
    }
  }

  String describe() {
    if (rollout.accepts(version)) {
      return rollout.failed().isEmpty()
          ? version
          : "%s (%s has failed)".formatted(version, rollout.failed());
    }
    return "%s (%s; proven: %s)"
        .formatted(
            version, version.equals(rollout.failed()) ? "failed" : "on trial", rollout.proven());
  }
}
