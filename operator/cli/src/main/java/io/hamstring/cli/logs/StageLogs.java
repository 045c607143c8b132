package io.hamstring.cli.logs;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.cli.kubelet.LocalPod;
import io.hamstring.contract.names.WorkerPodConstants;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Follows the logs of the stages that run the user's code. Not thread-safe. */
public final class StageLogs {

  private final Map<String, StageConsole> consoles = new LinkedHashMap<>();
  private final Map<String, String> sidecarByStage = new HashMap<>();

  /**
   * The reader of each log file. An entry is kept after its pod is gone, because the file remains.
   */
  private final Map<Path, LogTail> tails = new LinkedHashMap<>();

  private final Map<Path, String> stageBySidecarLog = new TreeMap<>();

  public StageLogs(JsonNode pipeline, Consumer<String> out) {
    for (var stage : pipeline.at("/spec/stages")) {
      var name = stage.path("name").asText();
      if (stage.has("processor")) {
        consoles.put(name, new StageConsole(name, out));
      }
      var container = stage.at("/processor/container");
      if (container.isObject()) {
        sidecarByStage.put(name, container.path("name").asText("processor"));
      }
    }
  }

  /** Prints new log lines of these pods and of all pods seen earlier. */
  public void poll(List<LocalPod> pods) {
    pods.stream().filter(pod -> consoles.containsKey(pod.stage())).forEach(this::follow);
    tails.values().forEach(LogTail::poll);
  }

  private void follow(LocalPod pod) {
    var console = consoles.get(pod.stage());
    if (sidecarByStage.containsKey(pod.stage())) {
      for (var log : pod.logsOf(sidecarByStage.get(pod.stage()))) {
        tails.computeIfAbsent(log, file -> new LogTail(file, new SidecarLogParser(console, file)));
        stageBySidecarLog.put(log, pod.stage());
      }
    }
    for (var log : pod.logsOf(WorkerPodConstants.CONTAINER)) {
      tails.computeIfAbsent(log, file -> new LogTail(file, new WorkerLogParser(console, file)));
    }
  }

  /**
   * Warnings about results that a stage sent after its call had returned, or without their key or
   * value.
   */
  public List<String> lostResults() {
    return consoles.values().stream().flatMap(StageConsole::warnings).toList();
  }

  /** The logs of a stage's sidecars, without empty files. */
  public Stream<Path> ofSidecar(String stage) {
    return stageBySidecarLog.keySet().stream()
        .filter(log -> stageBySidecarLog.get(log).equals(stage) && log.toFile().length() > 0);
  }
}
