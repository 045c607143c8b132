package io.hamstring.bench.support;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.broker.ChildProcess;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.WorkerConfigFormat;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.worker.WorkerMain;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
   * @param folder for its configuration, state and log; its name is that of the pod
   * @param variables additional environment variables
   */
  public static WorkerProcess start(
      WorkerJvm jvm, Path folder, WorkerSettings settings, Map<String, String> variables)
      throws IOException {
    var config = Files.createDirectories(folder).resolve("config.yaml");
    // JSON is valid YAML.
    JSON.writeValue(config.toFile(), WorkerConfigFormat.toDocument(settings));
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvm.options());
    command.add("-Dlogback.configurationFile=logback.xml");
    command.addAll(List.of("-cp", jvm.classPath(), WorkerMain.class.getName()));
    var log = folder.resolve("log");
    var builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    int port = freePort();
    var environment = builder.environment();
    environment.put(WorkerPodConstants.CONFIG, config.toString());
    environment.put(WorkerPodConstants.STATE_DIR, folder.resolve("state").toString());
    environment.put(WorkerPodConstants.TERMINATION_LOG, folder.resolve("termination").toString());
    environment.put(WorkerPodConstants.POD_NAME, folder.getFileName().toString());
    environment.put(WorkerPodConstants.POD_IP, "127.0.0.1");
    environment.put(WorkerPodConstants.HTTP_PORT, String.valueOf(port));
    environment.putAll(variables);
    return new WorkerProcess(ChildProcess.start(builder), port, log);
  }

  /** A port of the loopback interface that is not in use. */
  public static int freePort() throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  /** Waits until the worker reports this number of partitions. */
  public void awaitPartitions(int count) {
    await()
        .pollInSameThread()
        .ignoreExceptionsInstanceOf(IOException.class)
        .atMost(START_TIMEOUT)
        .failFast("the worker ended; see " + log, () -> !isAlive())
        .until(() -> partitions() == count);
  }

  private int partitions() throws IOException {
    try (var report = URI.create("http://127.0.0.1:" + port + "/report").toURL().openStream()) {
      return JSON.readTree(report).path("partitions").size();
    }
  }

  public long pid() {
    return process.pid();
  }

  /** The most resident memory since its start, including mapped files. Needs Linux. */
  public long peakResidentKibibytes() throws IOException {
    return Files.readAllLines(Path.of("/proc", String.valueOf(pid()), "status")).stream()
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElseThrow();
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
