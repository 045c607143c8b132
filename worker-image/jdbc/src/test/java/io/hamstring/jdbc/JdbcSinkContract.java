package io.hamstring.jdbc;

import static io.hamstring.jdbc.Payment.afterDeadLetter;
import static io.hamstring.jdbc.Payment.batch;
import static io.hamstring.jdbc.Payment.begunAt;
import static io.hamstring.jdbc.Payment.position;
import static io.hamstring.jdbc.Payment.range;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.hamstring.broker.TcpRelay;
import io.hamstring.jdbc.sink.TransactionSize;
import io.hamstring.stage.Batch;
import io.hamstring.stage.DeliveryGap;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.InputPosition.Rewind;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordConflictException;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.UndecidedFailureException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds in every database. Each sink stands for another worker process. */
public abstract class JdbcSinkContract {

  static final Rewind REWIND_TO_2 = new Rewind(1_000, 2);

  @TempDir Path secrets;

  TestDatabase database;
  final HikariDataSource pool = new HikariDataSource();

  abstract TestDatabase emptyDatabase() throws SQLException;

  String violatedCheck() {
    return "SQL state 235";
  }

  @BeforeEach
  void createTable() throws Exception {
    database = emptyDatabase();
    pool.setDataSource(database.dataSource());
    pool.setMinimumIdle(0);
    // Without a key, so that a record that is applied twice shows.
    database.execute("CREATE TABLE booked (amount BIGINT CHECK (amount >= 0))");
    Files.writeString(secrets.resolve("password"), TestDatabase.PASSWORD + "\n");
  }

  @AfterEach
  void closePool() {
    pool.close();
  }

  public static void book(InputRecord payment, Connection connection) throws SQLException {
    try (var insert = connection.prepareStatement("INSERT INTO booked VALUES (?)")) {
      insert.setLong(1, Long.parseLong(payment.text()));
      insert.execute();
    }
  }

  JdbcSink newSink() throws ProcessorUnavailableException {
    return newSink(JdbcSinkContract::book);
  }

  JdbcSink newSink(JdbcRecordWriter writer) throws ProcessorUnavailableException {
    var sink = JdbcSink.ofRecords(pool, writer);
    sink.prepare();
    return sink;
  }

  List<Long> booked() throws SQLException {
    return database.rows("SELECT amount FROM booked ORDER BY 1").stream()
        .map(Long::valueOf)
        .toList();
  }

  static List<Long> delivered(Result<?> result) {
    assertThat(result.outputs()).isEmpty();
    return result.recordsWithoutOutput().stream()
        .filter(each -> each.outcome() == RecordOutcome.DELIVERED)
        .map(each -> each.record().offset())
        .toList();
  }

  static Result<?> deliver(StageProcessor<?> stage, Batch batch) throws Exception {
    return stage.process(batch, null);
  }

  static List<Long> leftOut(Result<?> result) {
    return result.recordsWithoutOutput().stream()
        .filter(each -> each.outcome() == RecordOutcome.FILTERED)
        .map(each -> each.record().offset())
        .toList();
  }

  static List<Long> rejected(Result<?> result) {
    return result.rejectedRecords().stream().map(each -> each.record().offset()).toList();
  }

  /** The records 0 to 4, of which 2 has this value. */
  private static List<Payment> withThird(String value) {
    var records = new ArrayList<>(range(0, 5));
    records.set(2, Payment.of(2, value));
    return records;
  }

  private void restoreTo(long offset) throws SQLException {
    database.execute("DELETE FROM booked WHERE amount >= " + offset);
    database.execute("UPDATE hamstring_offsets SET rewind_number = 0, next_offset = " + offset);
  }

  static void assertWaits(JdbcSink sink, Batch batch, String... message) {
    assertThatThrownBy(() -> sink.process(batch, null))
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContainingAll(message);
  }

  /** The server falls silent in the first login, when the driver has sent this text. */
  void assertConnectsAfterASilentLogin(String lastRequest) throws Exception {
    var address = URI.create(database.url().substring("jdbc:".length())).getAuthority();
    var isSilenced = new AtomicBoolean();
    try (var relay = new TcpRelay(work -> new Thread(work).start()).forwardTo(address)) {
      relay.onClientData(
          data -> {
            if (data.contains(lastRequest) && isSilenced.compareAndSet(false, true)) {
              relay.dropData();
            }
          });
      var url = database.url().replace(address, relay.address());
      var config =
          Map.<String, Object>of(
              "url", url, "timeout", "5s", "statement", "INSERT INTO booked VALUES (:value)");
      try (var stage = database.builtInStage(secrets, config)) {
        await()
            .pollInSameThread()
            .atMost(Duration.ofSeconds(30))
            .ignoreException(ProcessorUnavailableException.class)
            .untilAsserted(stage::prepare);
        deliver(stage, batch(position(0, 0), range(0, 2)));
      }
    }
    assertThat(isSilenced).isTrue();
    assertThat(booked()).containsExactly(0L, 1L);
  }

