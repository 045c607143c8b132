package io.hamstring.worker.failures;

import io.hamstring.broker.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The PostgreSQL server that all cases of {@link StageKind#SQL} share. */
final class Database implements AutoCloseable {

  private static final String NAME = "postgres";
  private static final String PASSWORD = "test";
  private static final int SHORTEST_TIMEOUT_SECONDS = 5;

  private final PostgresServer server = new PostgresServer(PASSWORD).with("fsync", "off");

  Database() throws IOException {
    server.start();
    server.query(NAME, "CREATE TABLE results (topic text, key text, record int, count int)");
  }

  /** The {@code config} of a stage that reads this topic. Writes its password into the folder. */
  Map<String, Object> config(String topic, Duration timeout, Path secrets) throws IOException {
    Files.writeString(secrets.resolve("password"), PASSWORD);
    return Map.of(
        "url",
        server.url(NAME),
        "username",
        PostgresServer.USER,
        "passwordFile",
        "password",
        "timeout",
        Math.max(timeout.toSeconds(), SHORTEST_TIMEOUT_SECONDS) + "s",
        "tablePrefix",
        topic.replace('-', '_') + "_");
  }

  /** The rows for the records of a topic, in the form of the outputs of other stages. */
  List<String> results(String topic) throws SQLException {
    var results = new ArrayList<String>();
    try (var connection =
            DriverManager.getConnection(server.url(NAME), PostgresServer.USER, PASSWORD);
        var query =
            connection.prepareStatement("SELECT record, count FROM results WHERE topic = ?")) {
      query.setString(1, topic);
      try (var rows = query.executeQuery()) {
        while (rows.next()) {
          results.add("[" + rows.getInt(1) + "," + rows.getInt(2) + "]");
        }
      }
    }
    return results;
  }

  @Override
  public void close() {
    server.close();
  }
}
