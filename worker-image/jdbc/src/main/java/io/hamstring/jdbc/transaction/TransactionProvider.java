package io.hamstring.jdbc.transaction;

import io.hamstring.stage.RecordObserver;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.OptionalInt;
import java.util.Set;
import javax.sql.DataSource;

/**
 * Internal: lets a framework begin and commit the transactions of a {@code JdbcSink}. It is found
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
   * @param intended the risky setups that the user has declared as intended
   */
  record Options(
      boolean isPerRecord, OptionalInt isolation, RecordObserver observer, Set<Setup> intended) {

    public static final Options DEFAULT =
        new Options(false, OptionalInt.empty(), RecordObserver.NONE, Set.of());

    public Options intending(Setup setup) {
      var more = EnumSet.of(setup);
      more.addAll(intended);
      return new Options(isPerRecord, isolation, observer, Set.copyOf(more));
    }
  }

  /** A setup that can write duplicate or misplaced rows, unless the writer is made for it. */
  enum Setup {
    SEPARATE_DATA_SOURCE,
    ROUTING_DATA_SOURCE,
    TENANT_WITHOUT_OBSERVER
  }

  /**
   * Marks the framework's tracing observer, which wraps a record's entire transaction rather than
   * only the writer.
   */
  interface Tracing extends RecordObserver {}

  /** Begins the transactions of one sink, on any thread. */
  interface Source {
    OpenTransaction begin() throws SQLException;

    /**
     * Called when the sink is initialized. Fails the application's startup, now or when the
     * application is complete, if the sink has a risky {@link Setup} that is not intended.
     */
    default void verifySetup() {}
  }
}
