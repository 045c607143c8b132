package io.hamstring.jdbc;

import static io.hamstring.jdbc.JdbcSinkContract.delivered;
import static io.hamstring.jdbc.Payment.batch;
import static io.hamstring.jdbc.Payment.position;
import static io.hamstring.jdbc.Payment.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerCertificates;
import io.hamstring.broker.PostgresServer;
import io.hamstring.stage.Batch;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.StageProcessor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each fault is named and rejects no record, and the same stage continues when it is over. */
@Tag("nightly")
@Tag("sql")
@Timeout(60)
class PostgresOutagesTest {

  private static final String STATEMENT = "INSERT INTO booked VALUES (:value)";
  private static final Batch FIRST = batch(position(0, 0), range(0, 2));

  private static PostgresServer server;
  private static int databases;

  @TempDir Path secrets;

  private String name;
  private TestDatabase database;

  @BeforeAll
  static void startServer() throws IOException {
    server = TestDatabase.startPostgres();
  }

  @AfterAll
  static void stopServer() {
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void createDatabase() throws Exception {
    server.start();
    name = "shop" + ++databases;
    database = TestDatabase.in(server, name);
    database.execute("CREATE TABLE booked (amount BIGINT)");
    Files.writeString(secrets.resolve("password"), TestDatabase.PASSWORD);
  }

  private StageProcessor<?> preparedStage() throws Exception {
    var stage = database.builtInStage(secrets, Map.of("statement", STATEMENT));
    stage.prepare();
    return stage;
  }

  private static void assertWaits(StageProcessor<?> stage, String... message) {
    assertThatThrownBy(() -> stage.process(FIRST, null))
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContainingAll(message);
  }

  private void assertContinues(StageProcessor<?> stage) throws SQLException {
    await()
        .pollInSameThread()
        .ignoreException(ProcessorUnavailableException.class)
        .forever()
        .untilAsserted(
            () -> {
              stage.prepare();
              assertThat(delivered(stage.process(FIRST, null))).containsExactly(0L, 1L);
            });
    assertThat(database.rows("SELECT amount FROM booked ORDER BY 1")).containsExactly("0", "1");
  }

  private void endSessions() {
    server.query(
        "postgres",
        "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname = '%s'"
            .formatted(name));
  }

  @Test
  void theNextOwnerEndsTheTransactionOfAFrozenOne() throws Exception {
    var hasLock = new CountDownLatch(1);
    var wakesUp = new CountDownLatch(1);
    var frozen =
        JdbcSink.ofRecords(
            database.dataSource(),
            (payment, connection) -> {
              JdbcSinkContract.book(payment, connection);
              hasLock.countDown();
              wakesUp.await();
            });
    try (var stage = preparedStage();
        var bystander = database.dataSource().getConnection();
        var statement = bystander.createStatement()) {
      statement.execute("SELECT pg_advisory_lock(1)");
      var call = new FutureTask<>(() -> frozen.processUntilFailure(FIRST, null));
      new Thread(call).start();
      hasLock.await();

      assertThat(delivered(stage.process(FIRST, null))).containsExactly(0L, 1L);

      wakesUp.countDown();
      assertThat(call.get().failure()).isInstanceOf(ProcessorUnavailableException.class);
      assertContinues(frozen);
      assertThat(bystander.isValid(5)).isTrue();
    }
  }

  @Test
  void anOutage() throws Exception {
    try (var stage = preparedStage()) {
      server.kill();
      assertWaits(stage, "The database cannot be reached");
      assertWaits(stage, "The database cannot be reached", "refused");

      server.start();
      assertContinues(stage);
    }
  }

  @Test
  void aFailoverToAReadOnlyServer() throws Exception {
    server.query(name, "ALTER DATABASE " + name + " SET default_transaction_read_only = on");
    try (var stage = database.builtInStage(secrets, Map.of("statement", STATEMENT))) {
      assertThatThrownBy(stage::prepare).hasMessageContaining("The database is read-only");
      server.query("postgres", "ALTER DATABASE " + name + " RESET ALL");
      stage.prepare();

      server.query(name, "ALTER DATABASE " + name + " SET default_transaction_read_only = on");
      endSessions();
      await()
          .pollInSameThread()
          .untilAsserted(() -> assertWaits(stage, "The database is read-only"));

      // Open sessions stay read-only, like those with a server that is no longer the primary.
      server.query("postgres", "ALTER DATABASE " + name + " RESET ALL");
      assertContinues(stage);
    }
  }

  @Test
  void aWrongPassword() throws Exception {
    Files.writeString(secrets.resolve("password"), "not it");
    try (var stage = database.builtInStage(secrets, Map.of("statement", STATEMENT))) {
      assertThatThrownBy(stage::prepare)
          .hasMessageContainingAll("The database rejects the user", "password authentication")
          .hasMessageNotContaining("not it");

      Files.writeString(secrets.resolve("password"), TestDatabase.PASSWORD);
      assertContinues(stage);
    }
  }

  @Test
  void credentialsCanContainNonAsciiCharactersQuotesAndLineBreaks() throws Exception {
    var user = "jürgen 'a'\nb";
    var password = "hunter2 €ü \"a\" 'b' \\\nc";
    database.execute("CREATE USER \"%s\" SUPERUSER PASSWORD $$%s$$".formatted(user, password));
    Files.writeString(secrets.resolve("user"), user + "\n");
    Files.writeString(secrets.resolve("password"), password + "!");
    var config = Map.<String, Object>of("statement", STATEMENT, "usernameFile", "user");
    try (var stage = database.builtInStage(secrets, config)) {
      assertThat(Throwables.getStackTrace(catchThrowable(stage::prepare)))
          .contains("The database rejects the user")
          .doesNotContain("hunter2");

      Files.writeString(secrets.resolve("password"), password + "\n");
      assertContinues(stage);
    }
  }

  @Test
  void aUserWhoMayNotCreateTablesGetsTheStatements() throws Exception {
    database.execute(
        "CREATE USER clerk PASSWORD '%s'; REVOKE CREATE ON SCHEMA public FROM PUBLIC"
            .formatted(TestDatabase.PASSWORD));
    try (var stage =
        database.builtInStage(secrets, Map.of("statement", STATEMENT, "username", "clerk"))) {
      var message = catchThrowable(stage::prepare).getMessage();
      assertThat(message).contains("permission denied").hasSizeLessThan(1_500);

      database.execute(message.substring(message.indexOf("CREATE TABLE hamstring_offsets")));
      assertThatThrownBy(stage::prepare).hasMessageContaining("The database rejects the user");

      database.execute(
          "GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO clerk");
      assertContinues(stage);
    }
  }

  @Test
  void aLockOfAnotherProgramIsLeftAlone() throws Exception {
    try (var stage = preparedStage();
        var migration = database.dataSource().getConnection();
        var statement = migration.createStatement()) {
      migration.setAutoCommit(false);
      statement.execute("LOCK TABLE booked");

      assertWaits(stage, "The database is busy", "lock timeout");

      migration.commit();
      assertContinues(stage);
    }
  }

  @Test
  void aDeadlock() throws Exception {
    try (var stage = preparedStage();
        var other = database.dataSource().getConnection();
        var statement = other.createStatement()) {
      other.setAutoCommit(false);
      // The session that looks for the deadlock first is the one that fails.
      statement.execute("SET deadlock_timeout = '1min'; LOCK TABLE booked");
      var call = new FutureTask<>(() -> stage.processUntilFailure(FIRST, null));
      new Thread(call).start();
      await().until(() -> !database.rows("SELECT 1 FROM pg_locks WHERE NOT granted").isEmpty());

      statement.execute("LOCK TABLE hamstring_offsets");

      assertThat(call.get().failure())
          .isInstanceOf(ProcessorUnavailableException.class)
          .hasMessageContainingAll("The database is busy", "deadlock detected");
      other.commit();
      assertContinues(stage);
    }
  }

  @Test
  void aServerThatTheCertificatesDoNotProve() throws Exception {
    var certificates = BrokerCertificates.in(secrets.resolve("certificates"));
    Files.copy(certificates.authority(), secrets.resolve("ca.crt"));
    try (var stage =
        database.builtInStage(
            secrets, Map.of("statement", STATEMENT, "certificateFiles", List.of("ca.crt")))) {
      assertThatThrownBy(stage::prepare).hasMessageContaining("does not support SSL");

      server.stop();
      server.withTls(certificates.broker().certificate(), certificates.broker().key()).start();
      assertContinues(stage);
    }
  }
}
