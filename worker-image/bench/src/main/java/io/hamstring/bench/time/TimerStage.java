package io.hamstring.bench.time;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.support.CpuByThread;
import io.hamstring.bench.support.PythonScript;
import io.hamstring.bench.support.ThisBuild;
import io.hamstring.broker.ChildProcess;
import io.hamstring.broker.WorkerLauncher;
import io.hamstring.stage.TimerProcessor;
import io.hamstring.support.Json;
import java.io.IOException;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A stage with timers that reads a {@code sort} stage and has one worker.
 *
 * @param sidecar null for Java
 */
record TimerStage(BenchBroker kafka, Language language, StageWorkers workers, ChildProcess sidecar)
    implements AutoCloseable {

  private static final Pattern TIME = Pattern.compile("\\btime=(\\d+)");

  enum Language {
    JAVA,
    PYTHON
  }

  /**
   * Starts the stage.
   *
   * @param job the Java class, whose name also selects the job in {@code timers.py}
   */
  static TimerStage start(
      Testbed testbed,
      StageWorkers sort,
      Language language,
      Class<? extends TimerProcessor> job,
      Map<String, Object> config)
      throws IOException {
    if (language == Language.JAVA) {
      var workers = testbed.sortReader(sort, job.getName(), config);
      workers.start(1);
      return new TimerStage(testbed.kafka(), language, workers, null);
    }
    int port = WorkerLauncher.freePort();
    var workers =
        testbed.sortReader(sort, null, Map.of("sidecar", Map.of("port", port, "state", true)));
    var json = Json.object();
    config.forEach(json::putPOJO);
    var sidecar =
        PythonScript.copy(TimerStage.class, "timers.py", ThisBuild.checkout(), testbed.folder())
            .serve(port, Map.of(), job.getSimpleName(), json.toString());
    workers.start(1);
    return new TimerStage(testbed.kafka(), language, workers, sidecar);
  }

  /**
   * Whether the stage has committed all records and timers before this time. Each partition
   * publishes its time in the metadata of its offset.
   */
  boolean hasReached(long time) {
    long partitions =
        kafka.committed(workers.group()).values().stream()
            .map(offset -> TIME.matcher(offset.metadata()))
            .filter(published -> published.find() && Long.parseLong(published.group(1)) >= time)
            .count();
    return partitions == kafka.partitionCount(workers.inputs().getFirst());
  }

  /** The CPU time of the worker and its sidecar, without that of the JIT compilers. */
  double cpuSeconds() throws IOException {
    var worker = CpuByThread.of(workers.first().pid());
    return worker.total()
        - worker.compilers()
        + (sidecar == null ? 0 : CpuByThread.of(sidecar.pid()).total());
  }

  @Override
  public void close() {
    workers.close();
    if (sidecar != null) {
      sidecar.kill();
    }
  }
}
