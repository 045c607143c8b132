package io.hamstring.kafka;

import static org.awaitility.Awaitility.await;

import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.kafka.factory.KafkaClientFactory;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.lookup.TableStores;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.hamstring.recovery.runtime.WorkerThreads;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.internal.StageInitializer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** The processing loop with real clients, on a thread of the test's process. */
public final class RunningWorker implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final WorkerThreads threads = new WorkerThreads(1);
  private final List<WorkerEvent> events = new CopyOnWriteArrayList<>();
  private final ProcessingLoop loop;
  private final Thread thread;

  /** Starts a worker whose pod has the name of its first input topic. */
  RunningWorker(TestWorkerSettings testSettings, Path folder, RecordProcessor processor)
      throws IOException {
    this(testSettings.settings(), testSettings.inputs().get(0), folder, processor);
  }

  RunningWorker(WorkerSettings settings, String pod, Path folder, RecordProcessor processor)
      throws IOException {
    var incarnation = TestWorkerSettings.incarnation(pod);
    var restarts = RestartCounter.openAndIncrement(Files.createDirectories(folder), Instant.EPOCH);
    var clients =
        new KafkaClientFactory(settings, incarnation, restarts, new SimpleMeterRegistry());
    var stage = StageProcessor.of(processor);
    var outputs = settings.stage().outputs().stream().map(WorkerSettings.Output::topic).toList();
    var tables = new TableStores(settings.stage().lookupTables());
    StageInitializer.init(stage, new StageContext("copy", outputs, Map.of()), tables.forStage());
    loop =
        new ProcessingLoop(
            settings,
            incarnation,
            clients,
            clients.tableSources(tables),
            stage,
            threads,
            events::add);
    thread = new Thread(loop, "loop");
    thread.start();
  }

  public static RunningWorker copying(TestWorkerSettings settings, Path folder) throws IOException {
    return new RunningWorker(
        settings, folder, (record, output) -> output.send(record.key(), record.value()));
  }

  void assignRole(WorkerRole role) {
    loop.assignRole(role);
  }

  long consumersReplaced() {
    return events.stream().filter(WorkerEvent.ConsumerReplaced.class::isInstance).count();
  }

  /** Returns the first report that meets the condition. */
  public WorkerReport awaitReport(Predicate<WorkerReport> condition) {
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
