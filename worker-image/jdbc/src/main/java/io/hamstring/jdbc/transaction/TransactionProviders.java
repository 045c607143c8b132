package io.hamstring.jdbc.transaction;

import io.hamstring.jdbc.dialect.SqlMessages;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Finds the application's {@link TransactionProvider}, and warns if Spring JDBC is present without
 * one.
 */
public final class TransactionProviders {

  private static final String SPRING_JDBC = "org/springframework/jdbc/core/JdbcTemplate.class";

  public static final TransactionProvider INSTALLED =
      find(
          TransactionProvider.class.getClassLoader(),
          LoggerFactory.getLogger(SqlMessages.SINK_LOGGER)::warn);

  private TransactionProviders() {}

  static TransactionProvider find(ClassLoader classes, Consumer<String> warnings) {
    var provider = ServiceLoader.load(TransactionProvider.class, classes).findFirst();
    if (provider.isEmpty() && classes.getResource(SPRING_JDBC) != null) {
      warnings.accept(
          "JPA, Spring's repositories, JdbcTemplate, JdbcClient and @Transactional do not join the transaction of a JdbcSink, so their rows can be written twice; write only through the writer's connection, or with Spring Boot 4 add io.hamstring:hamstring-spring-boot-starter, which does not run on Spring Boot 3");
    }
    return provider.orElse(TransactionProvider.JDBC);
  }
}
