package io.hamstring.cli.kubelet;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.cli.kubelet.PodEnvironment.MissingConfigException;
import java.io.IOException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Runs the containers of one pod, and creates its status. Any thread may read the containers. */
final class PodRuntime {

  private static final long DEFAULT_GRACE_SECONDS = 30;
  private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(5);

  /** The pod as it was when it was assigned to this machine. */
  final Pod pod;

  /** Loopback address of the pod. */
  final String podIp;

  final PodFolder folder;
  final PodEnvironment environment;
  final KubeletSettings settings;
  final HttpClient http;

  /** Runs the kubelet's loop immediately. */
  final Runnable wake;

  final List<ContainerRuntime> containers;

  /** The status that was last reported to the API server. */
  PodStatus reportedStatus = new PodStatus();

  private final String startTime = timestamp(Instant.now());
  private final int firstSidecar;
  private final KubernetesClient client;

  /** The end of the grace period; null until the pod is stopped. */
  private Instant killAt;

  private Instant refreshAt = Instant.now().plus(REFRESH_INTERVAL);

  PodRuntime(
      Pod pod,
      String podIp,
      KubernetesClient client,
      KubeletSettings settings,
      HttpClient http,
      Runnable wake) {
    this.pod = pod;
    this.podIp = podIp;
    this.client = client;
    this.folder = new PodFolder(settings.folder(), pod);
    this.environment = PodEnvironment.of(pod, podIp, client);
    this.settings = settings;
    this.http = http;
    this.wake = wake;
    this.containers =
        containersOf(pod).map(container -> new ContainerRuntime(container, this)).toList();
    this.firstSidecar = pod.getSpec().getContainers().size();
  }

  /** The containers, followed by the native sidecars: init containers that keep running. */
  static Stream<Container> containersOf(Pod pod) {
    return Stream.concat(
        pod.getSpec().getContainers().stream(),
        pod.getSpec().getInitContainers().stream()
            .filter(container -> "Always".equals(container.getRestartPolicy())));
  }

  /** The sidecars of all stages in the pod's namespace, also of those without a pod so far. */
  List<Container> sidecarsOfPipelines() {
    var json = client.getKubernetesSerialization();
    return client
        .resources(HamstringPipeline.class)
        .inNamespace(pod.getMetadata().getNamespace())
        .list()
        .getItems()
        .stream()
        .flatMap(pipeline -> pipeline.getSpec().stages.stream())
        .filter(stage -> stage.processor != null && stage.processor.container != null)
        .map(stage -> json.convertValue(stage.processor.container, Container.class))
        .toList();
  }

  /** Time between SIGTERM and SIGKILL. */
  Duration gracePeriod() {
    var seconds = pod.getSpec().getTerminationGracePeriodSeconds();
    return Duration.ofSeconds(Objects.requireNonNullElse(seconds, DEFAULT_GRACE_SECONDS));
  }

  /** Stops all containers. Their processes are killed after {@code grace}. */
  void stop(Instant now, Duration grace) {
    if (killAt == null || now.plus(grace).isBefore(killAt)) {
      killAt = now.plus(grace);
    }
    containers.subList(0, firstSidecar).forEach(container -> container.stop(now, grace));
    stopSidecarsIfDue(now);
  }

  /** Lets the next {@link #update} refresh the files of mounted ConfigMaps. */
  void refreshSoon() {
    refreshAt = Instant.MIN;
  }

  void update(Instant now) {
    containers.forEach(container -> container.update(now));
    if (killAt != null) {
      stopSidecarsIfDue(now);
    } else if (!now.isBefore(refreshAt)) {
      refreshAt = now.plus(REFRESH_INTERVAL);
      try {
        folder.refreshConfigMaps(environment);
      } catch (IOException | KubernetesClientException | MissingConfigException unavailable) {
        // As in Kubernetes, the files stay as they are until the next attempt.
      }
    }
  }

  /** Native sidecars stop after the other containers. */
  private void stopSidecarsIfDue(Instant now) {
    if (!now.isBefore(killAt)
        || containers.stream().limit(firstSidecar).allMatch(ContainerRuntime::hasEnded)) {
      containers.stream()
          .skip(firstSidecar)
          .forEach(sidecar -> sidecar.stop(now, Duration.between(now, killAt)));
    }
  }

  /** Whether the pod was stopped and all of its processes have ended. */
  boolean hasEnded() {
    return killAt != null && containers.stream().allMatch(ContainerRuntime::hasEnded);
  }

  PodStatus status(Instant now) {
    var statuses = containers.stream().map(ContainerRuntime::status).toList();
    var ready = statuses.stream().allMatch(ContainerStatus::getReady) ? "True" : "False";
    var since =
        reportedStatus.getConditions().stream()
            .filter(old -> old.getStatus().equals(ready))
            .map(PodCondition::getLastTransitionTime)
            .findFirst()
            .orElse(timestamp(now));
    return new PodStatusBuilder()
        .withPhase(phase(statuses.subList(0, firstSidecar)))
        .withPodIP(podIp)
        .withStartTime(startTime)
        .withContainerStatuses(statuses.subList(0, firstSidecar))
        .withInitContainerStatuses(statuses.subList(firstSidecar, statuses.size()))
        .addNewCondition()
        .withType("Ready")
        .withStatus(ready)
        .withLastTransitionTime(since)
        .endCondition()
        .build();
  }

  private String phase(List<ContainerStatus> statuses) {
    if (!hasEnded()) {
      return statuses.stream().allMatch(PodRuntime::hasStarted) ? "Running" : "Pending";
    }
    return statuses.stream()
            .map(status -> status.getState().getTerminated())
            .allMatch(terminated -> terminated != null && terminated.getExitCode() == 0)
        ? "Succeeded"
        : "Failed";
  }

  /** Whether a container has run at least once. */
  private static boolean hasStarted(ContainerStatus status) {
    return status.getState().getWaiting() == null || status.getLastState().getTerminated() != null;
  }

  static String timestamp(Instant instant) {
    return instant.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
