package io.hamstring.operator.resources;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategy;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.operator.desired.Strategy;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.spec.Wiring;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.StagePod;
import io.hamstring.operator.telemetry.StartProblem;
import io.hamstring.operator.telemetry.WorkerPod;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** A stage's live Deployment and its pods, reduced to what a rollout requires. */
public final class StageDeployment {

  private final Deployment deployment;
  private final List<Pod> pods;
  private final PipelineObjects objects;

  StageDeployment(Deployment deployment, List<Pod> pods, PipelineObjects objects) {
    this.deployment = deployment;
    this.pods =
        pods.stream()
            .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
            .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
            .toList();
    this.objects = objects;
  }

  /** The cached Deployment, which must not be modified. */
  public Deployment object() {
    return deployment;
  }

  public PodTemplateSpec template() {
    return deployment.getSpec().getTemplate();
  }

  /** The hash of the Deployment's template. */
  public String version() {
    return ReservedPodNames.templateOf(template().getMetadata());
  }

  public int replicas() {
    return Objects.requireNonNullElse(deployment.getSpec().getReplicas(), 1);
  }

  /** The pods that run or are about to. */
  public List<WorkerPod> pods() {
    return pods.stream().map(WorkerPodReader::read).toList();
  }

  /** The worker settings of the pods whose version differs from the Deployment's. */
  Stream<WorkerSettings> earlierSettings() {
    var versions = new HashSet<>(Set.of(version()));
    return pods.stream()
        .filter(pod -> versions.add(ReservedPodNames.templateOf(pod.getMetadata())))
        .flatMap(pod -> objects.settingsOf(pod.getSpec()).stream());
  }

  /**
   * The pods in the form that the rollout planner uses.
   *
   * @param polls looks up a pod's last poll by pod name
   */
  public List<StagePod> pods(Function<String, Optional<StagePod.Poll>> polls) {
    return pods.stream()
        .map(
            pod ->
                new StagePod(
                    pod.getMetadata().getName(),
                    ReservedPodNames.templateOf(pod.getMetadata()),
                    WorkerPodReader.readySince(pod),
                    WorkerPodReader.startProblemOf(pod),
                    polls.apply(pod.getMetadata().getName())))
        .toList();
  }

  /**
   * The Deployment in the form that the rollout planner uses.
   *
   * @param proven the pod template of the proven version, if that differs from the Deployment's
   *     version
   */
  public LiveStage.Deployment describe(Optional<Wiring> wiring, Optional<PodTemplateSpec> proven) {
    var status = Objects.requireNonNullElseGet(deployment.getStatus(), DeploymentStatus::new);
    return new LiveStage.Deployment(
        version(),
        wiring,
        change(proven),
        replicas(),
        replicasBeforeStop(),
        strategy(),
        deployment.getMetadata().getAnnotations().get(DeploymentDecision.HALTED) != null,
        count(status.getReplicas()) > count(status.getUpdatedReplicas()),
        count(status.getReadyReplicas()) > 0,
        refusal(status));
  }

  private static int count(Integer pods) {
    return pods == null ? 0 : pods;
  }

  /**
   * The replica count before the operator scaled the Deployment to zero. Earlier releases did not
   * annotate a Deployment that they created with zero replicas, so its count defaults to 1.
   */
  public OptionalInt replicasBeforeStop() {
    var metadata = deployment.getMetadata();
    var noted = metadata.getAnnotations().get(DeploymentDecision.REPLICAS_BEFORE_STOP);
    if (noted != null && noted.matches("[0-9]{1,6}")) {
      return OptionalInt.of(Integer.parseInt(noted));
    }
    return Objects.equals(metadata.getGeneration(), 1L) ? OptionalInt.of(1) : OptionalInt.empty();
  }

  private Strategy strategy() {
    var strategy = Optional.ofNullable(deployment.getSpec().getStrategy());
    if (strategy.filter(current -> "Recreate".equals(current.getType())).isPresent()) {
      return Strategy.RECREATE;
    }
    return strategy
        .map(DeploymentStrategy::getRollingUpdate)
        .filter(update -> new IntOrString(0).equals(update.getMaxSurge()))
        .map(_ -> Strategy.STOP_FIRST)
        .orElse(Strategy.START_FIRST);
  }

  static Optional<StartProblem> refusal(DeploymentStatus status) {
    return status.getConditions().stream()
        .filter(
            condition ->
                "ReplicaFailure".equals(condition.getType())
                    && "True".equals(condition.getStatus()))
        .filter(condition -> condition.getMessage() != null)
        .map(
            condition ->
                new StartProblem(
                    condition.getMessage().contains("exceeded quota")
                        ? StartProblem.Kind.NO_ROOM
                        : StartProblem.Kind.ERROR,
                    condition.getMessage(),
                    Timestamps.parse(condition.getLastTransitionTime()).orElse(Instant.EPOCH)))
        .findFirst();
  }

  /**
   * Describes what the rollout changes. If there is no earlier version to compare with, the result
   * is just "the pod template". This happens after {@code kubectl rollout restart}, for example,
   * which changes the pod template but not its version hash.
   */
  private String change(Optional<PodTemplateSpec> proven) {
    return proven
        .map(old -> version(old.getMetadata(), old.getSpec()))
        .or(
            () ->
                pods.stream()
                    .filter(
                        pod -> !ReservedPodNames.templateOf(pod.getMetadata()).equals(version()))
                    .max(Comparator.comparing(pod -> WorkerPodReader.read(pod).ready()))
                    .map(old -> version(old.getMetadata(), old.getSpec())))
        .map(
            old ->
                TemplateChange.between(
                    old, version(template().getMetadata(), template().getSpec())))
        .orElse("the pod template");
  }

  private TemplateChange.Version version(ObjectMeta metadata, PodSpec pod) {
    return new TemplateChange.Version(
        Objects.requireNonNullElse(metadata.getAnnotations(), Map.of()),
        pod,
        objects.configOf(pod).orElse(""));
  }
}
