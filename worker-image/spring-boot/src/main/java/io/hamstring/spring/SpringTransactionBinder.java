package io.hamstring.spring;

import io.hamstring.jdbc.TransactionBinder;
import java.sql.Connection;
import javax.sql.DataSource;
import org.springframework.util.ClassUtils;

/** Internal: lets Spring's JDBC, if the application has it, join the transaction of a sink. */
public final class SpringTransactionBinder implements TransactionBinder {

  private static final boolean HAS_SPRING_JDBC =
      ClassUtils.isPresent(
          "org.springframework.jdbc.datasource.ConnectionHolder",
          SpringTransactionBinder.class.getClassLoader());

  @Override
  public Binding bind(DataSource dataSource, Connection connection) {
    return HAS_SPRING_JDBC ? SinkTransaction.bind(dataSource, connection) : Binding.NONE;
  }
}
