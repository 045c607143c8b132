package io.hamstring.spring;

import io.hamstring.jdbc.JdbcSink;
import io.hamstring.jdbc.transaction.OpenTransaction;
import io.hamstring.jdbc.transaction.TransactionProvider;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Begins the transactions of one sink with Spring. */
final class SinkTransactions implements TransactionProvider.Source {

  private static final Logger LOG = LoggerFactory.getLogger(JdbcSink.class);

  private final DataSource dataSource;
  private final TransactionProvider.Options options;
  private final PlatformTransactionManager ownManager;
  private final DefaultTransactionDefinition definition =
      new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
  private final AtomicBoolean hasWarnedOfListeners = new AtomicBoolean();

  SinkTransactions(DataSource dataSource, TransactionProvider.Options options) {
    this.dataSource = ApplicationDatabases.targetOf(dataSource);
    this.options = options;
    this.ownManager = new DataSourceTransactionManager(dataSource);
    definition.setName(JdbcSink.class.getName());
    options.isolation().ifPresent(definition::setIsolationLevel);
  }

  @Override
  public void verifySetup() {
    ApplicationDatabases.afterStartup(new SinkSetup(dataSource, options)::verify);
  }

  @Override
  public OpenTransaction begin() {
    return ApplicationDatabases.managerOf(dataSource)
        .flatMap(this::beginWith)
        .or(() -> beginWith(ownManager))
        .orElseThrow();
  }

  /**
   * Begins a transaction. Empty if the manager does not expose its connection, as with some JPA
   * providers.
   */
  private Optional<OpenTransaction> beginWith(PlatformTransactionManager manager) {
    var status = manager.getTransaction(definition);
    OpenTransaction transaction = null;
    try {
      if (TransactionSynchronizationManager.isSynchronizationActive()
          && TransactionSynchronizationManager.getResource(dataSource)
              instanceof ConnectionHolder holder) {
        var listeners = TransactionListeners.register(options.isPerRecord(), this::warnOfListeners);
        transaction =
            new SinkTransaction(manager, status, dataSource, holder.getConnection(), listeners);
      }
      return Optional.ofNullable(transaction);
    } finally {
      if (transaction == null) {
        manager.rollback(status);
      }
    }
  }

  private void warnOfListeners() {
    if (!hasWarnedOfListeners.getAndSet(true)) {
      LOG.warn(
          "a batch writer registers transaction listeners, so one bad record signals a rollback"
              + " for its whole batch; if the listeners belong to single records, use"
              + " JdbcSink.ofRecords");
    }
  }
}
