package io.hamstring.jdbc;

import io.hamstring.stage.Batch;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.OffsetStoringProcessor;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageContext;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;

/**
 * Applies each record exactly once to a SQL database. It commits one transaction per batch, which
 * also stores the partition's next offset, and leaves out the records before that offset.
 *
 * <pre>{@code
 * ExactlyOnceProcessor.builder("localhost:9092", "balances")
 *     .from("payments")
 *     .deadLetterTopic("invalid-payments")
 *     .startBatches(JdbcSink.ofRecords(dataSource, (payment, connection) -> book(payment, connection)));
 * }</pre>
 */
public final class JdbcSink implements OffsetStoringProcessor {

  static final int DEFAULT_BATCH_SIZE = 500;
  static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
  static final String DEFAULT_TABLE_PREFIX = "hamstring_";

  /** For the statements outside of batches. It is longer than {@link Dialect#LOCK_TIMEOUT}. */
  static final Duration CHECK_TIMEOUT = Duration.ofSeconds(5);

  private final DataSource dataSource;
  private final JdbcBatchWriter writer;
  private final OffsetTables tables;
  private final int batchSize;
  private final Duration timeout;
  private final Map<PartitionId, PartitionWriter> partitions = new ConcurrentHashMap<>();

  private record PartitionId(String group, String topicId, int number) {}

  private JdbcSink(
      DataSource dataSource,
      JdbcBatchWriter writer,
      OffsetTables tables,
      int batchSize,
      Duration timeout) {
    this.dataSource = dataSource;
    this.writer = writer;
    this.tables = tables;
    this.batchSize = batchSize;
    this.timeout = timeout;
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
        new OffsetTables(DEFAULT_TABLE_PREFIX),
        DEFAULT_BATCH_SIZE,
        DEFAULT_TIMEOUT);
  }

  /** A sink with at most this many records per transaction; 500 by default. */
  public JdbcSink withBatchSize(int records) {
    if (records < 1) {
      throw new IllegalArgumentException("withBatchSize(...) needs 1 or more, was " + records);
    }
    return new JdbcSink(dataSource, writer, tables, records, timeout);
  }

  /** A sink that waits this long for each answer of the database; 30 s by default. */
  public JdbcSink withTimeout(Duration time) {
    if (time.compareTo(CHECK_TIMEOUT) < 0 || time.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException("withTimeout(...) needs 5 s to 1 h, was " + time);
    }
    return new JdbcSink(dataSource, writer, tables, batchSize, time);
  }

  /**
   * A sink whose tables have another prefix than {@code hamstring_}.
   *
   * @param prefix may name a schema, as in {@code app.hamstring_}
   */
  public JdbcSink withTablePrefix(String prefix) {
    try {
      return new JdbcSink(dataSource, writer, new OffsetTables(prefix), batchSize, timeout);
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
    writer.init(context);
  }

  @Override
  public void prepare() throws ProcessorUnavailableException {
    try {
      new TableProvisioner(dataSource, tables, CHECK_TIMEOUT).createMissing();
    } catch (SQLException failure) {
      throw SqlFailures.unavailable(failure);
    }
  }

  @Override
  public Result<Void> process(Batch batch, Void state) throws Exception {
    var partial = processUntilFailure(batch, state);
    if (partial.failure() != null) {
      throw partial.failure();
    }
    return partial.result();
  }

  @Override
  public PartialResult<Void> processUntilFailure(Batch batch, Void state)
      throws ProcessorUnavailableException, InterruptedException {
    var position = batch.position();
    if (position.topicId().isEmpty()) {
      throw new ProcessorUnavailableException(
          "the ID of the topic %s is not known, so its records cannot be told from those of an older topic"
              .formatted(batch.partition().topic()),
          null);
    }
    var partition =
        partitions.computeIfAbsent(
            new PartitionId(position.group(), position.topicId(), position.partition().number()),
            id -> new PartitionWriter(dataSource, tables, timeout));
    return new BatchDelivery(batch, partition, writer).run();
  }

  @Override
  public Optional<String> findLostDeliveries(List<InputPosition> positions)
      throws ProcessorUnavailableException {
    try {
      var gaps = Transaction.run(dataSource, CHECK_TIMEOUT, open -> findGaps(open, positions));
      return gaps.isEmpty() ? Optional.empty() : Optional.of(Gap.describe(gaps));
    } catch (SQLException failure) {
      throw SqlFailures.unavailable(failure);
    }
  }

  private List<Gap> findGaps(Transaction transaction, List<InputPosition> positions)
      throws SQLException {
    var gaps = new ArrayList<Gap>();
    for (var position : positions) {
      long delivered = Math.min(position.deliveredOffset(), position.committedOffset());
      Gap.between(tables.read(transaction.connection(), position), position, delivered)
          .ifPresent(gaps::add);
    }
    return gaps;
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
    writer.close();
  }
}
