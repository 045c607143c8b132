package io.hamstring.operator.resources;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.spec.WorkerPodOverrides;
import io.hamstring.operator.telemetry.ContainerEnd;
import io.hamstring.operator.telemetry.StagePodLabels;
import io.hamstring.operator.telemetry.StartProblem;
import io.hamstring.operator.telemetry.WorkerPod;
import io.hamstring.operator.telemetry.WorkerPod.ContainerPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the state of a worker pod, and why it is not ready. */
final class WorkerPodReader {

  /** Names of the containers that service meshes add. */
  private static final Pattern PROXY = Pattern.compile("proxy|envoy|kuma-sidecar|consul-dataplane");

  /** These proxies only carry the worker's own connections to a database. */
  private static final Pattern DATABASE_PROXY =
      Pattern.compile("(sql|alloydb)-?(auth-)?proxy|proxysql");

  /** Istio sets this annotation if a proxy on the node accepts connections for the pod. */
  private static final String AMBIENT_PROXY = "ambient.istio.io/redirection";

  private static final Set<String> STARTING = Set.of("ContainerCreating", "PodInitializing");

  private static final int INVALID_SETTINGS = 78;

  /** Exit codes that are no failure: success, and the end after SIGTERM. */
  private static final Set<Integer> NORMAL_ENDS = Set.of(0, 143);

  /** Reasons of a waiting container that no further attempt changes. */
  private static final Set<String> INVALID_IMAGE = Set.of("InvalidImageName", "ErrImageNeverPull");

  /** One end may be a kill from outside. */
  private static final int CRASH_LOOP_RESTARTS = 2;

  /** The kubelet can start the next container before it marks the pod as not ready. */
  private static final Duration MAX_STATUS_DELAY = Duration.ofSeconds(30);

  /** What the scheduler says if a node would fit, were it not for other pods. */
  private static final Pattern NO_ROOM =
      Pattern.compile("Insufficient|Too many pods|anti-affinity|free ports|topology spread");

  private WorkerPodReader() {}

  static WorkerPod read(Pod pod) {
    return read(pod, null);
  }

  /** Reads a pod whose report will be polled with this token, which may be null. */
  static WorkerPod read(Pod pod, String reportToken) {
    var metadata = pod.getMetadata();
    var status = Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
    var worker =
        status.getContainerStatuses().stream()
            .filter(container -> WorkerPodConstants.CONTAINER.equals(container.getName()))
            .findFirst()
            .orElseGet(ContainerStatus::new);
    var ends =
        Stream.of(worker.getState(), worker.getLastState())
            .filter(state -> state != null && state.getTerminated() != null)
            .map(state -> state.getTerminated().getMessage())
            .map(TerminationMessage::restartIn)
            .toList();
    var isRunning = worker.getState() != null && worker.getState().getRunning() != null;
    return new WorkerPod(
        labelsOf(pod),
        metadata.getName(),
        metadata.getUid(),
        Objects.requireNonNullElse(status.getPhase(), "Pending"),
        isRunning
            ? ContainerPhase.RUNNING
            : ends.isEmpty() ? ContainerPhase.NOT_STARTED : ContainerPhase.ENDED,
        Objects.requireNonNullElse(worker.getRestartCount(), 0),
        ends.stream().max(Long::compare).orElse(0L),
        Boolean.TRUE.equals(worker.getReady()),
        status.getConditions().stream()
            .anyMatch(c -> "Ready".equals(c.getType()) && "True".equals(c.getStatus())),
        metadata.getDeletionTimestamp() != null,
        ReservedPodNames.templateOf(metadata),
        deletionCost(pod),
        hasProxy(pod),
        status.getPodIP() == null || status.getPodIP().isEmpty()
            ? null
            : reportUri(status.getPodIP(), pod),
        ContainerEnds.latestIn(pod),
        memoryLimit(pod),
        reportToken);
  }

  private static OptionalLong memoryLimit(Pod pod) {
    return pod.getSpec().getContainers().stream()
        .filter(container -> ContainerEnds.isWorker(container.getName()))
        .findFirst()
        .map(Container::getResources)
        .map(ResourceRequirements::getLimits)
        .map(limits -> limits.get("memory"))
        .map(WorkerPodOverrides::bytesOf)
        .orElse(OptionalLong.empty());
  }

  static StagePodLabels labelsOf(Pod pod) {
    var labels = Optional.ofNullable(pod.getMetadata().getLabels()).orElse(Map.of());
    return new StagePodLabels(
        pod.getMetadata().getNamespace(),
        labels.getOrDefault(ReservedPodNames.INSTANCE, ""),
        labels.getOrDefault(ReservedPodNames.COMPONENT, ""));
  }

  private static int deletionCost(Pod pod) {
    return Optional.ofNullable(pod.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(WorkerPodCache.DELETION_COST))
        .filter(cost -> cost.matches("-?\\d{1,9}"))
        .map(Integer::parseInt)
        .orElse(0);
  }

