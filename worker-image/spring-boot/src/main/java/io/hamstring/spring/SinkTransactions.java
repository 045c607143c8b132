package io.hamstring.spring;

import io.hamstring.jdbc.JdbcSink;
import io.hamstring.jdbc.OpenTransaction;
import io.hamstring.jdbc.TransactionProvider;
import io.hamstring.stage.RecordObserver;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Begins the transactions of one sink with Spring, and warns once of what will not join them. */
final class SinkTransactions implements TransactionProvider.Source {

  private static final Logger LOG = LoggerFactory.getLogger(JdbcSink.class);

  /** A path of properties, because an application need not have Hibernate. */
  private static final String TENANT_RESOLVER =
      "entityManagerFactory.nativeEntityManagerFactory.currentTenantIdentifierResolver";

  private final DataSource dataSource;
  private final boolean isPerRecord;
  private final boolean hasObserver;
  private final PlatformTransactionManager ownManager;
  private final DefaultTransactionDefinition definition =
      new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
  private final AtomicBoolean hasCheckedDataSource = new AtomicBoolean();
  private final AtomicBoolean hasWarnedOfListeners = new AtomicBoolean();

  SinkTransactions(DataSource dataSource, TransactionProvider.Options options) {
    this.dataSource = ApplicationDatabases.targetOf(dataSource);
    this.isPerRecord = options.isPerRecord();
    this.hasObserver = options.observer() != RecordObserver.NONE;
    this.ownManager = new DataSourceTransactionManager(dataSource);
    definition.setName(JdbcSink.class.getName());
    options.isolation().ifPresent(definition::setIsolationLevel);
  }

  @Override
  public OpenTransaction begin() {
    if (!hasCheckedDataSource.getAndSet(true)) {
      checkDataSource();
      ApplicationDatabases.managerOf(dataSource).ifPresent(this::checkTenants);
    }
    return ApplicationDatabases.managerOf(dataSource)
        .flatMap(this::beginWith)
        .or(() -> beginWith(ownManager))
        .orElseThrow();
  }

  /** Empty if the manager does not share its connection, as with some JPA providers. */
  private Optional<OpenTransaction> beginWith(PlatformTransactionManager manager) {
    var status = manager.getTransaction(definition);
    OpenTransaction transaction = null;
    try {
      if (TransactionSynchronizationManager.isSynchronizationActive()
          && TransactionSynchronizationManager.getResource(dataSource)
              instanceof ConnectionHolder holder) {
        var listeners = TransactionListeners.register(isPerRecord, this::warnOfListeners);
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

  private void checkDataSource() {
    var inner = dataSource;
    while (inner instanceof DelegatingDataSource outer) {
      inner = outer.getTargetDataSource();
    }
    if (inner instanceof AbstractRoutingDataSource) {
      LOG.warn(
          "the sink has the routing DataSource {}, which chooses its target before the writer sees a record, and the sink's offsets must stay in one target; use one group and one sink for each target",
          inner.getClass().getName());
    }
    if (ApplicationDatabases.usesOnlyOthersThan(dataSource)) {
      LOG.warn(
          "the sink's DataSource, a {}, is not the application's, so JdbcTemplate, repositories and @Transactional do not join its transaction, and their rows can be written twice; pass the application's DataSource, or write only through the writer's connection",
          dataSource.getClass().getName());
    }
  }

  private void checkTenants(PlatformTransactionManager manager) {
    var properties = new BeanWrapperImpl(manager);
    if (!hasObserver
        && properties.isReadableProperty(TENANT_RESOLVER)
        && properties.getPropertyValue(TENANT_RESOLVER) != null) {
      LOG.warn(
          "Hibernate has tenants, and chooses one before the writer sees a record, so rows go to the default tenant or to that of an earlier record; set the tenant in the observer of the sink's withTransactionPerRecord(observer)");
    }
  }

  private void warnOfListeners() {
    if (!hasWarnedOfListeners.getAndSet(true)) {
      LOG.warn(
          "transactional listeners follow a transaction of several records, so one bad record reports a rollback for good ones, JPA can read stale entities, and a crash loses the events of all; add withTransactionPerRecord() to the sink");
    }
  }
}
