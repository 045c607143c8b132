package io.hamstring.worker.stage.sidecar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.ChildProcess;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.SidecarSettings;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.ProcessorUnavailableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs a stage in Python as a user's project does: beside a copy of {@code sidecar.py}. */
public final class PythonStage implements AutoCloseable {

  /** The files of {@code hamstring new}. */
  public static final Path TEMPLATES = Path.of("../../operator/cli/src/package/templates");

  /** The Python project of {@code hamstring new}. */
  public static final Path GENERATED = TEMPLATES.resolve("python");

  private final Path folder;
  private final int port;
  private volatile ChildProcess process;
  private volatile boolean isClosed;

  /**
   * Writes a project into a new folder below {@code parent}.
   *
   * @param project has the {@code sidecar.py} to use
   * @param script a whole program
   */
  public PythonStage(Path parent, Path project, String script) throws IOException {
    folder = Files.createTempDirectory(parent, "python");
    Files.copy(project.resolve("sidecar.py"), folder.resolve("sidecar.py"));
    Files.writeString(folder.resolve("stage.py"), script);
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = socket.getLocalPort();
    }
  }

  /** Starts the generated server with this body of {@code process(record, output)}. */
  static PythonStage of(Path parent, String body) throws IOException {
    var script = "import sidecar, time\ndef process(record, output):\n%ssidecar.serve(process)\n";
    return new PythonStage(parent, GENERATED, script.formatted(body.indent(4))).start();
  }

  /** Returns the first Python example below a heading of the manual's page on Python. */
  public static String example(String heading) throws IOException {
    var page = Files.readString(Path.of("../../operator/docs/python.md"));
    var section = page.substring(page.indexOf("# " + heading + "\n"));
    return section.split("```python\n", 2)[1].split("```", 2)[0];
  }

  /** Starts the process without waiting for it. */
  public PythonStage start() throws IOException {
    return start("python3");
  }

  PythonStage start(String interpreter) throws IOException {
    var command =
        new ProcessBuilder(interpreter, "stage.py")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()));
    command.environment().put(WorkerPodConstants.SIDECAR_PORT_VARIABLE, String.valueOf(port));
    process = ChildProcess.start(command);
    return this;
  }

  /** Starts the process again whenever it ends, as Kubernetes does. */
  public PythonStage restarting() {
    process
        .ended()
        .thenRunAsync(
            () -> {
              try {
                if (!isClosed) {
                  start().restarting();
                }
              } catch (IOException failure) {
                throw new UncheckedIOException(failure);
              }
            },
            CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS));
    return this;
  }

  public int port() {
    return port;
  }

  String log() throws IOException {
    return Files.readString(folder.resolve("log"));
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Waits for the sidecar, and returns a processor that is prepared as in a worker. */
  SidecarProcessor processor(Map<String, Object> settings, String... topics) {
    var processor = unprepared(settings, topics);
    await()
        .pollInterval(Duration.ofMillis(20))
        .atMost(Duration.ofSeconds(60))
        .failFast(() -> assertThat(isAlive()).as(log()).isTrue())
        .until(() -> processor.unreadyReason().isEmpty());
    return processor;
  }

  /** The same for a stage with {@code rejectDataErrors}. */
  SidecarProcessor rejectingDataErrors() throws ProcessorUnavailableException {
    return withTables();
  }

  /** The same for a stage with these lookup tables and {@code rejectDataErrors}. */
  SidecarProcessor withTables(LookupTable... tables) throws ProcessorUnavailableException {
    processor(Map.of()).close();
    var settings = SidecarSettings.of(Map.of(SidecarSettings.KEY, Map.of("port", port)));
    var processor = new SidecarProcessor(settings, "x", List.of("out"), true, List.of(tables));
    processor.prepare();
    return processor;
  }

  private SidecarProcessor unprepared(Map<String, Object> settings, String... topics) {
    var config = new HashMap<>(settings);
    config.put("port", port);
    return new SidecarProcessor(
        SidecarSettings.of(Map.of(SidecarSettings.KEY, config)), "x", List.of(topics));
  }

  @Override
  public void close() {
    isClosed = true;
    process.kill();
  }
}
