package io.hamstring.operator.desired;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.hamstring.contract.names.KubernetesNames;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.WorkerConfigFormat;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.operator.spec.ContentHash;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReservedPodNames;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Builds the Kubernetes resources of a pipeline. Equal input gives equal resources. They contain
 * only fields that the operator owns.
 */
public final class DesiredResources {

  /** Annotation: the full name of the pipeline, which may be too long for a label. */
  public static final String PIPELINE = "hamstring.io/pipeline";

  /** Annotation: changes with the configuration and so restarts the pods. */
  public static final String CONFIG_HASH = "hamstring.io/config-hash";

  /** Annotation: Cluster Autoscaler removes no node whose pods have other local volumes. */
  private static final String DISPOSABLE_VOLUMES =
      "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

  /** For leaving the group and closing both Kafka clients, at most 5 s each. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  /** For the kubelet and the JVM on a busy node. */
  private static final Duration SHUTDOWN_MARGIN = Duration.ofSeconds(10);

  /** Two polls can check a new worker in this time, before the next pod is replaced. */
  private static final int MIN_READY_SECONDS = 10;

  // Strings are always quoted, because YAML reads 1e3, no and 1:30 as other types.

  private final Pipeline pipeline;
  private final WorkerImage image;
  private final Optional<String> roleToken;

  private DesiredResources(Pipeline pipeline, WorkerImage image, Optional<String> roleToken) {
    this.pipeline = pipeline;
    this.image = image;
    this.roleToken = roleToken;
  }

  /**
   * The resources in the order in which they are applied: what all workers share, then the
   * ConfigMap, Deployment and PodDisruptionBudget of each stage.
   *
   * @param roleToken proves to workers that the operator assigned a role; without it they get none
   */
  public static List<HasMetadata> of(
      Pipeline pipeline, WorkerImage image, Optional<String> roleToken) {
    return new DesiredResources(pipeline, image, roleToken).build();
  }

  private List<HasMetadata> build() {
    var resources = new ArrayList<HasMetadata>();
    var shared =
        labels(
            pipeline.labels(),
            Map.of(
                ReservedPodNames.NAME,
                ReservedPodNames.WORKER,
                ReservedPodNames.INSTANCE,
                KubernetesNames.ofPipeline(pipeline.name())));
    resources.add(account(shared));
    if (pipeline.stages().stream().anyMatch(PipelineStage::keepsStandbys)) {
      roleToken.ifPresent(token -> resources.add(secret(token, shared)));
    }
    for (var stage : pipeline.stages()) {
      var config = configOf(stage.settings());
      resources.add(configMap(stage, config));
      resources.add(deployment(stage, config));
      resources.add(disruptionBudget(stage));
    }
    return List.copyOf(resources);
  }

  /** It has no permissions and no token, because workers do not use the Kubernetes API. */
  private ServiceAccount account(Map<String, String> labels) {
    return new ServiceAccountBuilder()
        .withNewMetadataLike(metadata(defaultAccountOf(pipeline.name()), labels))
        .addToAnnotations(pipeline.serviceAccountAnnotations())
        .endMetadata()
        .withAutomountServiceAccountToken(false)
        .build();
  }

  private Secret secret(String token, Map<String, String> labels) {
    return new SecretBuilder()
        .withMetadata(metadata(roleSecret(token), labels))
        .withType("Opaque")
        .withImmutable(true)
        .addToData(
            WorkerPodConstants.ROLE_TOKEN,
            Base64.getEncoder().encodeToString(token.getBytes(StandardCharsets.UTF_8)))
        .build();
  }

  private ConfigMap configMap(PipelineStage stage, String config) {
    return new ConfigMapBuilder()
        .withMetadata(metadata(configName(stage, config), labelsOf(stage)))
        .withImmutable(true)
        .addToData(WorkerPodConstants.CONFIG_FILE, config)
        .build();
  }

  /** The name contains a hash of the content, so an old worker restarts with its own settings. */
  private static String configName(PipelineStage stage, String config) {
    return stage.objectName() + "." + ContentHash.of(config).substring(0, 10);
  }

  /** The replicas and the strategy come from the stage's plan. */
  private Deployment deployment(PipelineStage stage, String config) {
    return new DeploymentBuilder()
        .withMetadata(metadata(stage.objectName(), labelsOf(stage)))
        .withNewSpec()
        .withMinReadySeconds(MIN_READY_SECONDS)
        .withRevisionHistoryLimit(3)
        .withNewSelector()
        .addToMatchLabels(new TreeMap<>(stage.selector()))
        .endSelector()
        .withTemplate(podTemplate(stage, config))
        .endSpec()
        .build();
  }

