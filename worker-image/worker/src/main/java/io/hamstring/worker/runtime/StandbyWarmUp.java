package io.hamstring.worker.runtime;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.kafka.config.SecretFiles;
import io.hamstring.kafka.factory.KafkaClientFactory;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.GroupMembership;
import io.hamstring.recovery.client.ProducerClient;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.hamstring.recovery.runtime.WorkerThreads;
import io.hamstring.stage.Batch;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warms up a standby worker, so that it joins faster when it becomes active. It runs the recovery
 * core with real clients in a temporary consumer group, which loads and compiles the code. It
 * processes a few new records, discards the results, aborts every transaction and commits no
 * offset, so the broker soon deletes the group. If the worker may not use the temporary group or
 * its transactional id, the warm-up is skipped.
 */
final class StandbyWarmUp {

  private static final Logger LOG = LoggerFactory.getLogger(StandbyWarmUp.class);

  /** How long to wait for records; the warm-up ends with the first batch. */
  private static final Duration MAX_DURATION = Duration.ofMinutes(10);

  private static final String SUFFIX = "rehearsal";

  private final WorkerSettings settings;
  private final Incarnation incarnation;
  private final Path folder;
  private final SecretFiles secrets;
  private final Clock clock;
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private boolean started;

  /**
   * @param stateFolder the folder that survives a container restart
   */
  StandbyWarmUp(
      WorkerSettings settings,
      Incarnation incarnation,
      Path stateFolder,
      SecretFiles secrets,
      Clock clock) {
    this.settings = settings;
    this.incarnation = incarnation;
    this.folder = stateFolder.resolve(SUFFIX);
    this.secrets = secrets;
    this.clock = clock;
  }

  /** Starts the warm-up in a thread of its own. Later calls do nothing. */
  synchronized void start() {
    if (started) {
      return;
    }
    started = true;
    var thread = new Thread(this::run, SUFFIX);
    thread.setDaemon(true);
    thread.start();
  }

  void stop() {
    stopped.complete(null);
  }

  private void run() {
    try (var workerThreads = new WorkerThreads(settings.stage().maxCalls())) {
      var restartCounter = RestartCounter.openAndIncrement(folder, clock.instant());
      var warmUpIncarnation =
          new Incarnation(
              incarnation.namespace(),
              incarnation.pipeline(),
              incarnation.stage(),
              incarnation.pod() + "-" + SUFFIX,
              restartCounter.current());
      var warmUpSettings =
          settings.forWarmUp(settings.stage().group() + "_" + SUFFIX + "_" + incarnation.pod());
      var kafka =
          new KafkaClientFactory(
              warmUpSettings,
              warmUpIncarnation,
              restartCounter,
              secrets,
              new SimpleMeterRegistry(),
              next -> {}) {

            @Override
            public ProducerClient openProducer() {
              return new AbortingProducer(super.openProducer());
            }
          };
      var processingLoop =
          new ProcessingLoop(
              warmUpSettings,
              warmUpIncarnation,
              kafka,
              (StageProcessor<Void>) this::process,
              workerThreads,
              this::stopOnFailure);
      stopped
          .completeOnTimeout(null, MAX_DURATION.toMillis(), TimeUnit.MILLISECONDS)
          .thenRun(processingLoop::stop);
      processingLoop.run();
      LOG.atInfo()
          .addKeyValue("batches", processingLoop.report().counters().batches())
          .log("warm-up finished");
    } catch (IOException | RuntimeException failure) {
      LOG.info("warm-up failed, so the worker will be slower after it joins its group", failure);
    }
  }

  private void stopOnFailure(WorkerEvent event) {
    if (event instanceof WorkerEvent.RecoveryStarted) {
      stop();
    }
  }

  private Result<Void> process(Batch batch, Void state) {
    stop();
    var result = new Result.Builder();
    batch.records().forEach(record -> result.output(SUFFIX, null, record.value(), record));
    return result.build();
  }

  /** Writes nothing: it discards records and aborts transactions. */
  private record AbortingProducer(ProducerClient producerClient) implements ProducerClient {

    @Override
    public void beginTransaction() {
      producerClient.beginTransaction();
    }

    @Override
    public void send(OutputRecord record) {
      // Readers with read_uncommitted would see the record.
    }

    @Override
    public void sendOffsets(
        Map<Partition, CommittedOffset> offsets, GroupMembership groupMembership) {
      producerClient.sendOffsets(offsets, groupMembership);
    }

    @Override
    public void commitTransaction() {
      producerClient.abortTransaction();
    }

    @Override
    public void abortTransaction() {
      producerClient.abortTransaction();
    }

    @Override
    public void flush() {}

    @Override
    public boolean await(Semaphore signal, Duration timeout) {
      return false;
    }

    @Override
    public Optional<TransactionAdmin> transactionAdmin() {
      return Optional.empty();
    }

    @Override
    public void close(Duration timeout) {
      producerClient.close(timeout);
    }
  }
}
