package io.hamstring.jdbc.offsets;

import io.hamstring.jdbc.dialect.Dialect;
import io.hamstring.jdbc.offsets.SinkTables.Definition;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The statements for the table of {@link Rejection}s. The ranges of one key never overlap. Callers
 * must hold the lock on the partition's row in the offset table.
 */
public record RejectionTable(String prefix) {

  private static final String COLUMNS = "first_offset, last_offset, reason";
  private static final int MAX_REASON_LENGTH = 1_000;

  public String name() {
    return prefix + "rejections";
  }

  Definition definition() {
    return new Definition(
        name(),
        "SELECT %s, %s FROM %s WHERE 1 = 0".formatted(PartitionKey.COLUMNS, COLUMNS, name()),
        ("CREATE TABLE %s (%s, first_offset BIGINT NOT NULL, last_offset BIGINT NOT NULL,"
                + " reason VARCHAR(%s) NOT NULL, PRIMARY KEY (%s, first_offset))")
            .formatted(name(), PartitionKey.DEFINITIONS, MAX_REASON_LENGTH, PartitionKey.COLUMNS));
  }

  /** The rejections that contain an offset from {@code first} to {@code last}. */
  List<Rejection> find(Connection connection, PartitionKey key, long first, long last)
      throws SQLException {
    return find(connection, key, first, last, "");
  }

  private List<Rejection> find(
      Connection connection, PartitionKey key, long first, long last, String mode)
      throws SQLException {
    // Of the ranges that begin before the first offset, only the last can overlap, so no earlier
    // one is read.
    var sql =
        ("SELECT %s, group_id FROM %s WHERE first_offset >= (SELECT COALESCE(MAX(first_offset), 0) FROM %2$s"
                + " WHERE first_offset <= ? AND %s%s) AND last_offset >= ? AND first_offset <= ? AND %3$s%4$s")
            .formatted(COLUMNS, name(), PartitionKey.MATCHES, mode);
    return key.in(sql, first, key.group(), key.topicId(), key.number(), first, last)
        .query(
            connection,
            row -> {
              SinkTables.requireOwnRow(prefix, key, row, connection);
              return new Rejection(row.getLong(1), row.getLong(2), row.getString(3));
            });
  }

  /**
   * Removes these offsets, keeping the rest of any range that overlaps them. Returns the removed
   * ranges.
   */
  List<Rejection> remove(Connection connection, PartitionKey key, long first, long last)
      throws SQLException {
    return remove(connection, key, first, last, "");
  }

  /**
   * Removes one offset from the stored ranges, and returns whether it was there. Reads the latest
   * committed rows, because this transaction's snapshot can predate its lock on the partition's
   * offset row.
   */
  boolean removeLatest(Connection connection, PartitionKey key, long offset) throws SQLException {
    return !remove(connection, key, offset, offset, Dialect.of(connection).latestRows()).isEmpty();
  }

  private List<Rejection> remove(
      Connection connection, PartitionKey key, long first, long last, String mode)
      throws SQLException {
    var found = find(connection, key, first, last, mode);
    if (found.isEmpty()) {
      return found;
    }
    // Delete by primary key, because a range delete could also lock the next partition's rows.
    var sql =
        "DELETE FROM %s WHERE first_offset = ? AND %s".formatted(name(), PartitionKey.MATCHES);
    try (var delete = connection.prepareStatement(sql)) {
      for (var rejection : found) {
        key.in(sql, rejection.firstOffset()).bind(delete, 1);
        delete.addBatch();
      }
      delete.executeBatch();
    }
    for (var rejection : found) {
      if (rejection.firstOffset() < first) {
        add(connection, key, rejection.within(0, first - 1));
      }
      if (rejection.lastOffset() > last) {
        add(connection, key, rejection.within(last + 1, Long.MAX_VALUE));
      }
    }
    return found.stream().map(rejection -> rejection.within(first, last)).toList();
  }

  public void add(Connection connection, PartitionKey key, Rejection rejection)
      throws SQLException {
    key.in(
            "INSERT INTO %s (%s, %s) VALUES (?, ?, ?, ?, ?, ?)"
                .formatted(name(), COLUMNS, PartitionKey.COLUMNS),
            rejection.firstOffset(),
            rejection.lastOffset(),
            storable(rejection.reason()))
        .run(connection);
  }

  /**
   * Escapes a reason to ASCII and truncates it to the column's length. A reason can quote
   * characters that the database's encoding cannot store.
   */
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
}
