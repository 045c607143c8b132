package io.hamstring.bench.support;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.broker.ChildProcess;
import io.hamstring.broker.WorkerLauncher;
import io.hamstring.contract.settings.WorkerConfigFormat;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.worker.WorkerMain;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** A real worker in a process of its own. */
public final class WorkerProcess implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  private final ChildProcess process;
  private final int port;
  private final Path log;

  private WorkerProcess(ChildProcess process, int port, Path log) {
    this.process = process;
    this.port = port;
    this.log = log;
  }

  /**
   * Starts a worker.
   *
   * @param folder the directory for the worker's configuration, state and log. The directory's name
   *     is used as the pod name.
   * @param variables additional environment variables
   */
  public static WorkerProcess start(
      WorkerJvm jvm, Path folder, WorkerSettings settings, Map<String, String> variables)
      throws IOException {
    var launcher = launcher(folder, settings);
    return new WorkerProcess(
        launcher.start(jvm.options(), jvm.classPath(), variables, WorkerMain.class),
        launcher.port(),
        launcher.log());
  }

  /** Starts a worker from the files of an image. */
  public static WorkerProcess start(WorkerImage image, Path folder, WorkerSettings settings)
      throws IOException {
    var launcher = launcher(folder, settings);
    return new WorkerProcess(
        launcher.start(image.command(), Map.of()), launcher.port(), launcher.log());
  }

  private static WorkerLauncher launcher(Path folder, WorkerSettings settings) throws IOException {
    // Write the YAML configuration as JSON, which is valid YAML.
    return WorkerLauncher.create(
        folder, JSON.writeValueAsString(WorkerConfigFormat.toDocument(settings)));
  }

  /** Waits until the worker reports this number of partitions. */
  public void awaitPartitions(int count) {
    await()
        .pollInSameThread()
        .ignoreExceptionsInstanceOf(IOException.class)
        .atMost(START_TIMEOUT)
        .failFast("the worker ended; see " + log, () -> !isAlive())
        .until(() -> report().path("partitions").size() == count);
  }

  public JsonNode report() throws IOException {
    try (var report = URI.create("http://127.0.0.1:" + port + "/report").toURL().openStream()) {
      return JSON.readTree(report);
    }
  }

  public long pid() {
    return process.pid();
  }

  /** The worker's peak resident memory, including mapped files. Needs Linux. */
  public long peakResidentKibibytes() throws IOException {
    return Files.readAllLines(Path.of("/proc", String.valueOf(pid()), "status")).stream()
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElseThrow();
  }

  /** The size of the worker's live objects after a full collection. Requires a JDK. */
  public long liveHeapBytes() throws IOException {
    var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    var histogram =
        new ProcessBuilder(jcmd, String.valueOf(pid()), "GC.class_histogram")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (var lines = histogram.inputReader()) {
      // A row has a rank, a count, a size and a class. Fillers are garbage that was left in place.
      return lines
          .lines()
          .map(line -> line.strip().split(" +"))
          .filter(row -> row.length > 3 && row[0].matches("\\d+:") && !row[3].contains("vm.Filler"))
          .mapToLong(row -> Long.parseLong(row[2]))
          .reduce(Long::sum)
          .orElseThrow(() -> new IOException("jcmd printed no class histogram; see above"));
    }
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Lets the worker commit its last transaction and end. */
  public void stop() {
    process.terminate();
    if (!process.waitFor(Duration.ofMinutes(1))) {
      throw new IllegalStateException("the worker does not stop; see " + log);
    }
  }

  @Override
  public void close() {
    process.kill();
  }
}
