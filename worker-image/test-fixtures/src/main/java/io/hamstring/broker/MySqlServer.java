package io.hamstring.broker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * A MySQL or MariaDB server on a free loopback port. Its data is in a temporary folder until it is
 * closed. The product's JDBC driver must be on the class path.
 */
public final class MySqlServer extends DatabaseServer {

  /** A user with all privileges. */
  public static final String USER = "admin";

  private static final Duration START_BOUND = Duration.ofSeconds(120);

  /**
   * The servers that {@code .ci/tools mysql} installs, with their paths as seen from a module's
   * directory.
   */
  public enum Product {
    MYSQL("../../target/mysql/bin/mysqld"),
    MARIADB("/usr/sbin/mariadbd");

    private final String program;

    Product(String program) {
      this.program = Path.of(program).toAbsolutePath().normalize().toString();
    }

    public boolean isInstalled() {
      return Files.isExecutable(Path.of(program));
    }
  }

  private final Product product;
  private final String password;
  private final int port = freePorts(1)[0];
  private final Path folder;
  private String binaryLog = "--skip-log-bin";

  /**
   * Prepares the server without starting it.
   *
   * @param password password of the user {@link #USER}, without quotes and backslashes
   */
  public MySqlServer(Product product, String password) throws IOException {
    this.product = product;
    this.password = password;
    folder = Files.createTempDirectory("hamstring-mysql");
    Files.writeString(
        folder.resolve("init.sql"),
        """
        CREATE USER IF NOT EXISTS %1$s IDENTIFIED BY '%2$s';
        GRANT ALL ON *.* TO %1$s WITH GRANT OPTION;
        """
            .formatted(USER, password));
  }

  /** Enables the binary log, without which {@code binlog_format} has no effect. */
  public MySqlServer withBinaryLog() {
    binaryLog = "--log-bin=binlog";
    return this;
  }

  /** The URL has one parameter, because MariaDB has no certificate, and its driver requires TLS. */
  @Override
  public String url(String database) {
    return "jdbc:%s://%s:%s/%s?sslMode=%s"
        .formatted(
            product.name().toLowerCase(Locale.ROOT),
            HOST,
            port,
            database,
            product == Product.MYSQL ? "PREFERRED" : "disable");
  }

  @Override
  public String user() {
    return USER;
  }

  /**
   * In MariaDB, the database uses latin1, so that tests cover tables that do not default to UTF-8.
   */
  @Override
  public void createDatabase(String name) {
    query(
        "",
        "CREATE DATABASE " + name + (product == Product.MARIADB ? " CHARACTER SET latin1" : ""));
  }

  @Override
  public String query(String database, String sql) {
    try (var connection =
            DriverManager.getConnection(url(database) + "&allowMultiQueries=true", USER, password);
        var statement = connection.createStatement()) {
      var rows = new StringJoiner("\n");
      var result = statement.execute(sql) ? statement.getResultSet() : null;
      while (result != null && result.next()) {
        var row = new StringJoiner("|");
        for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
          row.add(result.getString(column));
        }
        rows.add(row.toString());
      }
      return rows.toString();
    } catch (SQLException e) {
      throw new IllegalStateException("cannot run " + sql, e);
    }
  }

  @Override
  void launch() {
    try {
      if (!Files.exists(folder.resolve("data"))) {
        initialize();
      }
      process =
          ChildProcess.start(
              command(
                  product.program,
                  "--bind-address=" + HOST,
                  "--port=" + port,
                  "--socket=" + folder.resolve("socket"),
                  "--init-file=" + folder.resolve("init.sql"),
                  "--loose-mysqlx=OFF",
                  binaryLog,
                  // As in MariaDB's packages. The built-in default of MariaDB 10 is latin1, which
                  // its
                  // driver declares at the login although it sends the user name in UTF-8.
                  "--character-set-server=utf8mb4",
                  "--sync-binlog=0",
                  "--skip-name-resolve",
                  "--performance-schema=OFF"));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start " + product + " in " + folder, e);
    }
  }

  private void initialize() throws IOException {
    var command =
        product == Product.MYSQL
            ? command(product.program, "--initialize")
            : command("mariadb-install-db", "--skip-test-db", "--skip-name-resolve");
    if (command.start().onExit().join().exitValue() != 0) {
      throw new IOException(Files.readString(log()));
    }
  }

  private ProcessBuilder command(String program, String... arguments) {
    var words =
        new ArrayList<>(
            List.of(
                program,
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + folder.resolve("data"),
                "--tmpdir=" + folder,
                // With this setting, commits survive a process kill without waiting for the disk.
                "--innodb-flush-log-at-trx-commit=2"));
    words.addAll(List.of(arguments));
    return new ProcessBuilder(words)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
  }

  @Override
  void awaitReady() {
    if (!answersWithin(START_BOUND, () -> query("", "SELECT 1"))) {
      throw new IllegalStateException(product + " did not start: " + read(log()));
    }
  }

  /** Kills the server and deletes its data. */
  @Override
  public void close() {
    kill();
    delete(folder);
  }

  private Path log() {
    return folder.resolve("log");
  }
}
