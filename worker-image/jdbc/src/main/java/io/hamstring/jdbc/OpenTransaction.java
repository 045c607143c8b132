package io.hamstring.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;

/** Internal: a transaction that a {@link TransactionProvider} has begun. Used by one thread. */
public interface OpenTransaction extends AutoCloseable {

  Connection connection();

  /** Sets what runs after the commit or rollback, before the connection returns to its pool. */
  void beforeRelease(Runnable cleanup);

  /**
   * Runs the user's code, and then sends all that the framework has held back.
   *
   * @param guarded the connection that the framework gives to that code
   * @param writer returns the number of records that it has written
   * @return what the writer has returned
   */
  default int call(Connection guarded, Callable<Integer> writer) throws Exception {
    return writer.call();
  }

  /**
   * Runs within {@link #call}, so that a record does not see what the framework kept of the last.
   */
  default void betweenRecords() {}

  /** Says that the user's code may have committed, so that the rollback proves nothing. */
  default void markOutcomeUnknown() {}

  /** Whether the user's code has marked the transaction for a rollback. */
  default boolean isRollbackOnly() {
    return false;
  }

  /** It does not throw for a failure that follows the commit. */
  void commit() throws SQLException;

  /** Rolls back what is not committed, and releases the connection. It does not throw. */
  @Override
  void close();
}
