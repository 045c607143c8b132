package io.hamstring.operator.desired;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.spec.WorkerPodOverrides;
import java.util.ArrayList;

/** Merges the pod settings of a spec over the operator's defaults. */
final class PodSpecMerger {

  private static final String JVM_OPTIONS = "_JAVA_OPTIONS";
  private static final String JVM_DEFAULT_HEAP = "-XX:InitialRAMPercentage=1.5625";

  private PodSpecMerger() {}

  /** Returns the complete pod spec, which includes the sidecar only if the overrides define one. */
  static PodSpec merge(WorkerPodOverrides own, PodSpec pod, Container worker, Container sidecar) {
    var containers = new ArrayList<Container>();
    var initContainers = new ArrayList<>(own.pod().getInitContainers());
    containers.add(worker(worker, own.worker()));
    if (own.sidecar() != null) {
      // Kubernetes runs an init container with this restart policy as a native sidecar, and stops
      // it after the worker has exited.
      var list = "Always".equals(own.sidecar().getRestartPolicy()) ? initContainers : containers;
      list.add(overlay(sidecar, own.sidecar(), Container.class));
    }
    containers.addAll(own.pod().getContainers());
    var merged = overlay(pod, own.pod(), PodSpec.class);
    merged.setContainers(containers.stream().map(PodSpecMerger::restricted).toList());
    merged.setInitContainers(initContainers.stream().map(PodSpecMerger::restricted).toList());
    if (!own.pod().getImagePullSecrets().isEmpty()) {
      merged.setImagePullSecrets(own.pod().getImagePullSecrets());
    }
    return merged;
  }

  private static Container worker(Container defaults, Container own) {
    var merged = overlay(defaults, own, Container.class);
    if (own.getResources() != null) {
      merged.setResources(resources(defaults.getResources(), own.getResources()));
    }
    return merged.getResources().getLimits().containsKey("memory")
        ? merged
        : withSmallInitialHeap(merged);
  }

  /**
   * Resets the initial heap to the JVM's default, for a worker without a memory limit. The image
   * sets the initial heap to a large fraction of the limit, and without a limit that would be a
   * fraction of the node's memory. The override uses {@code _JAVA_OPTIONS}, so that the spec and
   * the image can still use {@code JAVA_TOOL_OPTIONS} and {@code JDK_JAVA_OPTIONS}.
   */
  private static Container withSmallInitialHeap(Container worker) {
    return worker.getEnv().stream().anyMatch(variable -> variable.getName().equals(JVM_OPTIONS))
        ? worker
        : worker
            .edit()
            .addNewEnv()
            .withName(JVM_OPTIONS)
            .withValue(JVM_DEFAULT_HEAP)
            .endEnv()
            .build();
  }

  /**
   * Merges the spec's resource requirements over the defaults. If the spec sets the request or the
   * limit of a resource, both defaults for that resource are dropped, because the request could
   * otherwise exceed the limit. An empty object removes all defaults, so that a LimitRange can
   * apply.
   */
  private static ResourceRequirements resources(
      ResourceRequirements defaults, ResourceRequirements own) {
    if (own.equals(new ResourceRequirements())) {
      return own;
    }
    return defaults
        .edit()
        .removeFromRequests(own.getLimits())
        .removeFromLimits(own.getRequests())
        .addToRequests(own.getRequests())
        .addToLimits(own.getLimits())
        .withClaims(own.getClaims())
        .build();
  }

  /**
   * Adds the defaults that the "restricted" Pod Security Standard requires, unless the spec sets
   * those fields.
   */
  private static Container restricted(Container container) {
    var security = new SecurityContextBuilder(container.getSecurityContext());
    if (!security.hasAllowPrivilegeEscalation()) {
      security.withAllowPrivilegeEscalation(false);
    }
    if (!security.hasCapabilities()) {
      security.withNewCapabilities().withDrop("ALL").endCapabilities();
    }
    return container.edit().withSecurityContext(security.build()).build();
  }

  private static <T> T overlay(T defaults, T own, Class<T> type) {
    return Mappers.JSON.convertValue(
        WorkerPodOverrides.merge(Mappers.JSON.valueToTree(defaults), Mappers.JSON.valueToTree(own)),
        type);
  }
}
