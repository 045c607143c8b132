package io.hamstring.jdbc.sink;

import io.hamstring.jdbc.dialect.Dialect;
import io.hamstring.jdbc.dialect.SqlMessages;
import io.hamstring.jdbc.offsets.PartitionKey;
import io.hamstring.jdbc.offsets.SinkTables;
import io.hamstring.jdbc.offsets.StoredOffset;
import io.hamstring.jdbc.offsets.Truncation;
import io.hamstring.jdbc.offsets.TruncationMarks;
import io.hamstring.jdbc.transaction.Transaction;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.Partition;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the rows of the offset table that are beyond the end of their Kafka logs, and stores where
 * those logs end.
 *
 * <p>The rows are read before the high watermarks. In the opposite order, a row could include
 * records that were appended in between, and its log would seem truncated.
 *
 * <p>The first high watermarks can come from a stale leader. If a log seems truncated, they are
 * requested again, and the worker then verifies them with other brokers.
 */
public record TruncationCheck(DataSource dataSource, SinkTables tables) {

  private static final Logger LOG = LoggerFactory.getLogger(SqlMessages.SINK_LOGGER);

  /** An offset row that is ahead of the group's committed offset. */
  private record RowAhead(InputPosition position, StoredOffset row, Optional<Truncation> known) {

    /**
     * Returns the partition's high watermark if it shows a new truncation, that is, if it is below
     * the row's offset. If a truncation is already stored, the high watermark must be below that
     * truncation's log end.
     */
    Optional<Long> lowerEndIn(Map<Partition, Long> highWatermarks) {
      long knownEnd = known.map(Truncation::logEnd).orElse(row.nextOffset());
      return Optional.ofNullable(highWatermarks.get(position.partition()))
          .filter(end -> end < knownEnd);
    }
  }

  /** Returns the new truncations, and those that an earlier check has stored. */
  public List<Truncation> run(
      List<InputPosition> positions, Supplier<Map<Partition, Long>> highWatermarks)
      throws SQLException {
    var rows = inTransaction(transaction -> rowsAhead(transaction.connection(), positions));
    var first = rows.isEmpty() ? Map.<Partition, Long>of() : highWatermarks.get();
    boolean isSuspect = rows.stream().anyMatch(ahead -> ahead.lowerEndIn(first).isPresent());
    var second = isSuspect ? highWatermarks.get() : Map.<Partition, Long>of();
    var truncations = new ArrayList<Truncation>();
    for (var ahead : rows) {
      var end = ahead.lowerEndIn(first).flatMap(_ -> ahead.lowerEndIn(second));
      var found =
          end.isEmpty()
              ? ahead.known()
              : inTransaction(transaction -> store(transaction.connection(), ahead, end.get()));
      found.ifPresent(truncations::add);
    }
    return truncations;
  }

  private List<RowAhead> rowsAhead(Connection connection, List<InputPosition> positions)
      throws SQLException {
    var rows = new ArrayList<RowAhead>();
    for (var position : positions) {
      var key = PartitionKey.of(position);
      var row = tables.offsets().read(connection, key).map(read -> read.after(position.rewind()));
      if (row.isPresent() && row.get().nextOffset() > position.committedOffset()) {
        var known = new TruncationMarks(tables, key).find(connection, position, row.get());
        rows.add(new RowAhead(position, row.get(), known));
      }
    }
    return rows;
  }

  /**
   * Stores a truncation, unless the row has moved since it was read, which shows that the log has
   * advanced.
   */
  private Optional<Truncation> store(Connection connection, RowAhead ahead, long logEnd)
      throws SQLException {
    var position = ahead.position();
    var key = PartitionKey.of(position);
    var row = tables.offsets().lock(connection, key).map(locked -> locked.after(position.rewind()));
    if (!row.equals(Optional.of(ahead.row()))) {
      return Optional.empty();
    }
    new TruncationMarks(tables, key).store(connection, ahead.row(), logEnd);
    var truncation = new Truncation(position, logEnd, ahead.row().nextOffset());
    LOG.error("{}", Truncation.describe(List.of(truncation)));
    return Optional.of(truncation);
  }

  private <T> T inTransaction(Transaction.Work<T, SQLException> work) throws SQLException {
    return Transaction.run(
        dataSource,
        Dialect.CHECK_TIMEOUT,
        transaction -> {
          transaction.dialect().beginCheck(transaction.session());
          return work.run(transaction);
        });
  }
}
