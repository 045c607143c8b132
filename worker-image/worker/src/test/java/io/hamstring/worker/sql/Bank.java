package io.hamstring.worker.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.util.DriverDataSource;
import io.hamstring.broker.DatabaseServer;
import io.hamstring.broker.PostgresServer;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.jdbc.JdbcSink;
import io.hamstring.kafka.ExactlyOnceProcessor;
import io.hamstring.kafka.TestKafka;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.worker.process.TestWorkerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.awaitility.core.ConditionFactory;

/**
 * A topic of payments, its dead-letter topic, and a database of accounts.
 *
 * @param name of the database and of the consumer group
 */
record Bank(
    TestKafka kafka, DatabaseServer server, String name, String payments, String deadLetters) {

  static final int ACCOUNTS = 400;
  static final String INCREMENT =
      "UPDATE accounts SET balance = balance + :value.cents WHERE id = :value.account";

  static final String PASSWORD = "pass word/&?";

  /** The tests kill workers from outside, which must not count against a good record. */
  private static final int ATTEMPTS = 1_000;

  /** Starts a server, or skips the test if none is installed. */
  static PostgresServer startPostgres() throws IOException {
    assumeTrue(PostgresServer.programs().isPresent(), "there is no PostgreSQL on this machine");
    var server = new PostgresServer(PASSWORD).with("fsync", "off");
    server.start();
    return server;
  }

  static Bank open(TestKafka kafka, DatabaseServer server, int partitions) {
    var name = "bank_" + UUID.randomUUID().toString().substring(0, 8);
    server.createDatabase(name);
    server.query(
        name,
        """
        CREATE TABLE accounts (id int PRIMARY KEY, balance bigint NOT NULL CHECK (balance >= 0));
        INSERT INTO accounts VALUES %s"""
            .formatted(
                IntStream.range(0, ACCOUNTS)
                    .mapToObj(id -> "(" + id + ", 0)")
                    .collect(Collectors.joining(","))));
    return new Bank(kafka, server, name, kafka.createTopic(partitions), kafka.createTopic(1));
  }

  static String payment(int account, long cents) {
    return "{\"account\": " + account + ", \"cents\": " + cents + "}";
  }

  static ConditionFactory patiently() {
    return await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(50))
        .atMost(Duration.ofSeconds(60))
        .ignoreExceptions();
  }

  DataSource dataSource() {
    return new DriverDataSource(server.url(name), null, new Properties(), server.user(), PASSWORD);
  }

  /** A worker that is not started. Its sessions have the pod as their application name or user. */
  TestWorkerProcess worker(String pod, Path folder, String className, Map<String, Object> more)
      throws IOException {
    return worker(pod, folder, className, more, server.url(name));
  }

  TestWorkerProcess worker(
      String pod, Path folder, String className, Map<String, Object> more, String url)
      throws IOException {
    return worker(pod, folder, className, more, url, UnaryOperator.identity());
  }

  TestWorkerProcess worker(
      String pod,
      Path folder,
      String className,
      Map<String, Object> more,
      String url,
      UnaryOperator<WorkerSettings> change)
      throws IOException {
    var secrets = Files.createDirectories(folder.resolve("secrets"));
    Files.writeString(secrets.resolve("password"), PASSWORD);
    var config = new HashMap<>(more);
    if (server instanceof PostgresServer) {
      config.put("url", url + "?ApplicationName=" + pod);
      config.put("username", server.user());
    } else {
      server.query(
          name,
          "CREATE USER '%1$s' IDENTIFIED BY '%2$s'; GRANT ALL ON *.* TO '%1$s'"
              .formatted(pod, PASSWORD));
      config.put("url", url);
      config.put("username", pod);
    }
    config.put("passwordFile", "password");
    var settings =
        new WorkerSettingsBuilder()
            .pipeline("bank")
            .name("balances")
            .type(StageType.SQL)
            .group(name)
            .inputs(List.of(payments))
            .className(className)
            .onPoison(new OnPoison(ATTEMPTS, deadLetters, OnPoison.Then.STOP))
            .config(config)
            .bootstrapServers(kafka.broker().bootstrapServers())
            .groupProtocol(GroupProtocol.CLASSIC)
            .build();
    return TestWorkerProcess.of(pod, folder, change.apply(settings))
        .withVariable(WorkerPodConstants.SECRETS_DIR, secrets.toAbsolutePath().toString());
  }

  /** Whether a worker's transaction waits, while another has locked all accounts. */
  boolean isBlocked(String pod) throws SQLException {
    var sessions =
        server instanceof PostgresServer
            ? "pg_stat_activity WHERE wait_event_type = 'Lock' AND backend_xid IS NOT NULL AND application_name"
            : "information_schema.processlist WHERE info LIKE 'UPDATE accounts%' AND user";
    return number("SELECT count(*) FROM " + sessions + " = '" + pod + "'") > 0;
  }

  /** Replaces the whole database with a dump. */
  void restore(String backup) {
    server.query(
        name, "BEGIN; DROP SCHEMA public CASCADE; CREATE SCHEMA public; " + backup + "\nCOMMIT;");
  }

  /** Moves the group's offsets back to where the database is. */
  Map<Partition, Long> continueFromDatabase(boolean dryRun) throws ProcessorUnavailableException {
    var sink =
        JdbcSink.ofBatches(dataSource(), (records, connection) -> fail("nothing is written"));
    return ExactlyOnceProcessor.builder(kafka.broker().bootstrapServers(), name)
        .from(payments)
        .continueFromDatabase(sink, dryRun);
  }

  long number(String query) throws SQLException {
    try (var connection = dataSource().getConnection();
        var statement = connection.createStatement();
        var row = statement.executeQuery(query)) {
      row.next();
      return row.getLong(1);
    }
  }

  long balance(int account) throws SQLException {
    return number("SELECT balance FROM accounts WHERE id = " + account);
  }

  /** The sum of the offsets that Kafka has for the payments. */
  long committed() {
    return kafka.committedOffsets(name, payments).values().stream()
        .mapToLong(OffsetAndMetadata::offset)
        .sum();
  }

  void awaitCommitted(long offsets) {
    patiently().untilAsserted(() -> assertThat(committed()).isEqualTo(offsets));
  }
}