  @Test
  void theNextOwnerAppliesOnlyNewRecordsAndReportsAllAsDelivered() throws Exception {
    newSink().process(batch(position(0, 0), range(0, 3)), null);

    var result = newSink().process(batch(position(1, 1), range(1, 5)), null);

    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L);
    assertThat(delivered(result)).containsExactly(1L, 2L, 3L, 4L);
  }

  @Test
  void withATransactionPerRecordABadRecordRepeatsNoOther() throws Exception {
    var calls = new ArrayList<Long>();
    var sink =
        newSink(
                (payment, connection) -> {
                  calls.add(payment.offset());
                  book(payment, connection);
                })
            .withTransactionPerRecord();

    var result = deliver(sink, batch(position(0, 0), withThird("-1")));
    var afterCrash =
        deliver(newSink().withTransactionPerRecord(), batch(position(1, 1), range(1, 6)));

    assertThat(calls).containsExactly(0L, 1L, 2L, 3L, 4L);
    assertThat(rejected(result)).containsExactly(2L).isEqualTo(rejected(afterCrash));
    assertThat(booked()).containsExactly(0L, 1L, 3L, 4L, 5L);
  }

  @Test
  void markersBetweenSingleRecordsAreNoRejections() throws Exception {
    var records = List.of(Payment.of(0, "0"), Payment.of(2, "2"), Payment.of(5, "5"));

    deliver(newSink().withTransactionPerRecord(), batch(position(0, 0), records));

    assertThat(booked()).containsExactly(0L, 2L, 5L);
    assertThat(database.rows("SELECT * FROM hamstring_rejections WHERE first_offset >= 0"))
        .isEmpty();
  }

  @Test
  void aTransactionEndsWhenItsRecordsBecomeSlow() throws Exception {
    var sink =
        newSink(
            (payment, connection) -> {
              book(payment, connection);
              if (payment.offset() == 1) {
                new CountDownLatch(1).await(TransactionSize.TARGET_NANOS, TimeUnit.NANOSECONDS);
              }
            });

    var first = sink.processUntilStopped(batch(position(0, 0), range(0, 5)), null, () -> true);
    var second = sink.processUntilStopped(batch(position(1, 1), range(1, 5)), null, () -> false);

    assertThat(delivered(first.result())).containsExactly(0L);
    assertThat(delivered(second.result())).containsExactly(1L);
    assertThat(booked()).containsExactly(0L, 1L);
    deliver(newSink(), batch(position(1, 1), range(1, 5)));
    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L);
  }

  @Test
  void theIsolationCanBeSet() throws Exception {
    var levels = new ArrayList<Integer>();
    var sink = newSink((payment, connection) -> levels.add(connection.getTransactionIsolation()));

    deliver(
        sink.withIsolation(Connection.TRANSACTION_SERIALIZABLE),
        batch(position(0, 0), range(0, 1)));
    deliver(sink, batch(position(1, 1), range(1, 2)));

    assertThat(levels)
        .containsExactly(
            Connection.TRANSACTION_SERIALIZABLE, Connection.TRANSACTION_READ_COMMITTED);
    assertThatThrownBy(() -> sink.withIsolation(3))
        .hasMessageContaining("TRANSACTION_SERIALIZABLE");
  }

  @Test
  void aBackupWithoutOurTablesLacksAllSinceTheStart() throws Exception {
    var sink = JdbcSink.ofRecords(pool, JdbcSinkContract::book);

    assertThat(sink.findGaps(List.of(Payment.begunAt(3, 9, 9, Rewind.NONE))))
        .containsExactly(new DeliveryGap(Payment.PARTITION, OptionalLong.of(3)));
  }

  @Test
  void recordsThatAToolHasMovedBackToCountAsLeftOut() throws Exception {
    newSink().process(batch(position(2, 0), range(2, 4)), null);

    var result = newSink().process(batch(position(0, 0), range(0, 5)), null);

    assertThat(booked()).containsExactly(2L, 3L, 4L);
    assertThat(delivered(result)).containsExactly(4L);
    assertThat(leftOut(result)).containsExactly(0L, 1L, 2L, 3L);
  }

  @Test
  void theFirstRecordsOfACrashedOwnerAreNotLeftOut() throws Exception {
    newSink().process(batch(position(2, 0), range(2, 4)), null);

    var result = newSink().process(batch(begunAt(2, 2, 0, Rewind.NONE), range(2, 5)), null);

    assertThat(booked()).containsExactly(2L, 3L, 4L);
    assertThat(delivered(result)).containsExactly(2L, 3L, 4L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO cards VALUES ('Ada Lovelace', 1)",
        "INSERT INTO cards VALUES ('Bob', 'Ada Lovelace')",
        "INSERT INTO cards VALUES ('Bob', 1) 'Ada Lovelace'"
      })
  void onlyTheCauseOfAFailureQuotesAValue(String statement) throws Exception {
    database.execute("CREATE TABLE cards (holder VARCHAR(20) UNIQUE, n INTEGER)");
    database.execute("INSERT INTO cards VALUES ('Ada Lovelace', 1)");
    var sink = newSink((payment, connection) -> execute(connection, statement));

    var failure = sink.processUntilFailure(batch(position(0, 0), range(0, 1)), null).failure();

    assertThat(failure).hasMessageContaining("SQL state").hasMessageNotContaining("Ada");
    assertThat(failure).cause().hasMessageContaining("Ada");
  }

  @ParameterizedTest(name = "the commit arrives: {0}")
  @ValueSource(booleans = {true, false})
  void aCommitWithoutAnAnswerIsAppliedOnce(boolean arrives) throws Exception {
    var sink = newSink();
    sink.process(batch(position(0, 0), range(0, 1)), null);
    var batch = batch(position(1, 1), range(1, 3));
    var unanswered = JdbcSink.ofRecords(losingCommits(arrives), JdbcSinkContract::book);

    assertWaits(unanswered, batch, "The database cannot be reached");
    assertThat(booked()).hasSize(arrives ? 3 : 1);

    assertThat(delivered(sink.process(batch, null))).containsExactly(1L, 2L);
    assertThat(booked()).containsExactly(0L, 1L, 2L);
  }

  private DataSource losingCommits(boolean arrives) {
    return proxy(
        DataSource.class,
        (source, getConnection, none) -> {
          var connection = pool.getConnection();
          return proxy(
              Connection.class,
              (proxy, method, arguments) -> {
                boolean commits =
                    method.getName().equals("commit")
                        || method.getName().equals("prepareStatement")
                            && arguments[0].toString().endsWith("COMMIT");
                if (!commits) {
                  return method.invoke(connection, arguments);
                }
                if (arrives) {
                  connection.commit();
                }
                throw new SQLException("connection reset", "08006");
              });
        });
  }

  private static <T> T proxy(Class<T> type, InvocationHandler calls) {
    return type.cast(
        Proxy.newProxyInstance(
            JdbcSinkContract.class.getClassLoader(), new Class<?>[] {type}, calls));
  }

  @Test
  void aRejectionIsRepeatedUntilKafkaHasIt() throws Exception {
    newSink().process(batch(position(0, 0), range(0, 1)), null);
    var batch = batch(position(1, 1), withThird("-1").subList(1, 5));
    var first = deliver(newSink(), batch);
    newSink().process(batch(position(1, 1), range(5, 6)), null);

    var repeated = newSink().process(batch, null);

    assertThat(rejected(first)).containsExactly(2L);
    assertThat(first.rejectedRecords().get(0).reason()).contains(violatedCheck());
    assertThat(rejected(repeated)).containsExactly(2L);
    assertThat(repeated.rejectedRecords().get(0).reason()).contains(violatedCheck());
    assertThat(delivered(repeated)).containsExactly(1L, 3L, 4L);
    assertThat(booked()).containsExactly(0L, 1L, 3L, 4L, 5L);

    newSink().process(batch(afterDeadLetter(6, 6, 3), range(6, 7)), null);
    assertThat(
            database.rows(
                "SELECT topic_id, first_offset, last_offset FROM hamstring_rejections WHERE first_offset >= 0"))
        .containsExactly("first-id:dead|2|2");
    assertThat(database.rows("SELECT last_rejection FROM hamstring_offsets")).containsExactly("-1");
  }

  @Test
  void aDirectCallReturnsTheRejectedRecords() throws Exception {
    var batch = new Batch(Payment.PARTITION, withThird("-1"), Payment.TOPIC_ID);

    var result = newSink().process(batch, null);

    assertThat(rejected(result)).containsExactly(2L);
    assertThat(result.rejectedRecords().get(0).reason()).contains(violatedCheck());
    assertThat(delivered(result)).containsExactly(0L, 1L, 3L, 4L);
    assertThat(booked()).containsExactly(0L, 1L, 3L, 4L);
  }

  @Test
  void markersOfTransactionsAreNotKept() throws Exception {
    var sink = newSink();
    for (long offset = 0; offset < 12; offset += 2) {
      long committed = offset / 4 * 4;
      sink.process(
          batch(position(committed, Math.max(0, committed - 1)), range(offset, offset + 1)), null);
    }
    sink.process(batch(position(12, 11), range(12, 13)), null);

    assertThat(database.rows("SELECT * FROM hamstring_rejections WHERE first_offset >= 0"))
        .isEmpty();
  }

  static Batch deadLetters(long committed, Payment... records) {
    var topic = new Partition("dead", 0);
    var position =
        new InputPosition("balances", topic, "dead-id", committed, committed, Rewind.NONE);
    return new Batch(topic, List.of(records), "dead-id", position, true);
  }

  @ParameterizedTest(name = "a later batch has followed: {0}")
  @ValueSource(booleans = {true, false})
  void twoDeadLettersOfOneRecordAreAppliedOnce(boolean isFollowed) throws Exception {
    var sink = newSink();
    deliver(
        sink,
        batch(
            position(0, 0),
            List.of(Payment.of(0, "-1"), Payment.of(1, "-1"), Payment.of(2, "-1"))));
    if (isFollowed) {
      sink.process(batch(position(0, 0), range(3, 4)), null);
    } else {
      assertThat(newSink().findLostDeliveries(List.of(afterDeadLetter(3, 0, 3)))).isEmpty();
    }

    var result =
        deliver(
            sink,
            deadLetters(
                0,
                Payment.of(0, "101").standingFor(1),
                Payment.of(1, "101").standingFor(1),
                Payment.of(2, "-1").standingFor(2),
                Payment.of(3, "100").standingFor(0),
                Payment.of(4, "102").standingFor(2),
                Payment.of(5, "102").standingFor(2)));

    assertThat(booked()).filteredOn(amount -> amount >= 100).containsExactly(100L, 101L, 102L);
    assertThat(leftOut(result)).containsExactly(1L, 5L);
    assertThat(rejected(result)).containsExactly(2L);
  }

  @Test
  void aDeadLetterWaitsForItsOriginalAndIsLeftOutIfThatWasApplied() throws Exception {
    newSink().process(batch(position(0, 0), range(0, 2)), null);
    var replay = deadLetters(0, Payment.of(0, "2").standingFor(2), Payment.of(1, "70"));
    assertWaits(newSink(), replay, "waits until", "offset 2");

    newSink().process(batch(position(2, 2), range(2, 3)), null);
    newSink().process(replay, null);

    assertThat(booked()).containsExactly(0L, 1L, 2L, 70L);
  }

  @Test
  void aRewindThatAppliesARecordOutdatesItsDeadLetter() throws Exception {
    var sink = newSink();
    deliver(sink, batch(position(0, 0), withThird("-1")));
    sink.process(batch(afterDeadLetter(5, 5, 3), range(5, 6)), null);
    newSink().process(batch(position(2, 2, REWIND_TO_2), range(2, 3)), null);

    var result = newSink().process(deadLetters(0, Payment.of(0, "2").standingFor(2)), null);

    assertThat(leftOut(result)).containsExactly(0L);
    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void aConstraintOnOtherRowsIsAConflict() throws Exception {
    database.execute(
        """
        CREATE TABLE accounts (id BIGINT PRIMARY KEY);
        ALTER TABLE booked ADD UNIQUE (amount);
        ALTER TABLE booked ADD FOREIGN KEY (amount) REFERENCES accounts (id)""");
    var sink = newSink();
    var early = batch(position(0, 0), List.of(Payment.of(0, "7")));
    assertThat(sink.processUntilFailure(early, null).failure())
        .isInstanceOf(RecordConflictException.class);

    database.execute("INSERT INTO accounts VALUES (7)");
    assertThat(delivered(sink.process(early, null))).containsExactly(0L);

    var twice = batch(position(1, 1), List.of(Payment.of(1, "7")));
    assertThat(sink.processUntilFailure(twice, null).failure())
        .isInstanceOf(RecordConflictException.class);
  }

  @Test
  void aRejectedRecordLeavesNoChangeAndItsReasonMayBeAnyText() throws Exception {
    var reason = "\0 ü'; -- " + "x".repeat(5_000);
    JdbcRecordWriter writer =
        (payment, connection) -> {
          book(payment, connection);
          if (payment.offset() == 1) {
            throw new IllegalStateException("wrapped", new InvalidRecordException(reason));
          }
        };

    var result = deliver(newSink(writer), batch(position(0, 0), range(0, 3)));

    assertThat(result.rejectedRecords()).extracting(RejectedRecord::reason).containsExactly(reason);
    assertThat(booked()).containsExactly(0L, 2L);
  }

  @Test
  void aRecordThatTheWorkerGaveUpIsNotTakenForApplied() throws Exception {
    var sink = newSink();
    var records = withThird("no number");
    assertThatThrownBy(() -> deliver(sink, batch(position(0, 0), records)))
        .isInstanceOf(NumberFormatException.class);
    sink.process(batch(position(0, 0), range(3, 5)), null);

    var repeated = newSink().process(batch(position(0, 0), records), null);

    assertThat(rejected(repeated)).containsExactly(2L);
    assertThat(repeated.rejectedRecords().get(0).reason()).contains("NumberFormatException");
    assertThat(booked()).containsExactly(0L, 1L, 3L, 4L);
  }

  @Test
  void aBadRecordThatIsNotGivenUpIsLeftToTheNextVersion() throws Exception {
    var records = withThird("-7");
    assertThat(rejected(deliver(newSink(), batch(position(0, 0), records.subList(0, 3)))))
        .containsExactly(2L);

    var result =
        newSink((payment, connection) -> book(Payment.of(0, "" + payment.offset()), connection))
            .process(batch(position(2, 2), records.subList(2, 5)), null);

    assertThat(rejected(result)).isEmpty();
    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L);
  }

  @Test
  void aRestoredDatabaseIsReportedUntilTheGapIsReplayed() throws Exception {
    newSink().process(batch(position(0, 0), range(0, 5)), null);
    restoreTo(2);
    var sink = newSink();
    var expected = "The database is behind Kafka: it lacks the offsets 2 to 4 of payments-0";

    assertWaits(sink, batch(position(5, 5), range(5, 6)), expected);
    assertThat(sink.findLostDeliveries(List.of(position(5, 5)))).contains(expected);
    assertThat(booked()).containsExactly(0L, 1L);

    assertThat(sink.findLostDeliveries(List.of(position(2, 2, REWIND_TO_2)))).isEmpty();
    sink.process(batch(position(2, 2, REWIND_TO_2), range(2, 6)), null);
    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
  }

  private static List<DeliveryGap> gapFrom(long offset) {
    return List.of(new DeliveryGap(Payment.PARTITION, OptionalLong.of(offset)));
  }

  @Test
  void aMissingRowContinuesAtTheFirstOffsetAndNotAtAnEarlierRewind() throws Exception {
    var sink = newSink();
    var replayed = begunAt(1, 5, 5, REWIND_TO_2);

    assertThat(sink.findGaps(List.of(replayed))).isEqualTo(gapFrom(1));
    assertThat(sink.findGaps(List.of(position(5, 5, REWIND_TO_2))))
        .containsExactly(new DeliveryGap(Payment.PARTITION, OptionalLong.empty()));

    sink.process(batch(begunAt(1, 1, 1, Rewind.NONE), range(1, 5)), null);
    assertThat(booked()).containsExactly(1L, 2L, 3L, 4L);
  }

  @Test
  void aBackupFromBeforeARewindContinuesAtItsOwnRow() throws Exception {
    newSink().process(batch(position(0, 0), range(0, 4)), null);

    assertThat(newSink().findGaps(List.of(position(6, 6, REWIND_TO_2)))).isEqualTo(gapFrom(4));
  }

  @Test
  void aLostCommitIsNoticedBeforeKafkaHasIt() throws Exception {
    var sink = newSink();
    sink.process(batch(position(0, 0), range(0, 5)), null);
    restoreTo(3);

    assertWaits(sink, batch(position(0, 0), range(5, 6)), "the offsets 3 to 4");

    sink.process(batch(position(0, 0), range(0, 6)), null);
    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void anEmptyDatabaseIsBehindUntilAReplayFillsIt() throws Exception {
    assertWaits(newSink(), batch(position(5, 5), range(5, 6)), "all offsets up to 4");

    newSink().process(batch(position(2, 2, REWIND_TO_2), range(2, 4)), null);

    assertThat(booked()).containsExactly(2L, 3L);
  }

  @Test
  void aReplayThatStartsTooLateHidesNoGap() throws Exception {
    newSink().process(batch(position(0, 0), range(0, 5)), null);
    restoreTo(1);

    assertWaits(newSink(), batch(position(2, 2, REWIND_TO_2), range(2, 5)), "the offsets 1 to 1");
  }

  @Test
  void aBackupFromBeforeAReplayLacksThatReplay() throws Exception {
    newSink().process(batch(position(0, 0), range(0, 9)), null);

    assertWaits(newSink(), batch(position(5, 5, REWIND_TO_2), range(5, 6)), "the latest replay");
  }

  @Test
  void skipsMarkersAndRetentionAreNoGap() throws Exception {
    var sink = newSink();
    sink.process(batch(position(10, 0), range(10, 12)), null);
    sink.process(batch(position(10, 0), range(13, 14)), null);
    assertThat(sink.findLostDeliveries(List.of(position(50, 14)))).isEmpty();

    var result = newSink().process(batch(position(50, 14), range(50, 51)), null);

    assertThat(delivered(result)).containsExactly(50L);
    assertThat(booked()).containsExactly(10L, 11L, 13L, 50L);
  }

  @Test
  void aRewindResetsTheRowOnce() throws Exception {
    deliver(newSink(), batch(position(0, 0), withThird("-1")));
    var rewound = position(2, 2, REWIND_TO_2);

    newSink().process(batch(rewound, range(2, 4)), null);
    var afterCrash = newSink().process(batch(rewound, range(2, 5)), null);

    assertThat(rejected(afterCrash)).isEmpty();
    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 3L, 4L, 4L);
  }

  @Test
  void anOwnerFromBeforeARewindNeitherUndoesNorPassesIt() throws Exception {
    var frozen = newSink();
    frozen.process(batch(position(0, 0), range(0, 5)), null);
    var sink = newSink();
    sink.process(batch(position(2, 2, REWIND_TO_2), range(2, 3)), null);

    assertWaits(frozen, batch(position(0, 0), range(5, 6)), "behind");

    sink.process(batch(position(2, 2, REWIND_TO_2), range(3, 6)), null);
    frozen.process(batch(position(0, 0), range(5, 6)), null);
    assertThat(booked()).containsExactly(0L, 1L, 2L, 2L, 3L, 3L, 4L, 4L, 5L);
  }

  @Test
  void recordsOfARecreatedTopicOrAnotherGroupAreNew() throws Exception {
    var sink = newSink();
    sink.process(batch(position(0, 0), range(0, 2)), null);

    for (var other :
        List.of(
            new InputPosition("balances", Payment.PARTITION, "second-id", 0, 0, Rewind.NONE),
            new InputPosition("totals", Payment.PARTITION, Payment.TOPIC_ID, 0, 0, Rewind.NONE))) {
      sink.process(batch(other, range(0, 2)), null);
    }

    assertThat(booked()).containsExactly(0L, 0L, 0L, 1L, 1L, 1L);
  }

  @Test
  void recordsThatReuseTheOffsetsOfATruncatedLogAreNew() throws Exception {
    deliver(newSink(), batch(position(0, 0), withThird("-1")));
    var log = List.of(Payment.of(1, "1"), Payment.of(2, "20").inEpoch(1));

    newSink().process(batch(position(1, 5), log), null);
    var repeated = newSink().process(batch(position(1, 5), log), null);

    assertThat(delivered(repeated)).containsExactly(1L, 2L);
    assertThat(booked()).containsExactly(0L, 1L, 3L, 4L, 20L);
  }

  @Test
  void aTopicWithoutAnIdWaits() throws Exception {
    assertWaits(newSink(), new Batch(Payment.PARTITION, range(0, 1)), "ID of the topic payments");
  }

  @Test
  void aMissingTableRejectsNoRecord() throws Exception {
    var sink = newSink();
    var batch = batch(position(0, 0), range(0, 2));
    database.execute("ALTER TABLE booked RENAME TO elsewhere");

    assertWaits(sink, batch, "The database does not fit the stage", "SQL state 42");

    database.execute("ALTER TABLE elsewhere RENAME TO booked");
    assertThat(delivered(sink.process(batch, null))).containsExactly(0L, 1L);
    assertThat(booked()).containsExactly(0L, 1L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"57014", "08006"})
  void aCallThatTakesTooLongIsUndecided(String state) throws Exception {
    var cause = state.equals("08006") ? new SocketTimeoutException() : null;
    JdbcBatchWriter slow =
        (payments, connection) -> {
          if (payments.size() > 2 || payments.get(payments.size() - 1).offset() == 5) {
            throw new SQLException("no answer", state, cause);
          }
          for (var payment : payments) {
            book(payment, connection);
          }
        };
    var sink = JdbcSink.ofBatches(pool, slow);
    sink.prepare();

    assertThatThrownBy(() -> deliver(sink, batch(position(0, 0), range(0, 6))))
        .isInstanceOf(UndecidedFailureException.class)
        .hasMessageContaining("timeout");

    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L);
  }

  @Test
  void theWriterCannotEndTheTransaction() throws Exception {
    var batch = batch(position(0, 0), range(0, 2));
    JdbcRecordWriter committing =
        (payment, connection) -> {
          book(payment, connection);
          connection.commit();
        };
    assertWaits(newSink(committing), batch, "the writer calls commit()");
    assertWaits(newSink((payment, in) -> in.setAutoCommit(true)), batch, "setAutoCommit()");
    assertThat(booked()).isEmpty();

    JdbcRecordWriter closing =
        (payment, connection) -> {
          try (connection) {
            book(payment, connection);
          }
        };
    newSink(closing).process(batch, null);
    assertThat(booked()).containsExactly(0L, 1L);
  }

  @Test
  void aStatementThatCommitsStopsEachOwnerUntilAPersonDecides() throws Exception {
    JdbcRecordWriter committing =
        (payment, connection) -> {
          book(payment, connection);
          try (var statement = connection.createStatement()) {
            statement.execute("COMMIT");
          }
        };
    var batch = batch(position(0, 0), withThird("-1"));

    assertThatThrownBy(() -> deliver(newSink(committing), batch))
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContainingAll(
            "has ended the transaction",
            "offsets 0 to 4 of payments-0",
            "next_offset in hamstring_offsets to 0,");
    assertWaits(newSink(), batch, "has ended the transaction");
    assertThat(booked()).containsExactly(0L, 1L);

    database.execute(
        "DELETE FROM booked; UPDATE hamstring_offsets SET next_offset = 0; DELETE FROM hamstring_rejections");
    assertThat(rejected(deliver(newSink(), batch))).containsExactly(2L);
    assertThat(booked()).containsExactly(0L, 1L, 3L, 4L);
  }

  @Test
  void aStatementThatCommitsLosesNoEarlierDeadLetter() throws Exception {
    deliver(newSink(), batch(position(0, 0), range(0, 1)));
    var committing =
        newSink(
            (payment, connection) -> {
              execute(connection, "COMMIT");
              book(Payment.of(0, "-1"), connection);
            });
    assertWaits(committing, batch(afterDeadLetter(2, 1, 2), range(2, 3)), "offsets 2 to 2");

    deliver(newSink(), deadLetters(0, Payment.of(0, "101").standingFor(1)));

    assertThat(booked()).containsExactly(0L, 101L);
  }

  @Test
  void aFailureInOurTablesBlamesNoRecord() throws Exception {
    var sink = newSink();
    deliver(sink, batch(position(0, 0), range(0, 1)));
    database.execute("ALTER TABLE hamstring_rejections ADD CHECK (first_offset < 0)");

    assertWaits(sink, batch(position(1, 1), range(2, 3)), "The database does not fit the stage");

    assertThat(booked()).containsExactly(0L);
  }

  static void execute(Connection connection, String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Test
  void aStopDoesNotMoveTheOffsetOfAnotherOwnerBack() throws Exception {
    var sink =
        newSink(
            (payment, connection) -> {
              execute(connection, "COMMIT");
              database.execute("UPDATE hamstring_offsets SET next_offset = 7");
              book(Payment.of(0, "-1"), connection);
            });

    var failure = sink.processUntilFailure(batch(position(0, 0), range(0, 1)), null).failure();

    assertThat(database.rows("SELECT next_offset FROM hamstring_offsets")).containsExactly("7");
    assertThat(failure).hasMessageContaining("offsets 0 to 6 of payments-0");
    assertWaits(newSink(), batch(position(0, 0), range(0, 9)), "offsets 0 to 6");
  }

  @Test
  void anObserverSurroundsTheTransactionAndCannotChangeItsOutcome() throws Exception {
    var committed = new ArrayList<List<Long>>();
    var sink =
        newSink()
            .withTransactionPerRecord(
                (payment, call) -> {
                  if (payment.offset() == 1) {
                    throw new InvalidRecordException("no tenant");
                  }
                  try {
                    call.run(List.of());
                  } catch (SQLException swallowed) {
                    return;
                  }
                  committed.add(booked());
                  throw new InvalidRecordException("too late");
                })
            .withIsolation(Connection.TRANSACTION_READ_COMMITTED)
            .withBatchSize(9);

    var result = deliver(sink, batch(position(0, 0), withThird("-1")));
    var afterCrash = deliver(newSink(), batch(position(0, 0), range(0, 5)));

    assertThat(committed).containsExactly(List.of(0L), List.of(0L, 3L), List.of(0L, 3L, 4L));
    assertThat(rejected(result)).containsExactly(1L, 2L).isEqualTo(rejected(afterCrash));
    assertThat(afterCrash.rejectedRecords().get(0).reason()).isEqualTo("no tenant");
  }

  @Test
  void anObserverThatMakesNoCallFailsOnlyNewRecords() throws Exception {
    deliver(newSink(), batch(position(0, 0), range(0, 2)));
    var sink = newSink().withTransactionPerRecord((payment, call) -> {});

    var partial = sink.processUntilFailure(batch(position(1, 1), range(1, 3)), null);

    assertThat(delivered(partial.result())).containsExactly(1L);
    assertThat(partial.failure()).hasMessageContaining("call.run");
    assertThat(booked()).containsExactly(0L, 1L);
  }

  @Test
  void aWarningAboutAValueIsNoOutage() throws Exception {
    var sink =
        newSink(
            (payment, connection) -> {
              throw new SQLTransientConnectionException("Row 1 was truncated", "01000", 1262);
            });

    assertThatThrownBy(() -> sink.process(batch(position(0, 0), range(0, 1)), null))
        .isInstanceOf(UndecidedFailureException.class);
  }

  @Test
  void tablesOfTheFirstFormatAreContinued() throws Exception {
    try (var format = getClass().getResourceAsStream("/first-format.sql")) {
      database.execute(new String(format.readAllBytes(), UTF_8));
    }

    var result = newSink().process(batch(position(0, 0), range(0, 6)), null);

    assertThat(result.rejectedRecords())
        .extracting(RejectedRecord::reason)
        .containsExactly("too much");
    assertThat(booked()).containsExactly(4L, 5L);
  }

  /** They have a dead letter at offset 1, and a rejection at 4 that Kafka has not committed. */
  void assertContinuesReleasedTables() throws Exception {
    var sink = newSink();

    var result = sink.process(batch(afterDeadLetter(3, 3, 2), range(3, 7)), null);
    var replay =
        sink.process(
            deadLetters(
                0, Payment.of(0, "101").standingFor(1), Payment.of(1, "101").standingFor(1)),
            null);

    assertThat(rejected(result)).containsExactly(4L);
    assertThat(leftOut(replay)).containsExactly(1L);
    assertThat(booked()).containsExactly(0L, 2L, 3L, 5L, 6L, 101L);
  }

  @Test
  void theTablesCanBeInAnotherSchema() throws Exception {
    database.execute("CREATE SCHEMA app");
    var sink = JdbcSink.ofRecords(pool, JdbcSinkContract::book).withTablePrefix("app.kafka_");
    sink.prepare();

    sink.process(batch(position(0, 0), range(0, 2)), null);

    assertThat(database.rows("SELECT group_id, topic, next_offset FROM app.kafka_offsets"))
        .containsExactly("balances|payments|2");
  }

  /** Owners start at Kafka's offset, and earlier ones go on without being able to commit there. */
  @Test
  void overlappingOwnersApplyOrRejectEachRecordOnce() throws Exception {
    var random = new Random(60);
    var log = new ArrayList<Payment>();
    for (long offset = 0; log.size() < 150; offset += random.nextInt(4) == 0 ? 2 : 1) {
      var value = List.of("-1", "no number", "" + offset).get(Math.min(2, random.nextInt(15)));
      log.add(Payment.of(offset, value));
    }
    var kafka = new SimulatedGroup(log);
    var owners = new ArrayList<SimulatedGroup.Owner>();
    while (!kafka.isDone()) {
      if (owners.isEmpty() || random.nextInt(5) == 0) {
        owners.add(0, kafka.assignTo(newSink()));
      }
      var owner = owners.get(random.nextBoolean() ? 0 : random.nextInt(owners.size()));
      owner.process(1 + random.nextInt(8));
      if (random.nextInt(3) == 0) {
        owners.get(0).commit();
      }
    }

    var good =
        log.stream().filter(each -> each.text().matches("\\d+")).map(Payment::offset).toList();
    var bad = log.stream().mapToLong(Payment::offset).filter(offset -> !good.contains(offset));
    assertThat(booked()).isEqualTo(good);
    assertThat(kafka.deadLetters()).isNotEmpty().isEqualTo(bad.boxed().toList());
  }
}
