package io.hamstring.jdbc.stage;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.jdbc.dialect.Dialect;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * Creates a stage's connection pool. The credentials are read for each new connection, so a
 * password change requires no restart.
 */
record ConnectionPool(SqlStageSettings settings, Path secretsFolder) {

  /**
   * The timeout for validating a pooled connection. It is short, so that there is still time to
   * open a new connection if the pooled one is dead.
   */
  private static final Duration VALIDATION_TIMEOUT = Duration.ofSeconds(2);

  private static final String SOCKET_TIMEOUT = "socketTimeout";

  /** Creates the pool, which connects on first use. */
  HikariDataSource open(Stage stage) {
    requireDriver();
    var config = new HikariConfig();
    config.setPoolName(stage.name());
    config.setJdbcUrl(settings.url());
    config.setCredentialsProvider(this::credentials);
    // One extra connection for the periodic check for lost deliveries.
    config.setMaximumPoolSize(stage.concurrency() + 1);
    config.setMinimumIdle(0);
    config.setInitializationFailTimeout(-1);
    config.setConnectionTimeout(Dialect.CHECK_TIMEOUT.toMillis());
    config.setValidationTimeout(VALIDATION_TIMEOUT.toMillis());
    socketTimeout().ifPresent(value -> config.addDataSourceProperty(SOCKET_TIMEOUT, value));
    // Options in the URL take precedence over these.
    if (settings.url().startsWith(SqlStageSettings.POSTGRESQL_URL)) {
      config.addDataSourceProperty("ApplicationName", stage.group());
      // Disable server-side prepared statements. They keep a column's old type after a schema
      // change, and fail behind a connection pooler.
      config.addDataSourceProperty("prepareThreshold", "0");
      if (settings.preparesForEachBatch()) {
        config.addDataSourceProperty("preparedStatementCacheQueries", "0");
      }
    }
    if (settings.certificateFile() != null) {
      config.addDataSourceProperty("sslmode", "verify-full");
      config.addDataSourceProperty(
          "sslrootcert", secretsFolder.resolve(settings.certificateFile()).toString());
    }
    return new HikariDataSource(config);
  }

  /**
   * The socket timeout for logins: in seconds for PostgreSQL, and in milliseconds for MySQL and
   * MariaDB. The pool opens one connection at a time, so a hanging login would block all later
   * ones. Transactions set their own timeout.
   *
   * <p>Empty for other databases. Their drivers only get JDBC's login timeout, which the pool
   * derives from its connection timeout.
   */
  private Optional<String> socketTimeout() {
    var url = settings.url();
    // Keep a timeout set in the URL, which MySQL's driver would otherwise override with this one.
    if (url.contains(SOCKET_TIMEOUT + "=")) {
      return Optional.empty();
    }
    long millis = settings.timeout().toMillis();
    if (url.startsWith(SqlStageSettings.POSTGRESQL_URL)) {
      return Optional.of(Long.toString((millis + 999) / 1_000));
    }
    return url.matches("jdbc:(mysql|mariadb):.*")
        ? Optional.of(Long.toString(millis))
        : Optional.empty();
  }

  private void requireDriver() {
    try {
      DriverManager.getDriver(settings.url());
    } catch (SQLException missing) {
      throw new InvalidSettingsException(
          "config.url: no JDBC driver accepts it; correct it, or add the driver's jar to the image");
    }
  }

  private Credentials credentials() {
    return Credentials.of(
        settings.usernameFile() == null ? settings.username() : secret(settings.usernameFile()),
        settings.passwordFile() == null ? null : secret(settings.passwordFile()));
  }

  private String secret(String file) {
    try {
      return Files.readString(secretsFolder.resolve(file)).replaceFirst("\\R\\z", "");
    } catch (IOException unreadable) {
      throw new UncheckedIOException("cannot read the Secret's file " + file, unreadable);
    }
  }
}
