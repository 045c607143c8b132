package io.hamstring.spring;

import io.hamstring.jdbc.transaction.OpenTransaction;
import io.hamstring.stage.ProcessorUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.NestedTransactionNotSupportedException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/** A sink's transaction that one of Spring's transaction managers has begun, and will end. */
final class SinkTransaction implements OpenTransaction {

  private static final Logger LOG = LoggerFactory.getLogger(SinkTransaction.class);

  private static final String JPA_HOLDER = "org.springframework.orm.jpa.EntityManagerHolder";

  /**
   * The SQLSTATEs that prove that a commit failed: deferred constraint and trigger errors, and
   * conflicts. Excludes 40003, "statement completion unknown".
   */
  private static final String REFUSED_COMMITS = "(?!40003)(2[1-7]|4[0245]|55|P0)...";

  private final PlatformTransactionManager manager;
  private final TransactionStatus status;
  private final DataSource dataSource;
  private final Connection connection;
  private final TransactionListeners listeners;
  private final List<Object> joined = entityManagers();
  private ConnectionHolder guardedHolder;
  private boolean mayBeCommitted;
  private boolean isRecordByRecord;

  SinkTransaction(
      PlatformTransactionManager manager,
      TransactionStatus status,
      DataSource dataSource,
      Connection connection,
      TransactionListeners listeners) {
    this.manager = manager;
    this.status = status;
    this.dataSource = dataSource;
    this.connection = connection;
    this.listeners = listeners;
  }

  @Override
  public Connection connection() {
    return connection;
  }

  @Override
  public void beforeRelease(Runnable cleanup) {
    listeners.beforeRelease(cleanup);
  }

  @Override
  public int call(Connection guarded, Callable<Integer> writer) throws Exception {
    guardedHolder = new ConnectionHolder(guarded, true);
    guardedHolder.setSynchronizedWithTransaction(true);
    TransactionSynchronizationManager.unbindResource(dataSource);
    TransactionSynchronizationManager.bindResource(dataSource, guardedHolder);
    int records = write(writer);
    if (!isRollbackOnly()) {
      TransactionSynchronizationUtils.triggerBeforeCommit(false);
      // Fail if the writer has opened another entity manager. It would accept changes in this
      // Spring transaction, but never write them.
      if (entityManagers().size() > joined.size()) {
        throw foreignJpa(null);
      }
      status.flush();
      TransactionSynchronizationUtils.triggerBeforeCompletion();
      if (records > 1 && !isRecordByRecord) {
        listeners.warnIfShared();
      }
    }
    return records;
  }

  /**
   * Flushes and clears the JPA session between two records. A query or a JDBC template can change
   * rows without the session's knowledge, which would leave its entities stale.
   *
   * <p>The transaction ends instead if a listener or a Hibernate action waits for the commit. These
   * require their entities, and must not be rolled back because of a later record.
   */
  @Override
  public boolean beginNextRecord() {
    isRecordByRecord = true;
    if (joined.isEmpty() || manager instanceof DataSourceTransactionManager) {
      return !listeners.arePending();
    }
    status.flush();
    if (listeners.arePending() || joined.stream().anyMatch(JpaSession::hasCommitActions)) {
      return false;
    }
    joined.forEach(JpaSession::clear);
    return true;
  }

  @Override
  public void markOutcomeUnknown() {
    mayBeCommitted = true;
  }

  /**
   * Runs the writer. A transaction misconfiguration in the application blocks the partition instead
   * of failing a record.
   */
  private static int write(Callable<Integer> writer) throws Exception {
    try {
      return writer.call();
    } catch (NestedTransactionNotSupportedException refused) {
      throw new ProcessorUnavailableException(refused.getMessage(), refused);
    } catch (IllegalTransactionStateException refused) {
      throw String.valueOf(refused.getMessage()).startsWith("Pre-bound JDBC Connection")
          ? foreignJpa(refused)
          : refused;
    }
  }

  private static List<Object> entityManagers() {
    return TransactionSynchronizationManager.getResourceMap().values().stream()
        .filter(resource -> resource.getClass().getName().equals(JPA_HOLDER))
        .toList();
  }

  private static ProcessorUnavailableException foreignJpa(Exception cause) {
    return new ProcessorUnavailableException(
        "the writer uses an EntityManager that is not part of the sink's transaction; give the sink the DataSource of its JpaTransactionManager, and use only one persistence unit",
        cause);
  }

  @Override
  public boolean isRollbackOnly() {
    return status.isRollbackOnly() || guardedHolder != null && guardedHolder.isRollbackOnly();
  }

  @Override
  public void commit() {
    mayBeCommitted = true;
    try {
      manager.commit(status);
    } catch (RuntimeException failure) {
      if (!listeners.isCommitted()) {
        mayBeCommitted = !provesRollback(failure);
        throw failure;
      }
      LOG.error("a failure has followed the commit; the records are written", failure);
    }
  }

  /**
   * Whether a commit failure proves a rollback. Spring's own status is unreliable, because it
   * reports a rollback after most failed commits, even if only the response was lost.
   */
  private static boolean provesRollback(RuntimeException failure) {
    return failure instanceof OptimisticLockingFailureException
        || failure instanceof UnexpectedRollbackException
        || NestedExceptionUtils.getMostSpecificCause(failure) instanceof SQLException refusal
            && String.valueOf(refusal.getSQLState()).matches(REFUSED_COMMITS);
  }

  @Override
  public void close() {
    try {
      if (!status.isCompleted()) {
        if (!mayBeCommitted) {
          listeners.expectRollback();
        }
        rollBackOrClose();
        manager.rollback(status);
      }
    } catch (RuntimeException broken) {
      LOG.debug("the connection has ended, and its transaction with it", broken);
    }
    listeners.afterRelease(!mayBeCommitted);
  }

  /**
   * Rolls back, and closes the connection if the rollback fails. Spring re-enables auto-commit even
   * after a failed rollback, which would commit the offset that the sink wrote in this transaction.
   */
  private void rollBackOrClose() {
    try {
      connection.rollback();
    } catch (SQLException | RuntimeException refused) {
      LOG.debug("the connection is closed, because it cannot roll back", refused);
      JdbcUtils.closeConnection(connection);
    }
  }
}
