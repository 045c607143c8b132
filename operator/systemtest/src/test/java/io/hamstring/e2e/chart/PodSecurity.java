package io.hamstring.e2e.chart;

import io.fabric8.kubernetes.api.model.Capabilities;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SeccompProfile;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks pods against the Pod Security Standard "restricted" for Linux. */
final class PodSecurity {

  private static final Set<String> SECCOMP_PROFILES = Set.of("RuntimeDefault", "Localhost");

  private PodSecurity() {}

  /** Returns the violations that an API server would report; empty if the pod is allowed. */
  static List<String> violations(PodSpec pod) {
    var violations = new ArrayList<String>();
    if (Stream.of(pod.getHostNetwork(), pod.getHostPID(), pod.getHostIPC())
        .anyMatch(Boolean.TRUE::equals)) {
      violations.add("host namespaces");
    }
    var context = Optional.ofNullable(pod.getSecurityContext()).orElseGet(PodSecurityContext::new);
    if (!context.getSysctls().isEmpty()) {
      violations.add("sysctls");
    }
    pod.getVolumes().stream()
        .filter(volume -> !isAllowed(volume))
        .forEach(volume -> violations.add("volume " + volume.getName()));
    Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
        .forEach(container -> check(container, context, violations));
    return violations;
  }

  private static boolean isAllowed(Volume volume) {
    return Stream.of(
            volume.getConfigMap(),
            volume.getCsi(),
            volume.getDownwardAPI(),
            volume.getEmptyDir(),
            volume.getEphemeral(),
            volume.getPersistentVolumeClaim(),
            volume.getProjected(),
            volume.getSecret())
        .anyMatch(Objects::nonNull);
  }

  private static void check(Container container, PodSecurityContext pod, List<String> violations) {
    var context =
        Optional.ofNullable(container.getSecurityContext()).orElseGet(SecurityContext::new);
    var name = container.getName() + ": ";
    if (Boolean.TRUE.equals(context.getPrivileged())) {
      violations.add(name + "privileged");
    }
    if (!Boolean.FALSE.equals(context.getAllowPrivilegeEscalation())) {
      violations.add(name + "allowPrivilegeEscalation != false");
    }
    var capabilities = Optional.ofNullable(context.getCapabilities()).orElseGet(Capabilities::new);
    if (!capabilities.getDrop().contains("ALL")
        || !Set.of("NET_BIND_SERVICE").containsAll(capabilities.getAdd())) {
      violations.add(name + "unrestricted capabilities");
    }
    if (!Boolean.TRUE.equals(either(context.getRunAsNonRoot(), pod.getRunAsNonRoot()))) {
      violations.add(name + "runAsNonRoot != true");
    }
    if (Objects.equals(0L, either(context.getRunAsUser(), pod.getRunAsUser()))) {
      violations.add(name + "runAsUser=0");
    }
    var seccomp = either(context.getSeccompProfile(), pod.getSeccompProfile());
    if (!SECCOMP_PROFILES.contains(
        Optional.ofNullable(seccomp).map(SeccompProfile::getType).orElse(""))) {
      violations.add(name + "seccompProfile");
    }
    if (container.getPorts().stream().anyMatch(port -> port.getHostPort() != null)) {
      violations.add(name + "hostPort");
    }
  }

  private static <T> T either(T ofContainer, T ofPod) {
    return ofContainer == null ? ofPod : ofContainer;
  }
}
