package io.hamstring.kafka;

import io.hamstring.contract.StageType;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.KafkaSecurity;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.Kafka;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.hamstring.recovery.runtime.WorkerThreads;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StatefulRecordProcessor;
import io.hamstring.stage.StatefulStageProcessor;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;

/**
 * Processes the records of topics exactly once in any Java program, and recovers from failures on
 * its own. It starts when it is created and runs on threads of its own until it is closed.
 *
 * <pre>{@code
 * var invoices =
 *     ExactlyOnceProcessor.builder("localhost:9092", "invoices")
 *         .from("orders")
 *         .to("invoices")
 *         .start((order, output) -> output.send(order.key(), invoiceFor(order.text())));
 * }</pre>
 */
public final class ExactlyOnceProcessor implements AutoCloseable {

  private final ProcessingLoop loop;
  private final Thread thread;
  private final Duration closeTimeout;

  private ExactlyOnceProcessor(ProcessingLoop loop, Thread thread, Duration closeTimeout) {
    this.loop = loop;
    this.thread = thread;
    this.closeTimeout = closeTimeout;
  }

  /**
   * Describes a processor.
   *
   * @param group consumer group; all instances of the program share its partitions
   */
  public static Builder builder(String bootstrapServers, String group) {
    return new Builder(bootstrapServers, group);
  }

  /** The current state, for health checks: partitions, recoveries and counters. */
  public WorkerReport report() {
    return loop.report();
  }

