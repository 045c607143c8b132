package io.hamstring.jdbc;

import io.hamstring.stage.InputPosition;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The sink's two tables and the statements for them. They are a stored format: a later release may
 * only add columns with a default, and every statement names its columns.
 */
final class OffsetTables {

  private static final String KEY = "group_id, topic_id, partition_number";
  private static final String IS_PARTITION =
      "group_id = ? AND topic_id = ? AND partition_number = ?";
  private static final String OF_PARTITION = " WHERE " + IS_PARTITION;
  private static final String KEY_COLUMNS =
      "group_id VARCHAR(255) NOT NULL, topic_id VARCHAR(64) NOT NULL,"
          + " partition_number INTEGER NOT NULL";
  private static final String OFFSET_COLUMNS =
      "next_offset, leader_epoch, rewind_number, last_rejection";
  private static final String REJECTION_COLUMNS = "first_offset, last_offset, reason";
  private static final int MAX_REASON_LENGTH = 1_000;

  private final String offsets;
  private final String rejections;

  /** A table with the statements that check and create it. */
  record Definition(String name, String probe, String ddl) {}

  /**
   * Names the tables.
   *
   * @param prefix the start of both names, perhaps with a schema
   * @throws IllegalArgumentException if it is not a plain name
   */
  OffsetTables(String prefix) {
    offsets = checkedPrefix(prefix) + "offsets";
    rejections = prefix + "rejections";
  }

  static String checkedPrefix(String prefix) {
    if (!prefix.matches("([A-Za-z_]\\w{0,62}\\.)?[A-Za-z_]\\w{0,49}")) {
      throw new IllegalArgumentException(
          "must be up to 50 letters, digits and '_', perhaps after a schema and a dot, such as app.hamstring_");
    }
    return prefix;
  }

  List<Definition> definitions() {
    return List.of(
        new Definition(
            offsets,
            "SELECT %s, topic, %s FROM %s WHERE 1 = 0".formatted(KEY, OFFSET_COLUMNS, offsets),
            ("CREATE TABLE %s (%s, topic VARCHAR(255) NOT NULL, next_offset BIGINT NOT NULL,"
                    + " leader_epoch INTEGER DEFAULT -1 NOT NULL,"
                    + " rewind_number BIGINT DEFAULT 0 NOT NULL,"
                    + " last_rejection BIGINT DEFAULT -1 NOT NULL, PRIMARY KEY (%s))")
                .formatted(offsets, KEY_COLUMNS, KEY)),
        new Definition(
            rejections,
            "SELECT %s, %s FROM %s WHERE 1 = 0".formatted(KEY, REJECTION_COLUMNS, rejections),
            ("CREATE TABLE %s (%s, first_offset BIGINT NOT NULL, last_offset BIGINT NOT NULL,"
                    + " reason VARCHAR(%s) NOT NULL, PRIMARY KEY (%s, first_offset))")
                .formatted(rejections, KEY_COLUMNS, MAX_REASON_LENGTH, KEY)));
  }

  Optional<StoredOffset> read(Connection connection, InputPosition position) throws SQLException {
    return select(connection, position, "");
  }

  /** Reads the row, and keeps others from changing it until the transaction ends. */
  Optional<StoredOffset> lock(Connection connection, InputPosition position) throws SQLException {
    return select(connection, position, " FOR UPDATE");
  }

  private Optional<StoredOffset> select(Connection connection, InputPosition position, String mode)
      throws SQLException {
    var sql = "SELECT " + OFFSET_COLUMNS + " FROM " + offsets + OF_PARTITION + mode;
    try (var statement = prepare(connection, sql, position);
        var row = statement.executeQuery()) {
      return row.next()
          ? Optional.of(
              new StoredOffset(row.getLong(1), row.getInt(2), row.getLong(3), row.getLong(4)))
          : Optional.empty();
    }
  }

  /** Adds a row, which {@link #update} completes. It fails if another owner has added it. */
  void insert(Connection connection, InputPosition position) throws SQLException {
    var sql =
        "INSERT INTO " + offsets + " (topic, next_offset, " + KEY + ") VALUES (?, 0, ?, ?, ?)";
    execute(connection, sql, position, position.partition().topic());
  }

  void update(Connection connection, InputPosition position, StoredOffset row) throws SQLException {
    execute(
        connection,
        "UPDATE "
            + offsets
            + " SET next_offset = ?, leader_epoch = ?, rewind_number = ?, last_rejection = ?"
            + OF_PARTITION,
        position,
        row.nextOffset(),
        row.leaderEpoch(),
        row.rewindNumber(),
        row.lastRejection());
  }

  /**
   * Changes the row only if it stands at {@code from}, belongs to the same rewind, and has no
   * rejections.
   */
  BoundStatement advance(InputPosition position, long from, StoredOffset to) {
    return statement(
        "UPDATE "
            + offsets
            + " SET next_offset = ?, leader_epoch = ?"
            + " WHERE next_offset = ? AND rewind_number = ? AND last_rejection < 0 AND "
            + IS_PARTITION,
        position,
        to.nextOffset(),
        to.leaderEpoch(),
        from,
        to.rewindNumber());
  }

  List<Rejection> rejections(Connection connection, InputPosition position) throws SQLException {
    var sql = "SELECT " + REJECTION_COLUMNS + " FROM " + rejections + OF_PARTITION;
    var found = new ArrayList<Rejection>();
    try (var statement = prepare(connection, sql, position);
        var row = statement.executeQuery()) {
      while (row.next()) {
        found.add(new Rejection(row.getLong(1), row.getLong(2), row.getString(3)));
      }
    }
    return found;
  }

  void add(Connection connection, InputPosition position, Rejection rejection) throws SQLException {
    execute(
        connection,
        "INSERT INTO %s (%s, %s) VALUES (?, ?, ?, ?, ?, ?)"
            .formatted(rejections, REJECTION_COLUMNS, KEY),
        position,
        rejection.firstOffset(),
        rejection.lastOffset(),
        storable(rejection.reason()));
  }

  /** Deletes the rejections that Kafka has, and those from {@code repeatedFrom} on. */
  void deleteRejections(Connection connection, InputPosition position, long repeatedFrom)
      throws SQLException {
    execute(
        connection,
        "DELETE FROM "
            + rejections
            + " WHERE (last_offset < ? OR last_offset >= ?) AND "
            + IS_PARTITION,
        position,
        position.committedOffset(),
        repeatedFrom);
  }

  /** A reason can quote a record, and the database's encoding may lack its characters. */
  private static String storable(String reason) {
    var ascii =
        reason
            .chars()
            .limit(MAX_REASON_LENGTH)
            .mapToObj(
                c ->
                    c >= ' ' && c <= '~'
                        ? Character.toString(c)
                        : String.format(Locale.ROOT, "\\u%04x", c))
            .collect(Collectors.joining());
    return ascii.substring(0, Math.min(ascii.length(), MAX_REASON_LENGTH));
  }

  private static void execute(
      Connection connection, String sql, InputPosition position, Object... values)
      throws SQLException {
    statement(sql, position, values).run(connection);
  }

  /** The partition's key follows the other parameters. */
  private static BoundStatement statement(String sql, InputPosition position, Object... values) {
    var all = new ArrayList<>(List.of(values));
    all.addAll(List.of(position.group(), position.topicId(), position.partition().number()));
    return new BoundStatement(sql, all);
  }

  private static PreparedStatement prepare(
      Connection connection, String sql, InputPosition position) throws SQLException {
    var prepared = connection.prepareStatement(sql);
    statement(sql, position).bind(prepared, 1);
    return prepared;
  }
}
