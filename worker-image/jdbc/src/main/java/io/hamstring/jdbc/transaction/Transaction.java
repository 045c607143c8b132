package io.hamstring.jdbc.transaction;

import io.hamstring.jdbc.dialect.DatabaseFailure;
import io.hamstring.jdbc.dialect.Dialect;
import io.hamstring.jdbc.dialect.Session;
import io.hamstring.jdbc.dialect.SqlFailures;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One database transaction on a borrowed connection. Used by one thread.
 *
 * <p>The user's code runs within a savepoint. If the savepoint no longer exists afterwards, one of
 * the user's statements has committed or rolled back the transaction.
 */
public final class Transaction {

  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(Transaction.class);

  private static final String INVALID_TRANSACTION_TERMINATION = "2D000";

  private final OpenTransaction open;
  private final Connection connection;
  private final Dialect dialect;
  private final Session session;

  /** What runs in a transaction. */
  public interface Work<T, E extends Exception> {
    T run(Transaction transaction) throws SQLException, E;
  }

  /** Calls the user's code, and returns the number of records that it has written. */
  public interface WriterCall {
    int write(Connection guarded) throws Exception;
  }

  private Transaction(OpenTransaction open) throws SQLException {
    this.open = open;
    this.connection = open.connection();
    this.dialect = Dialect.of(connection);
    this.session = new Session(connection);
    open.beforeRelease(session::release);
  }

  /** Runs the sink's own statements in a plain JDBC transaction. */
  public static <T, E extends Exception> T run(
      DataSource dataSource, Duration timeout, Work<T, E> work) throws SQLException, E {
    return run(() -> JdbcTransaction.begin(dataSource, OptionalInt.empty()), timeout, work);
  }

  /**
   * Commits the work, or rolls it back if it fails.
   *
   * @param timeout how long to wait for each answer of the database
   */
  public static <T, E extends Exception> T run(
      TransactionProvider.Source source, Duration timeout, Work<T, E> work) throws SQLException, E {
    try (var open = source.begin()) {
      var transaction = new Transaction(open);
      transaction.limitWaits(timeout);
      var result = transaction.run(work);
      open.commit();
      return result;
    }
  }

  private <T, E extends Exception> T run(Work<T, E> work) throws SQLException, E {
    try {
      return work.run(this);
    } catch (SQLException failure) {
      if (SqlFailures.kindOf(failure) == DatabaseFailure.READ_ONLY) {
        // Discard the connection, because after a failover only a new one reaches the new primary
        // server.
        connection.abort(Runnable::run);
      }
      throw failure;
    }
  }

  /**
   * Sets the network timeout, and restores it on release because the pool may be shared with the
   * application.
   */
  private void limitWaits(Duration timeout) throws SQLException {
    try {
      int former = connection.getNetworkTimeout();
      connection.setNetworkTimeout(Runnable::run, (int) timeout.toMillis());
      open.beforeRelease(
          () -> {
            session.release();
            restoreTimeout(former);
          });
    } catch (SQLFeatureNotSupportedException ignored) {
      // An embedded database has no network.
    }
  }

  private void restoreTimeout(int millis) {
    try {
      connection.setNetworkTimeout(Runnable::run, millis);
    } catch (SQLException broken) {
      LOG.debug("the connection has ended", broken);
    }
  }

  public Connection connection() {
    return connection;
  }

  public Session session() {
    return session;
  }

  /** Prepares the transaction for its next record. Returns false if it must end instead. */
  public boolean beginNextRecord() {
    return !open.isRollbackOnly() && open.beginNextRecord();
  }

  public Dialect dialect() {
    return dialect;
  }

  /**
   * Runs the writer, and checks that the transaction can still commit. Call it at most once, after
   * {@link Dialect#claim} has set the savepoint.
   *
   * @param isOffsetUnchanged locks the offset row and checks whether the stored offset is still
   *     before the records
   * @return the number of records that are written
   */
  public int callWriter(WriterCall writer, Work<Boolean, SQLException> isOffsetUnchanged)
      throws Exception {
    try {
      return callWithinSavepoint(writer);
    } catch (EndedTransactionException ended) {
      if (dialect.continuesAfterDeadlock() && holdsAfterRollback(isOffsetUnchanged)) {
        throw SqlFailures.rolledBack(ended.getCause());
      }
      open.markOutcomeUnknown();
      throw ended;
    }
  }

  private boolean holdsAfterRollback(Work<Boolean, SQLException> condition) {
    try {
      connection.rollback();
      return condition.run(this);
    } catch (SQLException failure) {
      LOG.warn(
          "cannot determine whether the database transaction was committed or rolled back",
          failure);
      return false;
    }
  }

  private int callWithinSavepoint(WriterCall writer) throws Exception {
    var guarded = guardedConnection();
    int written;
    try {
      written = open.call(guarded, () -> writer.write(guarded));
    } catch (Exception failure) {
      var kind = SqlFailures.find(SQLException.class, failure).map(SqlFailures::kindOf);
      if (kind.filter(dialect::explainsEndOfTransaction).isEmpty()) {
        useSavepoint("ROLLBACK TO ", failure);
      }
      throw failure;
    }
    var remembered =
        open.isRollbackOnly() ? dialect.lastError(connection) : Optional.<SQLException>empty();
    var swallowed = useSavepoint("RELEASE ", null).filter(_ -> dialect.failsAfterError());
    if (open.isRollbackOnly()) {
      throw SqlFailures.swallowedRollback(swallowed.or(() -> remembered));
    }
    if (swallowed.isPresent()) {
      throw swallowed.get();
    }
    return written;
  }

  /**
   * Runs a savepoint command as plain SQL, because some drivers skip the JDBC call if they see no
   * open transaction.
   *
   * @return the error, if the transaction has failed or the database does not support the command
   */
  private Optional<SQLException> useSavepoint(String command, Exception failure)
      throws EndedTransactionException {
    try (var statement = connection.prepareStatement(command + Dialect.SAVEPOINT)) {
      statement.execute();
      return Optional.empty();
    } catch (SQLException refused) {
      if (Dialect.isMissingSavepoint(refused)) {
        throw new EndedTransactionException(failure);
      }
      return Optional.of(refused);
    }
  }

  /** The connection for the user's code, whose methods cannot end the transaction. */
  private Connection guardedConnection() {
    return (Connection)
        Proxy.newProxyInstance(
            Transaction.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            (_, method, arguments) -> callGuarded(method, arguments));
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
}