  private static boolean hasProxy(Pod pod) {
    var spec = pod.getSpec();
    return Stream.concat(spec.getContainers().stream(), spec.getInitContainers().stream())
            .filter(container -> !DATABASE_PROXY.matcher(container.getName()).find())
            .anyMatch(container -> PROXY.matcher(container.getName()).find())
        || Optional.ofNullable(pod.getMetadata().getAnnotations())
            .filter(annotations -> annotations.containsKey(AMBIENT_PROXY))
            .isPresent();
  }

  private static String reportUri(String ip, Pod pod) {
    var port =
        pod.getSpec().getContainers().stream()
            .filter(container -> WorkerPodConstants.CONTAINER.equals(container.getName()))
            .flatMap(container -> container.getPorts().stream())
            .filter(one -> WorkerPodConstants.PORT_NAME.equals(one.getName()))
            .map(ContainerPort::getContainerPort)
            .findFirst()
            .orElse(WorkerPodConstants.PORT);
    var host = ip.indexOf(':') < 0 ? ip : "[" + ip + "]";
    return "http://" + host + ":" + port + "/report";
  }

  /** Empty unless the pod is ready. */
  static Optional<Instant> readySince(Pod pod) {
    return condition(pod, "Ready")
        .filter(ready -> "True".equals(ready.getStatus()))
        .map(ready -> Timestamps.parse(ready.getLastTransitionTime()).orElse(Instant.EPOCH));
  }

  static Optional<PodCondition> condition(Pod pod, String type) {
    return Optional.ofNullable(pod.getStatus()).stream()
        .flatMap(status -> status.getConditions().stream())
        .filter(condition -> type.equals(condition.getType()))
        .findFirst();
  }

  /** Why a pod does not run. The time counts from its creation, and again when it gets a node. */
  static Optional<StartProblem> startProblemOf(Pod pod) {
    var metadata = pod.getMetadata();
    var since =
        condition(pod, "PodScheduled")
            .flatMap(scheduled -> Timestamps.parse(scheduled.getLastTransitionTime()))
            .or(() -> Timestamps.parse(metadata.getCreationTimestamp()))
            .orElse(Instant.EPOCH);
    var slow = "pod %s has not started; kubectl describe pod -n %s %s shows what it is waiting for";
    return causeOf(pod)
        .map(cause -> cause.asProblemOf(pod, since))
        .or(
            () ->
                Optional.of(
                        slow.formatted(
                            metadata.getName(), metadata.getNamespace(), metadata.getName()))
                    .filter(any -> read(pod).phase().equals("Pending"))
                    .map(reason -> new StartProblem(StartProblem.Kind.SLOW, reason, since)));
  }

  private static StartProblem.Kind kindOfProblem(Pod pod) {
    var containers = unreadyContainers(pod).toList();
    if (containers.stream().anyMatch(WorkerPodReader::isInvalid)) {
      return StartProblem.Kind.INVALID;
    }
    if (containers.stream().anyMatch(WorkerPodReader::isCrashing)) {
      return StartProblem.Kind.CRASHING;
    }
    return schedulingProblem(pod)
        .map(
            message ->
                NO_ROOM.matcher(message).find()
                    ? StartProblem.Kind.NO_ROOM
                    : StartProblem.Kind.NO_NODE)
        .orElse(StartProblem.Kind.ERROR);
  }

  /** A container that runs may have had its restarts long ago. */
  private static boolean isCrashing(ContainerStatus container) {
    return Objects.requireNonNullElse(container.getRestartCount(), 0) >= CRASH_LOOP_RESTARTS
        && in(container.getState(), ContainerState::getRunning).isEmpty();
  }

  private static boolean isInvalid(ContainerStatus container) {
    return in(container.getState(), ContainerState::getWaiting)
            .map(ContainerStateWaiting::getReason)
            .filter(INVALID_IMAGE::contains)
            .isPresent()
        || WorkerPodConstants.CONTAINER.equals(container.getName())
            && ContainerEnds.lastOf(container)
                .filter(end -> code(end) == INVALID_SETTINGS)
                .isPresent();
  }

  private static Stream<ContainerStatus> unreadyContainers(Pod pod) {
    return containersOf(pod).filter(container -> !Boolean.TRUE.equals(container.getReady()));
  }

  static Stream<ContainerStatus> containersOf(Pod pod) {
    return Optional.ofNullable(pod.getStatus()).stream()
        .flatMap(
            status ->
                Stream.concat(
                    status.getInitContainerStatuses().stream(),
                    status.getContainerStatuses().stream()));
  }

  /** Why a pod is not ready, and what to do about it. */
  static Optional<String> failureReasonOf(Pod pod) {
    return causeOf(pod).map(cause -> cause.asProblemOf(pod, Instant.EPOCH).reasonWithAdvice());
  }

