package io.hamstring.operator.stage.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.operator.desired.DesiredResources;
import io.hamstring.operator.resources.SecretWatcher;
import io.hamstring.operator.resources.StageDeployment;
import io.hamstring.operator.spec.Wiring;
import io.hamstring.operator.stage.RolloutHistory;
import io.hamstring.operator.stage.VersionState;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.PipelineKey;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the pod template of a stage's proven version, and queries the API server for the objects
 * that a rollback to it depends on.
 */
record FallbackFinder(KubernetesClient client, SecretWatcher watcher) {

  private static final List<String> SECRET_FIELDS = List.of("secret", "secretRef", "secretKeyRef");
  private static final List<String> CONFIG_MAP_FIELDS =
      List.of("configMap", "configMapRef", "configMapKeyRef");

  /**
   * What a rollback would return to; empty outside a trial, or if the template or its configuration
   * no longer exists.
   *
   * @param history the stage's history according to the snapshot
   * @param known the result of the previous reconciliation
   */
  Optional<ProvenTemplate> find(
      PipelineSnapshot snapshot,
      StageInputs inputs,
      RolloutHistory history,
      Optional<PodTemplateSpec> wanted,
      Optional<ProvenTemplate> known) {
    if (history.trial() == null) {
      return Optional.empty();
    }
    var objects = snapshot.objects();
    var template = templateOf(snapshot, inputs.stage().name(), history, known).orElse(null);
    var settings = Optional.ofNullable(template).flatMap(pod -> objects.settingsOf(pod.getSpec()));
    if (settings.isEmpty()) {
      return Optional.empty();
    }
    var mayRollBack =
        history.state() == VersionState.FAILED
            || history.state() == VersionState.ROLLED_BACK
            || history.failedSpec() != null;
    var secrets = watcher.hashOfProven(PipelineKey.of(inputs.pipeline()), template.getSpec());
    var renewal = secrets.map(hash -> PodTemplates.renewed(template, hash));
    var fallback =
        new LiveStage.Fallback(
            Wiring.of(settings.get()),
            mayRollBack ? missingObject(inputs.pipeline().namespace(), template) : Optional.empty(),
            secrets.filter(hash -> !hash.equals(SecretsStamp.of(template).hash())).isPresent(),
            renewal.map(PodTemplates::versionOf),
            canGiveUpRecords(settings.get()),
            wanted
                .filter(
                    candidate ->
                        OnPoisonEdit.isOnlyChange(
                            template,
                            objects.configOf(template.getSpec()).orElseThrow(),
                            candidate,
                            DesiredResources.configOf(inputs.stage().settings())))
                .isPresent());
    return Optional.of(new ProvenTemplate(template, renewal, fallback));
  }

  private static boolean canGiveUpRecords(WorkerSettings settings) {
    var onPoison = settings.stage().onPoison();
    return onPoison.deadLetterTopic() != null
        || onPoison.then() == WorkerSettings.OnPoison.Then.SKIP;
  }

  private Optional<PodTemplateSpec> templateOf(
      PipelineSnapshot snapshot,
      String stage,
      RolloutHistory history,
      Optional<ProvenTemplate> known) {
    var live = snapshot.deploymentOf(Objects.requireNonNullElse(history.predecessor(), stage));
    var current =
        live.map(StageDeployment::template)
            .filter(template -> PodTemplates.versionOf(template).equals(history.proven()))
            .map(PodTemplates::versionOnly);
    if (history.predecessor() != null) {
      return current;
    }
    var hash =
        live.map(deployment -> deployment.object().getMetadata().getAnnotations())
            .map(annotations -> annotations.get(RolloutConfigMap.FALLBACK_HASH));
    return Stream.concat(
            known.map(ProvenTemplate::template).stream(),
            snapshot.configMapOf(stage).fallbackWith(hash.orElse(null)).stream())
        .filter(template -> PodTemplates.versionOf(template).equals(history.proven()))
        .findFirst()
        .or(() -> current)
        .or(() -> live.flatMap(deployment -> inReplicaSets(deployment.object(), history.proven())));
  }

  /**
   * Finds the pod template of a version in the Deployment's ReplicaSets. This is needed because
   * earlier releases store no pod template.
   */
  private Optional<PodTemplateSpec> inReplicaSets(Deployment deployment, String version) {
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
  private Optional<String> missingObject(String namespace, PodTemplateSpec template) {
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
