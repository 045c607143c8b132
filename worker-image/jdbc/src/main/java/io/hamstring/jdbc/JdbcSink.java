package io.hamstring.jdbc;

import io.hamstring.jdbc.PartitionWriter.Grouping;
import io.hamstring.jdbc.TransactionProvider.Options;
import io.hamstring.stage.Batch;
import io.hamstring.stage.DeliveryGap;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OffsetStoringProcessor;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordConflictException;
import io.hamstring.stage.RecordObserver;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies each record exactly once to a SQL database. Each transaction has the records of about a
 * second, or a single record. It also stores the partition's next offset, and leaves out the
 * records before that offset.
 *
 * <pre>{@code
 * ExactlyOnceProcessor.builder("localhost:9092", "balances")
 *     .from("payments")
 *     .deadLetterTopic("invalid-payments")
 *     .startBatches(JdbcSink.ofRecords(dataSource, (payment, connection) -> book(payment, connection)));
 * }</pre>
 */
public final class JdbcSink implements OffsetStoringProcessor {

  static final int DEFAULT_BATCH_SIZE = 2_000;
  static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
  static final String DEFAULT_TABLE_PREFIX = "hamstring_";

  /** For the statements outside of batches. It is longer than {@link Dialect#LOCK_TIMEOUT}. */
  static final Duration CHECK_TIMEOUT = Duration.ofSeconds(5);

  private static final Logger LOG = LoggerFactory.getLogger(JdbcSink.class);

  private final DataSource dataSource;
  private final JdbcBatchWriter writer;
  private final SinkTables tables;
  private final int batchSize;
  private final Duration timeout;
  private final Options options;
  private final TransactionProvider.Source transactions;
  private final Map<PartitionKey, PartitionWriter> partitions = new ConcurrentHashMap<>();
  private final SharedSnapshotWarning snapshotWarning = new SharedSnapshotWarning();
  private volatile RecordObserver tracing = RecordObserver.NONE;

  private JdbcSink(
      DataSource dataSource,
      JdbcBatchWriter writer,
      SinkTables tables,
      int batchSize,
      Duration timeout,
      Options options) {
    this.dataSource = dataSource;
    this.writer = writer;
    this.tables = tables;
    this.batchSize = batchSize;
    this.timeout = timeout;
    this.options = options;
    this.transactions = TransactionProviders.INSTALLED.sourceFor(dataSource, options);
  }

  /**
   * A sink that passes each record to the writer.
   *
   * @param dataSource a pool with a connection for each thread and one more; it stays open
   */
  public static JdbcSink ofRecords(DataSource dataSource, JdbcRecordWriter writer) {
    return ofBatches(dataSource, new ObservedWriter(writer));
  }

  /**
   * A sink that passes whole batches to the writer, which can then use JDBC batches.
   *
   * @param dataSource a pool with a connection for each thread and one more; it stays open
   */
  public static JdbcSink ofBatches(DataSource dataSource, JdbcBatchWriter writer) {
    return new JdbcSink(
        dataSource,
        writer,
        SinkTables.named(DEFAULT_TABLE_PREFIX),
        DEFAULT_BATCH_SIZE,
        DEFAULT_TIMEOUT,
        Options.DEFAULT);
  }

  /** A sink with at most this many records per transaction; 2,000 by default. */
  public JdbcSink withBatchSize(int records) {
    if (records < 1) {
      throw new IllegalArgumentException("withBatchSize(...) needs 1 or more, was " + records);
    }
    return new JdbcSink(dataSource, writer, tables, records, timeout, options);
  }

  /**
   * A sink that commits each record in a transaction of its own, as code that was written for a
   * message listener expects. A bad record then rolls no other record back.
   */
  public JdbcSink withTransactionPerRecord() {
    return withTransactionPerRecord(options.observer());
  }

  /**
   * Like {@link #withTransactionPerRecord()}, with an observer around each record's whole
   * transaction, including JPA's flush and the listeners after the commit. Set a tenant or a user
   * there.
   *
   * <p>Its exception before the call counts as the writer's, and one after the commit is only
   * logged. A failure of the call fails the record, even if the observer swallows or replaces it.
   * After a crash, it can also see a record that the database already has.
   */
  public JdbcSink withTransactionPerRecord(RecordObserver observer) {
    Objects.requireNonNull(observer, "withTransactionPerRecord(...) needs an observer");
    return with(new Options(true, options.isolation(), observer));
  }

