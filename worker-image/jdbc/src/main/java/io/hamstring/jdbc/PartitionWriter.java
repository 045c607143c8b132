package io.hamstring.jdbc;

import io.hamstring.stage.InputPosition;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.ProcessorUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Writes the records of one partition, each transaction together with the partition's row. That row
 * decides under its lock which records are new, so it does not matter how many owners try.
 */
final class PartitionWriter {

  private final DataSource dataSource;
  private final OffsetTables tables;
  private final Duration timeout;

  /** What this process has seen committed. Kafka learns of it only with its next transaction. */
  private volatile Written written = new Written(0, 0);

  /** The latest failure of a single record, which the worker may then have given up. */
  private volatile Rejection lastFailure = new Rejection(-1, -1, "");

  private record Written(long rewindNumber, long nextOffset) {}

  /** What a transaction does with the records that the row has not passed. */
  private interface Change {
    List<Rejection> apply(List<? extends InputRecord> records, Transaction transaction)
        throws Exception;
  }

  PartitionWriter(DataSource dataSource, OffsetTables tables, Duration timeout) {
    this.dataSource = dataSource;
    this.tables = tables;
    this.timeout = timeout;
  }

  /**
   * Applies those of the records that are new, in one transaction.
   *
   * @return the stored rejections, among them all of these records
   * @throws Exception what the writer or the commit has thrown
   */
  List<Rejection> write(
      InputPosition position, List<? extends InputRecord> records, JdbcBatchWriter writer)
      throws Exception {
    return commit(
        position,
        records,
        (fresh, transaction) -> {
          writer.writeBatch(fresh, transaction.guardedConnection());
          return List.of();
        });
  }

  /** Passes a record without applying it, unless another owner has decided about it meanwhile. */
  List<Rejection> reject(InputPosition position, InputRecord record, String reason)
      throws Exception {
    var rejection = new Rejection(record.offset(), record.offset(), reason);
    return commit(position, List.of(record), (fresh, transaction) -> List.of(rejection));
  }

  void failed(InputRecord record, Exception failure) {
    lastFailure = new Rejection(record.offset(), record.offset(), failure.toString());
  }

  private List<Rejection> commit(
      InputPosition position, List<? extends InputRecord> records, Change change) throws Exception {
    var rejections =
        Transaction.run(
            dataSource, timeout, transaction -> advance(transaction, position, records, change));
    written = new Written(position.rewind().number(), last(records).offset() + 1);
    return rejections;
  }

  private List<Rejection> advance(
      Transaction transaction,
      InputPosition position,
      List<? extends InputRecord> records,
      Change change)
      throws Exception {
    var connection = transaction.connection();
    long firstOffset = records.get(0).offset();
    var expected = new StoredOffset(firstOffset, -1, position.rewind().number(), -1);
    // Usually the row stands at the batch, and one statement checks, locks and advances it.
    var attempt = tables.advance(position, firstOffset, expected.passing(last(records), -1));
    boolean hasAdvanced = transaction.dialect().claim(connection, nameOf(position), attempt) == 1;
    var row = hasAdvanced ? expected : lockRow(connection, position, firstOffset);
    int passed = (int) records.stream().takeWhile(row::hasPassed).count();
    var rejections = new ArrayList<Rejection>();
    if (passed > 0 && row.lastRejection() >= firstOffset) {
      rejections.addAll(tables.rejections(connection, position));
      rejections.removeIf(stored -> stored.firstOffset() > records.get(passed - 1).offset());
    }
    var fresh = records.subList(passed, records.size());
    if (!fresh.isEmpty()) {
      var added = new ArrayList<Rejection>();
      if (passed == 0) {
        givenUpBefore(fresh.get(0), row, position).ifPresent(added::add);
      }
      added.addAll(change.apply(fresh, transaction));
      long lastRejection = storeRejections(connection, position, row, fresh.get(0), added);
      if (!hasAdvanced || lastRejection >= 0) {
        tables.update(connection, position, row.passing(last(fresh), lastRejection));
      }
      rejections.addAll(added);
    }
    return rejections;
  }

  /** Workers of different releases must get the same name. */
  private static String nameOf(InputPosition position) {
    return position.topicId() + "-" + position.partition().number() + " in " + position.group();
  }

  private StoredOffset lockRow(Connection connection, InputPosition position, long firstOffset)
      throws ProcessorUnavailableException, SQLException {
    var row = tables.lock(connection, position);
    var gap = Gap.between(row, position, Math.min(firstOffset, deliveredOffset(position)));
    if (gap.isPresent()) {
      throw new ProcessorUnavailableException(Gap.describe(List.of(gap.get())), null);
    }
    if (row.isEmpty()) {
      tables.insert(connection, position);
    }
    return row.orElse(StoredOffset.missing(position.rewind())).after(position.rewind());
  }

  private long deliveredOffset(InputPosition position) {
    var own = written;
    return Math.max(
        position.deliveredOffset(),
        own.rewindNumber() == position.rewind().number() ? own.nextOffset() : 0);
  }

  /**
   * Offsets between the row and the batch are markers of transactions, or records that the worker
   * has given up. If it dies before Kafka has their dead letters, the next owner must not take them
   * for applied.
   */
  private Optional<Rejection> givenUpBefore(
      InputRecord first, StoredOffset row, InputPosition position) {
    long from = Math.max(row.nextOffset(), position.committedOffset());
    if (from >= first.offset()) {
      return Optional.empty();
    }
    var failure = lastFailure;
    var reason =
        failure.firstOffset() == from && from == first.offset() - 1
            ? failure.reason()
            : "an earlier owner of the partition gave up this record; its log has the reason";
    return Optional.of(new Rejection(from, first.offset() - 1, reason));
  }

  /** Also deletes those that are no longer needed. Returns the highest offset, or -1. */
  private long storeRejections(
      Connection connection,
      InputPosition position,
      StoredOffset row,
      InputRecord first,
      List<Rejection> added)
      throws SQLException {
    long repeatedFrom = Math.min(row.nextOffset(), first.offset());
    if (row.lastRejection() >= 0) {
      tables.deleteRejections(connection, position, repeatedFrom);
    }
    long last = Math.min(row.lastRejection(), repeatedFrom - 1);
    for (var rejection : added) {
      tables.add(connection, position, rejection);
      last = rejection.lastOffset();
    }
    return last < position.committedOffset() ? -1 : last;
  }

  private static InputRecord last(List<? extends InputRecord> records) {
    return records.get(records.size() - 1);
  }
}
