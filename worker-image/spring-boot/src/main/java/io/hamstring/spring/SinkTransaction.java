package io.hamstring.spring;

import io.hamstring.jdbc.TransactionBinder;
import io.hamstring.stage.ProcessorUnavailableException;
import java.sql.Connection;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * A sink's transaction as Spring sees it: one that is running on this thread already. Templates get
 * its connection, transactional methods take part in it, and its listeners follow the real commit.
 */
final class SinkTransaction extends ConnectionHolder implements TransactionBinder.Binding {

  private static final Logger LOG = LoggerFactory.getLogger(SinkTransaction.class);

  private static final String JPA_HOLDER = "org.springframework.orm.jpa.EntityManagerHolder";

  private final DataSource dataSource;
  private boolean isCommitting;

  private SinkTransaction(DataSource dataSource, Connection connection) {
    super(connection, true);
    this.dataSource = dataSource;
    setSynchronizedWithTransaction(true);
  }

  static TransactionBinder.Binding bind(DataSource dataSource, Connection connection) {
    // Transaction managers, too, use the target of this proxy.
    var target =
        dataSource instanceof TransactionAwareDataSourceProxy proxy
            ? proxy.getTargetDataSource()
            : dataSource;
    var transaction = new SinkTransaction(target, connection);
    TransactionSynchronizationManager.bindResource(target, transaction);
    TransactionSynchronizationManager.initSynchronization();
    TransactionSynchronizationManager.setActualTransactionActive(true);
    return transaction;
  }

  /** Whether this thread is in a sink's transaction on the data source. */
  static boolean isRunningOn(DataSource dataSource) {
    return TransactionSynchronizationManager.getResource(dataSource) instanceof SinkTransaction;
  }

  /** The code is at fault, so its cause lets the partition wait instead of blaming the record. */
  static RuntimeException refusalOfJpa() {
    var reason =
        "JPA cannot join the transaction of a JdbcSink; in the sink, use JdbcTemplate or JdbcClient, and call no @Transactional method that JPA's transaction manager runs";
    return new IllegalTransactionStateException(
        reason, new ProcessorUnavailableException(reason, null));
  }

  @Override
  public void beforeCommit() {
    if (isRollbackOnly()) {
      throw new UnexpectedRollbackException(
          "a transactional method has failed or asked for a rollback, but the writer went on; let its exception pass, or use the propagation NESTED");
    }
    TransactionSynchronizationUtils.triggerBeforeCommit(false);
    // An entity manager accepts changes in any of Spring's transactions, but would not write them.
    if (TransactionSynchronizationManager.getResourceMap().values().stream()
        .anyMatch(resource -> resource.getClass().getName().equals(JPA_HOLDER))) {
      throw refusalOfJpa();
    }
    TransactionSynchronizationUtils.triggerBeforeCompletion();
    isCommitting = true;
  }

  @Override
  public void unbind(boolean isCommitted) {
    if (!isCommitting) {
      TransactionSynchronizationUtils.triggerBeforeCompletion();
    }
    var listeners = TransactionSynchronizationManager.getSynchronizations();
    TransactionSynchronizationManager.unbindResource(dataSource);
    TransactionSynchronizationManager.clear();
    int status =
        isCommitting
            ? TransactionSynchronization.STATUS_UNKNOWN
            : TransactionSynchronization.STATUS_ROLLED_BACK;
    if (isCommitted) {
      status = TransactionSynchronization.STATUS_COMMITTED;
      listeners.forEach(SinkTransaction::afterCommit);
    }
    TransactionSynchronizationUtils.invokeAfterCompletion(listeners, status);
  }

  private static void afterCommit(TransactionSynchronization listener) {
    try {
      listener.afterCommit();
    } catch (RuntimeException failure) {
      LOG.error("a listener has failed after the commit; it is not called again", failure);
    }
  }
}
