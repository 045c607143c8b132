package io.hamstring.operator.resources;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.hamstring.operator.desired.Replicas;
import java.util.Objects;
import java.util.Optional;

/**
 * The fields of a Deployment that the operator can change without touching its pod template.
 *
 * @param isHalted whether the operator pauses the Deployment's rollout
 * @param mayRunOldTemplate whether the Deployment is scaled to {@code replicas} even if the planned
 *     pod template is rejected
 */
public record DeploymentDecision(
    String name, Replicas replicas, boolean isHalted, boolean mayRunOldTemplate) {

  /**
   * Annotation: the number of replicas before the operator set it to 0. It is on the Deployment, so
   * that it changes atomically with the replica count.
   */
  public static final String REPLICAS_BEFORE_STOP = "hamstring.io/replicas-before-none";

  /** Annotation that marks a Deployment as paused by the operator, not by a user. */
  static final String HALTED = "hamstring.io/halted";

  boolean stops() {
    return replicas.count() == 0;
  }

  /**
   * Returns the JSON merge patch that applies this decision to {@code live}; empty if nothing has
   * to change.
   *
   * @param isApplied whether the Deployment has the planned pod template. If not, a paused
   *     Deployment stays paused, because resuming it would continue the rollout that was halted.
   * @param isInHash whether the Deployment's applied hash covers this decision
   */
  Optional<String> patchFor(Deployment live, boolean isApplied, boolean isInHash) {
    var patch = JsonNodeFactory.instance.objectNode();
    var annotations = live.getMetadata().getAnnotations();
    var beforeStop = replicas.beforeStop().stream().mapToObj(String::valueOf).findFirst();
    if (!Objects.equals(annotations.get(REPLICAS_BEFORE_STOP), beforeStop.orElse(null))) {
      patch.withObject("/metadata/annotations").put(REPLICAS_BEFORE_STOP, beforeStop.orElse(null));
    }
    int running = Objects.requireNonNullElse(live.getSpec().getReplicas(), 1);
    if (running != replicas.count() && (replicas.isOwn() || running == 0 && !patch.isEmpty())) {
      patch.withObject("/spec").put("replicas", replicas.count());
    }
    if (isHalted && !Boolean.TRUE.equals(live.getSpec().getPaused())) {
      patch.withObject("/spec").put("paused", true);
      patch.withObject("/metadata/annotations").put(HALTED, "true");
    } else if (!isHalted && isApplied && annotations.get(HALTED) != null) {
      patch.withObject("/spec").putNull("paused");
      patch.withObject("/metadata/annotations").putNull(HALTED);
    }
    if (!isInHash && !patch.isEmpty()) {
      // After this patch, the Deployment no longer matches the hash of its last applied state, so
      // remove that hash. Otherwise, if the user reverts the spec edit, the operator would report
      // its own patch as an external change.
      patch.withObject("/metadata/annotations").putNull(ResourceApplier.APPLIED_HASH);
    }
    return patch.isEmpty() ? Optional.empty() : Optional.of(patch.toString());
  }
}
