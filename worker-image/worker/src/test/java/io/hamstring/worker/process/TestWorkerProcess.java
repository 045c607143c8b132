package io.hamstring.worker.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.broker.ChildProcess;
import io.hamstring.broker.WorkerLauncher;
import io.hamstring.contract.settings.WorkerConfigFormat;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.worker.WorkerMain;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs a real worker process in a folder that survives restarts, like a container in a pod. */
public final class TestWorkerProcess implements AutoCloseable {

  /** The options of a default pod, and one for a fast start. */
  private static final List<String> DEFAULT_OPTIONS =
      Stream.concat(
              WorkerLauncher.DEFAULT_POD_OPTIONS.stream(), Stream.of("-XX:TieredStopAtLevel=1"))
          .toList();

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP =
      HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();

  private final WorkerLauncher launcher;
  private final Map<String, String> variables = new TreeMap<>();
  private List<String> jvmOptions = DEFAULT_OPTIONS;
  private String classPath = System.getProperty("java.class.path");
  private ChildProcess process;

  private TestWorkerProcess(WorkerLauncher launcher) {
    this.launcher = launcher;
  }

  /** Creates a worker that is not started. */
  public static TestWorkerProcess of(String pod, Path parent, WorkerSettings settings)
      throws IOException {
    // JSON is valid YAML.
    return withConfig(
        pod, parent, JSON.writeValueAsString(WorkerConfigFormat.toDocument(settings)));
  }

  static TestWorkerProcess withConfig(String pod, Path parent, String config) throws IOException {
    return new TestWorkerProcess(WorkerLauncher.create(parent.resolve(pod), config));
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
    process = launcher.start(jvmOptions, classPath, variables, main, arguments);
    return this;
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
    return read(launcher.log());
  }

  public JsonNode terminationMessage() throws IOException {
    return JSON.readTree(read(launcher.terminationLog()));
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
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + launcher.port() + path))
            .timeout(Duration.ofSeconds(5))
            .POST(HttpRequest.BodyPublishers.ofString(body));
    if (credentials != null) {
      request.header("Authorization", credentials);
    }
    return send(request.build());
  }

  private HttpResponse<String> get(String path) throws IOException {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + launcher.port() + path))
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

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
