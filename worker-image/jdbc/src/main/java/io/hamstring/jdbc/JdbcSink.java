package io.hamstring.jdbc;

import io.hamstring.jdbc.dialect.Dialect;
import io.hamstring.jdbc.dialect.SqlFailures;
import io.hamstring.jdbc.offsets.Gap;
import io.hamstring.jdbc.offsets.PartitionKey;
import io.hamstring.jdbc.offsets.SinkTables;
import io.hamstring.jdbc.offsets.Truncation;
import io.hamstring.jdbc.sink.PartitionWriter;
import io.hamstring.jdbc.sink.PartitionWriter.Grouping;
import io.hamstring.jdbc.sink.TableProvisioner;
import io.hamstring.jdbc.sink.TransactionRunner;
import io.hamstring.jdbc.sink.TransactionSize;
import io.hamstring.jdbc.sink.TruncationCheck;
import io.hamstring.jdbc.transaction.Transaction;
import io.hamstring.jdbc.transaction.TransactionProvider;
import io.hamstring.jdbc.transaction.TransactionProvider.Options;
import io.hamstring.jdbc.transaction.TransactionProvider.Setup;
import io.hamstring.jdbc.transaction.TransactionProviders;
import io.hamstring.stage.Batch;
import io.hamstring.stage.DeliveryGap;
import io.hamstring.stage.InputLog;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTables;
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
import io.hamstring.stage.internal.StageInitializer;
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
 * A sink that writes records to a SQL database exactly once. Each transaction contains about one
 * second's worth of records, or a single record with {@link #withTransactionPerRecord()}. The
 * partition's next offset is stored in the same transaction, and records below the stored offset
 * are skipped.
 *
 * <pre>{@code
 * ExactlyOnceProcessor.builder("localhost:9092", "balances")
 *     .from("payments")
 *     .deadLetterTopic("invalid-payments")
 *     .startBatches(JdbcSink.ofRecords(dataSource, (payment, connection) -> book(payment, connection)));
 * }</pre>
 */
public final class JdbcSink implements OffsetStoringProcessor, StageInitializer.Adapter {

  private static final Logger LOG = LoggerFactory.getLogger(JdbcSink.class);

  private final DataSource dataSource;
  private final JdbcBatchWriter writer;
  private final SinkTables tables;
  private final int batchSize;
  private final Duration timeout;
  private final Options options;
  private final TransactionProvider.Source transactions;
  private final Map<PartitionKey, PartitionWriter> partitions = new ConcurrentHashMap<>();
  private volatile RecordObserver tracing = RecordObserver.NONE;
  private volatile InputLog inputLog;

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
   * Creates a sink that invokes the writer once per record.
   *
   * @param dataSource a connection pool with at least one more connection than there are threads;
   *     the sink never closes it
   */
  public static JdbcSink ofRecords(DataSource dataSource, JdbcRecordWriter writer) {
    return ofBatches(dataSource, new ObservedWriter(writer));
  }

  /**
   * Creates a sink that invokes the writer once per batch, which allows JDBC batching.
   *
   * @param dataSource a connection pool with at least one more connection than there are threads;
   *     the sink never closes it
   */
  public static JdbcSink ofBatches(DataSource dataSource, JdbcBatchWriter writer) {
    return new JdbcSink(
        dataSource,
        writer,
        SinkTables.named(SinkTables.DEFAULT_PREFIX),
        TransactionSize.DEFAULT_RECORDS,
        Transaction.DEFAULT_TIMEOUT,
        Options.DEFAULT);
  }

  /**
   * Returns a copy of this sink with the given maximum number of records per transaction. The
   * default is 2,000 and the minimum is 1.
   */
  public JdbcSink withBatchSize(int records) {
    if (records < 1) {
      throw new IllegalArgumentException("withBatchSize(...) needs 1 or more, was " + records);
    }
    return new JdbcSink(dataSource, writer, tables, records, timeout, options);
  }

  /**
   * Returns a copy of this sink that uses one transaction per record, as code written for a message
   * listener expects. A failing record does not cause other records to be rolled back.
   */
  public JdbcSink withTransactionPerRecord() {
    return withTransactionPerRecord(options.observer());
  }

