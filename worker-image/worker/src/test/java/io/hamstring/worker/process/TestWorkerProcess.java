package io.hamstring.worker.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.broker.ChildProcess;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.WorkerConfigFormat;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.worker.WorkerMain;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Runs a real worker process in a folder that survives restarts, like a container in a pod. */
public final class TestWorkerProcess implements AutoCloseable {

  /**
   * The memory options of the worker image in a pod with the default limit of 384 MiB, and options
   * for a fast start.
   */
  private static final List<String> DEFAULT_OPTIONS =
      List.of(
          "-XX:MaxRAM=384m",
          "-XX:MaxRAMPercentage=66",
          "-XX:InitialRAMPercentage=40",
          "-XX:+UseSerialGC",
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:TieredStopAtLevel=1",
          "-XX:-UsePerfData");

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP =
      HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();

  private final String pod;
  private final Path folder;
  private final int port;
  private final Map<String, String> variables = new TreeMap<>();
  private List<String> jvmOptions = DEFAULT_OPTIONS;
  private String classPath = System.getProperty("java.class.path");
  private ChildProcess process;

  private TestWorkerProcess(String pod, Path folder, int port) {
    this.pod = pod;
    this.folder = folder;
    this.port = port;
  }

  /** Creates a worker that is not started. */
  public static TestWorkerProcess of(String pod, Path parent, WorkerSettings settings)
      throws IOException {
    var worker = TestWorkerProcess.withConfig(pod, parent, "{}");
    // JSON is valid YAML.
    Files.writeString(
        worker.config(), JSON.writeValueAsString(WorkerConfigFormat.toDocument(settings)));
    return worker;
  }

  static TestWorkerProcess withConfig(String pod, Path parent, String config) throws IOException {
    var folder = Files.createDirectories(parent.resolve(pod));
    var worker = new TestWorkerProcess(pod, folder, freePort());
    Files.writeString(worker.config(), config);
    return worker;
  }

  public TestWorkerProcess withVariable(String variable, String value) {
    variables.put(variable, value);
    return this;
  }

  public TestWorkerProcess withJvmOptions(List<String> options) {
    jvmOptions = List.copyOf(options);
    return this;
  }

  /** Adds a jar after the worker's own, as the image does with those of a stage. */
  public TestWorkerProcess withJar(Path jar) {
    classPath += File.pathSeparator + jar;
    return this;
  }

  public TestWorkerProcess start(String... arguments) throws IOException {
    return start(WorkerMain.class, arguments);
  }

  public TestWorkerProcess start(Class<?> main, String... arguments) throws IOException {
    process = ChildProcess.start(processBuilder(main, arguments));
    return this;
  }

  /** Builds the command with its environment variables and writes its output to the log. */
  private ProcessBuilder processBuilder(Class<?> main, String... arguments) {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvmOptions);
    command.add("-Dlogback.configurationFile=logback.xml");
    command.addAll(List.of("-cp", classPath, main.getName()));
    command.addAll(List.of(arguments));
    var builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
    var environment = builder.environment();
    environment.put(WorkerPodConstants.CONFIG, config().toString());
    environment.put(WorkerPodConstants.STATE_DIR, folder.resolve("state").toString());
    environment.put(WorkerPodConstants.TERMINATION_LOG, folder.resolve("termination").toString());
    environment.put(WorkerPodConstants.POD_NAME, pod);
    environment.put(WorkerPodConstants.POD_IP, "127.0.0.1");
    environment.put(WorkerPodConstants.HTTP_PORT, String.valueOf(port));
    environment.putAll(variables);
    return builder;
  }

  public ChildProcess process() {
    return process;
  }

  public int awaitExitValue() throws Exception {
    return process.ended().get(60, TimeUnit.SECONDS).exitValue();
  }

  /** The HTTP status of a path, or 0 if the worker does not respond. */
  public int httpStatus(String path) {
    try {
      return get(path).statusCode();
    } catch (IOException notListening) {
      return 0;
    }
  }

  public JsonNode report() throws IOException {
    return JSON.readTree(get("/report").body());
  }

  String metrics() throws IOException {
    return get("/metrics").body();
  }

  public String output() {
    return read(log());
  }

  public JsonNode terminationMessage() throws IOException {
    return JSON.readTree(read(folder.resolve("termination")));
  }

  @Override
  public void close() {
    if (process != null) {
      process.kill();
    }
  }

  /** Posts a body; {@code credentials} may be null. */
  HttpResponse<String> post(String path, String credentials, String body) throws IOException {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .timeout(Duration.ofSeconds(5))
            .POST(HttpRequest.BodyPublishers.ofString(body));
    if (credentials != null) {
      request.header("Authorization", credentials);
    }
    return send(request.build());
  }

  private HttpResponse<String> get(String path) throws IOException {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .timeout(Duration.ofSeconds(5))
            .build();
    return send(request);
  }

  private static HttpResponse<String> send(HttpRequest request) throws IOException {
    try {
      return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  private Path config() {
    return folder.resolve("config.yaml");
  }

  private Path log() {
    return folder.resolve("log");
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