  /** Finishes the running batches, leaves the group and stops all threads. */
  @Override
  public void close() {
    loop.stop();
    try {
      thread.join(closeTimeout.toMillis());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** The settings of a processor. Only the topics are required. */
  public static final class Builder {

    /** Shorter than Kafka's 45 s, because no operator removes a dead instance from the group. */
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);

    private final String bootstrapServers;
    private final String group;
    private List<String> inputs = List.of();
    private List<String> outputs = List.of();
    private Map<String, String> properties = Map.of();
    private GroupProtocol protocol = GroupProtocol.CLASSIC;
    private OnPoison onPoison = OnPoison.DEFAULT;
    private int threads = 1;
    private Path stateFolder;
    private MeterRegistry metrics = new SimpleMeterRegistry();

    private Builder(String bootstrapServers, String group) {
      this.bootstrapServers = bootstrapServers;
      this.group = group;
    }

    /** The topics to read. */
    public Builder from(String... topics) {
      inputs = List.of(topics);
      return this;
    }

    /** The topics to write. */
    public Builder to(String... topics) {
      outputs = List.of(topics);
      return this;
    }

    /** Additional settings for Kafka's clients, such as {@code security.protocol}. */
    public Builder clientProperties(Map<String, String> settings) {
      properties = Map.copyOf(settings);
      return this;
    }

    /** Uses the group protocol of KIP-848, which needs brokers from 4.0. */
    public Builder consumerProtocol() {
      protocol = GroupProtocol.CONSUMER;
      return this;
    }

    /**
     * The topic for records that fail three times. Without it, their partition waits until you
     * decide.
     */
    public Builder deadLetterTopic(String topic) {
      onPoison = new OnPoison(onPoison.maxAttempts(), topic, onPoison.then());
      return this;
    }

    /** The number of partitions that are processed at the same time; 1 by default. */
    public Builder threads(int count) {
      threads = count;
      return this;
    }

    /**
     * A folder of this instance that survives its restarts. With it, a restarted instance continues
     * at once, because it cleans up at the brokers what the previous one left. By default it is in
     * the folder for temporary files.
     */
    public Builder stateFolder(Path folder) {
      stateFolder = folder;
      return this;
    }

    /** Receives the metrics of the Kafka clients. */
    public Builder metrics(MeterRegistry registry) {
      metrics = registry;
      return this;
    }

    /**
     * Starts to process records one by one.
     *
     * @throws IOException if the state folder cannot be written
     */
    public ExactlyOnceProcessor start(RecordProcessor processor) throws IOException {
      return startBatches(StageProcessor.of(processor));
    }

    /**
     * Starts to process records one by one, with a state store per partition. It creates the topic
     * {@code <group>-changelog-<input>} for each input topic, unless that exists.
     *
     * @throws IOException if the state folder cannot be written
     */
    public ExactlyOnceProcessor startWithState(StatefulRecordProcessor processor)
        throws IOException {
      return startBatches(StatefulStageProcessor.of(processor));
    }

    /**
     * Starts to process records in batches.
     *
     * @throws IOException if the state folder cannot be written
     */
    public ExactlyOnceProcessor startBatches(StageProcessor<?> processor) throws IOException {
      if (inputs.isEmpty()) {
        throw new IllegalStateException("name the topics to read with from(...)");
      }
      var settings = settings();
      processor.init(new StageContext(group, outputs, Map.of()));
      var instance = InstanceFolder.open(stateFolder, group);
      var restarts = RestartCounter.openAndIncrement(instance.path(), Instant.now());
      var incarnation =
          new Incarnation("library", "library", "library", instance.id(), restarts.current());
      var workerThreads = new WorkerThreads(threads);
      var loop =
          new ProcessingLoop(
              settings,
              incarnation,
              new KafkaClientFactory(settings, incarnation, restarts, metrics).creatingChangelogs(),
              processor,
              workerThreads,
              new RecoveryLogger());
      var thread =
          new Thread(
              () -> {
                try (instance;
                    workerThreads;
                    processor) {
                  loop.run();
                }
              },
              "hamstring-" + group);
      thread.start();
      var timeouts = settings.timeouts();
      return new ExactlyOnceProcessor(
          loop, thread, timeouts.shutdown().plus(timeouts.transactionApi()));
    }

    private WorkerSettings settings() {
      return new WorkerSettings(
          "library",
          "library",
          new Stage(
              group,
              StageType.CUSTOM,
              group,
              group,
              inputs,
              outputs.stream().map(topic -> new Output(topic, StageType.CUSTOM)).toList(),
              null,
              threads,
              onPoison,
              Map.of(),
              false),
          new Kafka(
              bootstrapServers,
              protocol,
              OffsetReset.EARLIEST,
              KafkaSecurity.NONE,
              known(ConsumerConfig.configNames()),
              known(ProducerConfig.configNames())),
          timeouts(),
          BatchSettings.defaults(),
          BatchLimits.NONE,
          Audit.OFF,
          null);
    }

    private static Timeouts timeouts() {
      var defaults = Timeouts.DEFAULT;
      return new Timeouts(
          defaults.maxPollInterval(),
          SESSION_TIMEOUT,
          defaults.transaction(),
          defaults.transactionApi(),
          defaults.message(),
          defaults.commitRetry(),
          defaults.shutdown());
    }

    /** A client warns about settings that it does not know. */
    private Map<String, String> known(Set<String> names) {
      var known = new TreeMap<>(properties);
      known.keySet().retainAll(names);
      return known;
    }
  }

  /**
   * The folder of one instance of a program. It is locked while the instance runs, so that two
   * instances never use the same client ids.
   *
   * @param id unique and stable, for the client ids
   */
  record InstanceFolder(Path path, String id, FileChannel lock) implements AutoCloseable {

    /**
     * Opens and locks {@code chosen}, or if it is null, the first folder for temporary files that
     * no other instance of the group uses.
     */
    static InstanceFolder open(Path chosen, String group) throws IOException {
      if (chosen != null) {
        var folder = tryLock(chosen);
        if (folder == null) {
          throw new IOException(
              chosen + " is used by another instance; give each instance a folder of its own");
        }
        return folder;
      }
      var user = System.getProperty("user.name");
      var name = group.replaceAll("[^A-Za-z0-9.-]", "_");
      var parent = Path.of(System.getProperty("java.io.tmpdir"), "hamstring-" + user, name);
      for (int number = 1; ; number++) {
        var folder = tryLock(parent.resolve(String.valueOf(number)));
        if (folder != null) {
          return folder;
        }
      }
    }

    private static InstanceFolder tryLock(Path path) throws IOException {
      Files.createDirectories(path);
      var channel =
          FileChannel.open(
              path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      try {
        FileLock lock = channel.tryLock();
        if (lock != null) {
          return new InstanceFolder(path, readOrCreateId(path.resolve("id")), channel);
        }
      } catch (OverlappingFileLockException sameProcess) {
        // Another processor of this program uses the folder.
      }
      channel.close();
      return null;
    }

    private static String readOrCreateId(Path file) throws IOException {
      if (!Files.exists(file)) {
        Files.writeString(file, UUID.randomUUID().toString());
      }
      return Files.readString(file).strip();
    }

    @Override
    public void close() {
      try {
        lock.close();
      } catch (IOException e) {
        throw new UncheckedIOException("cannot unlock " + path, e);
      }
    }
  }
}
