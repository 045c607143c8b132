package io.hamstring.operator.resources;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.hamstring.operator.spec.ReservedPodNames;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the version that the operator last applied to each Deployment of a pipeline, in order
 * to detect a {@code kubectl rollout undo}. The hash annotation on the Deployment cannot reveal an
 * undo, because that command also restores the old annotations.
 */
final class AppliedVersions {

  private final Map<String, String> byDeployment = new ConcurrentHashMap<>();

  /** Records the version of an applied Deployment. Other objects are ignored. */
  void remember(HasMetadata applied) {
    versionOf(applied)
        .ifPresent(version -> byDeployment.put(applied.getMetadata().getName(), version));
  }

  /**
   * Describes a version change that someone else made to a Deployment, if the operator's write has
   * just reverted one.
   *
   * @param overwritten the object before the write
   * @param written the object after the write
   */
  Optional<String> revertedChange(HasMetadata overwritten, HasMetadata written) {
    var name = written.getMetadata().getName();
    return versionOf(written)
        .filter(version -> version.equals(byDeployment.get(name)))
        .flatMap(restored -> versionOf(overwritten).filter(version -> !version.equals(restored)))
        .map(
            version ->
                "the pod template of Deployment/%s to the version %s, as kubectl rollout undo does"
                    .formatted(name, version));
  }

  private static Optional<String> versionOf(HasMetadata object) {
    return object instanceof Deployment deployment
        ? Optional.of(ReservedPodNames.templateOf(deployment.getSpec().getTemplate().getMetadata()))
        : Optional.empty();
  }
}
