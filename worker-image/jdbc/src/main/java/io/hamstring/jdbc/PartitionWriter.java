package io.hamstring.jdbc;

import io.hamstring.stage.InputPosition;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.ProcessorUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the records of one partition, each batch in one transaction with the partition's row. That
 * row decides under its lock which records are new, so it does not matter how many owners try.
 *
 * <p>Each transaction begins with an update that succeeds only if the row stands at the batch,
 * because each further round trip costs about a tenth of the speed. Offsets between the row and the
 * batch are stored as rejected: the worker may have given a record up there, and may die before
 * Kafka has its dead letter.
 */
final class PartitionWriter {

  private static final Logger LOG = LoggerFactory.getLogger(PartitionWriter.class);

  private final DataSource dataSource;
  private final SinkTables tables;
  private final Duration timeout;
  private final PartitionKey key;
  private final UnappliedOffsets unapplied;

  /** What this process has seen committed. Kafka learns of it only with its next transaction. */
  private volatile Written written = new Written(0, 0);

  /** The lowest offset that this process has passed to the writer. */
  private final AtomicLong firstApplied = new AtomicLong(Long.MAX_VALUE);

  private record Written(long rewindNumber, long nextOffset) {}

  PartitionWriter(DataSource dataSource, SinkTables tables, Duration timeout, PartitionKey key) {
    this.dataSource = dataSource;
    this.tables = tables;
    this.timeout = timeout;
    this.key = key;
    this.unapplied = new UnappliedOffsets(tables, key);
  }

  /**
   * Applies those of the records that are new, in one transaction.
   *
   * @throws Exception how the call has ended, in the terms of the stage API
   */
  Delivery write(
      InputPosition position, List<? extends InputRecord> records, JdbcBatchWriter writer)
      throws Exception {
    var attempt = new Attempt(position, records, writer);
    try {
      var delivery = Transaction.run(dataSource, timeout, attempt::run);
      written = new Written(position.rewind().number(), last(records).offset() + 1);
      unapplied.passed(written.nextOffset());
      return delivery;
    } catch (EndedTransactionException ended) {
      throw stop(position, attempt.fresh);
    } catch (InterruptedException cancelled) {
      throw cancelled;
    } catch (Exception failure) {
      if (!attempt.hasCalledWriter) {
        throw SqlFailures.unavailable(failure);
      }
      var outcome = SqlFailures.outcomeOf(failure);
      if (records.size() == 1) {
        unapplied.failed(records.get(0).offset(), SqlFailures.reasonOf(outcome));
      }
      throw outcome;
    }
  }

  /** Compares the row with what Kafka has committed. */
  Optional<Gap> findGap(Connection connection, InputPosition position) throws SQLException {
    long delivered = Math.min(position.deliveredOffset(), position.committedOffset());
    return Gap.between(tables.offsets().read(connection, key), position, delivered);
  }

  /**
   * Lets the row pass records that were given up and that no batch has followed, because their dead
   * letters wait for that. It does nothing while there is a gap.
   */
  void passGivenUp(Connection connection, InputPosition position)
      throws SQLException, ProcessorUnavailableException {
    long end = Math.min(position.givenUpOffset(), position.committedOffset());
    if (end == 0) {
      return;
    }
    var seen = tables.offsets().read(connection, key);
    if (seen.filter(row -> end <= row.nextOffset()).isPresent()
        || Gap.between(seen, position, Math.min(end, deliveredOffset(position))).isPresent()) {
      return;
    }
    var row = lockRow(connection, position, end);
    if (row.nextOffset() < end) {
      long lastRejection = unapplied.passOver(connection, position, row, end);
      tables.offsets().update(connection, key, row.at(end, lastRejection));
      unapplied.passed(end);
    }
  }

  /** The row passes the records, because a second attempt could apply some of them twice. */
  private ProcessorUnavailableException stop(
      InputPosition position, List<? extends InputRecord> records) {
    long first = records.get(0).offset();
    var stop = new Rejection(first, last(records).offset(), EndedTransactionException.REASON);
    try {
      Transaction.run(
          dataSource,
          timeout,
          transaction -> {
            var connection = transaction.connection();
            var row = lockRow(connection, position, first);
            unapplied.passOver(connection, position, row, first);
            tables.rejections().add(connection, key, stop);
            tables.offsets().update(connection, key, row.passing(last(records), stop.lastOffset()));
            return null;
          });
    } catch (SQLException | ProcessorUnavailableException failure) {
      LOG.error("cannot store that a statement has ended the transaction of {}", stop, failure);
    }
    return EndedTransactionException.stopAt(stop, position.partition().toString(), tables);
  }

