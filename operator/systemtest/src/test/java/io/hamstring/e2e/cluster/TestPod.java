package io.hamstring.e2e.cluster;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.Optional;

/** A pod as it was read, and what a test can do to it. Its process is its first container's. */
record TestPod(Kubernetes kubernetes, Pod pod) {

  String name() {
    return pod.getMetadata().getName();
  }

  boolean isTerminating() {
    return pod.isMarkedForDeletion();
  }

  boolean isRunning() {
    return "Running".equals(pod.getStatus().getPhase());
  }

  boolean isReady() {
    return Readiness.isPodReady(pod);
  }

  int restarts() {
    return firstContainer().map(ContainerStatus::getRestartCount).orElse(0);
  }

  int restartsOf(String container) {
    return pod.getStatus().getContainerStatuses().stream()
        .filter(status -> status.getName().equals(container))
        .mapToInt(ContainerStatus::getRestartCount)
        .sum();
  }

  /** Whether the first container is ready after exactly so many restarts. */
  boolean isBackAfter(int restarts) {
    return restarts() == restarts && firstContainer().filter(ContainerStatus::getReady).isPresent();
  }

  private Optional<ContainerStatus> firstContainer() {
    return pod.getStatus().getContainerStatuses().stream().findFirst();
  }

  /** The ID of the process on the node, unless it has ended. */
  private Optional<String> findProcess() {
    var id = firstContainer().map(ContainerStatus::getContainerID).orElse("");
    return kubernetes
        .run("ctr", "-a", "/run/containerd.sock", "-n", "k8s.io", "tasks", "list")
        .lines()
        .map(line -> line.split(" +"))
        .filter(task -> id.endsWith("/" + task[0]) && !task[2].equals("STOPPED"))
        .map(task -> task[1])
        .findAny();
  }

  String process() {
    return findProcess().orElseThrow(() -> new AssertionError(name() + " has no process"));
  }

  void signal(String signal) {
    kubernetes.run("sh", "-c", "kill -" + signal + " " + process());
  }

  void killIfRunning() {
    findProcess().ifPresent(id -> kubernetes.run("sh", "-c", "kill -KILL " + id + " || true"));
  }

  /** Asks for an eviction, which a disruption budget can refuse. */
  void evict() {
    kubernetes.runWith(
        Manifest.parse("apiVersion: policy/v1, kind: Eviction, metadata: {name: " + name() + "}")
            .toString(),
        "kubectl",
        "create",
        "--raw",
        "/api/v1/namespaces/default/pods/" + name() + "/eviction",
        "-f",
        "-");
  }

  /** Returns the end of a container's log, or nothing if it has none. */
  String log(String container, boolean ofPreviousStart) {
    var path = "/api/v1/namespaces/%s/pods/%s/log?container=%s&previous=%s&tailLines=3000";
    return kubernetes
        .find(path.formatted(pod.getMetadata().getNamespace(), name(), container, ofPreviousStart))
        .orElse("");
  }

  @Override
  public String toString() {
    return "%s (ready: %s, restarts: %s)".formatted(name(), isReady(), restarts());
  }
}
