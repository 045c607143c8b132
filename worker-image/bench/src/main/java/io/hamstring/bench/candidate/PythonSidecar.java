package io.hamstring.bench.candidate;

import io.hamstring.bench.support.StageSettings;
import io.hamstring.bench.support.WorkerJvm;
import io.hamstring.bench.support.WorkerProcess;
import io.hamstring.broker.ChildProcess;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.contract.settings.WorkerSettings.Output;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A real worker with the memory of a default pod, and the transform in a Python sidecar. */
public final class PythonSidecar implements Candidate {

  public static final String NAME = "python";

  private static final String PYTHON = "python3";
  private static final String SCRIPT = "transform.py";

  public static boolean isPythonInstalled() {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, PYTHON)));
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public boolean runsInThisJvm() {
    return false;
  }

  @Override
  public RunningTask start(CopyTask task) throws IOException {
    int port = WorkerProcess.freePort();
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

  private static ChildProcess startPython(Path folder, int port) throws IOException {
    var script = folder.resolve(SCRIPT);
    try (var source = PythonSidecar.class.getResourceAsStream(SCRIPT)) {
      Files.copy(source, script);
    }
    var command = new ProcessBuilder(PYTHON, script.toString()).redirectError(Redirect.INHERIT);
    command.environment().put(WorkerPodConstants.SIDECAR_PORT_VARIABLE, String.valueOf(port));
    return ChildProcess.start(command);
  }

  private static WorkerProcess startWorker(CopyTask task, int port) throws IOException {
    var stage =
        StageSettings.stage(
            StageType.CUSTOM,
            task.group(),
            task.inputTopic(),
            Map.of("sidecar", Map.of("port", port, "values", "base64")),
            List.of(new Output(task.outputTopic(), StageType.CUSTOM)));
    return WorkerProcess.start(
        WorkerJvm.DEFAULT_POD,
        task.folder().resolve("worker"),
        StageSettings.of(task.bootstrapServers(), stage, Audit.OFF),
        Map.of());
  }
}
