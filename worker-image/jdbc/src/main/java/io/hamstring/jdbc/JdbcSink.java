package io.hamstring.jdbc;

import io.hamstring.stage.Batch;
import io.hamstring.stage.DeliveryGap;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OffsetStoringProcessor;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordConflictException;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageContext;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
  private final Map<PartitionKey, PartitionWriter> partitions = new ConcurrentHashMap<>();

  private JdbcSink(
      DataSource dataSource,
      JdbcBatchWriter writer,
      SinkTables tables,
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
        SinkTables.named(DEFAULT_TABLE_PREFIX),
        DEFAULT_BATCH_SIZE,
        DEFAULT_TIMEOUT);
  }

  /** A sink with at most this many records per transaction; 2,000 by default. */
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
      return new JdbcSink(dataSource, writer, SinkTables.named(prefix), batchSize, timeout);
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

  /**
   * Writes a batch without a worker, as in a test. It finds the records that a worker would reject,
   * and applies the others. A worker calls {@link #processUntilFailure}, and decides itself.
   */
  @Override
  public Result<Void> process(Batch batch, Void state) throws Exception {
    var result = new Result.Builder();
    writeInHalves(batch, batch.records(), result);
    return result.build();
  }

  private void writeInHalves(
      Batch batch, List<? extends InputRecord> records, Result.Builder result) throws Exception {
    var part =
        new Batch(batch.partition(), records, batch.topicId(), batch.position(), batch.mayReject());
    var partial = processUntilFailure(part, null);
    var failure = partial.failure();
    boolean isRejection =
        failure instanceof RecordRejectedException || failure instanceof RecordConflictException;
    if (failure == null) {
      var written = partial.result();
      written
          .recordsWithoutOutput()
          .forEach(one -> result.withoutOutput(one.record(), one.outcome(), one.rule()));
      written.rejectedRecords().forEach(one -> result.reject(one.record(), one.reason()));
    } else if (records.size() > 1 && !(failure instanceof ProcessorUnavailableException)) {
      writeInHalves(batch, records.subList(0, records.size() / 2), result);
      writeInHalves(batch, records.subList(records.size() / 2, records.size()), result);
    } else if (isRejection && batch.mayReject()) {
      result.reject(records.get(0), String.valueOf(failure.getMessage()));
    } else {
      throw failure;
    }
  }

  @Override
  public PartialResult<Void> processUntilFailure(Batch batch, Void state)
      throws ProcessorUnavailableException, InterruptedException {
    if (batch.position().topicId().isEmpty()) {
      throw new ProcessorUnavailableException(
          "the ID of the topic %s is not known, so its records cannot be told from those of an older topic"
              .formatted(batch.partition().topic()),
          null);
    }
    try {
      var delivery = writerOf(batch.position()).write(batch.position(), batch.records(), writer);
      warnOfLeftOut(batch, delivery);
      return new PartialResult<>(delivery.resultOf(batch.records()), batch.size(), null);
    } catch (InterruptedException cancelled) {
      throw cancelled;
    } catch (Exception failure) {
      return new PartialResult<>(new Result.Builder().build(), 0, failure, batch.size());
    }
  }

  private static void warnOfLeftOut(Batch batch, Delivery delivery) {
    if (!delivery.leftOut().isEmpty()) {
      LOG.warn(
          "left out {} records of {} from offset {} on, because the database has passed them",
          delivery.leftOut().size(),
          batch.partition(),
          Collections.min(delivery.leftOut()));
    }
  }

  private PartitionWriter writerOf(InputPosition position) {
    return partitions.computeIfAbsent(
        PartitionKey.of(position), key -> new PartitionWriter(dataSource, tables, timeout, key));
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

  private List<Gap> check(List<InputPosition> positions, boolean passesGivenUp)
      throws ProcessorUnavailableException {
    try {
      return Transaction.run(
          dataSource,
          CHECK_TIMEOUT,
          transaction -> {
            var connection = transaction.connection();
            transaction.dialect().limitLockWaits(connection);
            tables.offsets().requireWritable(connection);
            var gaps = new ArrayList<Gap>();
            for (var position : positions) {
              writerOf(position).findGap(connection, position).ifPresent(gaps::add);
              if (passesGivenUp) {
                writerOf(position).passGivenUp(connection, position);
              }
            }
            return gaps;
          });
    } catch (SQLException failure) {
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
