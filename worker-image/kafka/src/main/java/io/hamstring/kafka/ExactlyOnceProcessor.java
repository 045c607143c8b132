package io.hamstring.kafka;

import io.hamstring.contract.StageType;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.LookupTableSettings;
import io.hamstring.contract.settings.StateMemory;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.kafka.library.DatabaseResume;
import io.hamstring.kafka.library.LibraryProperties;
import io.hamstring.kafka.library.LibraryRuns;
import io.hamstring.kafka.library.SupportedClient;
import io.hamstring.kafka.membership.InstanceFolder;
import io.hamstring.kafka.runtime.RestartableLoop;
import io.hamstring.recovery.lookup.TableStores;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.hamstring.stage.OffsetStoringProcessor;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordObserver;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StatefulRecordProcessor;
import io.hamstring.stage.StatefulStageProcessor;
import io.hamstring.stage.internal.StageInitializer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Processes the records of topics exactly once in any Java program, and recovers from failures on
 * its own. It runs on threads of its own until it is closed.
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

  private static final Logger LOG = LoggerFactory.getLogger(ExactlyOnceProcessor.class);

  private final RestartableLoop loop;
  private final Duration closeTimeout;

  private ExactlyOnceProcessor(RestartableLoop loop, Duration closeTimeout) {
    this.loop = loop;
    this.closeTimeout = closeTimeout;
  }

  /**
   * Starts a processor that was built with {@link Builder#startedBy}, or that was stopped. It does
   * nothing if the processor runs or is closed.
   */
  public void start() {
    loop.start();
  }

  /**
   * Finishes the running batches and leaves the group, until {@link #start} is called again. The
   * counters then begin at zero.
   *
   * @param timeout how long the caller waits for that; the stop continues afterwards
   */
  public void stop(Duration timeout) {
    loop.stop(timeout);
  }

  /** Whether it was started, and has not been stopped or closed since. */
  public boolean isRunning() {
    return loop.isRunning();
  }

  /** Whether it was closed or has failed, and so cannot start again. */
  public boolean isClosed() {
    return loop.isClosed();
  }

  /** What has ended this processor, if it has failed. Its report is then not live. */
  public Optional<Throwable> failure() {
    return loop.failure();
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

  /**
   * Finishes the running batches, leaves the group and stops all threads. Called from the processor
   * itself, it returns without waiting for that.
   */
  @Override
  public void close() {
    close(closeTimeout);
  }

  /** Like {@link #close()}, but neither this call nor a later one waits beyond the timeout. */
  public void close(Duration timeout) {
    loop.close(timeout);
  }

  /** The settings of a processor. Only the topics are required. */
  public static final class Builder {

    private final String bootstrapServers;
    private final String group;
    private List<String> inputs = List.of();
    private List<String> outputs = List.of();
    private final List<LookupTableSettings> lookupTables = new ArrayList<>();
    private Map<String, String> defaultProperties = Map.of();
    private Map<String, String> properties = Map.of();
    private GroupProtocol protocol = GroupProtocol.CLASSIC;
    private OnPoison onPoison = OnPoison.DEFAULT;
    private int threads = 1;
    private RecordLimits recordLimits = RecordLimits.NONE;
    private GroupCommit groupCommit = GroupCommit.DEFAULT;
    private boolean oldestFirst;
    private boolean statePerInput;
    private boolean continuesFromDatabase;
    private StateDecision onStateMismatch;
    private Duration shutdownTimeout = Timeouts.DEFAULT.shutdown();
    private Consumer<Throwable> failureListener = thrown -> {};
    private Path stateFolder;
    private MeterRegistry metrics = new SimpleMeterRegistry();
    private RecordObserver observer = RecordObserver.NONE;
    private Consumer<ExactlyOnceProcessor> starter = ExactlyOnceProcessor::start;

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

    /** Adds a lookup table that is named after its topic. */
    public Builder lookupTable(String topic) {
      return lookupTable(topic, topic);
    }

    /**
     * Adds a {@link io.hamstring.stage.LookupTable}, which the processor receives in {@code init}.
     * Each instance loads the whole topic into memory before it takes partitions. Tables and state
     * stores together can use a quarter of the heap. Input waits while the topic has never had a
     * record with a key, or if it is not compacted and has lost records.
     */
    public Builder lookupTable(String name, String topic) {
      return addLookupTable(name, topic, false);
    }

    /**
     * Adds a lookup table that can be empty or lose rows to retention, such as a deny list. Its
     * topic must still exist.
     */
    public Builder optionalLookupTable(String name, String topic) {
      return addLookupTable(name, topic, true);
    }

    private Builder addLookupTable(String name, String topic, boolean optional) {
      if (name == null || name.isBlank() || topic == null || topic.isBlank()) {
        throw new IllegalArgumentException("lookupTable(...) needs a name and a topic");
      }
      if (lookupTables.stream().anyMatch(table -> table.name().equals(name))) {
        throw new IllegalArgumentException(
            "lookupTable(...) was called twice for %s; give each table its own name"
                .formatted(name));
      }
      lookupTables.add(new LookupTableSettings(name, topic, optional, false));
      return this;
    }

    /**
     * Additional settings for Kafka's clients, such as {@code security.protocol} or {@code
     * transaction.timeout.ms}. The start logs a warning for each one that it cannot apply.
     */
    public Builder clientProperties(Map<String, String> settings) {
      properties = Map.copyOf(settings);
      return this;
    }

    /** Settings for Kafka's clients that apply unless {@link #clientProperties} has the name. */
    public Builder defaultClientProperties(Map<String, String> settings) {
      defaultProperties = Map.copyOf(settings);
      return this;
    }

    /** Uses the group protocol of KIP-848, which needs brokers from 4.0. */
    public Builder consumerProtocol() {
      protocol = GroupProtocol.CONSUMER;
      return this;
    }

    /**
     * The topic for records that are rejected or run out of retries. Without it, their partition
     * waits until you decide.
     */
    public Builder deadLetterTopic(String topic) {
      onPoison = onPoison.withDeadLetterTopic(topic);
      return this;
    }

    /**
     * Rejects a record at once if the code throws a data error for it: of parsing, null, a cast, an
     * index, an argument or arithmetic. Check the status of a service before you parse its answer,
     * or its error page costs good records.
     */
    public Builder rejectDataErrors() {
      onPoison = onPoison.rejectingDataErrors();
      return this;
    }

    /**
     * How many records in a row a partition may send to the dead-letter topic. The next failing
     * record blocks the partition, so that one mistake cannot drain a topic. The default is 100.
     */
    public Builder maxConsecutive(int records) {
      if (records < 1) {
        throw new IllegalArgumentException(
            "maxConsecutive(...) needs at least 1; leave it out for the default of 100");
      }
      onPoison = onPoison.withMaxConsecutive(records);
      return this;
    }

    /**
     * How often a record that throws is tried, and the delay, which doubles up to {@code maxDelay}.
     * The defaults are 3, 100 ms and 5 s.
     */
    public Builder retries(int maxAttempts, Duration delay, Duration maxDelay) {
      if (maxAttempts < 1 || delay.toMillis() < 1 || maxDelay.compareTo(delay) < 0) {
        throw new IllegalArgumentException(
            "retries(...) needs maxAttempts >= 1 and 1 ms <= delay <= maxDelay");
      }
      return with(
          maxAttempts, new OnPoison.Retry(delay, maxDelay, onPoison.retry().outageTolerance()));
    }

    /**
     * How long a record that throws is tried while no other record succeeds, before it goes to the
     * dead-letter topic; two minutes by default.
     */
    public Builder outageTolerance(Duration time) {
      var retry = onPoison.retry();
      return with(
          onPoison.maxAttempts(), new OnPoison.Retry(retry.delay(), retry.maxDelay(), time));
    }

    private Builder with(int maxAttempts, OnPoison.Retry retry) {
      onPoison = onPoison.withRetries(maxAttempts, retry);
      return this;
    }

    /** How long running batches may take when the processor is closed; 30 s by default. */
    public Builder shutdownTimeout(Duration timeout) {
      shutdownTimeout = timeout;
      return this;
    }

    /**
     * Called once if the processor ends on its own, after an {@link Error} or a call that hangs. It
     * has left its group by then, so the listener can end the program or start a new processor.
     */
    public Builder onFailure(Consumer<Throwable> listener) {
      failureListener = listener;
      return this;
    }

    /** The number of partitions that are processed at the same time; 1 by default. */
    public Builder threads(int count) {
      threads = count;
      return this;
    }

    /**
     * Processes up to this many records at the same time, also of one partition, each on a thread
     * of its own. Records with the same key stay in order; records without a key have no order. It
     * replaces {@link #threads}, and is refused for processors with state.
     *
     * @param count from 1 to 1024
     */
    public Builder parallelRecords(int count) {
      if (count < 1 || count > RecordLimits.MAX_PARALLEL_RECORDS) {
        throw new IllegalArgumentException(
            "parallelRecords(...) needs 1 to %d, was %d"
                .formatted(RecordLimits.MAX_PARALLEL_RECORDS, count));
      }
      recordLimits = new RecordLimits(count, recordLimits.maxRecordsPerSecond());
      return this;
    }

    /**
     * Passes at most this many records per second to the processor of this instance, including
     * repeated attempts. There is no limit by default.
     */
    public Builder maxRecordsPerSecond(int limit) {
      if (limit < 1) {
        throw new IllegalArgumentException(
            "maxRecordsPerSecond(...) needs 1 or more, was " + limit);
      }
      recordLimits = new RecordLimits(recordLimits.parallelRecords(), limit);
      return this;
    }

    /**
     * Under steady traffic, one transaction is committed in this time, so records wait about half
     * of it. A shorter time loads the brokers more. It is 100 ms by default, and at most 1 s.
     */
    public Builder commitInterval(Duration interval) {
      groupCommit = GroupCommit.DEFAULT.withInterval(interval);
      return this;
    }

    /**
     * Reads a backlog roughly in the order of the records' timestamps, across the partitions of
     * this instance; a batch may pass 50 older records of another partition. Use it before a stage
     * whose state expires. It is refused with {@link #parallelRecords}.
     */
    public Builder oldestFirst() {
      oldestFirst = true;
      return this;
    }

    /**
     * Allows a stateful processor to read several topics. Each topic has its own state, also for
     * the same key.
     */
    public Builder statePerInput() {
      statePerInput = true;
      return this;
    }

    /**
     * What to do if a changelog does not match the committed offset, for example after a tool has
     * moved the offset. By default that partition waits and changes nothing. {@code KEEP} also
     * carries the state over to a recreated input topic. Set it for one start, then remove it.
     */
    public Builder onStateMismatch(StateDecision decision) {
      onStateMismatch = decision;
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

    /** Receives the metrics that a worker has. They are at most about a second old. */
    public Builder metrics(MeterRegistry registry) {
      metrics = registry;
      return this;
    }

    /** Surrounds each call for a single record, for example with a span. */
    public Builder observer(RecordObserver recordObserver) {
      observer = recordObserver;
      return this;
    }

    /**
     * Leaves the start to a framework. The methods that start a processor then pass it to {@code
     * owner}, which calls {@link ExactlyOnceProcessor#start()} when the program is ready.
     */
    public Builder startedBy(Consumer<ExactlyOnceProcessor> owner) {
      starter = owner;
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
      requireInputs();
      if (oldestFirst && recordLimits.isParallel()) {
        throw new IllegalStateException("use either oldestFirst() or parallelRecords(...)");
      }
      for (var table : lookupTables) {
        if (outputs.contains(table.topic()) || table.topic().equals(onPoison.deadLetterTopic())) {
          throw new IllegalStateException(
              "the processor writes to %s, so it would wait for its own transactions in the lookup table %s; use a state store instead"
                  .formatted(table.topic(), table.name()));
        }
      }
      if (continuesFromDatabase && !(processor instanceof OffsetStoringProcessor)) {
        throw new IllegalStateException(
            "the group %s has no JdbcSink, so it cannot continue from a database; remove that setting"
                .formatted(group));
      }
      SupportedClient.require();
      var settings = settings();
      var tables = new TableStores(lookupTables);
      StageInitializer.init(
          processor, new StageContext(group, outputs, Map.of(), observer), tables.forStage());
      ProcessingLoop.requireSupported(settings.stage(), processor);
      var instance = InstanceFolder.open(stateFolder, group);
      try {
        return startIn(instance, settings, processor, tables);
      } catch (IOException | RuntimeException failure) {
        instance.close();
        throw failure;
      }
    }

    /**
     * After a restore of the sink's database, moves the group's offsets back to where that database
     * is. The next start applies what it lacks, and no record twice. Stop all instances first.
     *
     * @param dryRun whether to change nothing
     * @return the new offset of each partition that is behind
     * @throws IllegalStateException if an instance runs, if it is not known where a partition has
     *     to continue, or if Kafka has deleted these records
     * @throws ProcessorUnavailableException if the database cannot be reached, or is read-only
     */
    public Map<Partition, Long> continueFromDatabase(OffsetStoringProcessor sink, boolean dryRun)
        throws ProcessorUnavailableException {
      requireInputs();
      return DatabaseResume.run(settings(), sink, dryRun);
    }

    /**
     * Does the same as {@link #continueFromDatabase} before the processor first joins its group.
     * While that is refused, for example until the other instances have stopped, the processor
     * waits and reports why. Set it for one start, then remove it.
     */
    public Builder continueFromDatabaseAtStart() {
      continuesFromDatabase = true;
      return this;
    }

    private void requireInputs() {
      if (inputs.isEmpty()) {
        throw new IllegalStateException("name the topics to read with from(...)");
      }
    }

    private ExactlyOnceProcessor startIn(
        InstanceFolder instance,
        WorkerSettings settings,
        StageProcessor<?> processor,
        TableStores tables)
        throws IOException {
      Runnable beforeJoin =
          continuesFromDatabase
              ? DatabaseResume.once(settings, (OffsetStoringProcessor) processor)
              : () -> {};
      var runs = new LibraryRuns(settings, processor, tables, instance, metrics, beforeJoin);
      var closeTimeout = settings.timeouts().shutdown().plus(settings.timeouts().transactionApi());
      var created =
          new ExactlyOnceProcessor(
              new RestartableLoop(runs, runs::release, closeTimeout, failureListener),
              closeTimeout);
      starter.accept(created);
      return created;
    }

    private WorkerSettings settings() {
      var merged = new HashMap<>(defaultProperties);
      merged.putAll(properties);
      var clients =
          new LibraryProperties(merged, bootstrapServers, group, protocol, shutdownTimeout);
      clients.refusals().forEach(reason -> LOG.warn("refused a client property: {}", reason));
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
              false,
              recordLimits,
              oldestFirst,
              onStateMismatch,
              StateMemory.DEFAULT,
              statePerInput,
              FormatSettings.NONE,
              lookupTables,
              null),
          clients.kafka(),
          clients.timeouts(),
          BatchSettings.defaults().with(groupCommit),
          BatchLimits.NONE,
          Audit.OFF,
          null);
    }
  }
}
