package io.hamstring.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.broker.MySqlServer;
import io.hamstring.broker.MySqlServer.Product;
import io.hamstring.recovery.failure.FailureCause;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The starter with JPA on MySQL and on MariaDB. */
@Tag("nightly")
@Tag("mysql")
@ParameterizedClass
@EnumSource(Product.class)
class MySqlJpaSinkTest extends JpaSinkTest {

  private static MySqlServer server;

  @Parameter Product product;

  @BeforeParameterizedClassInvocation
  static void startServer(Product product) throws IOException {
    assumeTrue(product.isInstalled(), "run .ci/tools mysql");
    server = new MySqlServer(product, TestShop.PASSWORD);
    server.start();
  }

  @AfterParameterizedClassInvocation
  static void stopServer() {
    if (server != null) {
      server.close();
      server = null;
    }
  }

  @Override
  void connect() {
    server.query("", "DROP DATABASE IF EXISTS shop");
    server.createDatabase("shop");
    pool.setJdbcUrl(server.url("shop"));
    pool.setUsername(server.user());
    pool.setPassword(TestShop.PASSWORD);
    if (product == Product.MARIADB) {
      // Newer releases have this default, with which a lost race is the error 1020.
      pool.setConnectionInitSql("SET innodb_snapshot_isolation = ON");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"HOLD", "RELEASE_AFTER_TRANSACTION"})
  void aViolatedCheckRejectsItsRecordAndNoLockStaysInThePool(String handling) {
    jdbc.execute("ALTER TABLE account ADD CHECK (balance >= 0)");
    var sink = sink((record, connection) -> account().balance += Long.parseLong(record.text()));

    withJpa(
        () ->
            assertThat(sink.process(TestRecord.batchOf("1", "-9", "2"), null).rejectedRecords())
                .hasSize(1),
        "spring.jpa.properties.hibernate.connection.handling_mode=DELAYED_ACQUISITION_AND_"
            + handling);

    assertThat(column("balance")).isEqualTo(3);
    assertThat(column("RELEASE_ALL_LOCKS()")).isZero();
    assertThat(jdbc.execute(Connection::getTransactionIsolation))
        .isEqualTo(Connection.TRANSACTION_REPEATABLE_READ);
  }

  @Test
  void aLostOptimisticLockCountsLikeATimeout() {
    var sink =
        sink(
            (record, connection) -> {
              account().balance++;
              server.query("shop", "UPDATE account SET version = version + 1");
            });

    withJpa(
        () -> {
          assertThat(FailureCause.of(failureOf(sink))).isEqualTo(FailureCause.TIMEOUT);
          assertThat(failureOf(sink(new AddThree()))).isNull();
        });

    assertThat(column("balance")).isEqualTo(9);
  }

  @ParameterizedTest
  @CsvSource({
    "DELETE FROM missing, OUTAGE",
    "DELETE FROM account, OUTAGE",
    "INSERT INTO account (id) VALUES (2), CONFLICT"
  })
  void aCaughtFaultOfTheDatabaseBlamesNoRecord(String statement, FailureCause cause)
      throws SQLException {
    jdbc.execute("SET innodb_lock_wait_timeout = 1");
    jdbc.execute("INSERT INTO account (id) VALUES (2)");
    var sink =
        sink(
            (record, connection) -> {
              try {
                transactional.executeWithoutResult(
                    status -> entities.createNativeQuery(statement).executeUpdate());
              } catch (RuntimeException ignored) {
                // Many listeners only log it.
              }
            });

    try (var other =
            DriverManager.getConnection(server.url("shop"), server.user(), TestShop.PASSWORD);
        var lock = other.createStatement()) {
      other.setAutoCommit(false);
      lock.execute("SELECT * FROM account WHERE id = 1 FOR UPDATE");
      withJpa(() -> assertThat(FailureCause.of(failureOf(sink))).isEqualTo(cause));
    }
  }
}
