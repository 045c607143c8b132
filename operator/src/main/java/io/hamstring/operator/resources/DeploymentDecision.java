package io.hamstring.operator.resources;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.hamstring.operator.desired.Replicas;
import java.util.Objects;
import java.util.Optional;

/**
 * The fields of a Deployment that the operator can change without its pod template.
 *
 * @param mayRunOldTemplate whether it gets these replicas even if the planned template is refused
 */
public record DeploymentDecision(
    String name, Replicas replicas, boolean isHalted, boolean mayRunOldTemplate) {

  /**
   * Annotation: the number of replicas before the operator set it to 0. It is on the Deployment, so
   * that both change in one write.
   */
  public static final String REPLICAS_BEFORE_STOP = "hamstring.io/replicas-before-none";

  /** Annotation: it was the operator that paused the Deployment, and not a person. */
  static final String HALTED = "hamstring.io/halted";

  boolean stops() {
    return replicas.count() == 0;
  }

  /**
   * A JSON merge patch; empty if the Deployment needs none.
   *
   * @param isApplied false if it lacks the planned template. It then stays paused, because it would
   *     roll out the halted one
   */
  Optional<String> patchFor(Deployment live, boolean isApplied) {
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
    if (!isApplied && !patch.isEmpty()) {
      // Otherwise, after an undo of the edit, this patch would look like somebody else's change.
      patch.withObject("/metadata/annotations").putNull(ResourceApplier.APPLIED_HASH);
    }
    return patch.isEmpty() ? Optional.empty() : Optional.of(patch.toString());
  }
}
