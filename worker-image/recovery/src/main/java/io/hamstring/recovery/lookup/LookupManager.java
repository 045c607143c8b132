package io.hamstring.recovery.lookup;

import io.hamstring.contract.report.LookupReport;
import io.hamstring.contract.report.StateUsage;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.settings.Feeder;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.FeederClient;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.PartitionState;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Connects the lookup tables of a stage to the processing loop. Without tables, it does nothing.
 * Used by the loop thread only.
 */
public final class LookupManager {

  /**
   * The lookup tables and the state stores share {@link #limit} bytes of memory. The tables can
   * always use {@code limit / OVERDRAFT_DIVISOR} bytes, even if the stores have filled the memory.
   * The stores then get less memory, so they drop expired entries or their partitions move to other
   * workers.
   */
  private static final int OVERDRAFT_DIVISOR = 16;

  private final List<TableFollower> tables;
  private final LoopContext context;
  private final AssignedPartitions partitions;
  private final long limit;
  private final LongSupplier stateBytes;
  private final BooleanSupplier hasRunningCalls;
  private final HeldInput input;
  private final FeederChain feeders;
  private final TableTasks tasks;
  private final LookupReporter reporter;

  /**
   * Creates the manager without connecting to Kafka.
   *
   * @param limit the memory in bytes that the tables share with the state stores
   */
  public LookupManager(
      List<TableSource> sources,
      LoopContext context,
      AssignedPartitions partitions,
      long limit,
      LongSupplier stateBytes,
      BooleanSupplier hasRunningCalls,
      Consumer<WorkerEvent> events) {
    this.context = context;
    this.partitions = partitions;
    this.limit = limit;
    this.hasRunningCalls = hasRunningCalls;
    this.stateBytes = stateBytes;
    this.input = new HeldInput(partitions, context);
    this.feeders = new FeederChain(context, input, this::advance);
    this.reporter = new LookupReporter(context, input, feeders, limit, events);
    this.tables =
        sources.stream().map(source -> new TableFollower(source, context, events)).toList();
    this.tasks = new TableTasks(tables, context, this::advance);
  }

  /**
   * Makes input wait for the stages that feed the tables. Call it before the first poll.
   *
   * @param list returns the current feeders without blocking, upstream stages first, or nothing if
   *     they are unknown
   */
  public void waitFor(Supplier<Optional<List<Feeder>>> list, FeederClient client) {
    feeders.follow(() -> list.get().map(this::ofOwnTables), client);
  }

  /**
   * The feeders of this worker's tables, each stage once. All versions of the stage share the list,
   * so it can include a table that only another version has.
   */
  private List<Feeder> ofOwnTables(List<Feeder> listed) {
    var byStage = new LinkedHashMap<String, Feeder>();
    for (var feeder : listed) {
      if (tables.stream().anyMatch(table -> table.source.topic().equals(feeder.topic()))) {
        byStage.putIfAbsent(feeder.stage(), feeder);
      }
    }
    return List.copyOf(byStage.values());
  }

  /** Holds back the records of a poll. Must be called before any of them can reach the stage. */
  public void polled(PollResult result) {
    if (!tables.isEmpty()) {
      input.polled(result);
    }
  }

  /**
   * Lets the rest of a partition's input wait for the feeders in Kafka. Must be called right before
   * the partition is paused for lack of room.
   */
  public void queueIsFull(PartitionState partition, ConsumerClient consumer) {
    if (!feeders.isEmpty()) {
      input.holdUnfetched(partition, consumer);
    }
  }

  /**
   * Starts the end offset checks and table reads that are due. Then releases the input records for
   * which all tables are up to date.
   */
  public void advance() {
    if (tables.isEmpty()) {
      return;
    }
    long now = context.nanos();
    feeders.advance(now);
    tasks.checkIfDue(feeders.clearedPoll(), now);
    tasks.read(tables.stream().filter(table -> canRead(table, now)).toList(), this::maxBytes);
    long released = Long.MAX_VALUE;
    for (var table : tables) {
      released = Math.min(released, table.releasedPoll());
    }
    if (released != input.releasedPoll()) {
      input.release(released);
    }
  }

  private boolean canRead(TableFollower table, long now) {
    return table.isReadDue(now) && !(table.dropsRows() && hasRunningCalls.getAsBoolean());
  }

  /** The memory that the state stores and the other tables leave to a table. */
  private long maxBytes(TableFollower table) {
    long ofState = Math.max(0, stateBytes.getAsLong() - limit / OVERDRAFT_DIVISOR);
    return Math.max(0, limit - ofState - (bytes() - table.progress().bytes()));
  }

  /** Shortens a wait of the loop, so that it ends when the next check is due. */
  public Duration limitWait(Duration wait) {
    long now = context.nanos();
    long due =
        Math.min(feeders.nanosUntilCheck(now), tasks.nanosUntilCheck(feeders.clearedPoll(), now));
    // Round up, because the consumer's poll timeout has millisecond precision.
    return due < wait.toNanos() ? Duration.ofMillis(Math.max(0, due) / 1_000_000 + 1) : wait;
  }

  public boolean isLoaded() {
    return tables.stream().allMatch(table -> table.progress().isLoaded());
  }

  /** The memory that all tables use. */
  public long bytes() {
    long bytes = 0;
    for (var table : tables) {
      bytes += table.progress().bytes();
    }
    return bytes;
  }

  /**
   * Builds the report of the lookup tables. Also sets the wait reason of the partitions whose
   * records are held back for a table.
   *
   * @param state null for a stateless stage
   * @return null if the stage has no tables
   */
  public LookupReport report(StateUsage state) {
    if (tables.isEmpty()) {
      return null;
    }
    input.release(input.releasedPoll());
    var report = reporter.report(tables, state);
    var reason =
        report
            .firstWait()
            .map(wait -> PartitionWait.of(wait.cause(), -1, wait.detail(), wait.since()))
            .orElse(null);
    partitions.all().forEach(partition -> partition.tableHold.explain(reason));
    return report;
  }

  public void close() {
    feeders.close();
    tasks.close();
  }
}
