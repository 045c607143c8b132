package io.hamstring.jdbc.offsets;

import io.hamstring.jdbc.dialect.BoundStatement;
import io.hamstring.jdbc.dialect.Dialect;
import io.hamstring.jdbc.dialect.Session;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Stores the {@link Fingerprint} of a partition's last applied record, as one row of the rejections
 * table. A new column would require a permission that the sink's database user may lack. The row
 * has its own key, so releases without fingerprints never read it.
 *
 * <p>The fingerprint counts only while the partition's row in the offset table directly follows its
 * {@code last_offset}, because a user or such a release can move the offset row. Callers that write
 * must hold the lock on the offset row.
 */
public record Fingerprints(SinkTables tables, PartitionKey key) {

  private static final String REASON = "the last applied record is %s with the hash %s";
  private static final Pattern STORED = Pattern.compile(REASON.formatted("(\\d{1,18})", "(\\w+)"));

  /** {@code first_offset} is constant, so that an update does not change the primary key. */
  private static final String MATCHES = "first_offset = -1 AND " + PartitionKey.MATCHES;

  private static final String INSERT =
      "INSERT INTO %s (first_offset, last_offset, reason, " + PartitionKey.COLUMNS + ") ";

  /** The fingerprint that counts for this offset row, if there is one. */
  public Optional<Fingerprint> find(Connection connection, StoredOffset row) throws SQLException {
    var sql = "SELECT reason FROM %s WHERE last_offset = ? AND %s".formatted(table(), MATCHES);
    return key
        .lastRecord()
        .in(sql, row.nextOffset() - 1)
        .query(connection, found -> found.getString(1))
        .stream()
        .flatMap(reason -> STORED.matcher(reason).results())
        .map(match -> new Fingerprint(Long.parseLong(match.group(1)), match.group(2)))
        .findFirst();
  }

  /**
   * Begins a partition's transaction as {@link Dialect#claim} does, and stores the fingerprint if
   * {@code advance} has changed the offset row. Where possible, this takes no extra round trip.
   *
   * @return whether the offset row has advanced
   */
  public boolean claim(Dialect dialect, Session session, BoundStatement advance, Fingerprint last)
      throws SQLException {
    if (dialect.hasUpdatesInWith()) {
      var insert =
          insert("SELECT -1, ?, ?, ?, ?, ? FROM advanced" + upsert(dialect).orElseThrow(), last);
      var both =
          new BoundStatement(
              "WITH advanced AS (" + advance.sql() + " RETURNING 1) " + insert.sql(),
              Stream.concat(advance.values().stream(), insert.values().stream()).toList());
      return dialect.claim(session, key.lockName(), both) == 1;
    }
    boolean hasAdvanced = dialect.claim(session, key.lockName(), advance) == 1;
    if (hasAdvanced) {
      store(session.connection(), last);
    }
    return hasAdvanced;
  }

  /** Stores the fingerprint of the record that the offset row now follows. */
  public void store(Connection connection, Fingerprint last) throws SQLException {
    var upsert = upsert(Dialect.of(connection));
    if (upsert.isEmpty()) {
      var update = "UPDATE %s SET last_offset = ?, reason = ? WHERE %s".formatted(table(), MATCHES);
      if (bind(update, last).run(connection) == 1) {
        return;
      }
    }
    insert("VALUES (-1, ?, ?, ?, ?, ?)" + upsert.orElse(""), last).run(connection);
  }

  /**
   * Follows the offset row as it advances to {@code nextOffset} without applying a record. A
   * fingerprint that did not count for {@code row} never counts again.
   */
  public void follow(Connection connection, StoredOffset row, long nextOffset) throws SQLException {
    var sql = "UPDATE %s SET last_offset = CASE WHEN last_offset = %s THEN %s ELSE -2 END WHERE %s";
    key.lastRecord()
        .in(sql.formatted(table(), row.nextOffset() - 1, nextOffset - 1, MATCHES))
        .run(connection);
  }

  private static Optional<String> upsert(Dialect dialect) {
    return dialect.onDuplicateKey(
        PartitionKey.COLUMNS + ", first_offset", List.of("last_offset", "reason"));
  }

  private BoundStatement insert(String rows, Fingerprint last) {
    return bind(INSERT.formatted(table()) + rows, last);
  }

  private BoundStatement bind(String sql, Fingerprint last) {
    return key.lastRecord().in(sql, last.offset(), REASON.formatted(last.offset(), last.hash()));
  }

  private String table() {
    return tables.rejections().name();
  }
}