  /**
   * A sink whose transactions have this isolation, instead of that of the data source.
   *
   * @param level such as {@link Connection#TRANSACTION_REPEATABLE_READ}
   */
  public JdbcSink withIsolation(int level) {
    return switch (level) {
      case Connection.TRANSACTION_READ_COMMITTED,
          Connection.TRANSACTION_REPEATABLE_READ,
          Connection.TRANSACTION_SERIALIZABLE ->
          with(new Options(options.isPerRecord(), OptionalInt.of(level), options.observer()));
      default ->
          throw new IllegalArgumentException(
              "withIsolation(...) needs TRANSACTION_READ_COMMITTED, TRANSACTION_REPEATABLE_READ or TRANSACTION_SERIALIZABLE of java.sql.Connection, was "
                  + level);
    };
  }

  private JdbcSink with(Options changed) {
    return new JdbcSink(dataSource, writer, tables, batchSize, timeout, changed);
  }

  /** A sink that waits this long for each answer of the database; 30 s by default. */
  public JdbcSink withTimeout(Duration time) {
    if (time.compareTo(CHECK_TIMEOUT) < 0 || time.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException("withTimeout(...) needs 5 s to 1 h, was " + time);
    }
    return new JdbcSink(dataSource, writer, tables, batchSize, time, options);
  }

  /**
   * A sink whose tables have another prefix than {@code hamstring_}.
   *
   * @param prefix may name a schema, as in {@code app.hamstring_}
   */
  public JdbcSink withTablePrefix(String prefix) {
    try {
      return new JdbcSink(
          dataSource, writer, SinkTables.named(prefix), batchSize, timeout, options);
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException("the prefix " + invalid.getMessage(), invalid);
    }
  }

  @Override
  public void init(StageContext context) {
    if (!context.outputTopics().isEmpty()) {
      throw new IllegalArgumentException(
          "a stage that writes to a database has no output topics; remove "
              + String.join(", ", context.outputTopics()));
    }
    if (options.isPerRecord() && context.observer() instanceof TransactionProvider.Tracing) {
      tracing = context.observer();
      // Unlike NONE, this keeps a record writer's own writeBatch unused, as with any observer.
      RecordObserver traced = RecordObserver.NONE::observe;
      writer.init(new StageContext(context.stage(), List.of(), context.config(), traced));
    } else {
      writer.init(context);
    }
  }

  @Override
  public void prepare() throws ProcessorUnavailableException {
    try {
      new TableProvisioner(dataSource, tables, CHECK_TIMEOUT).createMissing();
    } catch (SQLException failure) {
      throw SqlFailures.unavailable(failure);
    }
  }

  /**
   * Writes a batch without a worker, as in a test. It finds the records that a worker would reject,
   * and applies the others. A worker calls {@link #processUntilStopped}, and decides itself.
   */
  @Override
  public Result<Void> process(Batch batch, Void state) throws Exception {
    var result = new Result.Builder();
    writeInHalves(batch, batch.records(), result);
    return result.build();
  }

  private void writeInHalves(
      Batch batch, List<? extends InputRecord> records, Result.Builder result) throws Exception {
    var rest = records;
    while (!rest.isEmpty()) {
      var part =
          new Batch(batch.partition(), rest, batch.topicId(), batch.position(), batch.mayReject());
      var partial = processUntilFailure(part, null);
      var written = partial.result();
      written
          .recordsWithoutOutput()
          .forEach(one -> result.withoutOutput(one.record(), one.outcome(), one.rule()));
      written.rejectedRecords().forEach(one -> result.reject(one.record(), one.reason()));
      int end = partial.records() + partial.failedRecords();
      if (partial.failure() != null) {
        findRejected(batch, rest.subList(partial.records(), end), partial.failure(), result);
      }
      rest = rest.subList(end, rest.size());
    }
  }

  private void findRejected(
      Batch batch, List<? extends InputRecord> failed, Exception failure, Result.Builder result)
      throws Exception {
    boolean isRejection =
        failure instanceof RecordRejectedException || failure instanceof RecordConflictException;
    if (failed.size() > 1 && !(failure instanceof ProcessorUnavailableException)) {
      writeInHalves(batch, failed.subList(0, failed.size() / 2), result);
      writeInHalves(batch, failed.subList(failed.size() / 2, failed.size()), result);
    } else if (isRejection && batch.mayReject()) {
      result.reject(failed.get(0), String.valueOf(failure.getMessage()));
    } else {
      throw failure;
    }
  }

  @Override
  public PartialResult<Void> processUntilFailure(Batch batch, Void state)
      throws ProcessorUnavailableException, InterruptedException {
    return write(batch, Grouping.WHOLE_BATCH, () -> false);
  }

