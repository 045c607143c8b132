package io.hamstring.jdbc.sink;

import io.hamstring.jdbc.transaction.Transaction;
import io.hamstring.jdbc.transaction.TransactionProvider;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordObserver;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;
import javax.sql.DataSource;

/**
 * Runs the transactions of one sink, with their framework and their observers.
 *
 * @param tracing wraps the observer of {@code options}; both are {@link RecordObserver#NONE} if
 *     records share a transaction
 */
public record TransactionRunner(
    DataSource dataSource,
    TransactionProvider.Source source,
    Duration timeout,
    RecordObserver tracing,
    TransactionProvider.Options options) {

  /**
   * Advances a partition's row in the offset table, and passes the records that have not been
   * written yet to the writer.
   */
  interface Write {
    Delivery run(Transaction transaction, BatchWriter writer) throws Exception;
  }

  /**
   * Runs a write in a transaction, wrapped in both observers.
   *
   * <p>If an observer throws before the transaction begins, the write still runs, but with a writer
   * that throws the observer's exception. A record that the database has already processed never
   * reaches that writer, and therefore does not fail.
   */
  Delivery write(InputRecord first, BatchWriter writer, Write write) throws Exception {
    Callable<Delivery> commit =
        () ->
            Transaction.run(
                source, timeout, transaction -> write.run(isolated(transaction), writer));
    ObservedTransaction.Refusal refusal =
        cause -> withoutFramework(transaction -> write.run(transaction, failingWith(cause)));
    return ObservedTransaction.run(
        tracing,
        first,
        () -> ObservedTransaction.run(options.observer(), first, commit, refusal),
        refusal);
  }

  private Transaction isolated(Transaction transaction) throws SQLException {
    if (!options.isPerRecord() && options.isolation().isEmpty()) {
      transaction.dialect().avoidSharedSnapshot(transaction.session());
    }
    return transaction;
  }

  /**
   * Runs a plain JDBC transaction, because a framework may be unable to begin one without the
   * context that the observer sets, such as a tenant.
   */
  <T, E extends Exception> T withoutFramework(Transaction.Work<T, E> work) throws SQLException, E {
    return Transaction.run(dataSource, timeout, work);
  }

  private static BatchWriter failingWith(Exception cause) {
    return (_, _) -> {
      throw cause;
    };
  }
}
