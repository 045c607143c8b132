package io.hamstring.jdbc;

import io.hamstring.stage.InputRecord;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one statement for each record, in a JDBC batch. Values are always bound as parameters.
 *
 * <p>In PostgreSQL, the statement is prepared on the server anew for each batch, so that it is not
 * parsed for each record. If it stayed prepared for longer, it would keep a column's old type after
 * a schema change, and would fail behind a connection pooler.
 *
 * @param preparesForEachBatch whether to prepare the statement on the PostgreSQL server for each
 *     batch
 */
record StatementWriter(NamedStatement statement, boolean preparesForEachBatch)
    implements JdbcBatchWriter {

  private static final Logger LOG = LoggerFactory.getLogger(StatementWriter.class);

  /** Matches the statements that run to completion in a JDBC batch even if they return rows. */
  private static final Pattern CHANGE = Pattern.compile("(?i)(INSERT|UPDATE|DELETE|MERGE|CALL)\\b");

  @Override
  public void writeBatch(List<? extends InputRecord> records, Connection connection)
      throws SQLException {
    var dialect = Dialect.of(connection);
    try (var prepared = connection.prepareStatement(statement.sql())) {
      if (preparesForEachBatch && records.size() > 1) {
        prepareOnServer(prepared);
      }
      boolean isQuery = !CHANGE.matcher(statement.sql()).lookingAt() && returnsRows(prepared);
      var fields = new RecordValues.Fields(statement.parameters());
      for (var record : records) {
        var values = new RecordValues(record, fields);
        int index = 1;
        for (var parameter : statement.parameters()) {
          var value = values.of(parameter);
          if (value instanceof String text && !dialect.canStore(text)) {
            throw values.invalid(parameter, "has the character NUL, which the database refuses");
          }
          dialect.bind(prepared, index++, value);
        }
        if (isQuery) {
          readAllRows(prepared);
        } else {
          prepared.addBatch();
        }
      }
      prepared.executeBatch();
    }
  }

  /**
   * Enables server-side preparation by reflection, because the PostgreSQL driver is not a
   * dependency of this module.
   */
  private static void prepareOnServer(PreparedStatement prepared) throws SQLException {
    try {
      var type = Class.forName("org.postgresql.PGStatement");
      type.getMethod("setPrepareThreshold", int.class).invoke(prepared.unwrap(type), 1);
    } catch (ReflectiveOperationException otherDriver) {
      LOG.debug("the server parses the statement for each record", otherDriver);
    }
  }

  private static boolean returnsRows(PreparedStatement prepared) throws SQLException {
    var columns = prepared.getMetaData();
    return columns != null && columns.getColumnCount() > 0;
  }

  /**
   * Runs a query and reads all its rows. In a JDBC batch, the query would stop after its first row.
   */
  private static void readAllRows(PreparedStatement prepared) throws SQLException {
    if (prepared.execute()) {
      try (var rows = prepared.getResultSet()) {
        boolean hasMore = true;
        while (hasMore) {
          hasMore = rows.next();
        }
      }
    }
  }

  /** Lets the database describe the statement, which checks it without running it. */
  int countParameters(Transaction transaction) throws SQLException {
    transaction.dialect().beginCheck(transaction.session());
    try (var prepared = transaction.connection().prepareStatement(statement.sql())) {
      return prepared.getParameterMetaData().getParameterCount();
    }
  }
}