  /** Allows the eviction of one worker at a time, and always of workers that are not ready. */
  private PodDisruptionBudget disruptionBudget(PipelineStage stage) {
    return new PodDisruptionBudgetBuilder()
        .withMetadata(metadata(stage.objectName(), labelsOf(stage)))
        .withNewSpec()
        .withMaxUnavailable(new IntOrString(1))
        .withNewSelector()
        .addToMatchLabels(new TreeMap<>(stage.selector()))
        .endSelector()
        .withUnhealthyPodEvictionPolicy("AlwaysAllow")
        .endSpec()
        .build();
  }

  private ObjectMeta metadata(String name, Map<String, String> labels) {
    return new ObjectMetaBuilder()
        .withNamespace(pipeline.namespace())
        .withName(name)
        .addToLabels(labels)
        .addToAnnotations(PIPELINE, pipeline.name())
        .addNewOwnerReference()
        .withApiVersion("hamstring.io/v1alpha1")
        .withKind("HamstringPipeline")
        .withName(pipeline.name())
        .withUid(pipeline.uid())
        .withController(true)
        .withBlockOwnerDeletion(true)
        .endOwnerReference()
        .build();
  }

  private static Map<String, String> labelsOf(PipelineStage stage) {
    return labels(stage.template().labels(), stage.selector());
  }

  private static Map<String, String> labels(
      Map<String, String> ofUser, Map<String, String> selector) {
    var labels = new TreeMap<>(ofUser);
    labels.putAll(selector);
    labels.put(ReservedPodNames.MANAGED_BY, ReservedPodNames.OPERATOR);
    return labels;
  }

  /** The ServiceAccount of workers whose template names none. */
  public static String defaultAccountOf(String pipeline) {
    return KubernetesNames.of(pipeline, "workers");
  }

  /** The name contains a hash of the token, so an existing Secret never changes. */
  private String roleSecret(String token) {
    return KubernetesNames.of(pipeline.name(), "roles-" + ContentHash.of(token).substring(0, 8));
  }

  /** The content of a worker's configuration file. */
  public static String configOf(WorkerSettings settings) {
    try {
      return Mappers.YAML.writeValueAsString(WorkerConfigFormat.toDocument(settings));
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException("maps, lists and scalars are always valid YAML", impossible);
    }
  }

  /**
   * The time from SIGTERM to SIGKILL. A worker that is killed sooner leaves an open transaction
   * behind.
   */
  static Duration gracePeriod(Timeouts timeouts) {
    var exact =
        timeouts
            .shutdown()
            .plus(timeouts.transactionApi())
            .plus(CLOSE_TIMEOUT)
            .plus(SHUTDOWN_MARGIN);
    return exact.toMillisPart() == 0 ? exact : Duration.ofSeconds(exact.toSeconds() + 1);
  }

  private PodTemplateSpec podTemplate(PipelineStage stage, String config) {
    var template = stage.template();
    var annotations = new TreeMap<>(template.annotations());
    annotations.put(CONFIG_HASH, ContentHash.of(config));
    if (!stage.secretsHash().isEmpty()) {
      annotations.put(ReservedPodNames.SECRETS_HASH, stage.secretsHash());
    }
    var roles = stage.keepsStandbys() ? roleToken.map(this::roleSecret).orElse(null) : null;
    var defaults =
        new WorkerPodDefaults(stage, pipeline.access(), image, configName(stage, config), roles);
    var pod = defaults.pod(defaultAccountOf(pipeline.name()), gracePeriod(pipeline.timeouts()));
    annotations.putIfAbsent(DISPOSABLE_VOLUMES, emptyDirsOf(pod));
    var merged = PodSpecMerger.merge(template, pod, defaults.worker(), defaults.sidecar());
    return new PodTemplateSpecBuilder()
        .withNewMetadata()
        .addToLabels(labelsOf(stage))
        .addToAnnotations(annotations)
        .endMetadata()
        .withSpec(WorkerPlacement.withDefaults(merged, stage.selector()))
        .build();
  }

  private static String emptyDirsOf(PodSpec pod) {
    return pod.getVolumes().stream()
        .filter(volume -> volume.getEmptyDir() != null)
        .map(Volume::getName)
        .collect(Collectors.joining(","));
  }
}
