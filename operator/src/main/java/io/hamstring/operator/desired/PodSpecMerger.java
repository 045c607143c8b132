package io.hamstring.operator.desired;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.hamstring.operator.spec.WorkerPodOverrides;
import java.util.ArrayList;

/** Applies the pod settings of a spec to the defaults of the operator. */
final class PodSpecMerger {

  private static final ObjectMapper JSON = new ObjectMapper();

  private PodSpecMerger() {}

  /** The complete pod. It has the sidecar only if the spec has one. */
  static PodSpec merge(WorkerPodOverrides own, PodSpec pod, Container worker, Container sidecar) {
    var containers = new ArrayList<Container>();
    containers.add(worker(worker, own.worker()));
    if (own.sidecar() != null) {
      containers.add(overlay(sidecar, own.sidecar(), Container.class));
    }
    containers.addAll(own.pod().getContainers());
    var merged = overlay(pod, own.pod(), PodSpec.class);
    merged.setContainers(containers.stream().map(PodSpecMerger::restricted).toList());
    merged.setInitContainers(
        own.pod().getInitContainers().stream().map(PodSpecMerger::restricted).toList());
    if (!own.pod().getImagePullSecrets().isEmpty()) {
      merged.setImagePullSecrets(own.pod().getImagePullSecrets());
    }
    return merged;
  }

  private static Container worker(Container defaults, Container own) {
    var merged = overlay(defaults, own, Container.class);
    if (own.getResources() != null) {
      merged.setResources(own.getResources());
    }
    return merged;
  }

  /**
   * Each container meets the pod security standard "restricted", unless the spec says otherwise.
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
    return JSON.convertValue(
        WorkerPodOverrides.merge(JSON.valueToTree(defaults), JSON.valueToTree(own)), type);
  }
}
