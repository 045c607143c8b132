package io.hamstring.jdbc;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.util.DriverDataSource;
import io.hamstring.broker.PostgresServer;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.jdbc.stage.SqlStageProvider;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.StageEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.UUID;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** An empty database of one test. */
public record TestDatabase(String url, String user, DataSource dataSource) {

  static final String PASSWORD = "pass word/&?";

  public static TestDatabase inMemory() {
    var dataSource = new JdbcDataSource();
    dataSource.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    dataSource.setUser("sa");
    dataSource.setPassword(PASSWORD);
    return new TestDatabase(dataSource.getURL(), "sa", dataSource);
  }

  /** Starts a server, or skips the test if none is installed. */
  static PostgresServer startPostgres() throws IOException {
    assumeTrue(PostgresServer.programs().isPresent(), "there is no PostgreSQL on this machine");
    var server = new PostgresServer(PASSWORD).with("fsync", "off");
    server.start();
    return server;
  }

  static TestDatabase in(PostgresServer server, String name) {
    server.query("postgres", "CREATE DATABASE " + name);
    var dataSource = new PGSimpleDataSource();
    dataSource.setURL(server.url(name));
    dataSource.setUser(PostgresServer.USER);
    dataSource.setPassword(PASSWORD);
    return new TestDatabase(server.url(name), PostgresServer.USER, dataSource);
  }

  static TestDatabase at(String url, String user) {
    return new TestDatabase(
        url, user, new DriverDataSource(url, null, new Properties(), user, PASSWORD));
  }

  public static Stage stage(String className, Map<String, Object> config) {
    return new WorkerSettingsBuilder()
        .name("balances")
        .type(StageType.SQL)
        .group("balances")
        .inputs(List.of("payments"))
        .className(className)
        .config(config)
        .buildStage();
  }

  /** The built-in stage for this database. Its password is in the file {@code password}. */
  StageProcessor<?> builtInStage(Path secrets, Map<String, Object> more) {
    var config = new HashMap<String, Object>();
    config.put("url", url);
    config.put("username", user);
    config.put("passwordFile", "password");
    config.putAll(more);
    return new SqlStageProvider()
        .create(stage(null, config), new StageEnvironment(Clock.systemUTC(), secrets, null));
  }

  void execute(String sql) throws SQLException {
    try (var connection = dataSource.getConnection();
        var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** One text per row, with | between the columns. */
  List<String> rows(String query) throws SQLException {
    var rows = new ArrayList<String>();
    try (var connection = dataSource.getConnection();
        var statement = connection.createStatement();
        var result = statement.executeQuery(query)) {
      while (result.next()) {
        var row = new StringJoiner("|");
        for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
          row.add(result.getString(column));
        }
        rows.add(row.toString());
      }
    }
    return rows;
  }
}
