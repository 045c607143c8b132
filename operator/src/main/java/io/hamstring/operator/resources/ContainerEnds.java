package io.hamstring.operator.resources;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.operator.message.ReportedText;
import io.hamstring.operator.telemetry.ContainerEnd;
import io.hamstring.operator.telemetry.ContainerExit;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads when and why a pod's worker, its sidecar or the whole pod terminated. */
final class ContainerEnds {

  /** Exit code of the JVM after an OutOfMemoryError. */
  static final int HEAP_FULL = 3;

  static final String OOM_KILLED = "OOMKilled";

  private ContainerEnds() {}

  /** Whether the pod is in a terminal phase. Kubernetes keeps evicted pods, possibly for weeks. */
  static boolean hasFinished(Pod pod) {
    var phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
    return "Failed".equals(phase) || "Succeeded".equals(phase);
  }

  static ContainerEnd latestIn(Pod pod) {
    var latest =
        WorkerPodReader.containersOf(pod)
            .filter(
                container -> isWorker(container.getName()) || isSidecar(pod, container.getName()))
            .map(ContainerEnds::endOf)
            .reduce(ContainerEnds::moreRelevant)
            .orElse(ContainerEnd.NONE);
    return hasFinished(pod)
        ? new ContainerEnd(
            latest.count(), finishedAt(pod, latest), false, null, kubeletReason(pod), null)
        : latest;
  }

  /**
   * Picks the container termination to report, which is normally the later one. If both belong to
   * the same crash, a container that ran out of memory is preferred as the likely cause. If neither
   * did, the worker is preferred, because its log shows the cause.
   */
  private static ContainerEnd moreRelevant(ContainerEnd one, ContainerEnd other) {
    Comparator<ContainerEnd> order =
        ContainerEnd.areOneCrash(one.at(), other.at())
            ? Comparator.comparing(ContainerEnd::isOutOfMemory)
                .thenComparing(end -> end.sidecar() == null)
            : Comparator.comparing(end -> Objects.requireNonNullElse(end.at(), Instant.MIN));
    return order.thenComparing(ContainerEnd::count).compare(one, other) >= 0 ? one : other;
  }

  static boolean isWorker(String container) {
    return WorkerPodConstants.CONTAINER.equals(container);
  }

  /**
   * Whether the container is the stage's sidecar. Users can rename the sidecar, so it is identified
   * by the environment variable with its port.
   */
  static boolean isSidecar(Pod pod, String container) {
    return Stream.ofNullable(pod.getSpec())
        .flatMap(
            spec -> Stream.concat(spec.getContainers().stream(), spec.getInitContainers().stream()))
        .filter(candidate -> candidate.getName().equals(container) && !isWorker(container))
        .flatMap(candidate -> candidate.getEnv().stream())
        .anyMatch(variable -> WorkerPodConstants.SIDECAR_PORT_VARIABLE.equals(variable.getName()));
  }

  static Optional<ContainerStateTerminated> lastOf(ContainerStatus container) {
    return Stream.of(container.getState(), container.getLastState())
        .filter(Objects::nonNull)
        .map(ContainerState::getTerminated)
        .filter(Objects::nonNull)
        .findFirst();
  }

  /**
   * Reads the container's last termination, and how often it has terminated. The kubelet counts a
   * restart only when the next container starts. A container that is not running has therefore
   * terminated once more than its restart count says.
   */
  private static ContainerEnd endOf(ContainerStatus container) {
    int restarts = Objects.requireNonNullElse(container.getRestartCount(), 0);
    boolean isRunning = container.getState() != null && container.getState().getRunning() != null;
    boolean isWorker = isWorker(container.getName());
    return lastOf(container)
        .map(
            end ->
                new ContainerEnd(
                    isRunning ? restarts : restarts + 1,
                    Timestamps.parse(end.getFinishedAt()).orElse(null),
                    OOM_KILLED.equals(end.getReason())
                        || isWorker && Objects.equals(end.getExitCode(), HEAP_FULL),
                    isWorker ? null : container.getName(),
                    null,
                    exitOf(end)))
        .orElseGet(() -> new ContainerEnd(restarts, null, false));
  }

  private static ContainerExit exitOf(ContainerStateTerminated end) {
    return end.getExitCode() == null ? null : new ContainerExit(end.getExitCode(), end.getReason());
  }

  /**
   * When the pod finished. The {@code Ready} condition also counts, because the kubelet may have
   * removed the containers and their timestamps.
   */
  private static Instant finishedAt(Pod pod, ContainerEnd latest) {
    var unready =
        WorkerPodReader.condition(pod, "Ready")
            .flatMap(ready -> Timestamps.parse(ready.getLastTransitionTime()));
    return Stream.concat(unready.stream(), Stream.ofNullable(latest.at()))
        .max(Comparator.naturalOrder())
        .orElse(null);
  }

  /**
   * The kubelet's reason for terminating the pod. The text is empty if the pod was evicted for
   * exceeding a storage limit and its worker shut down in time. In that case, only an Event states
   * the reason.
   */
  private static String kubeletReason(Pod pod) {
    var status = pod.getStatus();
    var message =
        Optional.ofNullable(status.getMessage())
            .or(
                () ->
                    WorkerPodReader.condition(pod, "DisruptionTarget")
                        .map(PodCondition::getMessage));
    return ReportedText.shortened(
        Stream.concat(Stream.ofNullable(status.getReason()), message.stream())
            .map(String::strip)
            .collect(Collectors.joining(": ")));
  }
}
