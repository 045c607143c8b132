package io.hamstring.spring;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Refuses a JPA transaction on the data source of a running sink. Spring would refuse it too, but
 * with an exception that sends good records to the dead-letter topic.
 */
final class JpaRefusal implements BeanPostProcessor {

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof JpaTransactionManager manager) {
      manager.addListener(
          new TransactionExecutionListener() {
            @Override
            public void beforeBegin(TransactionExecution transaction) {
              var dataSource = manager.getDataSource();
              if (dataSource != null && SinkTransaction.isRunningOn(dataSource)) {
                throw SinkTransaction.refusalOfJpa();
              }
            }
          });
    }
    return bean;
  }
}
