package io.hamstring.worker.runtime;

import io.hamstring.contract.BuildInfo;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.formats.FormatProcessor;
import io.hamstring.kafka.config.SecretFiles;
import io.hamstring.kafka.factory.KafkaClientFactory;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.kafka.metrics.LookupMeters;
import io.hamstring.kafka.metrics.LoopMeters;
import io.hamstring.kafka.metrics.RecoveryLogger;
import io.hamstring.recovery.client.ClientFactory;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.lookup.TableStores;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.hamstring.recovery.runtime.WorkerThreads;
import io.hamstring.stage.StageProcessor;
import io.hamstring.worker.http.WorkerHttpServer;
import io.hamstring.worker.http.WorkerHttpServer.RoleRequests;
import io.hamstring.worker.replay.DeadLetterReplay;
import io.hamstring.worker.stage.StageProcessorFactory;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds all parts of a worker from its settings and runs them.
 *
 * @param clusterDecorator wraps the Kafka client factory; production code passes the identity
 */
public record WorkerProcess(
    WorkerSettings settings,
    PodEnvironment pod,
    Clock clock,
    UnaryOperator<ClientFactory> clusterDecorator) {

  private static final Logger LOG = LoggerFactory.getLogger(WorkerProcess.class);

  private static final Duration CLIENT_CLOSE_TIMEOUT = Duration.ofSeconds(5);

  /**
   * Runs the worker until it is stopped. The process should exit afterwards.
   *
   * @throws InvalidSettingsException before anything is started; it lists every problem
   */
  public ExitCode run() {
    var address = pod.httpAddress();
    pod.incarnation(settings, 1);
    settings.stage().stateMemory().requireHeap(Runtime.getRuntime().maxMemory());
    var processors =
        new StageProcessorFactory(WorkerProcess.class.getClassLoader(), clock, pod.secretsFolder());
    var monitoringTopics = processors.monitoringTopics(settings);
    var tables = new TableStores(settings.stage().lookupTables());
    try (var processor = processors.create(settings, monitoringTopics, tables.forStage())) {
      var restartCounter = RestartCounter.openAndIncrement(pod.stateFolder(), clock.instant());
      var incarnation = pod.incarnation(settings, restartCounter.current());
      pod.writeTerminationMessage(incarnation);
      var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
      var secrets = new SecretFiles(pod.secretsFolder());
      var deadLetters =
          new DeadLetterReplay(settings, processor, pod.deadLetters(), clock.instant());
      var clientFactory =
          new KafkaClientFactory(
              deadLetters.settings(),
              incarnation,
              restartCounter,
              secrets,
              registry,
              pod::writeTerminationMessage);
      clientFactory.offerInputLog(processor);
      var cluster =
          new StageClientFactory(
              clusterDecorator.apply(clientFactory),
              processor,
              monitoringTopics,
              deadLetters,
              new SortedInputCheck(settings.stage().inputs(), pod::timeChain));
      try (var workerThreads = new WorkerThreads(settings.stage().maxCalls())) {
        var standbyWarmUp =
            new StandbyWarmUp(settings, incarnation, pod.stateFolder(), secrets, clock);
        var processingLoop =
            new ProcessingLoop(
                deadLetters.settings(),
                incarnation,
                cluster,
                clientFactory.tableSources(tables),
                processor,
                workerThreads,
                new RecoveryLogger()
                    .andThen(
                        event -> {
                          // A version that has failed its trial has nothing to warm up.
                          if (workerThreads.mayGiveUpRecords()) {
                            warmUpWhileStandby(event, standbyWarmUp);
                          }
                        }));
        processingLoop.observe(new LoopMeters(registry, processingLoop.report()));
        processingLoop.waitFor(pod::feeders, clientFactory.feederClient());
        processingLoop.follow(pod::timeChain);
        LookupMeters.register(registry, processingLoop);
        try (var trial =
                new TrialRunner(
                    pod,
                    settings.stage(),
                    batchTimeout(processor),
                    processingLoop,
                    workerThreads,
                    clientFactory.partitionHandover());
            var http =
                new WorkerHttpServer(
                    address,
                    () -> completed(trial.report(), processor),
                    processor::unreadyReason,
                    pod::reportToken,
                    roleRequests(trial),
                    processingLoop::searchReleasedPartitions,
                    registry)) {
          LOG.atInfo()
              .addKeyValue("instanceId", incarnation.instanceId())
              .addKeyValue("address", http.address())
              .addKeyValue("version", BuildInfo.CURRENT.version())
              .addKeyValue("commit", BuildInfo.CURRENT.commit())
              .log("starting the Hamstring worker");
          return runWorker(processingLoop);
        }
      }
    } catch (IOException failure) {
      LOG.error("the worker cannot start: {}", failure.toString());
      return ExitCode.IO_ERROR;
    }
  }

  /**
   * Runs the loop. On SIGTERM, the process stops it, waits for it, and exits with the worker's exit
   * code instead of the JVM's 143.
   */
  private ExitCode runWorker(ProcessingLoop processingLoop) {
    var end = new CompletableFuture<ExitCode>();
    var timeouts = settings.timeouts();
    var limit = timeouts.shutdown().plus(timeouts.transactionApi()).plus(CLIENT_CLOSE_TIMEOUT);
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  processingLoop.stop();
                  Runtime.getRuntime().halt(awaitEnd(end, limit).code());
                },
                "termination"));
    var code = ExitCode.UNEXPECTED_ERROR;
    try {
      processingLoop.run();
      code = processingLoop.hasAbandonedBatch() ? ExitCode.STUCK_BATCH : ExitCode.STOPPED;
      LOG.info("left the consumer group; exiting with code {} ({})", code.code(), code);
    } finally {
      end.complete(code);
    }
    return code;
  }

  private static ExitCode awaitEnd(CompletableFuture<ExitCode> end, Duration limit) {
    try {
      return end.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException | InterruptedException late) {
      LOG.error(
          "the worker did not stop within {} after SIGTERM, so the process ends now; another worker processes its uncommitted records again",
          limit);
      return ExitCode.SHUTDOWN_TIMEOUT;
    }
  }

  private static WorkerReport completed(WorkerReport report, StageProcessor<?> processor) {
    var diagnostics = report.diagnostics().withRelease(BuildInfo.CURRENT.version());
    return report.with(
        report.ready(),
        processor instanceof FormatProcessor<?> formats
            ? diagnostics.withWarnings(formats.warnings())
            : diagnostics);
  }

  private Duration batchTimeout(StageProcessor<?> processor) {
    var own = new BatchLimits(null, processor.batchTimeout().orElse(null));
    return settings.effectiveBatchLimits(own).timeout();
  }

  private static void warmUpWhileStandby(WorkerEvent event, StandbyWarmUp standbyWarmUp) {
    if (event instanceof WorkerEvent.RoleChanged taken) {
      switch (taken.role()) {
        case STANDBY -> standbyWarmUp.start();
        case ACTIVE -> standbyWarmUp.stop();
        default -> {}
      }
    }
  }

  private Optional<RoleRequests> roleRequests(TrialRunner trial) {
    return settings.stage().startsAsStandby()
        ? Optional.of(new RoleRequests(pod::roleToken, trial::assignRole))
        : Optional.empty();
  }

  /** The exit codes of the worker's process. */
  public enum ExitCode {
    /** The worker was asked to stop and finished its current work. */
    STOPPED(0),
    /** An unexpected error, which is in the log. */
    UNEXPECTED_ERROR(70),
    /** A folder cannot be written, or the port is in use. */
    IO_ERROR(74),
    /** A batch did not end, so the worker left its group and must be restarted. */
    STUCK_BATCH(75),
    /** The configuration is invalid. */
    MISCONFIGURED(78),
    /** The worker was asked to stop but did not finish in time. */
    SHUTDOWN_TIMEOUT(143);

    private final int code;

    ExitCode(int code) {
      this.code = code;
    }

    public int code() {
      return code;
    }
  }
}
