package io.hamstring.cli.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.cli.audit.AuditReport;
import io.hamstring.cli.kubelet.LocalPod;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the logs of the sidecars that can explain a run's dead letters. */
final class ProcessorLogs {

  private final Map<String, String> containerByStage = new HashMap<>();
  private final List<LocalPod> pods = new ArrayList<>();

  ProcessorLogs(JsonNode pipeline) {
    for (var stage : pipeline.at("/spec/stages")) {
      var container = stage.at("/processor/container");
      if (container.isObject()) {
        containerByStage.put(
            stage.path("name").asText(), container.path("name").asText("processor"));
      }
    }
  }

  /** Remembers pods, because they may be deleted before the audit. Their logs stay. */
  void addPods(List<LocalPod> running) {
    pods.addAll(running);
  }

  /** The logs of all sidecar stages with dead letters, without empty files. */
  List<Path> ofDeadLetters(AuditReport report) {
    return report.stages().stream()
        .filter(stage -> stage.deadLetters() != null && containerByStage.containsKey(stage.name()))
        .flatMap(stage -> logsOf(stage.name()))
        .filter(log -> log.toFile().length() > 0)
        .distinct()
        .sorted()
        .toList();
  }

  private Stream<Path> logsOf(String stage) {
    return pods.stream()
        .filter(pod -> pod.stage().equals(stage))
        .flatMap(pod -> pod.logsOf(containerByStage.get(stage)).stream());
  }
}