  /** It begins no further transaction after a second, so that Kafka's offsets keep up. */
  @Override
  public PartialResult<Void> processUntilStopped(
      Batch batch, Void state, BooleanSupplier shouldStop) throws Exception {
    long end = System.nanoTime() + TransactionSize.TARGET_NANOS;
    return write(
        batch,
        Grouping.ABOUT_A_SECOND,
        () -> shouldStop.getAsBoolean() || System.nanoTime() - end >= 0);
  }

  private PartialResult<Void> write(Batch batch, Grouping ofBatches, BooleanSupplier shouldStop)
      throws ProcessorUnavailableException, InterruptedException {
    if (batch.position().topicId().isEmpty()) {
      throw new ProcessorUnavailableException(
          "the ID of the topic %s is not known, so its records cannot be told from those of an older topic"
              .formatted(batch.partition().topic()),
          null);
    }
    var grouping = options.isPerRecord() ? Grouping.SINGLE_RECORDS : ofBatches;
    var partial = writerOf(batch.position()).write(batch, grouping, shouldStop);
    warnOfLeftOut(batch, partial.result());
    return partial;
  }

  private static void warnOfLeftOut(Batch batch, Result<Void> result) {
    var leftOut =
        result.recordsWithoutOutput().stream()
            .filter(one -> one.outcome() == RecordOutcome.FILTERED)
            .toList();
    if (!leftOut.isEmpty()) {
      LOG.warn(
          "left out {} records of {} from offset {} on, because the database has passed them",
          leftOut.size(),
          batch.partition(),
          leftOut.get(0).record().offset());
    }
  }

  private PartitionWriter writerOf(InputPosition position) {
    return partitions.computeIfAbsent(
        PartitionKey.of(position),
        key ->
            new PartitionWriter(
                new TransactionRunner(
                    dataSource, transactions, timeout, tracing, options.observer()),
                writer,
                tables,
                key,
                snapshotWarning));
  }

  /** It also lets the rows pass records that were given up after the last batch. */
  @Override
  public Optional<String> findLostDeliveries(List<InputPosition> positions)
      throws ProcessorUnavailableException {
    var gaps = check(positions, true);
    return gaps.isEmpty() ? Optional.empty() : Optional.of(Gap.describe(gaps));
  }

  @Override
  public List<DeliveryGap> findGaps(List<InputPosition> positions)
      throws ProcessorUnavailableException {
    return check(positions, false).stream()
        .map(gap -> new DeliveryGap(gap.partition(), gap.from()))
        .toList();
  }

  /** It stores where such a log ends. New records then wait until a user resets the row. */
  @Override
  public Optional<String> findTruncatedLogs(
      List<InputPosition> positions, Supplier<Map<Partition, Long>> highWatermarks)
      throws ProcessorUnavailableException {
    try {
      var truncations = new TruncationCheck(dataSource, tables).run(positions, highWatermarks);
      return truncations.isEmpty()
          ? Optional.empty()
          : Optional.of(Truncation.describe(truncations));
    } catch (SQLException failure) {
      throw SqlFailures.unavailable(failure);
    }
  }

  private List<Gap> check(List<InputPosition> positions, boolean passesGivenUp)
      throws ProcessorUnavailableException {
    try {
      return Transaction.run(
          dataSource,
          CHECK_TIMEOUT,
          transaction -> {
            var connection = transaction.connection();
            transaction.dialect().beginCheck(transaction.session());
            tables.offsets().requireWritable(connection);
            var gaps = new ArrayList<Gap>();
            for (var position : positions) {
              var row = tables.offsets().read(connection, PartitionKey.of(position));
              Gap.toKafka(row, position).ifPresent(gaps::add);
              if (passesGivenUp) {
                writerOf(position).passGivenUp(connection, position);
              }
            }
            return gaps;
          });
    } catch (SQLException failure) {
      if (!passesGivenUp && SqlFailures.provesMissingTable(failure)) {
        // The backup is older than the tables, so it has no row.
        return positions.stream()
            .flatMap(position -> Gap.toKafka(Optional.empty(), position).stream())
            .toList();
      }
      throw SqlFailures.unavailable(failure);
    }
  }

  /** False, because the row makes a repeated batch harmless. Batches may so share a transaction. */
  @Override
  public boolean writesOutsideKafka() {
    return false;
  }

  @Override
  public Optional<Integer> batchSize() {
    return Optional.of(batchSize);
  }

  @Override
  public void close() {
    partitions.clear();
    writer.close();
  }
}
