package io.hamstring.jdbc.offsets;

import io.hamstring.stage.InputPosition;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Stores a {@link Truncation} for the partition's later owners, as an offset range in the
 * rejections table. That table is used because adding a column would require a permission that the
 * sink's database user may lack.
 *
 * <p>The range is valid only while the partition's row in the offset table meets two conditions: it
 * is marked as reset ({@link StoredOffset#isReset}), and its next offset directly follows the
 * range. The range therefore expires when a user moves the row, or when a worker of any release
 * advances it. The SQL statement in the manual relies on this format.
 */
public record TruncationMarks(SinkTables tables, PartitionKey key) {

  private static final String REASON = "Kafka no longer had these offsets";

  public Optional<Truncation> find(Connection connection, InputPosition position, StoredOffset row)
      throws SQLException {
    if (!row.isReset()) {
      return Optional.empty();
    }
    long last = row.nextOffset() - 1;
    return tables.rejections().find(connection, key.gone(), last, last).stream()
        .filter(range -> range.lastOffset() == last)
        .map(range -> new Truncation(position, range.firstOffset(), row.nextOffset()))
        .findFirst();
  }

  /** Stores a truncation, replacing any earlier one. The offset row must be locked. */
  public void store(Connection connection, StoredOffset row, long logEnd) throws SQLException {
    remove(connection);
    tables
        .rejections()
        .add(connection, key.gone(), new Rejection(logEnd, row.nextOffset() - 1, REASON));
    tables.offsets().update(connection, key, row.reset());
  }

  void remove(Connection connection) throws SQLException {
    tables.rejections().remove(connection, key.gone(), 0, Long.MAX_VALUE);
  }
}
