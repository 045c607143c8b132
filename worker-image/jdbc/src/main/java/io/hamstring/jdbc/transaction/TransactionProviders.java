package io.hamstring.jdbc.transaction;

import io.hamstring.jdbc.transaction.TransactionProvider.Options;
import io.hamstring.jdbc.transaction.TransactionProvider.Setup;
import java.util.ServiceLoader;

/** Finds the application's {@link TransactionProvider}, and detects Spring JDBC without one. */
public final class TransactionProviders {

  /** What can go wrong if {@link #lacksStarter()}. */
  public static final String RISK_WITHOUT_STARTER =
      "JPA, Spring's repositories, JdbcTemplate, JdbcClient and @Transactional do not join the"
          + " transaction of a JdbcSink, so their rows can be written twice";

  private static final String SPRING_JDBC = "org/springframework/jdbc/core/JdbcTemplate.class";

  private static final ClassLoader CLASSES = TransactionProvider.class.getClassLoader();

  public static final TransactionProvider INSTALLED =
      ServiceLoader.load(TransactionProvider.class, CLASSES)
          .findFirst()
          .orElse(TransactionProvider.JDBC);

  private TransactionProviders() {}

  /** Whether Spring JDBC is on the class path, but cannot join a sink's transaction. */
  public static boolean lacksStarter() {
    return INSTALLED == TransactionProvider.JDBC && CLASSES.getResource(SPRING_JDBC) != null;
  }

  /** Fails if {@link #lacksStarter()}, unless the sink has declared a separate data source. */
  public static void requireStarter(Options options) {
    if (!options.intended().contains(Setup.SEPARATE_DATA_SOURCE) && lacksStarter()) {
      throw new IllegalStateException(
          "Spring JDBC is on the class path without Hamstring's starter. "
              + RISK_WITHOUT_STARTER
              + "; with Spring Boot 4, add io.hamstring:hamstring-spring-boot-starter, or declare"
              + " withSeparateDataSource() on the sink if the writer writes only through the"
              + " connection that is passed to it");
    }
  }
}
