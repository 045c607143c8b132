package io.hamstring.worker.failures;

import io.hamstring.contract.StageType;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.kafka.ExactlyOnceProcessor;
import io.hamstring.kafka.TestWorkerSettings;
import io.hamstring.kafka.factory.KafkaClientFactory;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.hamstring.recovery.runtime.WorkerThreads;
import io.hamstring.worker.stage.StageProcessorFactory;
import io.hamstring.worker.stage.sidecar.PythonStage;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.awaitility.Awaitility;

/** Starts workers of one stage in this JVM, which is much cheaper than a process for each. */
record Workers(
    StageKind kind,
    RunSettings settings,
    String bootstrapServers,
    Topics topics,
    Database database,
    Path folder) {

  private static final Path SCRIPT = Path.of("src/test/resources/failures/stage.py");

  /** The input topic is also the name of the group. */
  record Topics(String input, String output, String deadLetters) {}

  /** A running worker. Closing it is a clean stop, and may be repeated. */
  record Worker(Supplier<WorkerReport> report, AutoCloseable stop) {}

  boolean count() {
    return kind.canCount() && !settings.isParallel();
  }

  Worker start(String pod) throws IOException {
    var userClass = count() ? JavaStages.Count.class : JavaStages.Copy.class;
    return switch (kind) {
      case JAVA -> start(pod, StageType.CUSTOM, userClass.getName(), Map.of());
      case LIBRARY -> library(pod);
      case PYTHON -> withSidecar(pod, "sidecar.serve(copy)");
      case PYTHON_WITH_STATE -> withSidecar(pod, "sidecar.serve(count)");
      case PYTHON_BATCHES -> withSidecar(pod, "sidecar.serve_batches(copy_batch)");
      case PLAIN_SIDECAR -> withSidecar(pod, "serve_plain()");
      case SQL ->
          start(
              pod,
              StageType.SQL,
              JavaStages.Insert.class.getName(),
              database.config(topics.input(), settings.callTimeout(), folder));
    };
  }

  private Worker library(String pod) throws IOException {
    var builder =
        ExactlyOnceProcessor.builder(bootstrapServers, topics.input())
            .from(topics.input())
            .to(topics.output())
            .deadLetterTopic(topics.deadLetters())
            .consumerProtocol()
            .outageTolerance(settings.tolerance())
            .clientProperties(
                Map.of("max.poll.interval.ms", "" + settings.maxPollInterval().toMillis()))
            .commitInterval(settings.groupCommit().interval())
            .stateFolder(folder.resolve(pod));
    if (settings.rejectsDataErrors()) {
      builder.rejectDataErrors();
    }
    if (settings.maxConsecutive() > 0) {
      builder.maxConsecutive(settings.maxConsecutive());
    }
    var processor =
        count()
            ? builder.startWithState(new JavaStages.Count())
            : builder.parallelRecords(settings.parallelRecords()).start(new JavaStages.Copy());
    return new Worker(processor::report, processor);
  }

  private Worker withSidecar(String pod, String lastLine) throws IOException {
    var script = Files.readString(SCRIPT) + lastLine;
    var python = new PythonStage(folder, PythonStage.GENERATED, script).start().restarting();
    var timeout = settings.callTimeout().toMillis() + "ms";
    var sidecar = Map.of("port", python.port(), "timeout", timeout, "state", count());
    var worker = start(pod, StageType.CUSTOM, null, Map.of("sidecar", sidecar));
    return new Worker(
        worker.report(),
        () -> {
          try (python) {
            worker.stop().close();
          }
        });
  }

  private Worker start(String pod, StageType type, String className, Map<String, Object> config)
      throws IOException {
    var worker = workerSettings(type, className, config);
    var processor =
        new StageProcessorFactory(getClass().getClassLoader(), Clock.systemUTC(), folder)
            .create(worker);
    // A worker's process also joins its group only when its sidecar is ready.
    Awaitility.await()
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .atMost(2, TimeUnit.MINUTES)
        .until(() -> !kind.hasSidecar() || processor.unreadyReason().isEmpty());
    var incarnation = TestWorkerSettings.incarnation(topics.input() + "-" + pod);
    var restarts = RestartCounter.openAndIncrement(folder.resolve(pod), Instant.now());
    var clients = new KafkaClientFactory(worker, incarnation, restarts, new SimpleMeterRegistry());
    var threads = new WorkerThreads(worker.stage().maxCalls());
    var loop = new ProcessingLoop(worker, incarnation, clients, processor, threads, event -> {});
    var end =
        CompletableFuture.runAsync(
            () -> {
              try (threads;
                  processor) {
                loop.run();
              }
            },
            work -> new Thread(work, incarnation.pod()).start());
    return new Worker(
        loop::report,
        () -> {
          loop.stop();
          end.get(1, TimeUnit.MINUTES);
        });
  }

  private WorkerSettings workerSettings(
      StageType type, String className, Map<String, Object> config) {
    var retry = OnPoison.Retry.DEFAULT;
    var onPoison =
        new OnPoison(
            OnPoison.DEFAULT.maxAttempts(),
            topics.deadLetters(),
            OnPoison.DEFAULT.then(),
            new OnPoison.Retry(retry.delay(), retry.maxDelay(), settings.tolerance()),
            settings.rejectsDataErrors(),
            settings.maxConsecutive());
    var outputs = List.of(new Output(topics.output(), StageType.CUSTOM));
    var times = Timeouts.DEFAULT;
    return new WorkerSettingsBuilder()
        .pipeline("failures")
        .name("copy")
        .type(type)
        .group(topics.input())
        .inputs(List.of(topics.input()))
        .outputs(type == StageType.SQL ? List.of() : outputs)
        .className(className)
        .onPoison(onPoison)
        .config(config)
        .recordLimits(new RecordLimits(settings.parallelRecords(), 0))
        .bootstrapServers(bootstrapServers)
        .timeouts(
            new Timeouts(
                settings.maxPollInterval(),
                times.session(),
                times.transaction(),
                times.transactionApi(),
                times.message(),
                times.commitRetry(),
                times.shutdown()))
        .batch(
            new BatchSettings(
                BatchSettings.DEFAULT_LIMITS, Map.of(), Map.of(), settings.groupCommit()))
        .build();
  }
}
