package io.hamstring.jdbc.dialect;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A statement with the values of its parameters. */
public record BoundStatement(String sql, List<Object> values) {

  /** Reads the current row of a result. */
  public interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  /** Returns the number of changed rows. */
  public int run(Connection connection) throws SQLException {
    try (var statement = connection.prepareStatement(sql)) {
      bind(statement, 1);
      return statement.executeUpdate();
    }
  }

  /** Returns all rows of a query. */
  public <T> List<T> query(Connection connection, RowReader<T> reader) throws SQLException {
    var rows = new ArrayList<T>();
    try (var statement = connection.prepareStatement(sql)) {
      bind(statement, 1);
      try (var result = statement.executeQuery()) {
        while (result.next()) {
          rows.add(reader.read(result));
        }
      }
    }
    return rows;
  }

  /**
   * Binds the values, starting at {@code firstIndex}, in a larger statement that ends with this
   * one.
   */
  public void bind(PreparedStatement statement, int firstIndex) throws SQLException {
    int index = firstIndex;
    for (var value : values) {
      statement.setObject(index++, value);
    }
  }
}
