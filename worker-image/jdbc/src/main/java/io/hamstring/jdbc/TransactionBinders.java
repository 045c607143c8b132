package io.hamstring.jdbc;

import java.util.ServiceLoader;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** Finds the program's {@link TransactionBinder}, and warns if it needs one and has none. */
final class TransactionBinders {

  private static final String SPRING_JDBC = "org/springframework/jdbc/core/JdbcTemplate.class";

  static final TransactionBinder INSTALLED =
      find(TransactionBinder.class.getClassLoader(), LoggerFactory.getLogger(JdbcSink.class)::warn);

  private TransactionBinders() {}

  static TransactionBinder find(ClassLoader classes, Consumer<String> warnings) {
    var binder = ServiceLoader.load(TransactionBinder.class, classes).findFirst();
    if (binder.isEmpty() && classes.getResource(SPRING_JDBC) != null) {
      warnings.accept(
          "Spring's JdbcTemplate, JdbcClient and @Transactional do not join the transaction of a JdbcSink, so their rows can be written twice; write only through the writer's connection, or add io.hamstring:hamstring-spring-boot-starter");
    }
    return binder.orElse((dataSource, connection) -> TransactionBinder.Binding.NONE);
  }
}
