package io.hamstring.operator.stage.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.operator.resources.SecretWatcher;
import io.hamstring.operator.telemetry.PipelineKey;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Queries the API server for the objects that a rollback to the proven version depends on. */
record FallbackFinder(KubernetesClient client, SecretWatcher watcher) {

  private static final List<String> SECRET_FIELDS = List.of("secret", "secretRef", "secretKeyRef");
  private static final List<String> CONFIG_MAP_FIELDS =
      List.of("configMap", "configMapRef", "configMapKeyRef");

  /**
   * Finds the pod template of a version in the Deployment's ReplicaSets. This is needed because
   * earlier releases store no pod template.
   */
  Optional<PodTemplateSpec> inReplicaSets(Deployment deployment, String version) {
    var sets =
        client
            .apps()
            .replicaSets()
            .inNamespace(deployment.getMetadata().getNamespace())
            .withLabels(deployment.getSpec().getSelector().getMatchLabels());
    return unlessRefused(() -> sets.list().getItems(), List.<ReplicaSet>of()).stream()
        .map(set -> set.getSpec().getTemplate())
        .filter(template -> PodTemplates.versionOf(template).equals(version))
        .map(PodTemplates::versionOnly)
        .findFirst();
  }

  /**
   * The hash of the Secret values with which a new pod would start; empty if the pod could not
   * start.
   */
  Optional<String> secretsHash(PipelineKey pipeline, PodTemplateSpec template) {
    return watcher.hashOfProven(pipeline, template.getSpec());
  }

  /**
   * Stops watching the Secrets of the pipeline's proven versions, when no stage has a version on
   * trial.
   */
  void release(PipelineKey pipeline) {
    watcher.forget(pipeline, SecretWatcher.SpecVersion.PROVEN);
  }

  /**
   * Finds a Secret or ConfigMap that the pod template requires and that does not exist. An object
   * that the operator is not allowed to read is assumed to exist; only a new pod can reveal that it
   * is missing.
   */
  Optional<String> missingObject(String namespace, PodTemplateSpec template) {
    var pod = PodTemplates.toTree(template).path("spec");
    var secrets = client.secrets().inNamespace(namespace);
    var configMaps = client.configMaps().inNamespace(namespace);
    return Stream.concat(
            requiredNames(pod, SECRET_FIELDS)
                .filter(name -> unlessRefused(() -> secrets.withName(name).get() == null, false))
                .map(name -> "the Secret " + name),
            requiredNames(pod, CONFIG_MAP_FIELDS)
                .filter(name -> unlessRefused(() -> configMaps.withName(name).get() == null, false))
                .map(name -> "the ConfigMap " + name))
        .findFirst();
  }

  private static Stream<String> requiredNames(JsonNode pod, List<String> fields) {
    return fields.stream()
        .flatMap(field -> pod.findValues(field).stream())
        .filter(reference -> !reference.path("optional").asBoolean())
        .map(reference -> reference.path("name").asText(reference.path("secretName").asText()))
        .filter(name -> !name.isEmpty())
        .distinct();
  }

  /**
   * The result of a request, or {@code otherwise} after HTTP 403 or 404. The operator may lack the
   * permission to read Secrets, and the API server of {@code hamstring run} does not support
   * ReplicaSets.
   */
  private static <T> T unlessRefused(Supplier<T> request, T otherwise) {
    try {
      return request.get();
    } catch (KubernetesClientException failed) {
      if (failed.getCode() == HttpURLConnection.HTTP_FORBIDDEN
          || failed.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return otherwise;
      }
      throw failed;
    }
  }
}
