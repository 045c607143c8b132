package io.hamstring.operator.resources;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.hamstring.operator.spec.PipelineAnnotations;
import java.util.Map;
import java.util.Optional;

/**
 * Fields of a live Deployment that the desired state does not contain: the last restart request,
 * and the number of replicas if the operator does not control it.
 */
final class LiveDeploymentFields {

  /**
   * Annotation: the number of replicas before the operator set it to 0. An autoscaler cannot know
   * it afterwards.
   */
  static final String REPLICAS_BEFORE_ZERO = "hamstring.io/replicas-before-none";

  private LiveDeploymentFields() {}

  static void keepAnnotations(Deployment live, Deployment wanted) {
    var template = wanted.getSpec().getTemplate().getMetadata().getAnnotations();
    var restarted =
        annotations(live.getSpec().getTemplate().getMetadata()).get(PipelineAnnotations.RESTARTED);
    if (restarted != null) {
      template.putIfAbsent(PipelineAnnotations.RESTARTED, restarted);
    }
    if (Integer.valueOf(0).equals(wanted.getSpec().getReplicas())) {
      var running = live.getSpec().getReplicas();
      var before =
          running != null && running > 0
              ? String.valueOf(running)
              : annotations(live.getMetadata()).get(REPLICAS_BEFORE_ZERO);
      if (before != null) {
        wanted.getMetadata().getAnnotations().put(REPLICAS_BEFORE_ZERO, before);
      }
    }
  }

  /**
   * Copies the replicas if {@code wanted} has none, because a field that nobody applies any more
   * changes to 1. The API server refuses the write if somebody scales in the meantime.
   */
  static void keepReplicas(Deployment live, Deployment wanted) {
    if (wanted.getSpec().getReplicas() == null && live.getSpec().getReplicas() != null) {
      wanted.getSpec().setReplicas(replicasToRestore(live));
      wanted.getMetadata().setResourceVersion(live.getMetadata().getResourceVersion());
    }
  }

  /**
   * Stops or starts the Deployment of a removed stage with its pipeline. Empty if there is nothing
   * to change.
   */
  static Optional<Deployment> ofRemovedStage(Deployment live, boolean isSuspended) {
    var replicas = live.getSpec().getReplicas();
    if (replicas == null || isSuspended == (replicas == 0)) {
      return Optional.empty();
    }
    var wanted = new DeploymentBuilder(live).build();
    if (isSuspended) {
      wanted.getMetadata().getAnnotations().put(REPLICAS_BEFORE_ZERO, String.valueOf(replicas));
      wanted.getSpec().setReplicas(0);
    } else {
      // Without the annotation, somebody else can scale the stage to 0 later.
      wanted.getMetadata().getAnnotations().remove(REPLICAS_BEFORE_ZERO);
      wanted.getSpec().setReplicas(Math.max(1, replicasToRestore(live)));
    }
    return Optional.of(wanted);
  }

  private static int replicasToRestore(Deployment live) {
    var before = annotations(live.getMetadata()).get(REPLICAS_BEFORE_ZERO);
    return live.getSpec().getReplicas() == 0 && before != null && before.matches("[0-9]{1,6}")
        ? Integer.parseInt(before)
        : live.getSpec().getReplicas();
  }

  private static Map<String, String> annotations(ObjectMeta metadata) {
    return Optional.ofNullable(metadata).map(ObjectMeta::getAnnotations).orElse(Map.of());
  }
}
