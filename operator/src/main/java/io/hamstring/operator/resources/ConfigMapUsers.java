package io.hamstring.operator.resources;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.contract.names.KubernetesNames;
import io.hamstring.operator.spec.ReservedPodNames;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the ConfigMaps that pods of a pipeline use or may use again. Kubernetes starts pods from
 * the templates of old ReplicaSets during a rollout, and after {@code kubectl rollout undo}.
 */
record ConfigMapUsers(KubernetesClient client) {

  private static final Logger LOG = LoggerFactory.getLogger(ConfigMapUsers.class);

  /**
   * Returns the names of the ConfigMaps in use. It queries the API server, so that the operator
   * does not have to cache ReplicaSets.
   *
   * @param deployments the Deployments that are kept
   * @param leftOver the ConfigMaps that the caller wants to delete. If pod templates still use all
   *     of them, the request for the pods is skipped.
   * @return empty if the pods or ReplicaSets cannot be listed
   */
  Optional<Set<String>> namesInUse(
      HamstringPipeline owner, List<Deployment> deployments, Set<String> leftOver) {
    var namespace = owner.getMetadata().getNamespace();
    var labels =
        Map.of(
            ReservedPodNames.NAME,
            ReservedPodNames.WORKER,
            ReservedPodNames.INSTANCE,
            KubernetesNames.ofPipeline(owner.getMetadata().getName()));
    var stages = deployments.stream().map(PipelineObjects::stageOf).collect(Collectors.toSet());
    var users = new ArrayList<PodSpec>();
    deployments.forEach(deployment -> users.add(deployment.getSpec().getTemplate().getSpec()));
    try {
      replicaSets(namespace, labels).stream()
          .filter(set -> stages.contains(PipelineObjects.stageOf(set)))
          .forEach(set -> users.add(set.getSpec().getTemplate().getSpec()));
      if (!namesIn(users).containsAll(leftOver)) {
        client.pods().inNamespace(namespace).withLabels(labels).list().getItems().stream()
            .filter(pod -> stages.contains(PipelineObjects.stageOf(pod)))
            .forEach(pod -> users.add(pod.getSpec()));
      }
    } catch (KubernetesClientException failed) {
      LOG.atWarn()
          .addKeyValue("namespace", namespace)
          .addKeyValue("because", ApiErrors.messageOf(failed))
          .log("cannot list pods or ReplicaSets; postponing the deletion of old worker ConfigMaps");
      return Optional.empty();
    }
    return Optional.of(namesIn(users));
  }

  private List<ReplicaSet> replicaSets(String namespace, Map<String, String> labels) {
    try {
      return client
          .apps()
          .replicaSets()
          .inNamespace(namespace)
          .withLabels(labels)
          .list()
          .getItems();
    } catch (KubernetesClientException failed) {
      // The API server that `hamstring run` provides for local runs does not support ReplicaSets.
      if (failed.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return List.of();
      }
      throw failed;
    }
  }

  private static Set<String> namesIn(List<PodSpec> users) {
    return users.stream().flatMap(ReservedPodNames::configMapsOf).collect(Collectors.toSet());
  }
}
