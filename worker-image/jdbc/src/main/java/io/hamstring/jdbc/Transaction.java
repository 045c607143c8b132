package io.hamstring.jdbc;

import io.hamstring.contract.report.DatabaseFailure;
import io.hamstring.stage.InputRecord;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One database transaction on a borrowed connection. Used by one thread.
 *
 * <p>The user's code runs within a savepoint. If that is gone afterwards, a statement has ended the
 * transaction.
 */
final class Transaction {

  private static final Logger LOG = LoggerFactory.getLogger(Transaction.class);

  private static final String INVALID_TRANSACTION_TERMINATION = "2D000";

  private final DataSource dataSource;
  private final Connection connection;
  private final Dialect dialect;
  private TransactionBinder.Binding binding = TransactionBinder.Binding.NONE;

  /** What runs in a transaction. */
  interface Work<T, E extends Exception> {
    T run(Transaction transaction) throws SQLException, E;
  }

  private Transaction(DataSource dataSource, Connection connection, Dialect dialect) {
    this.dataSource = dataSource;
    this.connection = connection;
    this.dialect = dialect;
  }

  /**
   * Commits the work, or rolls it back if it fails.
   *
   * @param timeout how long to wait for each answer of the database
   */
  static <T, E extends Exception> T run(DataSource dataSource, Duration timeout, Work<T, E> work)
      throws SQLException, E {
    Transaction transaction = null;
    boolean isCommitted = false;
    try (var connection = dataSource.getConnection()) {
      var settings = ConnectionSettings.of(connection);
      try {
        new ConnectionSettings(false, (int) timeout.toMillis()).applyTo(connection);
        var dialect = Dialect.of(connection);
        transaction = new Transaction(dataSource, connection, dialect);
        var result = work.run(transaction);
        transaction.binding.beforeCommit();
        dialect.commit(connection);
        isCommitted = true;
        return result;
      } catch (SQLException failure) {
        if (SqlFailures.kindOf(failure) == DatabaseFailure.READ_ONLY) {
          // After a failover, only a new connection reaches the new primary server.
          connection.abort(Runnable::run);
        }
        throw failure;
      } finally {
        release(connection, settings);
      }
    } finally {
      if (transaction != null) {
        transaction.binding.unbind(isCommitted);
      }
    }
  }

  /** Switching auto-commit on would commit, so the rollback must succeed first. */
  private static void release(Connection connection, ConnectionSettings settings) {
    try {
      connection.rollback();
      settings.applyTo(connection);
    } catch (SQLException broken) {
      LOG.debug("the connection has ended, and its transaction with it", broken);
    }
  }

  Connection connection() {
    return connection;
  }

  Dialect dialect() {
    return dialect;
  }

  /**
   * Lets the writer work in this transaction. A savepoint shows whether it is still the same one
   * afterwards. Call it at most once.
   */
  void callWriter(JdbcBatchWriter writer, List<? extends InputRecord> records) throws Exception {
    useSavepoint("SAVEPOINT", null);
    try {
      writer.writeBatch(records, guardedConnection());
    } catch (Exception failure) {
      if (!SqlFailures.mayEndTransaction(failure)) {
        useSavepoint("ROLLBACK TO SAVEPOINT", failure);
      }
      throw failure;
    }
    useSavepoint("RELEASE SAVEPOINT", null);
  }

  /** It is plain SQL, because some drivers send nothing if they see no open transaction. */
  private void useSavepoint(String command, Exception failure) throws EndedTransactionException {
    try (var statement = connection.createStatement()) {
      statement.execute(command + " hamstring_writer");
    } catch (SQLException refused) {
      if (SqlFailures.isMissingSavepoint(refused)) {
        throw new EndedTransactionException(failure);
      }
      // The database lacks this command, or the commit fails for the same cause.
      LOG.debug("{} has failed", command, refused);
    }
  }

  /** The connection for the user's code, whose methods cannot end the transaction. */
  private Connection guardedConnection() {
    var guarded =
        (Connection)
            Proxy.newProxyInstance(
                Transaction.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> callGuarded(method, arguments));
    binding = TransactionBinders.INSTALLED.bind(dataSource, guarded);
    return guarded;
  }

  private Object callGuarded(Method method, Object[] arguments) throws Throwable {
    boolean endsTransaction =
        switch (method.getName()) {
          case "commit", "rollback" -> arguments == null;
          case "setAutoCommit" -> arguments[0].equals(true);
          default -> false;
        };
    if (endsTransaction) {
      throw new SQLException(
          "the writer calls %s(); remove the call, because the sink commits together with the offset"
              .formatted(method.getName()),
          INVALID_TRANSACTION_TERMINATION);
    }
    try {
      return method.getName().equals("close") ? null : method.invoke(connection, arguments);
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause();
    }
  }

  /** The pool may belong to a program that uses its connections with other settings. */
  private record ConnectionSettings(boolean autoCommit, int timeoutMillis) {

    static ConnectionSettings of(Connection connection) throws SQLException {
      try {
        return new ConnectionSettings(connection.getAutoCommit(), connection.getNetworkTimeout());
      } catch (SQLFeatureNotSupportedException withoutTimeouts) {
        return new ConnectionSettings(connection.getAutoCommit(), 0);
      }
    }

    void applyTo(Connection connection) throws SQLException {
      connection.setAutoCommit(autoCommit);
      try {
        connection.setNetworkTimeout(Runnable::run, timeoutMillis);
      } catch (SQLFeatureNotSupportedException ignored) {
        // An embedded database has no network.
      }
    }
  }
}
