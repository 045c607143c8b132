package io.hamstring.jdbc.stage;

import io.hamstring.jdbc.JdbcBatchWriter;
import io.hamstring.jdbc.dialect.Dialect;
import io.hamstring.jdbc.dialect.PostgresErrors;
import io.hamstring.jdbc.dialect.SqlFailures;
import io.hamstring.jdbc.transaction.Transaction;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordConflictException;
import io.hamstring.stage.RecordRejectedException;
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
 * @param mustMatch whether a record for which the statement changes no row is a conflict
 */
record StatementWriter(NamedStatement statement, boolean preparesForEachBatch, boolean mustMatch)
    implements JdbcBatchWriter {

  private static final Logger LOG = LoggerFactory.getLogger(StatementWriter.class);

  /** Matches the statements that run to completion in a JDBC batch even if they return rows. */
  private static final Pattern CHANGE = Pattern.compile("(?i)(INSERT|UPDATE|DELETE|MERGE|CALL)\\b");

  /** A JDBC batch does not count the rows of a statement that returns them. */
  private static final Pattern RETURNING = Pattern.compile("(?i)\\bRETURNING\\b");

  @Override
  public void writeBatch(List<? extends InputRecord> records, Connection connection)
      throws SQLException {
    var dialect = Dialect.of(connection);
    var types = ParameterTypes.of(statement, connection);
    try (var prepared = connection.prepareStatement(statement.sql())) {
      if (preparesForEachBatch && records.size() > 1) {
        prepareOnServer(prepared);
      }
      boolean isQuery = !fitsBatch() && returnsRows(prepared);
      var fields = new RecordValues.Fields(statement.parameters());
      for (var record : records) {
        bind(prepared, new RecordValues(record, fields), dialect, types);
        if (isQuery) {
          requireMatch(readAllRows(prepared));
        } else {
          prepared.addBatch();
        }
      }
      for (int rows : prepared.executeBatch()) {
        requireMatch(rows);
      }
    } catch (SQLException failure) {
      rejectInvalidParameter(failure);
      throw failure;
    }
  }

  private boolean fitsBatch() {
    return CHANGE.matcher(statement.sql()).lookingAt()
        && !(mustMatch && RETURNING.matcher(statement.sql()).find());
  }

  private void bind(
      PreparedStatement prepared, RecordValues values, Dialect dialect, ParameterTypes types)
      throws SQLException {
    for (int index = 0; index < statement.parameters().size(); index++) {
      var parameter = statement.parameters().get(index);
      var value = values.of(parameter);
      if (value instanceof String text && !dialect.canStore(text)) {
        throw values.invalid(parameter, "has the character NUL, which the database refuses");
      }
      var misreading = types.misreading(index, parameter, value, values.isFromJson(parameter));
      if (misreading.isPresent()) {
        throw values.invalid(parameter, misreading.get());
      }
      dialect.bind(prepared, index + 1, value);
    }
  }

  /** Accepts {@link java.sql.Statement#SUCCESS_NO_INFO}, with which a driver reports no count. */
  private void requireMatch(long rows) {
    if (mustMatch && rows == 0) {
      throw new RecordConflictException(
          "the UPDATE matches no row; create the row, or set config.assertUpdates: false if the update is conditional",
          null);
    }
  }

  /** Rejects the record with the name of its field, if the server could not read a parameter. */
  private void rejectInvalidParameter(SQLException failure) {
    var number =
        SqlFailures.find(SQLException.class, failure).flatMap(PostgresErrors::parameterNumber);
    if (number.isPresent()
        && SqlFailures.outcomeOf(failure) instanceof RecordRejectedException rejection) {
      // With reWriteBatchedInserts, one statement has the parameters of several records.
      var parameter =
          statement.parameters().get((number.get() - 1) % statement.parameters().size());
      throw new RecordRejectedException(
          parameter.text() + " does not fit its type: " + rejection.getMessage(),
          rejection.getCause());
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
   * Runs a query and counts its rows. In a JDBC batch, the query would stop after its first row.
   */
  private static long readAllRows(PreparedStatement prepared) throws SQLException {
    if (!prepared.execute()) {
      return prepared.getUpdateCount();
    }
    long count = 0;
    try (var rows = prepared.getResultSet()) {
      while (rows.next()) {
        count++;
      }
    }
    return count;
  }

  /** Lets the database describe the statement, which checks it without running it. */
  int countParameters(Transaction transaction) throws SQLException {
    transaction.dialect().beginCheck(transaction.session());
    try (var prepared = transaction.connection().prepareStatement(statement.sql())) {
      return prepared.getParameterMetaData().getParameterCount();
    }
  }
}
