package io.hamstring.operator.resources;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReplicaPolicy;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What the operator has decided for a Deployment, apart from any spec.
 *
 * @param replicas empty unless the operator's autoscaler sets them
 */
public record DeploymentDecision(String name, OptionalInt replicas, boolean isHalted) {

  /** Annotation: it was the operator that paused the Deployment, and not a person. */
  static final String HALTED = "hamstring.io/halted";

  /** The decisions that a stage contains. */
  public static DeploymentDecision of(Pipeline pipeline, PipelineStage stage) {
    var policy = stage.replicaPolicy();
    var workers =
        policy instanceof ReplicaPolicy.Autoscaled && !pipeline.suspend()
            ? policy.wanted()
            : OptionalInt.empty();
    return new DeploymentDecision(
        stage.objectName(),
        workers.stream().map(stage::podsFor).findFirst(),
        stage.rollout() == PipelineStage.Rollout.HALTED);
  }

  /** A JSON merge patch; empty if the Deployment needs none. */
  Optional<String> patchFor(Deployment live) {
    var patch = JsonNodeFactory.instance.objectNode();
    if (replicas.isPresent()
        && !Objects.equals(live.getSpec().getReplicas(), replicas.getAsInt())) {
      patch.withObject("/spec").put("replicas", replicas.getAsInt());
    }
    if (isHalted && !Boolean.TRUE.equals(live.getSpec().getPaused())) {
      patch.withObject("/spec").put("paused", true);
      patch.withObject("/metadata/annotations").put(HALTED, "true");
    } else if (!isHalted && live.getMetadata().getAnnotations().get(HALTED) != null) {
      patch.withObject("/spec").putNull("paused");
      patch.withObject("/metadata/annotations").putNull(HALTED);
    }
    return patch.isEmpty() ? Optional.empty() : Optional.of(patch.toString());
  }
}
