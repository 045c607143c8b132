package io.hamstring.e2e.scale;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The process of one run of the operator's container, observed from its node. Reading fails once
 * the container has exited.
 */
record OperatorProcess(ContainerProcess process) {

  private static final String RECONCILE_TIME =
      "operator_sdk_controllers_execution_reconcile_seconds";
  private static final URI METRICS = URI.create("http://127.0.0.1:8079/metrics");
  private static final String GC_LOG = "/tmp/collections.log";
  private static final Pattern PAUSE = Pattern.compile("(?m) Pause .* ([0-9.]+)ms$");

  /**
   * The operator's metrics at one moment.
   *
   * @param cpuSeconds the CPU time without that of the JIT compiler, whose work would make the
   *     first pipelines look expensive
   * @param ready the number of ready pipelines
   * @param healthy the number of pipelines without a problem
   */
  record Sample(double cpuSeconds, double polls, double pollSeconds, int ready, int healthy) {

    double secondsPerPollSince(Sample earlier) {
      return (pollSeconds - earlier.pollSeconds) / (polls - earlier.polls);
    }

    double cpuPerPollSince(Sample earlier) {
      return (cpuSeconds - earlier.cpuSeconds) / (polls - earlier.polls);
    }
  }

  /**
   * Waits until the operator's container is ready and has restarted {@code restarts} times. Fails
   * if it has restarted more often.
   */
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
    return new OperatorProcess(ContainerProcess.of(container));
  }

  void requireRunning() {
    if (!process.handle().isAlive()) {
      throw new IllegalStateException("the operator has ended; see target/fleet-benchmark.log");
    }
  }

  Sample sample() {
    try {
      var lines = metrics();
      return new Sample(
          process.cpuSecondsWithoutCompiler(),
          sum(lines, "hamstring_cluster_poll_seconds_count", ""),
          sum(lines, "hamstring_cluster_poll_seconds_sum", ""),
          pipelinesWith(lines, "Ready"),
          pipelinesWith(lines, "Healthy"));
    } catch (IOException ended) {
      throw new UncheckedIOException("the operator has ended", ended);
    }
  }

  /** How busy the operator's reconciliation threads are, as text. */
  String reconciliations() throws IOException {
    var lines = metrics();
    return String.format(
        Locale.ROOT,
        "%.0f reconciliations queued or running; %.0f have ended, after %.1f s in total",
        sum(lines, "operator_sdk_reconciliations_queue_size", ""),
        sum(lines, RECONCILE_TIME + "_count", ""),
        sum(lines, RECONCILE_TIME + "_sum", ""));
  }

  /** The number of reconciliations that have ended since the operator started. */
  double endedReconciliations() throws IOException {
    return sum(metrics(), RECONCILE_TIME + "_count", "");
  }

  private static List<String> metrics() throws IOException {
    try (var answer = METRICS.toURL().openStream()) {
      return new String(answer.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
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

  /** The operator's threads, open files and memory, as text. */
  String size() {
    return "%d threads, %d open files, resident %d MiB (%d without mapped files), at most %d MiB"
        .formatted(
            process.status("Threads"),
            process.openFiles(),
            process.status("VmRSS") / 1024,
            process.status("RssAnon") / 1024,
            process.status("VmHWM") / 1024);
  }

  void logCollections() throws IOException {
    process.diagnose(Path.of("/dev/null"), "VM.log what=gc output=" + GC_LOG);
  }

  /** The collector's pauses since {@link #logCollections}. */
  DoubleSummaryStatistics pauseMillis() throws IOException {
    return PAUSE
        .matcher(process.readFile(GC_LOG))
        .results()
        .mapToDouble(pause -> Double.parseDouble(pause.group(1)))
        .summaryStatistics();
  }

  /**
   * Writes a memory profile, which triggers a full GC. The native memory section requires {@code
   * -XX:NativeMemoryTracking}.
   */
  void writeProfile(Path target) throws IOException {
    process.diagnose(target, "VM.native_memory", "GC.class_histogram", "GC.heap_info");
  }

  /**
   * The number of threads that the operator has started so far, read from the highest thread number
   * in a thread dump. The count includes the thread that the JVM starts for the first diagnostic
   * command.
   */
  long startedThreads() throws IOException {
    return largestNumber("Thread.print", "\" #(\\d+) ");
  }

  /** The live heap in MiB. Measuring it triggers a full GC. */
  long liveHeapMebibytes() throws IOException {
    return largestNumber("GC.class_histogram", "(?m)^Total +\\d+ +(\\d+)") / (1024 * 1024);
  }

  private long largestNumber(String command, String pattern) throws IOException {
    var output = Files.createTempFile("operator", ".txt");
    try {
      process.diagnose(output, command);
      return Pattern.compile(pattern)
          .matcher(Files.readString(output))
          .results()
          .mapToLong(found -> Long.parseLong(found.group(1)))
          .max()
          .orElseThrow(() -> new IOException("jcmd " + command + " printed no figure"));
    } finally {
      Files.delete(output);
    }
  }
}
