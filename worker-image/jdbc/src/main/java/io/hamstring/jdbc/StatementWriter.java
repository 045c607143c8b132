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
 * Runs one statement for each record, in a JDBC batch. Values are always bound.
 *
 * <p>The statement is prepared for one batch. A longer life keeps a column's former type, and fails
 * behind a pooler. Without preparing, the server parses it for each record.
 *
 * @param preparesForEachBatch whether PostgreSQL parses it once for a batch, not for each record
 */
record StatementWriter(NamedStatement statement, boolean preparesForEachBatch)
    implements JdbcBatchWriter {

  private static final Logger LOG = LoggerFactory.getLogger(StatementWriter.class);

  /** These run to their end even if they return rows. */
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

  /** The driver is not on the class path of this module. */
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

  /** In a JDBC batch, a query would end after its first row. */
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
