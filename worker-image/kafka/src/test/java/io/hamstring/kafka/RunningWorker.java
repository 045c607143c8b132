package io.hamstring.kafka;

import static org.awaitility.Awaitility.await;

import io.hamstring.contract.report.WorkerReport;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.hamstring.recovery.runtime.WorkerThreads;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageProcessor;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Predicate;

/** The processing loop with real clients, on a thread of the test's process. */
final class RunningWorker implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final WorkerThreads threads = new WorkerThreads(1);
  private final ProcessingLoop loop;
  private final Thread thread;

  /** Starts a worker whose pod has the name of its first input topic. */
  RunningWorker(TestWorkerSettings testSettings, Path folder, RecordProcessor processor)
      throws IOException {
    var settings = testSettings.settings();
    var incarnation = TestWorkerSettings.incarnation(testSettings.inputs().get(0));
    var restarts = RestartCounter.openAndIncrement(folder, Instant.EPOCH);
    var clients =
        new KafkaClientFactory(settings, incarnation, restarts, new SimpleMeterRegistry());
    var stage = StageProcessor.of(processor);
    stage.init(new StageContext("copy", testSettings.outputs(), Map.of()));
    loop = new ProcessingLoop(settings, incarnation, clients, stage, threads, event -> {});
    thread = new Thread(loop, "loop");
    thread.start();
  }

  static RunningWorker copying(TestWorkerSettings settings, Path folder) throws IOException {
    return new RunningWorker(
        settings, folder, (record, output) -> output.send(record.key(), record.value()));
  }

  /** Returns the first report that meets the condition. */
  WorkerReport awaitReport(Predicate<WorkerReport> condition) {
    return await().pollInSameThread().atMost(TIMEOUT).until(loop::report, condition);
  }

  WorkerReport awaitRecordsIn(long count) {
    return awaitReport(report -> report.counters().recordsIn() >= count);
  }

  @Override
  public void close() {
    loop.stop();
    try (threads) {
      await().pollInSameThread().atMost(TIMEOUT).until(() -> !thread.isAlive());
    }
  }
}
