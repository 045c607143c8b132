package io.hamstring.jdbc;

import java.sql.Connection;
import javax.sql.DataSource;

/**
 * Lets a framework's database calls join the transaction of a {@link JdbcSink}. It is found by
 * {@link java.util.ServiceLoader}; the Spring Boot starter has one.
 */
public interface TransactionBinder {

  /**
   * Makes {@code connection} the one that this thread gets from the framework for {@code
   * dataSource}. It is called before the writer, at most once in a transaction.
   */
  Binding bind(DataSource dataSource, Connection connection);

  /** A connection that is bound to the current thread. */
  interface Binding {

    /** Binds nothing. */
    Binding NONE = new Binding() {};

    /** Called if the writer has succeeded. An exception rolls the transaction back. */
    default void beforeCommit() {}

    /**
     * Called last, after the connection has been returned. It must not throw.
     *
     * @param isCommitted false after a rollback, and after a commit that has failed
     */
    default void unbind(boolean isCommitted) {}
  }
}
