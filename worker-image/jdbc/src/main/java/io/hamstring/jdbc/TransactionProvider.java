package io.hamstring.jdbc;

import io.hamstring.stage.RecordObserver;
import java.sql.SQLException;
import java.util.OptionalInt;
import javax.sql.DataSource;

/**
 * Internal: lets a framework begin and commit the transactions of a {@link JdbcSink}. It is found
 * by {@link java.util.ServiceLoader}; the Spring Boot starter has one.
 */
public interface TransactionProvider {

  /** The provider of plain JDBC transactions. */
  TransactionProvider JDBC =
      (dataSource, options) -> () -> JdbcTransaction.begin(dataSource, options.isolation());

  /** Called once for each sink. It must not connect. */
  Source sourceFor(DataSource dataSource, Options options);

  /**
   * A sink's transaction options.
   *
   * @param isolation a constant of {@link java.sql.Connection}; empty for the data source's default
   * @param observer wraps the transaction of each record
   */
  record Options(boolean isPerRecord, OptionalInt isolation, RecordObserver observer) {
    static final Options DEFAULT = new Options(false, OptionalInt.empty(), RecordObserver.NONE);
  }

  /**
   * Marks the framework's tracing observer, which wraps a record's entire transaction rather than
   * only the writer.
   */
  interface Tracing extends RecordObserver {}

  /** Begins the transactions of one sink, on any thread. */
  interface Source {
    OpenTransaction begin() throws SQLException;
  }
}
