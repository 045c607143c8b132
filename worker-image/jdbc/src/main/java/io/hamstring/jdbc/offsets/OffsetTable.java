package io.hamstring.jdbc.offsets;

import io.hamstring.jdbc.dialect.BoundStatement;
import io.hamstring.jdbc.dialect.Dialect;
import io.hamstring.jdbc.offsets.SinkTables.Definition;
import io.hamstring.stage.InputRecord;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The statements for the table with one {@link StoredOffset} for each partition. */
public record OffsetTable(String prefix) {

  private static final String COLUMNS = "next_offset, leader_epoch, rewind_number, last_rejection";

  public String name() {
    return prefix + "offsets";
  }

  Definition definition() {
    return new Definition(
        name(),
        "SELECT %s, topic, %s FROM %s WHERE 1 = 0".formatted(PartitionKey.COLUMNS, COLUMNS, name()),
        ("CREATE TABLE %s (%s, topic VARCHAR(255) NOT NULL, next_offset BIGINT NOT NULL,"
                + " leader_epoch INTEGER DEFAULT -1 NOT NULL,"
                + " rewind_number BIGINT DEFAULT 0 NOT NULL,"
                + " last_rejection BIGINT DEFAULT -1 NOT NULL, PRIMARY KEY (%s))")
            .formatted(name(), PartitionKey.DEFINITIONS, PartitionKey.COLUMNS));
  }

  /** Fails on a read-only standby, whose rows may be outdated. Changes no data. */
  public void requireWritable(Connection connection) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.executeUpdate("UPDATE " + name() + " SET next_offset = next_offset WHERE 1 = 0");
    }
  }

  public Optional<StoredOffset> read(Connection connection, PartitionKey key) throws SQLException {
    return select(connection, key, "");
  }

  /** Reads the row, and keeps others from changing it until the transaction ends. */
  public Optional<StoredOffset> lock(Connection connection, PartitionKey key) throws SQLException {
    return select(connection, key, " FOR UPDATE");
  }

  private Optional<StoredOffset> select(Connection connection, PartitionKey key, String mode)
      throws SQLException {
    return key
        .in(
            "SELECT "
                + COLUMNS
                + ", group_id FROM "
                + name()
                + " WHERE "
                + PartitionKey.MATCHES
                + mode)
        .query(
            connection,
            row -> {
              SinkTables.requireOwnRow(prefix, key, row, connection);
              return new StoredOffset(
                  row.getLong(1), row.getInt(2), row.getLong(3), row.getLong(4));
            })
        .stream()
        .findFirst();
  }

  /**
   * Inserts a row, which {@link #update} then completes. Fails if another owner has already
   * inserted it.
   */
  public void insert(Connection connection, PartitionKey key, String topic, long nextOffset)
      throws SQLException {
    var sql = "INSERT INTO %s (topic, next_offset, %s) VALUES (?, ?, ?, ?, ?)";
    key.in(sql.formatted(name(), PartitionKey.COLUMNS), topic, nextOffset).run(connection);
  }

  public void update(Connection connection, PartitionKey key, StoredOffset row)
      throws SQLException {
    key.in(
            "UPDATE "
                + name()
                + " SET next_offset = ?, leader_epoch = ?, rewind_number = ?, last_rejection = ?"
                + " WHERE "
                + PartitionKey.MATCHES,
            row.nextOffset(),
            row.leaderEpoch(),
            row.rewindNumber(),
            row.lastRejection())
        .run(connection);
  }

  /**
   * Sets the row's next offset to just after {@code last}, the last record written. Used when a
   * transaction has advanced the row, but then wrote fewer records than planned.
   */
  public void endAfter(Connection connection, PartitionKey key, InputRecord last)
      throws SQLException {
    var sql = "UPDATE %s SET next_offset = ?, leader_epoch = ? WHERE %s";
    key.in(sql.formatted(name(), PartitionKey.MATCHES), last.offset() + 1, last.leaderEpoch())
        .run(connection);
  }

  /**
   * A statement that advances the row only if it is at offset {@code from}, has no pending rewind,
   * and has no rejections.
   */
  public BoundStatement advance(Dialect dialect, PartitionKey key, long from, StoredOffset to) {
    return key.in(
        "UPDATE "
            + name()
            + " SET next_offset = ?, leader_epoch = ?"
            + " WHERE next_offset = ? AND rewind_number >= ? AND last_rejection < 0 AND "
            + dialect.equalsExactly("group_id")
            + " AND "
            + PartitionKey.MATCHES,
        to.nextOffset(),
        to.leaderEpoch(),
        from,
        to.rewindNumber(),
        key.group());
  }

  /** A partition's row with its key. */
  public record Progress(PartitionKey key, long nextOffset) {}

  /** The rows of this group, and those of all groups for topics with these names. */
  public List<Progress> progressOf(Connection connection, String group, List<String> topics)
      throws SQLException {
    var sql =
        "SELECT %s, next_offset FROM %s WHERE group_id = ?%s"
            .formatted(PartitionKey.COLUMNS, name(), " OR topic = ?".repeat(topics.size()));
    return new BoundStatement(
            sql, Stream.<Object>concat(Stream.of(group), topics.stream()).toList())
        .query(
            connection,
            row ->
                new Progress(
                    new PartitionKey(row.getString(1), row.getString(2), row.getInt(3)),
                    row.getLong(4)));
  }
}
