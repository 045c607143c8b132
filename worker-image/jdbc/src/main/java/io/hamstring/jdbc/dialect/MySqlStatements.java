package io.hamstring.jdbc.dialect;

import io.hamstring.stage.ProcessorUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The statements of {@link Dialect#MYSQL}. */
final class MySqlStatements {

  static final String TABLE_OPTIONS = " ENGINE=InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_bin";

  private static final Logger LOG = LoggerFactory.getLogger(SqlMessages.SINK_LOGGER);

  private static final long LOCK_SECONDS = Dialect.LOCK_TIMEOUT.toSeconds();

  private MySqlStatements() {}

  /** Limits the waits for locks, and lets the server end the session if the worker freezes. */
  static void limitWaits(Session session) throws SQLException {
    var connection = session.connection();
    var former =
        statement("SELECT @@innodb_lock_wait_timeout, @@lock_wait_timeout, @@wait_timeout")
            .query(connection, row -> setTimeouts(row.getLong(1), row.getLong(2), row.getLong(3)))
            .getFirst();
    session.onRestore(() -> former.run(connection));
    setTimeouts(LOCK_SECONDS, LOCK_SECONDS, Dialect.CHECK_TIMEOUT.toSeconds()).run(connection);
  }

  /** Whether the binary log has the format STATEMENT, which rules out READ COMMITTED. */
  static boolean logsStatements(Connection connection) throws SQLException {
    return number(connection, statement("SELECT @@log_bin AND @@binlog_format = 'STATEMENT'")) == 1;
  }

  private static BoundStatement setTimeouts(long row, long table, long idle) {
    return statement(
        "SET innodb_lock_wait_timeout = %s, lock_wait_timeout = %s, wait_timeout = %s"
            .formatted(row, table, idle));
  }

  /**
   * Holds a named lock until the session is released, terminating a previous holder that keeps it
   * too long.
   */
  static void lock(Session session, String name, String partition) throws SQLException {
    var connection = session.connection();
    // Keep the physical connection, because Hibernate can be configured to close the pool's handle
    // at commit.
    var physical = connection.unwrap(Connection.class);
    session.onRelease(
        () ->
            statement("DO RELEASE_LOCK(?)", name)
                .run(connection.isClosed() ? physical : connection));
    var lock = statement("SELECT GET_LOCK(?, ?)", name, LOCK_SECONDS);
    if (number(connection, lock) == 1) {
      return;
    }
    LOG.warn(
        "the previous owner of {} still holds the lock; terminating that owner's database"
            + " session",
        partition);
    endHolder(connection, name);
    if (number(connection, lock) != 1) {
      throw new SQLTransientException("another session still writes " + partition);
    }
  }

  /**
   * Looks up and kills the lock holder in one statement. With two statements, the holder could
   * finish in between, and its connection would be killed after returning to the pool.
   */
  private static void endHolder(Connection connection, String name) throws SQLException {
    try {
      statement("KILL COALESCE(IS_USED_LOCK(?), 0)", name).run(connection);
    } catch (SQLException refused) {
      if (!MySqlErrors.isMissingSession(refused)) {
        throw refused;
      }
    }
  }

  /** The error of the session's latest statement, if it has a known code. */
  static Optional<SQLException> lastError(Connection connection) {
    try (var statement = connection.createStatement();
        var row = statement.executeQuery("SHOW ERRORS")) {
      if (!row.next()) {
        return Optional.empty();
      }
      int code = row.getInt("Code");
      var message = row.getString("Message");
      return MySqlErrors.stateOf(code, message)
          .map(state -> new SQLException(message, state, code));
    } catch (SQLException lost) {
      return Optional.of(lost);
    }
  }

  /** Fails unless the table uses InnoDB. */
  static void checkTable(Connection connection, String table)
      throws SQLException, ProcessorUnavailableException {
    int dot = table.indexOf('.');
    var query =
        statement(
            """
            SELECT engine FROM information_schema.tables
            WHERE table_schema = COALESCE(NULLIF(?, ''), DATABASE()) AND table_name = ? AND engine IS NOT NULL""",
            table.substring(0, Math.max(0, dot)),
            table.substring(dot + 1));
    for (var engine : query.query(connection, row -> row.getString(1))) {
      if (!engine.equalsIgnoreCase("InnoDB")) {
        throw DatabaseFailure.MISCONFIGURED.exception(
            "the table %s has the engine %s, so a rollback could lose records. Run %s"
                .formatted(table, engine, repair(table)),
            null);
      }
    }
  }

  /** The statement that gives a table the {@link #TABLE_OPTIONS}. */
  static String repair(String table) {
    return "ALTER TABLE %s ENGINE=InnoDB, CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_bin"
        .formatted(table);
  }

  private static long number(Connection connection, BoundStatement query) throws SQLException {
    return query.query(connection, row -> row.getLong(1)).getFirst();
  }

  private static BoundStatement statement(String sql, Object... values) {
    return new BoundStatement(sql, List.of(values));
  }
}
