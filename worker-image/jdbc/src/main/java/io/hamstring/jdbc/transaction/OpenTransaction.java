package io.hamstring.jdbc.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;

/** Internal: a transaction that a {@link TransactionProvider} has begun. Used by one thread. */
public interface OpenTransaction extends AutoCloseable {

  Connection connection();

  /**
   * Sets the action to run after the commit or rollback, before the connection returns to its pool.
   */
  void beforeRelease(Runnable cleanup);

  /**
   * Runs the user's code, and then flushes any writes that the framework has buffered.
   *
   * @param guarded the connection that the framework gives to that code
   * @param writer returns the number of records that it has written
   * @return the writer's return value
   */
  default int call(Connection guarded, Callable<Integer> writer) throws Exception {
    return writer.call();
  }

  /**
   * Called between records within {@link #call}, so that a record does not see what the framework
   * cached for the previous one.
   *
   * @return false if the transaction must end with the previous record
   */
  default boolean beginNextRecord() {
    return true;
  }

  /**
   * Signals that the user's code may have committed, so a later rollback does not prove that the
   * changes were undone.
   */
  default void markOutcomeUnknown() {}

  /** Whether the user's code has marked the transaction for a rollback. */
  default boolean isRollbackOnly() {
    return false;
  }

  /** Commits the transaction. Failures after a successful commit are not thrown. */
  void commit() throws SQLException;

  /** Rolls back any uncommitted changes, and releases the connection. Never throws. */
  @Override
  void close();
}
