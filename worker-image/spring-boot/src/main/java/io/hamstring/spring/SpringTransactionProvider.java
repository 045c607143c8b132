package io.hamstring.spring;

import io.hamstring.jdbc.transaction.TransactionProvider;
import javax.sql.DataSource;
import org.springframework.util.ClassUtils;

/** Internal: lets Spring run the transactions of a sink, if the application has Spring's JDBC. */
public final class SpringTransactionProvider implements TransactionProvider {

  private static final boolean HAS_SPRING_JDBC =
      ClassUtils.isPresent(
          "org.springframework.jdbc.datasource.ConnectionHolder",
          SpringTransactionProvider.class.getClassLoader());

  @Override
  public Source sourceFor(DataSource dataSource, Options options) {
    return HAS_SPRING_JDBC
        ? new SinkTransactions(dataSource, options)
        : JDBC.sourceFor(dataSource, options);
  }
}
