package io.hamstring.e2e.scale;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * One start of the operator's container, as the node sees it. Reading it fails once it has ended.
 */
record OperatorProcess(ProcessHandle process) {

  private static final URI METRICS = URI.create("http://127.0.0.1:8079/metrics");
  private static final double TICKS_PER_SECOND = 100;

  /**
   * The figures at one moment.
   *
   * @param cpuSeconds without the JIT compiler, whose work would make the first pipelines look
   *     expensive
   * @param ready the pipelines that are ready
   * @param healthy those that have no problem
   */
  record Sample(double cpuSeconds, double polls, int ready, int healthy) {

    double cpuPerPollSince(Sample earlier) {
      return (cpuSeconds - earlier.cpuSeconds) / (polls - earlier.polls);
    }
  }

  /** Waits until the container is ready after so many restarts. */
  static OperatorProcess await(KubernetesClient client, int restarts) {
    var container =
        Waiting.forValue(
            "the operator",
            Duration.ofSeconds(1),
            () ->
                client.pods().inNamespace("hamstring-system").list().getItems().stream()
                    .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
                    .filter(status -> status.getRestartCount() >= restarts && status.getReady())
                    .findFirst());
    if (container.getRestartCount() > restarts) {
      throw new IllegalStateException("the operator has ended: " + container.getLastState());
    }
    var id = URI.create(container.getContainerID()).getAuthority();
    return new OperatorProcess(
        ProcessHandle.allProcesses()
            .filter(one -> read(Path.of("/proc/" + one.pid(), "cgroup")).contains(id))
            .findFirst()
            .orElseThrow());
  }

  Sample sample() {
    try (var answer = METRICS.toURL().openStream()) {
      var lines = new String(answer.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
      return new Sample(
          cpuSeconds(),
          sum(lines, "hamstring_cluster_poll_seconds_count", ""),
          pipelinesWith(lines, "Ready"),
          pipelinesWith(lines, "Healthy"));
    } catch (IOException ended) {
      throw new UncheckedIOException("the operator has ended", ended);
    }
  }

  private static int pipelinesWith(List<String> lines, String condition) {
    return (int)
        sum(
            lines,
            "hamstring_pipeline_condition{condition=\"" + condition + "\"",
            "status=\"true\"");
  }

  private static double sum(List<String> lines, String prefix, String label) {
    return lines.stream()
        .filter(line -> line.startsWith(prefix) && line.contains(label))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  private double cpuSeconds() throws IOException {
    try (var threads = Files.list(file("task"))) {
      double compiling =
          threads
              .map(thread -> read(thread.resolve("stat")))
              .filter(stat -> stat.contains("CompilerThre"))
              .mapToDouble(OperatorProcess::secondsIn)
              .sum();
      return secondsIn(Files.readString(file("stat"))) - compiling;
    }
  }

  /** The sum of utime and stime. */
  private static double secondsIn(String stat) {
    var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND;
  }

  /** Its threads and memory, as text. */
  String size() {
    return "%d threads, resident %d MiB (%d without mapped files), at most %d MiB"
        .formatted(
            status("Threads"),
            status("VmRSS") / 1024,
            status("RssAnon") / 1024,
            status("VmHWM") / 1024);
  }

  private long status(String field) {
    return read(file("status"))
        .lines()
        .filter(line -> line.startsWith(field + ":"))
        .mapToLong(line -> Long.parseLong(line.split("\\s+")[1]))
        .findFirst()
        .orElseThrow();
  }

  /** This collects the garbage. The native memory needs {@code -XX:NativeMemoryTracking}. */
  void writeProfile(Path target) throws IOException, InterruptedException {
    var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    new ProcessBuilder(
            jcmd,
            Long.toString(process.pid()),
            "VM.native_memory\nGC.class_histogram\nGC.heap_info")
        .redirectErrorStream(true)
        .redirectOutput(target.toFile())
        .start()
        .waitFor();
  }

  private Path file(String name) {
    return Path.of("/proc/" + process.pid(), name);
  }

  /** Empty if the process or thread has ended. */
  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException ended) {
      return "";
    }
  }
}
