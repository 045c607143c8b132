package io.hamstring.operator.resources;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Table;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.hamstring.contract.names.KubernetesNames;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.WorkerConfigFormat;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.operator.spec.ExclusiveResources;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.spec.Wiring;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Kubernetes objects and worker pods of one pipeline, as the caches had them at one time.
 * Immutable; the objects are shared with the caches and must not be modified.
 */
public final class PipelineObjects {

  private final PipelineKey key;
  private final String uid;
  private final Table<Class<?>, String, HasMetadata> byKindAndName;
  private final List<Pod> pods;

  /**
   * Creates the snapshot.
   *
   * @param objects those that the pipeline owns, and those with its labels that it could adopt
   */
  public PipelineObjects(
      PipelineKey key, String uid, List<? extends HasMetadata> objects, List<Pod> pods) {
    this.key = key;
    this.uid = uid;
    var table = ImmutableTable.<Class<?>, String, HasMetadata>builder();
    objects.forEach(object -> table.put(object.getClass(), object.getMetadata().getName(), object));
    this.byKindAndName = table.build();
    this.pods = pods.stream().filter(pod -> !ContainerEnds.hasFinished(pod)).toList();
  }

  <R extends HasMetadata> Optional<R> find(Class<R> kind, String name) {
    return Optional.ofNullable(byKindAndName.get(kind, name)).map(kind::cast);
  }

  Stream<HasMetadata> owned() {
    return byKindAndName.values().stream().filter(object -> object.hasOwnerReferenceFor(uid));
  }

  /** The Deployments that the pipeline owns, including those of removed stages. */
  public List<Deployment> deployments() {
    return owned().filter(Deployment.class::isInstance).map(Deployment.class::cast).toList();
  }

  /** The Deployment of a stage with its pods; empty if there is none. */
  public Optional<StageDeployment> deploymentOf(String stage) {
    return find(Deployment.class, KubernetesNames.of(key.name(), stage))
        .map(deployment -> new StageDeployment(deployment, podsOf(stage), this));
  }

  /** The pods of a stage that have not finished, including terminating ones. */
  List<Pod> podsOf(String stage) {
    return pods.stream().filter(pod -> stageOf(pod).equals(stage)).toList();
  }

  static String stageOf(HasMetadata object) {
    return object.getMetadata().getLabels().getOrDefault(ReservedPodNames.COMPONENT, "");
  }

  /** The entries of a stage's rollout ConfigMap; none if it does not exist. */
  public Map<String, String> rolloutEntriesOf(String stage) {
    var name = PipelineStage.rolloutStateName(KubernetesNames.of(key.name(), stage));
    return find(ConfigMap.class, name).map(ConfigMap::getData).orElse(Map.of());
  }

  /** The text of the configuration that the worker of a pod reads. */
  public Optional<String> configOf(PodSpec pod) {
    return ReservedPodNames.configOf(pod)
        .flatMap(name -> find(ConfigMap.class, name))
        .map(ConfigMap::getData)
        .map(data -> data.get(WorkerPodConstants.CONFIG_FILE));
  }

  /** The settings of a pod's worker; empty if its configuration is gone or unreadable. */
  public Optional<WorkerSettings> settingsOf(PodSpec pod) {
    var text = configOf(pod);
    try {
      return text.isEmpty()
          ? Optional.empty()
          : Optional.of(
              WorkerConfigFormat.parse(Mappers.YAML.readValue(text.get(), Map.class), Map.of()));
    } catch (JsonProcessingException | InvalidSettingsException notOurs) {
      return Optional.empty();
    }
  }

  /** The settings in the pod template of a Deployment. */
  public Optional<WorkerSettings> settingsOf(Deployment deployment) {
    return settingsOf(deployment.getSpec().getTemplate().getSpec());
  }

  /** The numbers of workers by stage, in the order of the spec. */
  public List<StageWorkerStatus> workersOf(Pipeline pipeline) {
    return pipeline.stages().stream().map(stage -> WorkerCounts.of(this, pipeline, stage)).toList();
  }

  /**
   * Whether a pod, possibly a terminating one, runs with the configuration of an earlier spec or
   * for a stage that the pipeline no longer has. Nobody replaces the pods of draining stages.
   */
  public boolean hasOutdatedPods(Pipeline pipeline) {
    return outdatedPods(pipeline).findAny().isPresent();
  }

  /** Whether an outdated pod writes to the topic, or its configuration is gone. */
  public boolean hasOutdatedWriter(Pipeline pipeline, String topic) {
    return outdatedPods(pipeline)
        .map(pod -> settingsOf(pod.getSpec()).map(Wiring::of))
        .anyMatch(wiring -> wiring.isEmpty() || wiring.get().outputs().contains(topic));
  }

  private Stream<Pod> outdatedPods(Pipeline pipeline) {
    var draining = new HashSet<String>();
    var versions = new HashSet<String>();
    for (var stage : pipeline.stages()) {
      if (stage.isDraining()) {
        draining.add(stage.name());
      }
      deploymentOf(stage.name()).map(StageDeployment::version).ifPresent(versions::add);
    }
    return pods.stream()
        .filter(pod -> !draining.contains(stageOf(pod)))
        .filter(pod -> !versions.contains(ReservedPodNames.templateOf(pod.getMetadata())));
  }

  /**
   * The exclusive names of the pipeline's workers that a rollout has yet to replace. A version with
   * other names than the spec cannot return, so its names are free when these workers have ended.
   */
  public Set<String> namesOfEarlierWorkers() {
    var earlier =
        deployments().stream()
            .flatMap(deployment -> deploymentOf(stageOf(deployment)).stream())
            .flatMap(StageDeployment::earlierSettings)
            .toList();
    if (earlier.isEmpty()) {
      return Set.of();
    }
    var current = deployments().stream().flatMap(deployment -> settingsOf(deployment).stream());
    var read =
        Stream.concat(earlier.stream(), current)
            .flatMap(one -> one.stage().inputs().stream())
            .toList();
    return earlier.stream()
        .flatMap(worker -> ExclusiveResources.ofWorker(worker, read::contains).stream())
        .collect(Collectors.toSet());
  }
}
