package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.throughout;
import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Edits of one Deployment, with the pods that the model in the operator's tests expects. */
record ControllerCase(String name, List<Step> steps) {

  private static final Path TABLE =
      Kubernetes.ROOT.resolve(
          "operator/src/test/resources/io/hamstring/operator/stage/controller-cases.txt");

  /** One edit, and the pods at rest after it, such as {@code bad2=1,good1=3}. */
  record Step(String version, String replicas, String surge, String unavailable, String pods) {

    boolean becomesReady() {
      return !version.startsWith("bad");
    }
  }

  static List<ControllerCase> readAll() throws IOException {
    var steps = new TreeMap<String, List<Step>>();
    for (var line : Files.readAllLines(TABLE)) {
      if (!line.startsWith("#")) {
        var cells = line.split(" +");
        steps
            .computeIfAbsent(cells[0], name -> new ArrayList<>())
            .add(new Step(cells[1], cells[2], cells[3], cells[4], cells[5]));
      }
    }
    return steps.keySet().stream().map(name -> new ControllerCase(name, steps.get(name))).toList();
  }

  void assertHoldsOn(Kubernetes kubernetes) {
    for (var step : steps) {
      Runnable hasItsPods =
          () -> assertThat(podsOn(kubernetes)).as("%s", step).isEqualTo(step.pods);
      kubernetes.apply(deploymentOf(step));
      within(90, hasItsPods);
      if (step.becomesReady()) {
        kubernetes.awaitRollout("model-" + name, 90);
      }
      throughout(5, hasItsPods);
    }
    kubernetes.kubectl("delete deployment/model-" + name);
  }

  private String podsOn(Kubernetes kubernetes) {
    var counts = new TreeMap<String, Integer>();
    kubernetes.pods("default", "model=" + name).stream()
        .filter(pod -> !pod.isTerminating())
        .forEach(
            pod ->
                counts.merge(pod.pod().getMetadata().getLabels().get("version"), 1, Integer::sum));
    return counts.isEmpty()
        ? "none"
        : counts.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
  }

  private String deploymentOf(Step step) {
    var probe = step.becomesReady() ? "" : "readinessProbe: {tcpSocket: {port: 1}},";
    return """
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: model-%1$s}, spec: {replicas: %2$s,
          selector: {matchLabels: {model: %1$s}}, strategy: {rollingUpdate: {maxSurge: %3$s, maxUnavailable: %4$s}},
          template: {metadata: {labels: {model: %1$s, version: %5$s}}, spec: {terminationGracePeriodSeconds: 0,
            containers: [{name: idle, %6$s image: "docker.io/library/pause:1", imagePullPolicy: Never}]}}}}
        """
        .formatted(name, step.replicas, step.surge, step.unavailable, step.version, probe);
  }

  @Override
  public String toString() {
    return name;
  }
}
