package io.hamstring.jdbc.offsets;

import io.hamstring.jdbc.dialect.Dialect;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The sink's two tables. They are a stored format: a later release may only add columns with a
 * default, and every statement names its columns.
 */
public record SinkTables(OffsetTable offsets, RejectionTable rejections) {

  public static final String DEFAULT_PREFIX = "hamstring_";

  /** A table with the statements that check and create it. */
  public record Definition(String name, String probe, String ddl) {}

  /**
   * Derives the table names from a prefix.
   *
   * @param prefix the start of both names, optionally qualified with a schema
   * @throws IllegalArgumentException if the prefix is not an unquoted identifier of up to 50
   *     characters
   */
  public static SinkTables named(String prefix) {
    return new SinkTables(new OffsetTable(checkedPrefix(prefix)), new RejectionTable(prefix));
  }

  public static String checkedPrefix(String prefix) {
    if (!prefix.matches("([A-Za-z_]\\w{0,62}\\.)?[A-Za-z_]\\w{0,49}")) {
      throw new IllegalArgumentException(
          "must be up to 50 letters, digits and '_', perhaps after a schema and a dot, such as app.hamstring_");
    }
    return prefix;
  }

  public List<Definition> definitions() {
    return List.of(offsets.definition(), rejections.definition());
  }

  /**
   * Fails if a query for {@code key} has returned another group's row, because the table's
   * collation ignores case or accents.
   */
  static void requireOwnRow(String prefix, PartitionKey key, ResultSet row, Connection connection)
      throws SQLException {
    var owner = row.getString("group_id");
    if (!owner.equals(key.group())) {
      var dialect = Dialect.of(connection);
      throw new SQLException(
          "the group %s would share the rows of the group %s, because the tables' collation ignores the difference. Run %s"
              .formatted(
                  key.group(),
                  owner,
                  named(prefix).definitions().stream()
                      .map(table -> dialect.exactCollation(table.name()))
                      .collect(Collectors.joining("; "))));
    }
  }
}
