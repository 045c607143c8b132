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

/**
 * Begins the transactions of one sink with Spring, and warns once about setups that are unsafe with
 * them.
 */
final class SinkTransactions implements TransactionProvider.Source {

  private static final Logger LOG = LoggerFactory.getLogger(JdbcSink.class);

  /**
   * The property path to Hibernate's tenant resolver. It is read by name, because the application
   * may not have Hibernate.
   */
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
          "the sink uses the routing DataSource {}, which selects its target before the"
              + " writer is called; all of the sink's offsets must be stored in one target, so"
              + " use a separate consumer group and sink per target",
          inner.getClass().getName());
    }
    if (ApplicationDatabases.usesOnlyOthersThan(dataSource)) {
      LOG.warn(
          "the sink's DataSource ({}) is not the application's, so JdbcTemplate,"
              + " repositories and @Transactional methods run outside the sink's transaction and"
              + " can write duplicate rows; pass the application's DataSource to the sink, or"
              + " write only through the connection that is passed to the writer",
          dataSource.getClass().getName());
    }
  }

  private void checkTenants(PlatformTransactionManager manager) {
    var properties = new BeanWrapperImpl(manager);
    if (!hasObserver
        && properties.isReadableProperty(TENANT_RESOLVER)
        && properties.getPropertyValue(TENANT_RESOLVER) != null) {
      LOG.warn(
          "Hibernate multi-tenancy resolves the tenant before the writer is called, so rows"
              + " can be written to the default tenant or a previous record's tenant; set the"
              + " tenant in an observer and pass it to the sink's"
              + " withTransactionPerRecord(observer)");
    }
  }

  private void warnOfListeners() {
    if (!hasWarnedOfListeners.getAndSet(true)) {
      LOG.warn(
          "transactional event listeners are used with multi-record transactions, so one"
              + " bad record signals a rollback for valid records too, JPA entities can be stale,"
              + " and a crash can lose the events of every record in the transaction; configure"
              + " the sink with withTransactionPerRecord()");
    }
  }
}
