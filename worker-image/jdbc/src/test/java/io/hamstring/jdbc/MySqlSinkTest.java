package io.hamstring.jdbc;

import static io.hamstring.jdbc.Payment.batch;
import static io.hamstring.jdbc.Payment.position;
import static io.hamstring.jdbc.Payment.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.broker.MySqlServer;
import io.hamstring.broker.MySqlServer.Product;
import io.hamstring.jdbc.dialect.BoundStatement;
import io.hamstring.jdbc.dialect.Dialect;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.ProcessorUnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs on MySQL and on MariaDB, each with its own driver and its default isolation. */
@Tag("nightly")
@Tag("mysql")
@Timeout(60)
@ParameterizedClass
@EnumSource(Product.class)
class MySqlSinkTest extends TruncatedLogContract {

  private static final Batch FIRST = batch(position(0, 0), range(0, 2));
  private static final Batch SECOND = batch(position(2, 2), range(2, 4));

  private static MySqlServer server;

  @Parameter Product product;

  @BeforeParameterizedClassInvocation
  static void startServer(Product product) throws IOException {
    assumeTrue(product.isInstalled(), "run .ci/tools mysql");
    server = new MySqlServer(product, TestDatabase.PASSWORD).withBinaryLog();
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
  TestDatabase emptyDatabase() {
    server.query("", "DROP DATABASE IF EXISTS shop");
    server.createDatabase("shop");
    return TestDatabase.at(server.url("shop") + "&allowMultiQueries=true", MySqlServer.USER);
  }

  @Override
  String violatedCheck() {
    return product == Product.MYSQL ? "Check constraint" : "CONSTRAINT `booked.amount` failed";
  }

  /** The driver's first query follows the handshake, which has a limit of its own. */
  @Test
  void aLoginWithoutAnAnswerIsRepeated() throws Exception {
    database = TestDatabase.at(database.url() + "&" + withoutTls(), database.user());

    assertConnectsAfterASilentLogin("sql_mode");
  }

  @Test
  void aPasswordCanContainNonAsciiCharactersQuotesAndLineBreaks() throws Exception {
    var password = "hunter2 €ü \"a\" 'b'\nc";
    server.query(
        "",
        "CREATE USER jürgen IDENTIFIED BY '%s'; GRANT ALL ON shop.* TO jürgen"
            .formatted(password.replace("'", "''")));
    var config = Map.<String, Object>of("statement", "SELECT :key", "username", "jürgen");
    Files.writeString(secrets.resolve("password"), password + "!");
    try (var stage = database.builtInStage(secrets, config)) {
      assertThat(Throwables.getStackTrace(catchThrowable(stage::prepare)))
          .contains("The database rejects the user")
          .doesNotContain("hunter2");
    }
    Files.writeString(secrets.resolve("password"), password + "\n");
    try (var stage = database.builtInStage(secrets, config)) {
      assertThatCode(stage::prepare).doesNotThrowAnyException();
    }
  }

  private String withoutTls() {
    return product == Product.MYSQL
        ? "sslMode=DISABLED&allowPublicKeyRetrieval=true"
        : "sslMode=disable";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          INSERT INTO booked VALUES (-1)                  | RecordRejectedException
          INSERT INTO booked VALUES ('many')              | RecordRejectedException
          INSERT INTO booked VALUES (1e30)                | RecordRejectedException
          INSERT INTO shirts VALUES ('XXL', NULL)         | RecordRejectedException
          INSERT INTO shirts VALUES (NULL, NULL)          | RecordRejectedException
          INSERT INTO shirts VALUES ('S', 'soon')         | RecordRejectedException
          UPDATE shirts SET day = STR_TO_DATE('x', '%Y')  | RecordRejectedException
          DELETE FROM shirts WHERE day = DATE'2026-02-30' | RecordRejectedException
          SIGNAL SQLSTATE '45000'                         | RecordRejectedException
          SIGNAL SQLSTATE 'U0001'                         | UndecidedFailureException
          INSERT INTO shirts VALUES ('M', NULL)           | RecordConflictException
          INSERT INTO booked VALUES (1, 2)                | ProcessorUnavailableException
          SELECT amount FROM booked a, booked b           | ProcessorUnavailableException
          CALL missing()                                  | ProcessorUnavailableException
          SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1020  | SQLException
          """)
  void theVendorsCodeDecides(String statement, String outcome) throws Exception {
    database.execute(
        "CREATE TABLE shirts (size ENUM('S', 'M') PRIMARY KEY, day DATE); INSERT INTO shirts VALUES ('M', NULL)");
    var sink = newSink((payment, connection) -> execute(connection, statement));

    var failure = sink.processUntilFailure(FIRST, null).failure();

    assertThat(failure.getClass().getSimpleName()).as("%s", failure).isEqualTo(outcome);
  }

  /** Passes each record as the parameter of a statement about the table {@code names}. */
  private JdbcSink searching(String condition, boolean isPreparedByServer) throws Exception {
    database.execute(
        """
        DROP TABLE IF EXISTS names, hamstring_offsets, hamstring_rejections;
        CREATE TABLE names (name VARCHAR(9) COLLATE utf8mb3_general_ci,
          alias VARCHAR(9) COLLATE utf8mb3_unicode_ci, town VARCHAR(9) CHARACTER SET latin1);
        INSERT INTO names VALUES ('a', 'a', 'a')""");
    var url = database.url() + "&useServerPrepStmts=" + isPreparedByServer;
    var sink =
        JdbcSink.ofRecords(
            TestDatabase.at(url, database.user()).dataSource(),
            (payment, connection) ->
                new BoundStatement(
                        "INSERT INTO booked SELECT 1 FROM names WHERE " + condition,
                        List.of(payment.text()))
                    .run(connection));
    sink.prepare();
    return sink;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          name = ?         | 😀
          name LIKE ?      | 😀
          name IN (?, 'b') | 😀
          town = ?         | Łódź
          """)
  void aParameterThatCannotBeComparedWithItsColumnIsRejected(String condition, String bad)
      throws Exception {
    var records = List.of(Payment.of(0, "a"), Payment.of(1, bad), Payment.of(2, "a"));

    for (boolean isPreparedByServer : List.of(false, true)) {
      var result =
          deliver(searching(condition, isPreparedByServer), batch(position(0, 0), records));

      assertThat(rejected(result))
          .as("prepared by the server: %s", isPreparedByServer)
          .containsExactly(1L);
    }
    assertThat(booked()).containsExactly(1L, 1L, 1L, 1L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"name = alias AND name = ?", "name IN (alias, ?)", "CONCAT(name, alias) = ?"})
  void columnsWithDifferentCollationsBlameNoRecord(String condition) throws Exception {
    assertWaits(searching(condition, false), FIRST, "does not fit the stage", "mix of collations");
  }

  @Test
  void theWritersFirstReadSeesWhatOthersHaveCommittedSinceTheTransactionBegan() throws Exception {
    database.execute("CREATE TABLE counter AS SELECT 0 AS calls");
    var seen = new ArrayList<Integer>();
    var sink =
        newSink(
                (payment, connection) -> {
                  database.execute("UPDATE counter SET calls = calls + 1");
                  seen.add(calls(connection));
                })
            .withIsolation(Connection.TRANSACTION_REPEATABLE_READ);
    var first = batch(position(0, 0), range(0, 1));
    var afterGap = batch(position(1, 1), range(2, 3));
    var afterCrash = batch(position(1, 1), range(1, 4));
    var afterCommit = batch(Payment.afterDeadLetter(4, 4, 2), range(4, 5));
    var deadLetter = deadLetters(0, Payment.of(0, "1").standingFor(1));
    var rewound = batch(position(2, 2, REWIND_TO_2), range(2, 3));

    for (var batch : List.of(first, afterGap, afterCrash, afterCommit, deadLetter, rewound)) {
      deliver(sink, batch);
    }

    assertThat(seen).containsExactly(1, 2, 3, 4, 5, 6);
  }

  private static int calls(Connection connection) throws SQLException {
    return new BoundStatement("SELECT calls FROM counter", List.of())
        .query(connection, row -> row.getInt(1))
        .get(0);
  }

  @Test
  void theRecordsOfATransactionShareNoSnapshot() throws Exception {
    database.execute("CREATE TABLE counter AS SELECT 0 AS calls");
    var seen = new ArrayList<Integer>();
    var sink =
        newSink(
            (payment, connection) -> {
              database.execute("UPDATE counter SET calls = calls + 1");
              seen.add(calls(connection));
            });

    deliver(sink, FIRST);
    deliver(sink, SECOND);

    assertThat(seen).containsExactly(1, 2, 3, 4);
  }

  @Test
  void aChosenIsolationAndThatOfSingleRecordsAndOfThePoolAreKept() throws Exception {
    pool.setMaximumPoolSize(1);
    var levels = new ArrayList<Integer>();
    JdbcRecordWriter writer =
        (payment, connection) -> levels.add(connection.getTransactionIsolation());
    var sink = newSink(writer);
    var url =
        database.url()
            + "&sessionVariables="
            + (product == Product.MYSQL ? "transaction" : "tx")
            + "_isolation='SERIALIZABLE'";
    var sinks =
        List.of(
            sink,
            sink.withTransactionPerRecord(),
            sink.withIsolation(Connection.TRANSACTION_REPEATABLE_READ),
            JdbcSink.ofRecords(TestDatabase.at(url, database.user()).dataSource(), writer));

    for (int offset = 0; offset < sinks.size(); offset++) {
      deliver(sinks.get(offset), batch(position(offset, offset), range(offset, offset + 1)));
    }

    assertThat(levels)
        .containsExactly(
            Connection.TRANSACTION_READ_COMMITTED,
            Connection.TRANSACTION_REPEATABLE_READ,
            Connection.TRANSACTION_REPEATABLE_READ,
            Connection.TRANSACTION_SERIALIZABLE);
  }

  @Test
  void aServerThatRefusesReadCommittedNamesAnAlternativeThatWorks() throws Exception {
    pool.setConnectionInitSql("SET binlog_format = STATEMENT");
    var sink = newSink();
    assertWaits(sink, FIRST, "does not fit the stage", "withTransactionPerRecord()");

    var alternative = sink.withTransactionPerRecord();
    alternative.prepare();
    assertThat(delivered(deliver(alternative, FIRST))).containsExactly(0L, 1L);
    assertThat(alternative.findLostDeliveries(List.of(Payment.afterDeadLetter(3, 2, 3)))).isEmpty();
    assertThat(database.rows("SELECT next_offset FROM hamstring_offsets")).containsExactly("3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ('Ada', 1)           | by_holder
          ('Bob', 'Ada')       | points
          ('Ada Lovelace', 1)  | holder
          ('Bob', NULL)        | points
          """)
  void aMessageNamesTheColumnOrKeyButNoValue(String row, String name) throws Exception {
    database.execute(
        """
        CREATE TABLE cards (holder VARCHAR(3), points INT NOT NULL, UNIQUE KEY by_holder (holder));
        INSERT INTO cards VALUES ('Ada', 1)""");
    var sink =
        newSink((payment, connection) -> execute(connection, "INSERT INTO cards VALUES " + row));

    assertThat(sink.processUntilFailure(FIRST, null).failure())
        .hasMessageContaining(name)
        .hasMessageNotContaining("Ada");
  }

  @Test
  void aWriterMayChooseAnotherDatabase() throws Exception {
    database.execute("CREATE DATABASE north; CREATE TABLE north.booked LIKE booked");
    pool.setCatalog("shop");
    var sink =
        newSink(
            (payment, connection) -> {
              connection.setCatalog("north");
              book(payment, connection);
            });

    deliver(sink, FIRST);
    deliver(sink, batch(position(2, 2), range(3, 4)));

    assertThat(database.rows("SELECT * FROM north.booked")).containsExactly("0", "1", "3");
  }

  /** The server rolls back the transaction that has changed fewer rows. */
  private void loseADeadlock(Connection connection) throws Exception {
    try (var other = database.dataSource().getConnection()) {
      other.setAutoCommit(false);
      execute(other, "INSERT INTO booked VALUES (99)" + ", (99)".repeat(99));
      execute(other, "DELETE FROM seats WHERE id = 1");
      execute(connection, "DELETE FROM seats WHERE id = 2");
      var waiting =
          new FutureTask<>(
              () -> {
                execute(other, "DELETE FROM seats WHERE id = 2");
                other.rollback();
                return null;
              });
      new Thread(waiting).start();
      try {
        execute(connection, "DELETE FROM seats WHERE id = 1");
      } finally {
        waiting.get();
      }
    }
  }

  /** Its record 2 runs the statement, and then loses a deadlock. */
  private JdbcSink deadlocking(String statement, String reaction) throws Exception {
    database.execute("CREATE TABLE seats (id INT PRIMARY KEY); INSERT INTO seats VALUES (1), (2)");
    deliver(newSink(), FIRST);
    return newSink(
        (payment, connection) -> {
          book(payment, connection);
          try {
            if (payment.offset() == 2) {
              execute(connection, statement);
              loseADeadlock(connection);
            }
          } catch (SQLException deadlock) {
            switch (reaction) {
              case "throws" -> throw deadlock;
              case "rejects" -> throw new InvalidRecordException("the booking has vanished");
              default -> book(payment, connection);
            }
          }
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"throws", "rejects", "goes on"})
  void aDeadlockRepeatsTheRecords(String reaction) throws Exception {
    assertWaits(deadlocking("DO 0", reaction), SECOND, "The database is busy");
    assertThat(booked()).containsExactly(0L, 1L);

    assertThat(delivered(deliver(newSink(), SECOND))).containsExactly(2L, 3L);
    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"throws", "goes on"})
  void aDeadlockHidesNoImplicitCommit(String reaction) throws Exception {
    assertWaits(deadlocking("CREATE TABLE notes (id INT)", reaction), SECOND, "offsets 2 to 3");

    assertWaits(newSink(), SECOND, "has ended the transaction");
    assertThat(booked()).containsExactly(0L, 1L, 2L);
  }

  @Test
  void theNextOwnerEndsTheSessionOfAFrozenOneWithoutFurtherPrivileges() throws Exception {
    var clerk = clerk();
    newSink();
    var hasLock = new CountDownLatch(1);
    var wakesUp = new CountDownLatch(1);
    var frozen =
        JdbcSink.ofRecords(
            clerk,
            (payment, connection) -> {
              book(payment, connection);
              hasLock.countDown();
              wakesUp.await();
            });
    var call = new FutureTask<>(() -> frozen.processUntilFailure(FIRST, null));
    new Thread(call).start();
    hasLock.await();

    try (var bystander = clerk.getConnection()) {
      var next =
          JdbcSink.ofRecords(clerk, JdbcSinkContract::book).withTimeout(Dialect.CHECK_TIMEOUT);
      assertThat(delivered(deliver(next, FIRST))).containsExactly(0L, 1L);
      assertThat(bystander.isValid(5)).isTrue();
    } finally {
      wakesUp.countDown();
    }

    assertThat(call.get().failure()).hasMessageContaining("cannot be reached");
    assertThat(delivered(deliver(frozen, FIRST))).containsExactly(0L, 1L);
    assertThat(booked()).containsExactly(0L, 1L);
  }

  @Test
  void theFirstTransactionOfAPartitionBlocksNoOther() throws Exception {
    var other =
        new InputPosition(
            "totals", Payment.PARTITION, Payment.TOPIC_ID, 0, 0, InputPosition.Rewind.NONE);
    var neighbour = newSink();
    var sink =
        newSink(
            (payment, connection) -> {
              book(payment, connection);
              deliver(neighbour, batch(other, List.of(Payment.of(0, "7"))));
            });

    deliver(sink, batch(position(0, 0), range(0, 1)));

    assertThat(booked()).containsExactly(0L, 7L);
  }

  @Test
  void releasedTablesAreContinued() throws Exception {
    var dump = product.name().toLowerCase(Locale.ROOT) + ".sql";
    database.execute(Files.readString(Path.of("src/test/resources/released/72e81e18", dump)));

    assertContinuesReleasedTables();
  }

  private DataSource clerk() throws SQLException {
    database.execute(
        "CREATE USER IF NOT EXISTS clerk IDENTIFIED BY '%s'; GRANT SELECT, INSERT, UPDATE, DELETE ON shop.* TO clerk"
            .formatted(TestDatabase.PASSWORD));
    return TestDatabase.at(server.url("shop"), "clerk").dataSource();
  }

  @Test
  void aUserWhoMayNotCreateTablesGetsTheStatements() throws Exception {
    var sink = JdbcSink.ofRecords(clerk(), JdbcSinkContract::book);
    var message = catchThrowable(sink::prepare).getMessage();
    assertThat(message).contains("InnoDB");

    database.execute(message.substring(message.indexOf("CREATE TABLE hamstring_offsets")));

    sink.prepare();
    assertThat(delivered(deliver(sink, FIRST))).containsExactly(0L, 1L);
  }

  @Test
  void aReadOnlyServerShowsNoGap() throws Exception {
    newSink();
    var sink = JdbcSink.ofRecords(clerk(), JdbcSinkContract::book);
    database.execute("SET GLOBAL read_only = ON");
    try {
      assertWaits(sink, FIRST, "The database is read-only");
      assertThatThrownBy(() -> sink.findLostDeliveries(List.of(position(5, 5))))
          .hasMessageContaining("The database is read-only");
    } finally {
      database.execute("SET GLOBAL read_only = OFF");
    }
  }

  @Test
  void theWriterAndThePoolGetTheSessionWithItsOwnSettings() throws Exception {
    pool.setMaximumPoolSize(1);
    pool.setConnectionInitSql(
        "SET innodb_lock_wait_timeout = 41, lock_wait_timeout = 42, wait_timeout = 43");
    var pooled = new TestDatabase(database.url(), database.user(), pool);
    var session =
        "SELECT CONNECTION_ID(), @@innodb_lock_wait_timeout, @@lock_wait_timeout, @@wait_timeout, RELEASE_ALL_LOCKS()";
    var before = pooled.rows(session);
    var sink =
        newSink(
            (payment, connection) -> {
              execute(connection, "INSERT INTO booked VALUES (@@innodb_lock_wait_timeout)");
              book(payment, connection);
            });

    deliver(sink, batch(position(0, 0), List.of(Payment.of(0, "0"), Payment.of(1, "-1"))));
    sink.findLostDeliveries(List.of(Payment.afterDeadLetter(2, 1, 2)));

    assertThat(booked()).containsExactly(0L, 41L);
    assertThat(pooled.rows(session))
        .isEqualTo(before)
        .singleElement()
        .asString()
        .endsWith("|41|42|43|0");
  }

  @Test
  void theTablesHaveTransactionsAndRespectCaseWhateverTheDefaults() throws Exception {
    pool.setConnectionInitSql("SET default_storage_engine = MyISAM");
    var other =
        new InputPosition(
            "Balances", Payment.PARTITION, Payment.TOPIC_ID, 0, 0, InputPosition.Rewind.NONE);

    deliver(newSink(), batch(other, List.of(Payment.of(0, "7"), Payment.of(1, "-1"))));
    deliver(newSink(), FIRST);

    assertThat(booked()).containsExactly(0L, 1L, 7L);
  }

  @Test
  void aTableWithoutTransactionsIsRefusedUntilItsRemedyIsRun() throws Exception {
    var sink = newSink();
    database.execute(
        "ALTER TABLE hamstring_offsets CONVERT TO CHARACTER SET latin1, ENGINE=MyISAM");

    var refusal = catchThrowable(sink::prepare);

    assertThat(refusal).hasMessageContaining("MyISAM");
    database.execute(refusal.getMessage().substring(refusal.getMessage().indexOf("ALTER TABLE")));
    sink.prepare();
    assertThat(delivered(deliver(sink, FIRST))).containsExactly(0L, 1L);
  }

  /** The second group begins before the first one's row, or exactly at it. */
  @ParameterizedTest
  @CsvSource({"utf8mb4, Balances, 0", "utf8mb4, Balances, 2", "latin1, bälances, 2"})
  void aGroupThatWouldShareARowIsRefusedUntilItsRemedyIsRun(
      String characters, String group, long first) throws Exception {
    newSink();
    var collation = characters.equals("latin1") ? "latin1_german1_ci" : "utf8mb4_general_ci";
    for (var table : List.of("hamstring_offsets", "hamstring_rejections")) {
      database.execute(
          "ALTER TABLE %s CONVERT TO CHARACTER SET %s COLLATE %s"
              .formatted(table, characters, collation));
    }
    deliver(newSink(), FIRST);
    var other =
        batch(
            new InputPosition(
                group, Payment.PARTITION, Payment.TOPIC_ID, first, 0, InputPosition.Rewind.NONE),
            List.of(Payment.of(first, "7")));

    var refusal = catchThrowable(() -> deliver(newSink(), other));

    assertThat(refusal)
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContainingAll(group, "balances", "share");
    deliver(newSink(), SECOND);
    database.execute(refusal.getMessage().substring(refusal.getMessage().indexOf("ALTER TABLE")));
    deliver(newSink(), other);
    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 7L);
  }
}
