package io.hamstring.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

/** A statement with the values of its parameters. */
record BoundStatement(String sql, List<Object> values) {

  /** Returns the number of changed rows. */
  int run(Connection connection) throws SQLException {
    try (var statement = connection.prepareStatement(sql)) {
      bind(statement, 1);
      return statement.executeUpdate();
    }
  }

  /** Sets the parameters of a statement that ends with this one. */
  void bind(PreparedStatement statement, int firstIndex) throws SQLException {
    int index = firstIndex;
    for (var value : values) {
      statement.setObject(index++, value);
    }
  }
}
