package io.hamstring.cli.kubelet;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategy;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateDeployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Creates and deletes the pods of Deployments, without ReplicaSets. A rolling update replaces one
 * pod after the other, as the operator configures it.
 */
record DeploymentController(KubernetesClient client, Instant now) {

  /** The label that contains the hash of the pod template. */
  static final String TEMPLATE_HASH = "pod-template-hash";

  private static final String DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";

  /**
   * Performs the next step for one Deployment.
   *
   * @param all the pods of all namespaces
   * @return whether to reconcile again without a change, because a pod is ready but not yet for
   *     {@code minReadySeconds}
   */
  boolean reconcile(Deployment deployment, List<Pod> all) {
    var hash = hash(deployment);
    var pods =
        all.stream().filter(pod -> isActive(pod, deployment)).sorted(deletionOrder()).toList();
    var old = pods.stream().filter(pod -> !hash.equals(hash(pod))).toList();
    var spec = deployment.getSpec();
    var isPaused = Boolean.TRUE.equals(spec.getPaused());
    var minReady = Duration.ofSeconds(Objects.requireNonNullElse(spec.getMinReadySeconds(), 0));
    var isWaiting = pods.stream().anyMatch(pod -> isReady(pod) && !isReadyFor(pod, minReady));
    int surge = Math.min(old.size(), surgeOf(deployment));
    int current = pods.size() - old.size();
    int wanted =
        isPaused ? spec.getReplicas() : spec.getReplicas() == 0 ? 0 : spec.getReplicas() + surge;
    for (var i = pods.size(); i < wanted; i++) {
      // A paused Deployment is scaled with its old template.
      client.resource(isPaused && !old.isEmpty() ? copy(old.get(0)) : newPod(deployment)).create();
    }

    if (pods.size() > spec.getReplicas() + surge || spec.getReplicas() == 0) {
      pods.stream()
          .sorted(Comparator.comparing(pod -> !old.contains(pod)))
          .limit(spec.getReplicas() == 0 ? pods.size() : pods.size() - spec.getReplicas() - surge)
          .forEach(pod -> client.resource(pod).delete());
    } else if (!isPaused
        && !old.isEmpty()
        && pods.size() == spec.getReplicas() + surge
        && pods.stream().allMatch(pod -> old.contains(pod) || isReadyFor(pod, minReady))) {
      client.resource(old.get(0)).delete();
    }
    writeStatus(deployment, pods, current);
    return isWaiting;
  }

  private static int surgeOf(Deployment deployment) {
    return Optional.ofNullable(deployment.getSpec().getStrategy())
        .map(DeploymentStrategy::getRollingUpdate)
        .map(RollingUpdateDeployment::getMaxSurge)
        .map(IntOrString::getIntVal)
        .orElse(0);
  }

  private static boolean isActive(Pod pod, Deployment deployment) {
    return pod.getMetadata().getDeletionTimestamp() == null
        && !List.of("Failed", "Succeeded").contains(pod.getStatus().getPhase())
        && pod.getMetadata().getOwnerReferences().stream()
            .anyMatch(owner -> owner.getUid().equals(deployment.getMetadata().getUid()));
  }

  private static boolean isReady(Pod pod) {
    return readySince(pod).isPresent();
  }

  private boolean isReadyFor(Pod pod, Duration time) {
    return readySince(pod).filter(since -> !since.plus(time).isAfter(now)).isPresent();
  }

  private static Optional<Instant> readySince(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .filter(c -> c.getType().equals("Ready") && c.getStatus().equals("True"))
        .map(c -> Instant.parse(c.getLastTransitionTime()))
        .findFirst();
  }

  private static Comparator<Pod> deletionOrder() {
    return Comparator.comparing(DeploymentController::isReady)
        .thenComparing(DeploymentController::deletionCost)
        .thenComparing(
            (Pod pod) -> pod.getMetadata().getCreationTimestamp(), Comparator.reverseOrder())
        .thenComparing(pod -> pod.getMetadata().getName());
  }

  private static int deletionCost(Pod pod) {
    return Integer.parseInt(pod.getMetadata().getAnnotations().getOrDefault(DELETION_COST, "0"));
  }

  private static String hash(Pod pod) {
    return pod.getMetadata().getLabels().get(TEMPLATE_HASH);
  }

  private static String hash(Deployment deployment) {
    var template = Serialization.asJson(deployment.getSpec().getTemplate());
    return Integer.toHexString(template.hashCode());
  }

  private static Pod newPod(Deployment deployment) {
    var template = deployment.getSpec().getTemplate();
    return new PodBuilder()
        .withNewMetadata()
        .withGenerateName(deployment.getMetadata().getName() + "-")
        .withNamespace(deployment.getMetadata().getNamespace())
        .withLabels(template.getMetadata().getLabels())
        .addToLabels(TEMPLATE_HASH, hash(deployment))
        .withAnnotations(template.getMetadata().getAnnotations())
        .addNewOwnerReference()
        .withApiVersion(deployment.getApiVersion())
        .withKind(deployment.getKind())
        .withName(deployment.getMetadata().getName())
        .withUid(deployment.getMetadata().getUid())
        .withController(true)
        .endOwnerReference()
        .endMetadata()
        .withNewSpecLike(template.getSpec())
        .withNodeName(LocalKubelet.NODE)
        .endSpec()
        .build();
  }

  private static Pod copy(Pod pod) {
    return new PodBuilder(pod)
        .editMetadata()
        .withName(null)
        .withResourceVersion(null)
        .removeFromAnnotations(DELETION_COST)
        .endMetadata()
        .build();
  }

  private void writeStatus(Deployment deployment, List<Pod> pods, int updated) {
    var ready = (int) pods.stream().filter(DeploymentController::isReady).count();
    var before = Optional.ofNullable(deployment.getStatus()).orElseGet(DeploymentStatus::new);
    var status =
        new DeploymentStatusBuilder(before)
            .withObservedGeneration(deployment.getMetadata().getGeneration())
            .withReplicas(pods.size())
            .withUpdatedReplicas(updated)
            .withReadyReplicas(ready)
            .withAvailableReplicas(ready)
            .build();
    if (status.equals(before)) {
      return;
    }
    var progressing =
        new DeploymentStatusBuilder(status)
            .withConditions()
            .addNewCondition()
            .withType("Progressing")
            .withStatus("True")
            .withLastUpdateTime(now.toString())
            .endCondition()
            .build();
    client
        .apps()
        .deployments()
        .inNamespace(deployment.getMetadata().getNamespace())
        .withName(deployment.getMetadata().getName())
        .editStatus(live -> new DeploymentBuilder(live).withStatus(progressing).build());
  }
}