  /** The text of a {@link StartProblem}. */
  private record Cause(String reason, String specAdvice) {

    Cause(String reason) {
      this(reason, "");
    }

    StartProblem asProblemOf(Pod pod, Instant since) {
      return new StartProblem(kindOfProblem(pod), reason, specAdvice, since);
    }

    Cause in(String where) {
      return new Cause(where + " " + reason, specAdvice);
    }
  }

  private static Optional<Cause> causeOf(Pod pod) {
    var name = pod.getMetadata().getName();
    return unreadyContainers(pod)
        .filter(container -> !hasBeenReady(pod, container))
        .flatMap(container -> causeOf(pod, container).stream())
        .findFirst()
        .or(() -> unscheduled(pod).map(reason -> new Cause(reason).in("pod " + name)));
  }

  private static Optional<Cause> causeOf(Pod pod, ContainerStatus container) {
    var where = "container " + container.getName() + " of pod " + pod.getMetadata().getName();
    var end = ContainerEnds.lastOf(container).filter(ended -> !NORMAL_ENDS.contains(code(ended)));
    var waiting =
        in(container.getState(), ContainerState::getWaiting)
            .filter(state -> state.getReason() != null && !STARTING.contains(state.getReason()));
    if (waiting.isPresent() && !waiting.get().getReason().equals("CrashLoopBackOff")) {
      var message = waiting.get().getMessage();
      return Optional.of(
          new Cause(
              where
                  + " cannot start: "
                  + waiting.get().getReason()
                  + (message == null || message.isBlank() ? "" : ": " + message.strip()),
              "create what is missing, or correct the spec"));
    }
    return end.map(ended -> described(pod, container.getName(), ended).in(where))
        .or(() -> waiting.map(state -> new Cause("exits repeatedly").in(where)));
  }

  /** The kubelet shows a container's previous end for as long as the pod exists. */
  private static boolean hasBeenReady(Pod pod, ContainerStatus container) {
    var unreadySince =
        condition(pod, "Ready")
            .flatMap(ready -> Timestamps.parse(ready.getLastTransitionTime()))
            .orElse(Instant.EPOCH);
    return in(container.getState(), ContainerState::getRunning)
        .flatMap(running -> Timestamps.parse(running.getStartedAt()))
        .filter(start -> start.plus(MAX_STATUS_DELAY).isBefore(unreadySince))
        .isPresent();
  }

  private static <T> Optional<T> in(ContainerState state, Function<ContainerState, T> part) {
    return Optional.ofNullable(state).map(part);
  }

  private static int code(ContainerStateTerminated end) {
    return Optional.ofNullable(end.getExitCode()).orElse(0);
  }

  private static Cause described(Pod pod, String container, ContainerStateTerminated end) {
    if (ContainerEnds.OOM_KILLED.equals(end.getReason())) {
      boolean isSidecar = ContainerEnds.isSidecar(pod, container);
      return new Cause(
          "exceeded its memory limit; increase "
              + (isSidecar || ContainerEnds.isWorker(container)
                  ? ContainerEnd.memoryField(isSidecar)
                  : "resources.limits.memory of that container"));
    }
    if (code(end) == ContainerEnds.HEAP_FULL && container.equals(WorkerPodConstants.CONTAINER)) {
      return new Cause(
          "exited because its heap was full; increase template.resources.limits.memory");
    }
    var problem = TerminationMessage.problemIn(end.getMessage()).map(text -> ": " + text);
    var reason = "terminated with exit code " + code(end) + problem.orElse("");
    if (code(end) == INVALID_SETTINGS && problem.isPresent()) {
      return withRemedy(reason, end.getMessage());
    }
    var metadata = pod.getMetadata();
    return new Cause(
        "%s; kubectl logs -n %s %s -c %s --previous shows more"
            .formatted(reason, metadata.getNamespace(), metadata.getName(), container));
  }

  private static Cause withRemedy(String reason, String message) {
    if (TerminationMessage.codeIn(message).equals(Optional.of(ProblemCode.INVALID_SETTING))) {
      return new Cause(reason, "correct the spec");
    }
    return new Cause(
        reason
            + TerminationMessage.classPathRemedy(message)
                .map(advice -> "; " + advice.text())
                .orElse(""));
  }

  private static Optional<String> unscheduled(Pod pod) {
    return schedulingProblem(pod)
        .map(
            message ->
                "cannot be scheduled: "
                    + message
                    + (NO_ROOM.matcher(message).find()
                        ? "; add a node, or lower template.resources.requests"
                        : "; add a matching node, or correct the template"));
  }

  private static Optional<String> schedulingProblem(Pod pod) {
    return condition(pod, "PodScheduled")
        .filter(scheduled -> "False".equals(scheduled.getStatus()))
        .map(scheduled -> String.valueOf(scheduled.getMessage()));
  }
}
