package io.hamstring.bench.candidate;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.bench.support.PythonScript;
import io.hamstring.bench.support.StageSettings;
import io.hamstring.bench.support.ThisBuild;
import io.hamstring.bench.support.WorkerJvm;
import io.hamstring.bench.support.WorkerProcess;
import io.hamstring.bench.workload.Input;
import io.hamstring.broker.ChildProcess;
import io.hamstring.broker.WorkerLauncher;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.ChangelogSettings;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.support.Json;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;

/**
 * A candidate that runs a real worker with the memory of a default pod, and a Python stage as its
 * sidecar. The stage uses the {@code sidecar.py} that {@code hamstring new} writes.
 *
 * @param checkout the source checkout from which {@code sidecar.py} is taken
 * @param table null unless the stage enriches orders with their merchants
 */
public record PythonSidecar(
    String name, Stage stage, Path checkout, WorkerJvm jvm, WorkerTable table)
    implements Candidate {

  public static final String NAME = "python";
  public static final String MANY_KEYS = "python-many-keys";
  public static final String FEW_KEYS = "python-few-keys";

  private static final String SCRIPT = "stages.py";
  private static final int RECORDS_IN_MEMORY = 4_000;

  /** The number of records per request at which Python spends the least time per record. */
  private static final int FASTEST_REQUEST_SIZE = 200;

  /** The functions in {@code stages.py}. */
  public enum Stage {
    TRANSFORM,
    COUNT,
    ENRICH,
    TABLE,
    DICT
  }

  public PythonSidecar(String name, Stage stage, Path checkout, WorkerJvm jvm) {
    this(name, stage, checkout, jvm, null);
  }

  /** A candidate that uses this build's worker. */
  public PythonSidecar(String name, Stage stage) {
    this(name, stage, ThisBuild.checkout(), WorkerJvm.DEFAULT_POD);
  }

  public static boolean isPythonInstalled() {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, PythonScript.PYTHON)));
  }

  @Override
  public boolean runsInThisJvm() {
    return false;
  }

  /** The sidecar has cached a table once it has looked up each row. */
  @Override
  public int warmUpRecords() {
    return table == null ? 1 : table.merchants().rows();
  }

  @Override
  public RunningTask start(CopyTask task) throws IOException {
    int port = WorkerLauncher.freePort();
    var python = startPython(task.folder(), port);
    try {
      var worker = startWorker(task, port);
      return () -> {
        try (worker) {
          worker.stop();
        } finally {
          python.kill();
        }
      };
    } catch (IOException | RuntimeException failure) {
      python.kill();
      throw failure;
    }
  }

  /**
   * Measures the throughput of the Python transform alone, without HTTP and without a worker. The
   * script reads the requests from memory, parses their JSON, transforms the records and serializes
   * the responses.
   *
   * @param folder the directory for the script and the requests
   * @param time the duration of the measurement
   */
  public static double recordsPerSecondFromMemory(Input input, Path folder, Duration time)
      throws IOException {
    var requests = Files.write(folder.resolve("requests.jsonl"), requests(input));
    var seconds = String.valueOf(time.toMillis() / 1e3);
    var python =
        script(folder, ThisBuild.checkout())
            .command(Stage.TRANSFORM.name(), requests.toString(), seconds)
            .start();
    try (var out = python.inputReader()) {
      var rate = out.readLine();
      if (rate == null) {
        throw new IllegalStateException(SCRIPT + " has failed; see above");
      }
      return Double.parseDouble(rate);
    } finally {
      python.destroyForcibly();
    }
  }

  /** Requests with the fields that a worker sends. */
  private static List<String> requests(Input input) {
    var topicId = Uuid.randomUuid();
    var requests = new ArrayList<String>();
    for (int first = 0; first < RECORDS_IN_MEMORY; first += FASTEST_REQUEST_SIZE) {
      var request = Json.object().put("requestId", "input-0-" + first).put("stage", "custom");
      request.put("topic", "input").put("partition", 0).putArray("outputTopics").add("output");
      var records = request.putArray("records");
      for (int offset = first; offset < first + FASTEST_REQUEST_SIZE; offset++) {
        var record = input.record("input", offset * Input.PARTITIONS);
        records
            .addObject()
            .put("id", "input-0-" + offset)
            .put("uniqueId", topicId + "-0-" + offset)
            .put("offset", offset)
            .put("timestamp", System.currentTimeMillis())
            .put("key", record.key() == null ? null : new String(record.key(), UTF_8))
            .put("valueBase64", record.value())
            .putArray("headers");
      }
      requests.add(request.toString());
    }
    return requests;
  }

  private static PythonScript script(Path folder, Path checkout) throws IOException {
    return PythonScript.copy(PythonSidecar.class, SCRIPT, checkout, folder);
  }

  private ChildProcess startPython(Path folder, int port) throws IOException {
    Map<String, String> variables =
        table == null ? Map.of() : Map.of(WorkerTable.ROWS, table.rows());
    return script(folder, checkout).serve(port, variables, stage.name());
  }

  /** Creates the changelog topic, as the operator does in a pipeline. */
  private static void createChangelog(CopyTask task) {
    var name = ChangelogTopics.name(task.group(), task.inputTopic());
    var topic =
        new NewTopic(name, Input.PARTITIONS, (short) 1)
            .configs(ChangelogSettings.PREFERRED.values());
    try (var admin = Admin.create(Map.of("bootstrap.servers", task.bootstrapServers()))) {
      admin.createTopics(List.of(topic)).all().toCompletionStage().toCompletableFuture().join();
    }
  }

  private WorkerProcess startWorker(CopyTask task, int port) throws IOException {
    boolean isStateful = stage == Stage.COUNT;
    if (isStateful) {
      createChangelog(task);
    }
    var settings =
        StageSettings.stage(
            StageType.CUSTOM,
            task.group(),
            task.inputTopic(),
            Map.of("sidecar", Map.of("port", port, "state", isStateful)),
            List.of(new Output(task.outputTopic(), StageType.CUSTOM)));
    if (stage == Stage.TABLE) {
      return table.startWorker(jvm, task, settings);
    }
    return WorkerProcess.start(
        jvm,
        task.folder().resolve("worker"),
        StageSettings.of(task.bootstrapServers(), settings, Audit.OFF),
        Map.of());
  }
}
