package io.hamstring.jdbc.sink;

import io.hamstring.jdbc.dialect.SqlMessages;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordObserver;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the transaction of one record within an observer. Only the transaction decides the outcome:
 * an observer can neither hide a failure nor fail a record that is committed.
 */
final class ObservedTransaction {

  private static final Logger LOG = LoggerFactory.getLogger(SqlMessages.SINK_LOGGER);

  private final Callable<Delivery> transaction;
  private boolean isCalled;
  private Delivery delivery;
  private Exception failure;

  /**
   * Runs instead of the transaction if the observer throws or returns without starting the
   * transaction.
   */
  interface Refusal {
    Delivery run(Exception cause) throws Exception;
  }

  private ObservedTransaction(Callable<Delivery> transaction) {
    this.transaction = transaction;
  }

  static Delivery run(
      RecordObserver observer, InputRecord record, Callable<Delivery> transaction, Refusal refusal)
      throws Exception {
    return observer == RecordObserver.NONE
        ? transaction.call()
        : new ObservedTransaction(transaction).runWithin(observer, record, refusal);
  }

  private Delivery runWithin(RecordObserver observer, InputRecord record, Refusal refusal)
      throws Exception {
    try {
      observer.observe(record, _ -> runOnce());
    } catch (Exception | AssertionError | LinkageError thrown) {
      if (delivery != null) {
        LOG.error("an observer has failed after the commit; the record is written", thrown);
        if (thrown instanceof InterruptedException) {
          Thread.currentThread().interrupt();
        }
      } else if (!isCalled && thrown instanceof Exception cause) {
        return refusal.run(cause);
      } else if (failure == null) {
        throw thrown;
      }
    }
    if (failure != null) {
      throw failure;
    }
    return delivery != null ? delivery : refusal.run(brokenContract());
  }

  private void runOnce() throws Exception {
    if (isCalled) {
      throw brokenContract();
    }
    isCalled = true;
    try {
      delivery = transaction.call();
    } catch (Exception thrown) {
      failure = thrown;
      throw thrown;
    }
  }

  private static IllegalStateException brokenContract() {
    return new IllegalStateException(
        "the observer of withTransactionPerRecord(...) must run call.run(...) once, and throw what that throws");
  }
}