  /** Fails if the row lacks records before {@code offset}. */
  private StoredOffset lockRow(Connection connection, InputPosition position, long offset)
      throws ProcessorUnavailableException, SQLException {
    var row = tables.offsets().lock(connection, key);
    long delivered = Math.min(offset, deliveredOffset(position));
    var gap = Gap.between(row, position, delivered);
    if (gap.isPresent()) {
      throw new ProcessorUnavailableException(Gap.describe(List.of(gap.get())), null);
    }
    if (row.isPresent()) {
      return row.get().after(position.rewind());
    }
    long start = Math.min(offset, Gap.startWithoutRow(position, delivered).orElse(0));
    tables.offsets().insert(connection, key, position.partition().topic(), start);
    return StoredOffset.resetTo(start, position.rewind());
  }

  private long deliveredOffset(InputPosition position) {
    var own = written;
    return Math.max(
        position.deliveredOffset(),
        own.rewindNumber() == position.rewind().number() ? own.nextOffset() : 0);
  }

  private static InputRecord last(List<? extends InputRecord> records) {
    return records.get(records.size() - 1);
  }

  /** One transaction for a batch. */
  private final class Attempt {

    private final InputPosition position;
    private final List<? extends InputRecord> records;
    private final JdbcBatchWriter writer;
    private final Set<Long> leftOut = new HashSet<>();

    /** The records that the row has not passed. */
    private List<? extends InputRecord> fresh;

    /** Whether a record can be at fault for a failure. */
    private boolean hasCalledWriter;

    Attempt(InputPosition position, List<? extends InputRecord> records, JdbcBatchWriter writer) {
      this.position = position;
      this.records = records;
      this.writer = writer;
      this.fresh = records;
    }

    Delivery run(Transaction transaction) throws Exception {
      long first = records.get(0).offset();
      var next =
          new StoredOffset(first, -1, position.rewind().number(), -1).passing(last(records), -1);
      // Usually the row stands at the batch, and one statement checks, locks and advances it.
      var advance = tables.offsets().advance(key, first, next);
      var connection = transaction.connection();
      var rejections =
          transaction.dialect().claim(connection, key.lockName(), advance) == 1
              ? List.<Rejection>of()
              : advanceStepByStep(connection);
      apply(transaction);
      return new Delivery(rejections, leftOut);
    }

    /** Returns the rejections among the records that the row has passed. */
    private List<Rejection> advanceStepByStep(Connection connection)
        throws SQLException, ProcessorUnavailableException {
      long first = records.get(0).offset();
      var row = lockRow(connection, position, first);
      int passed = (int) records.stream().takeWhile(row::hasPassed).count();
      var rejections = List.<Rejection>of();
      if (passed > 0 && row.lastRejection() >= first) {
        rejections = unapplied.uncommitted(connection, first, records.get(passed - 1).offset());
        EndedTransactionException.requireNoneIn(
            rejections, position.partition().toString(), tables);
      }
      leaveOut(records.subList(0, passed));
      fresh = records.subList(passed, records.size());
      if (!fresh.isEmpty()) {
        // Within a batch, only markers lie between two records.
        long offset = Math.min(fresh.get(0).offset(), passed == 0 ? first : row.nextOffset());
        long lastRejection = unapplied.passOver(connection, position, row, offset);
        tables.offsets().update(connection, key, row.passing(last(fresh), lastRejection));
      }
      return rejections;
    }

    /**
     * After a crash, passed records count as delivered, because Kafka has not counted them. An
     * offset that says nothing of deliveries was set by a tool, perhaps before the stage's start.
     */
    private void leaveOut(List<? extends InputRecord> passed) {
      if (position.deliveredOffset() == 0 && position.rewind().number() == 0) {
        passed.stream()
            .map(InputRecord::offset)
            .filter(offset -> offset < firstApplied.get())
            .forEach(leftOut::add);
      }
    }

    private void apply(Transaction transaction) throws Exception {
      var due = new ArrayList<InputRecord>(fresh.size());
      for (var record : fresh) {
        if (unapplied.claim(transaction.connection(), record)) {
          due.add(record);
        } else {
          leftOut.add(record.offset());
        }
      }
      if (!due.isEmpty()) {
        firstApplied.accumulateAndGet(due.get(0).offset(), Math::min);
        hasCalledWriter = true;
        transaction.callWriter(writer, due);
      }
    }
  }
}