  /**
   * Like {@link #withTransactionPerRecord()}, but with an observer that wraps each record's entire
   * transaction, including the JPA flush and after-commit listeners. Use the observer to set a
   * tenant or user context.
   *
   * <p>An exception that the observer throws before invoking the call is treated as an exception
   * from the writer. An exception thrown after the commit is only logged. If the call fails, the
   * record fails, even if the observer catches or replaces the exception.
   *
   * <p>After a crash, the observer may be invoked for a record that has already been written.
   */
  public JdbcSink withTransactionPerRecord(RecordObserver observer) {
    Objects.requireNonNull(observer, "withTransactionPerRecord(...) needs an observer");
    return with(new Options(true, options.isolation(), observer, options.intended()));
  }

  /**
   * Returns a copy of this sink with the given transaction isolation level, which overrides the
   * data source's level. Without this option, multi-record transactions in MySQL and MariaDB use
   * READ COMMITTED instead of REPEATABLE READ, under which their records would share a snapshot.
   *
   * @param level {@link Connection#TRANSACTION_READ_COMMITTED}, {@link
   *     Connection#TRANSACTION_REPEATABLE_READ} or {@link Connection#TRANSACTION_SERIALIZABLE}
   */
  public JdbcSink withIsolation(int level) {
    return switch (level) {
      case Connection.TRANSACTION_READ_COMMITTED,
          Connection.TRANSACTION_REPEATABLE_READ,
          Connection.TRANSACTION_SERIALIZABLE ->
          with(
              new Options(
                  options.isPerRecord(),
                  OptionalInt.of(level),
                  options.observer(),
                  options.intended()));
      default ->
          throw new IllegalArgumentException(
              "withIsolation(...) needs TRANSACTION_READ_COMMITTED, TRANSACTION_REPEATABLE_READ or TRANSACTION_SERIALIZABLE of java.sql.Connection, was "
                  + level);
    };
  }

  /**
   * Returns a copy of this sink that starts although its data source is not the Spring
   * application's, or although Spring JDBC is on the class path without the starter. Declare this
   * only if the writer writes through the supplied connection alone, because templates and
   * repositories do not join the sink's transaction.
   */
  public JdbcSink withSeparateDataSource() {
    return with(options.intending(Setup.SEPARATE_DATA_SOURCE));
  }

  /**
   * Returns a copy of this sink that Spring Boot starts although its data source is a routing one.
   * Declare this only if all transactions of the sink are routed to the same database, as with a
   * router that separates reads from writes.
   */
  public JdbcSink withSingleTarget() {
    return with(options.intending(Setup.ROUTING_DATA_SOURCE));
  }

  /**
   * Returns a copy of this sink that Spring Boot starts although Hibernate has a tenant resolver
   * and the sink has no observer that sets the tenant. Declare this only if the tenant does not
   * depend on the record.
   */
  public JdbcSink withSingleTenant() {
    return with(options.intending(Setup.TENANT_WITHOUT_OBSERVER));
  }

  private JdbcSink with(Options changed) {
    return new JdbcSink(dataSource, writer, tables, batchSize, timeout, changed);
  }

  /**
   * Returns a copy of this sink with the given timeout for each database response. The default is
   * 30 seconds, and the valid range is 5 seconds to 1 hour.
   */
  public JdbcSink withTimeout(Duration time) {
    if (time.compareTo(Dialect.CHECK_TIMEOUT) < 0 || time.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException("withTimeout(...) needs 5 s to 1 h, was " + time);
    }
    return new JdbcSink(dataSource, writer, tables, batchSize, time, options);
  }

