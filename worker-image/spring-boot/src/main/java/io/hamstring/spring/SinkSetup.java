package io.hamstring.spring;

import io.hamstring.jdbc.transaction.TransactionProvider.Options;
import io.hamstring.jdbc.transaction.TransactionProvider.Setup;
import io.hamstring.stage.RecordObserver;
import javax.sql.DataSource;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** Refuses a sink that can write duplicate or misplaced rows, unless it declares its setup. */
record SinkSetup(DataSource dataSource, Options options) {

  /**
   * The property path to Hibernate's tenant resolver. It is read by name, because the application
   * may not have Hibernate.
   */
  private static final String TENANT_RESOLVER =
      "entityManagerFactory.nativeEntityManagerFactory.currentTenantIdentifierResolver";

  /** Requires that the application's beans exist. */
  void verify() {
    if (!isIntended(Setup.ROUTING_DATA_SOURCE) && isRouting()) {
      throw new IllegalStateException(
          "a JdbcSink uses a routing DataSource, which selects its target before the writer is"
              + " called, so rows can be written to the wrong target or twice; use a separate"
              + " consumer group and sink per target, or declare withSingleTarget() on the sink if"
              + " all of its transactions are routed to the same database");
    }
    if (!isIntended(Setup.SEPARATE_DATA_SOURCE)
        && ApplicationDatabases.usesOnlyOthersThan(dataSource)) {
      throw new IllegalStateException(
          "the DataSource of a JdbcSink ("
              + dataSource.getClass().getName()
              + ") is not the application's, so JdbcTemplate, repositories and @Transactional"
              + " methods run outside the sink's transaction and can write duplicate rows; pass the"
              + " application's DataSource to the sink, or declare withSeparateDataSource() on the"
              + " sink if the writer writes only through the connection that is passed to it");
    }
    if (!isIntended(Setup.TENANT_WITHOUT_OBSERVER)
        && options.observer() == RecordObserver.NONE
        && hasTenantResolver()) {
      throw new IllegalStateException(
          "Hibernate resolves the tenant before the writer of a JdbcSink is called, so rows can be"
              + " written to the default tenant or a previous record's tenant; set the tenant in an"
              + " observer and pass it to the sink's withTransactionPerRecord(observer), or declare"
              + " withSingleTenant() on the sink if the tenant does not depend on the record");
    }
  }

  private boolean isIntended(Setup setup) {
    return options.intended().contains(setup);
  }

  private boolean isRouting() {
    var inner = dataSource;
    while (inner instanceof DelegatingDataSource outer) {
      inner = outer.getTargetDataSource();
    }
    return inner instanceof AbstractRoutingDataSource;
  }

  private boolean hasTenantResolver() {
    return ApplicationDatabases.managerOf(dataSource)
        .map(BeanWrapperImpl::new)
        .filter(manager -> manager.isReadableProperty(TENANT_RESOLVER))
        .map(manager -> manager.getPropertyValue(TENANT_RESOLVER))
        .isPresent();
  }
}
