package io.hamstring.operator.desired;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Limits the impact of a node failure on a stage: its workers prefer different nodes, and
 * Kubernetes quickly replaces the workers on a failed node. The worker template takes precedence
 * over both defaults.
 */
final class WorkerPlacement {

  private static final List<String> FAILED_NODE_TAINTS =
      List.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable");

  private static final String EVICTING_EFFECT = "NoExecute";

  /**
   * How long a worker pod stays on a failed node after Kubernetes has tainted the node. Kubernetes
   * needs about 50 s to taint a lost node, and by default waits another 300 s.
   */
  private static final long TOLERATION_SECONDS = 15;

  private WorkerPlacement() {}

  /** Adds the defaults to a pod to which the worker template has already been applied. */
  static PodSpec withDefaults(PodSpec pod, Map<String, String> stageSelector) {
    var placed = pod.edit();
    if (!hasRulesAboutOtherPods(pod)) {
      placed.withAffinity(preferringOtherNodes(pod.getAffinity(), stageSelector));
    }
    FAILED_NODE_TAINTS.stream()
        .filter(taint -> pod.getTolerations().stream().noneMatch(own -> tolerates(own, taint)))
        .forEach(taint -> placed.addToTolerations(shortToleration(taint)));
    return placed.build();
  }

  private static boolean hasRulesAboutOtherPods(PodSpec pod) {
    var affinity = Objects.requireNonNullElseGet(pod.getAffinity(), Affinity::new);
    return affinity.getPodAffinity() != null
        || affinity.getPodAntiAffinity() != null
        || !pod.getTopologySpreadConstraints().isEmpty();
  }

  /**
   * Adds a preference for nodes that run no other worker of the stage. It uses anti-affinity,
   * because a topology spread constraint would disable the scheduler's default constraints, which
   * also spread pods across zones.
   */
  private static Affinity preferringOtherNodes(Affinity own, Map<String, String> stageSelector) {
    return new AffinityBuilder(own)
        .withNewPodAntiAffinity()
        .addNewPreferredDuringSchedulingIgnoredDuringExecution()
        .withWeight(100)
        .withNewPodAffinityTerm()
        .withTopologyKey("kubernetes.io/hostname")
        .withNewLabelSelector()
        .addToMatchLabels(new TreeMap<>(stageSelector))
        .endLabelSelector()
        .endPodAffinityTerm()
        .endPreferredDuringSchedulingIgnoredDuringExecution()
        .endPodAntiAffinity()
        .build();
  }

  private static boolean tolerates(Toleration toleration, String taint) {
    return matches(toleration.getKey(), taint) && matches(toleration.getEffect(), EVICTING_EFFECT);
  }

  /** An empty field of a toleration matches every value. */
  private static boolean matches(String field, String value) {
    return field == null || field.isEmpty() || field.equals(value);
  }

  private static Toleration shortToleration(String taint) {
    return new TolerationBuilder()
        .withKey(taint)
        .withOperator("Exists")
        .withEffect(EVICTING_EFFECT)
        .withTolerationSeconds(TOLERATION_SECONDS)
        .build();
  }
}