  /**
   * Returns a copy of this sink with the given name prefix for the sink's own tables. The default
   * is {@code hamstring_}.
   *
   * @param prefix the prefix, optionally qualified with a schema, as in {@code app.hamstring_}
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
    init(context, LookupTables.NONE);
  }

  @Override
  public void init(StageContext context, LookupTables lookupTables) {
    if (!context.outputTopics().isEmpty()) {
      throw new IllegalArgumentException(
          "a stage that writes to a database has no output topics; remove "
              + String.join(", ", context.outputTopics()));
    }
    TransactionProviders.requireStarter(options);
    transactions.verifySetup();
    if (options.isPerRecord() && context.observer() instanceof TransactionProvider.Tracing) {
      tracing = context.observer();
      // The sink traces the whole transaction itself, so give the writer a no-op observer. It must
      // be a different object than NONE. With NONE, ObservedWriter would call the writer's own
      // writeBatch instead of calling write for each record.
      RecordObserver traced = RecordObserver.NONE::observe;
      StageInitializer.init(
          writer,
          new StageContext(context.stage(), List.of(), context.config(), traced),
          lookupTables);
    } else {
      StageInitializer.init(writer, context, lookupTables);
    }
  }

  @Override
  public void useInputLog(InputLog log) {
    inputLog = log;
  }

  @Override
  public void prepare() throws ProcessorUnavailableException {
    try {
      new TableProvisioner(dataSource, tables, Dialect.CHECK_TIMEOUT).createMissing();
    } catch (SQLException failure) {
      throw SqlFailures.unavailable(failure);
    }
  }

  /**
   * Processes a batch without a worker, for example in a test. Isolates the records that a worker
   * would reject, and writes the rest. Workers call {@link #processUntilStopped} instead and handle
   * failures themselves.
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
          .forEach(entry -> result.withoutOutput(entry.record(), entry.outcome(), entry.rule()));
      written
          .rejectedRecords()
          .forEach(rejected -> result.reject(rejected.record(), rejected.reason()));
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
      result.reject(failed.getFirst(), String.valueOf(failure.getMessage()));
    } else {
      throw failure;
    }
  }

  @Override
  public PartialResult<Void> processUntilFailure(Batch batch, Void state)
      throws ProcessorUnavailableException, InterruptedException {
    return write(batch, Grouping.WHOLE_BATCH, () -> false);
  }

  /**
   * Writes records to the database. No new transaction is started after one second, so that the
   * committed Kafka offsets do not fall behind.
   */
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
            .filter(entry -> entry.outcome() == RecordOutcome.FILTERED)
            .toList();
    if (!leftOut.isEmpty()) {
      LOG.warn(
          "skipping {} record(s) of {} starting at offset {}, because the offset stored in"
              + " the database is already past them",
          leftOut.size(),
          batch.partition(),
          leftOut.getFirst().record().offset());
    }
  }

  private PartitionWriter writerOf(InputPosition position) {
    return partitions.computeIfAbsent(
        PartitionKey.of(position),
        key ->
            new PartitionWriter(
                new TransactionRunner(dataSource, transactions, timeout, tracing, options),
                writer::writeBatch,
                ObservedWriter.takesSingleRecords(writer),
                tables,
                key,
                () -> Optional.ofNullable(inputLog)));
  }

  /**
   * Checks for records that are committed in Kafka but missing from the database. As a side effect,
   * advances the rows of the offset table past any records that were dead-lettered or skipped since
   * the last batch.
   */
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

  /**
   * Checks for partitions whose log was truncated below the offset stored in the database, or no
   * longer contains the last applied record. As a side effect, stores the end offset of each
   * truncated log, which blocks new records until the user resets the partition's row in the offset
   * table.
   */
  @Override
  public Optional<String> findTruncatedLogs(
      List<InputPosition> positions, Supplier<Map<Partition, Long>> highWatermarks)
      throws ProcessorUnavailableException {
    try {
      var truncations = new TruncationCheck(dataSource, tables).run(positions, highWatermarks);
      // A mismatch comes first, because it shows that the stored log ends can include new records.
      for (var position : positions) {
        var mismatch = writerOf(position).findMismatch(position);
        if (mismatch.isPresent()) {
          return mismatch;
        }
      }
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
          Dialect.CHECK_TIMEOUT,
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
        // The sink's tables are missing, so the database was restored from a backup taken before
        // they were created. Treat every offset row as missing.
        return positions.stream()
            .flatMap(position -> Gap.toKafka(Optional.empty(), position).stream())
            .toList();
      }
      throw SqlFailures.unavailable(failure);
    }
  }

  /**
   * Returns {@code false}, because the stored offset makes reprocessing idempotent. Several batches
   * can therefore share one Kafka transaction.
   */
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
