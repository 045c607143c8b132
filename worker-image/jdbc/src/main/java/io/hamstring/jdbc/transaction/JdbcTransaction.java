package io.hamstring.jdbc.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.OptionalInt;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A plain JDBC transaction. The connection is returned to its pool with its original settings. */
final class JdbcTransaction implements OpenTransaction {

  private static final Logger LOG = LoggerFactory.getLogger(JdbcTransaction.class);

  private final Connection connection;
  private boolean hadAutoCommit;
  private OptionalInt formerIsolation = OptionalInt.empty();
  private Runnable cleanup = () -> {};

  private JdbcTransaction(Connection connection) {
    this.connection = connection;
  }

  static OpenTransaction begin(DataSource dataSource, OptionalInt isolation) throws SQLException {
    var transaction = new JdbcTransaction(dataSource.getConnection());
    try {
      transaction.configure(isolation);
      return transaction;
    } catch (SQLException | RuntimeException failure) {
      transaction.close();
      throw failure;
    }
  }

  private void configure(OptionalInt isolation) throws SQLException {
    if (isolation.isPresent()) {
      formerIsolation = OptionalInt.of(connection.getTransactionIsolation());
      connection.setTransactionIsolation(isolation.getAsInt());
    }
    hadAutoCommit = connection.getAutoCommit();
    connection.setAutoCommit(false);
  }

  @Override
  public Connection connection() {
    return connection;
  }

  @Override
  public void beforeRelease(Runnable action) {
    cleanup = action;
  }

  @Override
  public void commit() throws SQLException {
    connection.commit();
  }

  /**
   * Rolls back and releases the connection. Auto-commit is restored only after a successful
   * rollback, because enabling it would commit.
   */
  @Override
  public void close() {
    try (connection) {
      try {
        connection.rollback();
        connection.setAutoCommit(hadAutoCommit);
        if (formerIsolation.isPresent()) {
          connection.setTransactionIsolation(formerIsolation.getAsInt());
        }
      } finally {
        cleanup.run();
      }
    } catch (SQLException broken) {
      LOG.debug("the connection has ended, and its transaction with it", broken);
    }
  }
}
