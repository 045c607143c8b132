package io.hamstring.operator.resources;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategy;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.telemetry.WorkerPod;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The live Deployment of a stage and its pods, as far as a rollout is concerned. */
public final class StageDeployment {

  private final Deployment deployment;
  private final List<Pod> pods;
  private final OwnedResourceCache cache;

  StageDeployment(Deployment deployment, List<Pod> pods, OwnedResourceCache cache) {
    this.deployment = deployment;
    this.pods =
        pods.stream()
            .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
            // Kubernetes keeps evicted pods for a while.
            .filter(
                pod -> !Set.of("Failed", "Succeeded").contains(WorkerPodReader.read(pod).phase()))
            .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
            .toList();
    this.cache = cache;
  }

  /** Why Kubernetes cannot run one more pod, and since when. */
  public record NoRoom(String reason, Instant since) {}

  /** The hash of the Deployment's template. */
  public String template() {
    return ReservedPodNames.templateOf(deployment.getSpec().getTemplate().getMetadata());
  }

  public int replicas() {
    return Objects.requireNonNullElse(deployment.getSpec().getReplicas(), 1);
  }

  /** The pods that run or are about to. */
  public List<WorkerPod> pods() {
    return pods.stream().map(WorkerPodReader::read).toList();
  }

  /** Whether a rollout stops an old pod before it starts a new one. */
  public boolean stopsFirst() {
    return Optional.ofNullable(deployment.getSpec().getStrategy())
        .map(DeploymentStrategy::getRollingUpdate)
        .filter(update -> new IntOrString(0).equals(update.getMaxSurge()))
        .isPresent();
  }

  /** The entries of the ConfigMap with this name; none if it does not exist. */
  public Map<String, String> entriesOf(String configMap) {
    return cache
        .find(ConfigMap.class, namespace(), configMap)
        .map(ConfigMap::getData)
        .orElse(Map.of());
  }

  private String namespace() {
    return deployment.getMetadata().getNamespace();
  }

  private Stream<Pod> podsWithCurrentTemplate(boolean isCurrent) {
    return pods.stream()
        .filter(
            pod -> ReservedPodNames.templateOf(pod.getMetadata()).equals(template()) == isCurrent);
  }

  /** A quota refuses a pod with the current template, or no node takes it. */
  public Optional<NoRoom> noRoom() {
    var refused =
        refusal()
            .filter(refusal -> refusal.getMessage().contains("exceeded quota"))
            .map(refusal -> noRoom(refusal.getMessage(), refusal.getLastTransitionTime()));
    return refused.or(
        () ->
            podsWithCurrentTemplate(true)
                .flatMap(pod -> Stream.ofNullable(pod.getStatus()))
                .flatMap(status -> status.getConditions().stream())
                .filter(c -> "PodScheduled".equals(c.getType()) && "False".equals(c.getStatus()))
                .map(c -> noRoom(c.getMessage(), c.getLastTransitionTime()))
                .findFirst());
  }

  private static NoRoom noRoom(String reason, String since) {
    return new NoRoom(String.valueOf(reason), Timestamps.parse(since).orElse(Instant.EPOCH));
  }

  private Optional<DeploymentCondition> refusal() {
    return Stream.ofNullable(deployment.getStatus())
        .flatMap(status -> status.getConditions().stream())
        .filter(c -> "ReplicaFailure".equals(c.getType()) && "True".equals(c.getStatus()))
        .filter(c -> c.getMessage() != null)
        .findFirst();
  }

  /** Why a pod with the current template is refused, cannot start or has ended. */
  public Optional<String> startFailure() {
    return podsWithCurrentTemplate(true)
        .flatMap(pod -> WorkerPodReader.failureReasonOf(pod).stream())
        .findFirst()
        .or(() -> refusal().map(DeploymentCondition::getMessage));
  }

  /** What the current template changes for the old pods; empty if there are none. */
  public Optional<String> change() {
    return podsWithCurrentTemplate(false)
        .max(Comparator.comparing(pod -> WorkerPodReader.read(pod).ready()))
        .map(
            old ->
                TemplateChange.between(
                    version(old.getMetadata(), old.getSpec()),
                    version(
                        deployment.getSpec().getTemplate().getMetadata(),
                        deployment.getSpec().getTemplate().getSpec())));
  }

  private TemplateChange.Version version(ObjectMeta metadata, PodSpec pod) {
    return new TemplateChange.Version(
        Objects.requireNonNullElse(metadata.getAnnotations(), Map.of()),
        pod,
        cache.configOf(namespace(), pod).orElse(""));
  }
}
