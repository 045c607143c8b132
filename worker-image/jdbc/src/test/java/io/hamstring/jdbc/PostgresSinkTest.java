package io.hamstring.jdbc;

import static io.hamstring.jdbc.Payment.batch;
import static io.hamstring.jdbc.Payment.position;
import static io.hamstring.jdbc.Payment.range;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.broker.PgBouncerServer;
import io.hamstring.broker.PostgresServer;
import io.hamstring.stage.Batch;
import io.hamstring.stage.RecordConflictException;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.UndecidedFailureException;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

@Tag("slow")
@Tag("sql")
class PostgresSinkTest extends SqlStageContract {

  private static PostgresServer server;
  private static TestDatabase shared;

  @BeforeAll
  static void startServer() throws IOException {
    server = TestDatabase.startPostgres();
    shared = TestDatabase.in(server, "shop");
  }

  @AfterAll
  static void stopServer() {
    if (server != null) {
      server.close();
    }
  }

  @Override
  TestDatabase emptyDatabase() throws SQLException {
    shared.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    return shared;
  }

  @Test
  void aLoginWithoutAnAnswerIsRepeated() throws Exception {
    assertConnectsAfterASilentLogin("client_encoding");
  }

  @Test
  void theChangelogsUpdateLetsUpsertsFindDecimalKeysOfEarlierReleases() throws Exception {
    database.execute("CREATE TABLE prices (id text PRIMARY KEY, price money)");
    var keys = List.of("0.00000000", "-0.000000120", "1.50");
    for (var key : keys) {
      database.execute("INSERT INTO prices VALUES ('" + new BigDecimal(key) + "', 1)");
    }
    database.execute(
        Files.readAllLines(Path.of("../../changelog/0.7.0.md")).stream()
            .filter(line -> line.strip().startsWith("UPDATE prices"))
            .findFirst()
            .orElseThrow());
    var records =
        keys.stream()
            .map(
                key ->
                    Payment.of(keys.indexOf(key), "{\"id\": " + key + ", \"price\": 0.00000000}"))
            .toList();
    var statement =
        "INSERT INTO prices VALUES (:value.id, :value.price)"
            + " ON CONFLICT (id) DO UPDATE SET price = excluded.price";

    try (var stage = database.builtInStage(secrets, Map.of("statement", statement))) {
      stage.prepare();
      assertThat(rejected(deliver(stage, batch(position(0, 0), records)))).isEmpty();
    }
    assertThat(database.rows("SELECT id, price::numeric FROM prices"))
        .containsExactlyInAnyOrder("0.00000000|0.00", "-0.000000120|0.00", "1.50|0.00");
  }

  @Test
  void aDeadlockHidesNoCommitOfTheWriter() throws Exception {
    var sink =
        newSink(
            (payment, connection) -> {
              execute(connection, "COMMIT");
              execute(connection, "DO $$ BEGIN RAISE deadlock_detected; END $$");
            });

    assertWaits(sink, batch(position(0, 0), range(0, 2)), "has ended the transaction");
  }

  @Test
  void aDeferredConstraintRejectsOnlyItsRecord() throws Exception {
    database.execute("ALTER TABLE booked ADD UNIQUE (amount) DEFERRABLE INITIALLY DEFERRED");
    var records = List.of(Payment.of(0, "7"), Payment.of(1, "7"), Payment.of(2, "8"));

    var result = deliver(newSink(), batch(position(0, 0), records));

    assertThat(rejected(result)).containsExactly(1L);
    assertThat(booked()).containsExactly(7L, 8L);
  }

  @Test
  void aMissingPartitionOfATableRejectsNoRecord() throws Exception {
    database.execute(
        "DROP TABLE booked; CREATE TABLE booked (amount bigint) PARTITION BY RANGE (amount)");
    var sink = newSink();
    var batch = batch(position(0, 0), range(0, 2));
    assertThatThrownBy(() -> sink.process(batch, null))
        .isInstanceOf(UndecidedFailureException.class)
        .hasMessageContaining("no partition");

    database.execute("CREATE TABLE all_booked PARTITION OF booked DEFAULT");

    assertThat(delivered(sink.process(batch, null))).containsExactly(0L, 1L);
    assertThat(booked()).containsExactly(0L, 1L);
  }

  @Test
  void aWriterThatSwallowsAnErrorLosesNoNeighbour() throws Exception {
    JdbcRecordWriter careless =
        (payment, connection) -> {
          try {
            book(Payment.of(0, payment.offset() == 1 ? "-1" : payment.text()), connection);
          } catch (SQLException ignored) {
            // PostgreSQL has aborted the transaction all the same.
          }
        };

    var result = deliver(newSink(careless), batch(position(0, 0), range(0, 3)));

    assertThat(rejected(result)).containsExactly(1L);
    assertThat(booked()).containsExactly(0L, 2L);
  }

  @Test
  void eachSourceIsReadAsTheTypeOfItsColumn() throws Exception {
    database.execute(
        """
        CREATE TABLE events (id uuid, day date, at timestamptz, local timestamp, items jsonb,
          code text, paid boolean, shop text, place text, record text, whole jsonb)""");
    var value =
        """
        {"day": "2026-03-01", "items": [{"n": 1.50}], "a.b": 7, "paid": true}""";
    var payment =
        new Payment(
            3,
            0,
            "6f1c2d9e-0000-4000-8000-000000000001".getBytes(UTF_8),
            value.getBytes(UTF_8),
            List.of(new RecordHeader("x-shop", "web".getBytes(UTF_8))));
    var statement =
        """
        INSERT INTO events VALUES (:key, :value.day, :timestamp, :timestamp, :value.items,
          :value."a.b", :value.paid, :header."x-shop",
          :topic || $$:$$ || :partition::int || '?' || :offset::int, :id, :value); -- :none""";

    try (var stage = database.builtInStage(secrets, Map.of("statement", statement))) {
      stage.prepare();
      stage.process(batch(position(3, 0), List.of(payment)), null);
    }

    assertThat(
            database.rows(
                """
                SELECT id, day, at AT TIME ZONE 'UTC', local, items, code, paid, shop, place,
                  record, whole ->> 'day' FROM events"""))
        .containsExactly(
            "6f1c2d9e-0000-4000-8000-000000000001|2026-03-01|2026-01-01 00:00:00|"
                + "2026-01-01 00:00:00|[{\"n\": 1.50}]|7|t|web|payments:0?3|first-id-0-3|2026-03-01");
  }

  @Test
  void valuesThatPostgresCannotStoreAreRejected() throws Exception {
    database.execute("CREATE TABLE notes (note text, amount integer)");
    var records =
        List.of(
            Payment.of(0, "[\"a\\u0000\", 1]"),
            Payment.of(1, "[\"b\", 1.5]"),
            Payment.of(2, "[\"c\", 1e999999999]"),
            Payment.of(3, "[\"d\", 4]"));
    var statement = "INSERT INTO notes VALUES (:value.0, :value.1)";

    try (var stage = database.builtInStage(secrets, Map.of("statement", statement))) {
      stage.prepare();
      assertThat(rejected(deliver(stage, batch(position(0, 0), records))))
          .containsExactly(0L, 1L, 2L);
    }
    assertThat(database.rows("SELECT * FROM notes")).containsExactly("d|4");
  }

  @Test
  void aRecordInTheFormatOfARegistryNamesTheMissingSetting() throws Exception {
    database.execute("CREATE TABLE notes (id text, note text)");
    var avro = "\0\0\0\0\2\6ada";
    var records = List.of(Payment.of(0, "[1]").withKey(avro), Payment.of(1, avro).withKey("a"));
    var statement = "INSERT INTO notes VALUES (:key, :value.0)";

    try (var stage = database.builtInStage(secrets, Map.of("statement", statement))) {
      stage.prepare();
      var rejected = deliver(stage, batch(position(0, 0), records)).rejectedRecords();

      assertThat(rejected.get(0).reason()).startsWith(":key has").contains("inputs.keyFormat");
      assertThat(rejected.get(1).reason()).contains("inputs.valueFormat");
    }
  }

  @Test
  void aProcedureCanRejectARecord() throws Exception {
    database.execute(
        """
        CREATE PROCEDURE book(amount bigint) LANGUAGE plpgsql AS $$ BEGIN
          INSERT INTO booked VALUES (amount);
          IF amount = 1 THEN RAISE EXCEPTION 'unknown account'; END IF;
        END $$""");

    try (var stage = database.builtInStage(secrets, Map.of("statement", "CALL book(:value)"))) {
      stage.prepare();
      var result = deliver(stage, batch(position(0, 0), range(0, 3)));

      assertThat(result.rejectedRecords().get(0).reason()).contains("unknown account");
    }
    assertThat(booked()).containsExactly(0L, 2L);
  }

  private StageProcessor<?> stageWith(String statement, String url) throws Exception {
    var stage = database.builtInStage(secrets, Map.of("statement", statement, "url", url));
    stage.prepare();
    return stage;
  }

  /** Twenty records with this value, which is enough for the driver to keep a statement. */
  private static Batch twenty(long first, String value) {
    var records = LongStream.range(first, first + 20).mapToObj(offset -> Payment.of(offset, value));
    return batch(position(first, first), records.toList());
  }

  private void restoreTablesOf(String release) throws IOException {
    try (var dump = getClass().getResourceAsStream("/released/" + release + "/dump.sql")) {
      server.query("shop", new String(dump.readAllBytes(), UTF_8));
    }
  }

  @Test
  void tablesWithASchemaInTheirPrefixDoNotFollowTheTenant() throws Exception {
    database.execute(
        "CREATE SCHEMA north CREATE TABLE booked (amount bigint); CREATE SCHEMA south CREATE TABLE booked (amount bigint)");
    deliver(newSink(), batch(position(0, 0), range(0, 1)));
    var tenants = new PGSimpleDataSource();
    tenants.setURL(database.url());
    tenants.setUser(database.user());
    tenants.setPassword(TestDatabase.PASSWORD);
    var sink =
        JdbcSink.ofRecords(tenants, JdbcSinkContract::book)
            .withTablePrefix("public.hamstring_")
            .withTransactionPerRecord(
                (payment, call) -> {
                  tenants.setCurrentSchema(payment.offset() % 2 == 0 ? "north" : "south");
                  call.run(List.of());
                });

    deliver(sink, batch(position(1, 1), range(1, 5)));

    assertThat(database.rows("SELECT * FROM north.booked")).containsExactly("2", "4");
    assertThat(database.rows("SELECT * FROM south.booked")).containsExactly("1", "3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3aeccc53", "72e81e18"})
  void releasedTablesWithADeadLetterAreContinued(String release) throws Exception {
    restoreTablesOf(release);

    assertContinuesReleasedTables();
  }

  @Test
  void aReleasedTruncationStillBlocksRecordsThatReuseOffsets() throws Exception {
    restoreTablesOf("fb91b753");

    assertWaits(
        newSink(),
        batch(position(3, 3), List.of(Payment.of(3, "103"))),
        "at offset 3 while its row is at 6");

    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void releasedTablesWithARewindAreContinued() throws Exception {
    restoreTablesOf("755dffd0");
    var schema =
        "SELECT * FROM information_schema.columns WHERE table_schema = 'public' ORDER BY 3, 5";
    var before = database.rows(schema);

    var result = newSink().process(batch(position(2, 2, REWIND_TO_2), range(2, 9)), null);

    assertThat(rejected(result)).containsExactly(3L, 5L);
    assertThat(booked()).containsExactly(0L, 1L, 2L, 2L, 4L, 6L, 7L, 8L);
    assertThat(database.rows(schema)).isEqualTo(before);
  }

  @Test
  void aReadOnlyServerShowsNoGap() throws Exception {
    newSink().process(batch(position(0, 0), range(0, 2)), null);
    var standby = new PGSimpleDataSource();
    standby.setURL(database.url());
    standby.setUser(database.user());
    standby.setPassword(TestDatabase.PASSWORD);
    standby.setOptions("-c default_transaction_read_only=on");
    var sink = JdbcSink.ofRecords(standby, JdbcSinkContract::book);

    assertThatThrownBy(() -> sink.findLostDeliveries(List.of(position(5, 5))))
        .hasMessageContaining("The database is read-only");
  }

  @ParameterizedTest
  @CsvSource({
    "timestamp, timestamptz, 2026-03-01T10:00:00+02:00",
    "date,      timestamptz, 2026-03-01T10:00:00+02:00",
    "integer,   bigint,      3000000000"
  })
  void thePresentTypeOfAColumnCounts(String former, String present, String value) throws Exception {
    database.execute("CREATE TABLE events (value " + former + ")");
    try (var stage = stageWith("INSERT INTO events VALUES (:value)", database.url())) {
      stage.process(twenty(0, former.equals("integer") ? "1" : value), null);
      database.execute("TRUNCATE events; ALTER TABLE events ALTER value TYPE " + present);

      stage.process(twenty(20, value), null);
    }

    assertThat(database.rows("SELECT count(*) FROM events WHERE value = '" + value + "'"))
        .containsExactly("20");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "?prepareThreshold=0", "?reWriteBatchedInserts=true"})
  void stagesShareTheSessionsOfPgBouncer(String options) throws Exception {
    assumeTrue(PgBouncerServer.isInstalled(), "there is no PgBouncer on this machine");
    var statement = "INSERT INTO booked VALUES (:value)";
    try (var pooler = new PgBouncerServer(server)) {
      pooler.start();
      try (var one = stageWith(statement, pooler.url("shop") + options);
          var other = stageWith(statement, pooler.url("shop") + options)) {
        for (int round = 0; round < 16; round++) {
          var records = new ArrayList<>(range(round * 20L, round * 20L + 20));
          records.set(7, Payment.of(round * 20L + 7, round % 3 == 0 ? "-1" : "no number"));
          deliver(round % 2 == 0 ? one : other, batch(position(round * 20L, round * 20L), records));
        }
      }
    }

    assertThat(booked()).hasSize(16 * 19).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/* all */ WITH one AS (SELECT 1) "})
  void aQueryRunsToItsEnd(String start) throws Exception {
    database.execute(
        "CREATE FUNCTION book(n bigint) RETURNS void LANGUAGE sql AS 'INSERT INTO booked VALUES (n)'");
    var statement =
        start + "SELECT book(n) FROM jsonb_to_recordset(:value.items) AS item(n bigint)";

    try (var stage = stageWith(statement, database.url())) {
      stage.process(twenty(0, "{\"items\": [{\"n\": 1}, {\"n\": 2}, {\"n\": 3}]}"), null);
    }

    assertThat(database.rows("SELECT count(*), sum(amount) FROM booked")).containsExactly("60|120");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "RAISE EXCEPTION 'closed' USING ERRCODE = 'U0001'",
        "SELECT 1 INTO STRICT n WHERE false",
        "PERFORM 'a & & b'::tsquery"
      })
  void anUnlistedErrorIsUndecidedAndTheRecordsBeforeItAreApplied(String failure) throws Exception {
    database.execute(
        """
        CREATE PROCEDURE book(n bigint) LANGUAGE plpgsql AS $$ BEGIN
          IF n = 3 THEN %s; END IF;
          INSERT INTO booked VALUES (n);
        END $$"""
            .formatted(failure));

    try (var stage = stageWith("CALL book(:value)", database.url())) {
      assertThatThrownBy(() -> deliver(stage, batch(position(0, 0), range(0, 6))))
          .isInstanceOf(UndecidedFailureException.class);
    }

    assertThat(booked()).containsExactly(0L, 1L, 2L);
  }

  /** The worker recognizes the stage's timeout by its cause, and then recommends increasing it. */
  @Test
  void aStatementThatExceedsTheTimeoutIsAppliedOnceAfterTheTimeoutIsIncreased() throws Exception {
    var statement = "INSERT INTO booked SELECT :value FROM pg_sleep(5.5)";
    var records = batch(position(0, 0), range(0, 1));

    try (var stage =
        database.builtInStage(secrets, Map.of("statement", statement, "timeout", "5s"))) {
      stage.prepare();
      assertThatThrownBy(() -> deliver(stage, records))
          .isInstanceOf(UndecidedFailureException.class)
          .hasRootCauseInstanceOf(SocketTimeoutException.class);
    }
    try (var stage =
        database.builtInStage(secrets, Map.of("statement", statement, "timeout", "20s"))) {
      stage.prepare();
      deliver(stage, records);
    }

    assertThat(booked()).containsExactly(0L);
  }

  @Test
  void anInvalidLtreeIsUndecidedAndCanBeSkipped() throws Exception {
    database.execute("CREATE EXTENSION ltree; ALTER TABLE booked ADD path ltree");
    var records = withKeys("shop.books", "shop.toys", "shop..games", "shop.music");

    try (var stage =
        stageWith(
            "INSERT INTO booked (amount, path) VALUES (:value, CAST(:key AS ltree))",
            database.url())) {
      assertThatThrownBy(() -> deliver(stage, batch(position(0, 0), records)))
          .isInstanceOf(UndecidedFailureException.class)
          .hasMessageContaining("SQL state 42601");
      assertThat(booked()).containsExactly(0L, 1L);

      deliver(stage, batch(position(3, 2), records.subList(3, 4)));
    }

    assertThat(booked()).containsExactly(0L, 1L, 3L);
  }

  @Test
  void aDateOutsideThePartitionsOfATableIsUndecidedUntilItsPartitionExists() throws Exception {
    database.execute(
        """
        DROP TABLE booked;
        CREATE TABLE booked (amount bigint, day date) PARTITION BY RANGE (day);
        CREATE TABLE may PARTITION OF booked FOR VALUES FROM ('2026-05-01') TO ('2026-06-01')""");
    var records = withKeys("2026-05-01", "2026-05-31", "2026-06-01", "2026-05-02");

    try (var stage =
        stageWith("INSERT INTO booked VALUES (:value, CAST(:key AS date))", database.url())) {
      assertThatThrownBy(() -> deliver(stage, batch(position(0, 0), records)))
          .isInstanceOf(UndecidedFailureException.class)
          .hasMessageContaining("SQL state 23514");
      assertThat(booked()).containsExactly(0L, 1L);

      database.execute("CREATE TABLE other_months PARTITION OF booked DEFAULT");
      deliver(stage, batch(position(2, 2), records.subList(2, 4)));
    }

    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L);
  }

  /** The value of each record is its offset. */
  private static List<Payment> withKeys(String... keys) {
    var records = new ArrayList<Payment>();
    for (var key : keys) {
      records.add(Payment.of(records.size(), String.valueOf(records.size())).withKey(key));
    }
    return records;
  }

  @Test
  void anExclusionConstraintIsAConflict() throws Exception {
    database.execute("ALTER TABLE booked ADD EXCLUDE (amount WITH =)");
    database.execute("INSERT INTO booked VALUES (7)");
    var overlapping = batch(position(0, 0), List.of(Payment.of(0, "7")));

    try (var stage = stageWith("INSERT INTO booked VALUES (:value)", database.url())) {
      assertThat(stage.processUntilFailure(overlapping, null).failure())
          .isInstanceOf(RecordConflictException.class);
      database.execute("DELETE FROM booked");
      stage.process(overlapping, null);
    }

    assertThat(booked()).containsExactly(7L);
  }

  private Exception failureOf(String statement, Payment record) throws Exception {
    try (var stage = stageWith(statement, database.url())) {
      return stage.processUntilFailure(batch(position(0, 0), List.of(record)), null).failure();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          UPDATE booked SET amount = amount + 10 WHERE amount = :value RETURNING amount                           | true
          WITH v AS (SELECT :value::bigint AS n) UPDATE booked SET amount = n + 10 FROM v WHERE amount = n        | true
          WITH v AS (SELECT :value::bigint AS n) UPDATE booked SET amount = n + 10 FROM v WHERE amount = n RETURNING n | true
          WITH d AS (DELETE FROM booked WHERE amount < 0) UPDATE booked SET amount = amount + 10 WHERE amount = :value | false
          MERGE INTO booked USING (SELECT :value::bigint AS n) v ON amount = n WHEN MATCHED THEN UPDATE SET amount = n + 10 | false
          """)
  void onlyAStatementThatMerelyUpdatesMustMatchARow(String statement, boolean mustMatch)
      throws Exception {
    database.execute("INSERT INTO booked VALUES (0), (2), (2)");

    try (var stage = stageWith(statement, database.url())) {
      assertThat(rejected(deliver(stage, batch(position(0, 0), range(0, 3)))))
          .isEqualTo(mustMatch ? List.of(1L) : List.of());
    }
    assertThat(booked()).containsExactly(10L, 12L, 12L);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          timestamptz | 1767220101   | to_timestamp(:value.0)
          timestamptz | "1767220101" | to_timestamp(:value.0)
          timestamp   | 1767220101   | to_timestamp(:value.0)
          timestamp   | 260301       | to_timestamp(:value.0)
          instant     | 1767220101   | to_timestamp(:value.0)
          date        | 1767220101   | to_timestamp(:value.0)
          date        | 200513       | to_timestamp(:value.0)
          time        | 123456       | :value.0 * interval '1 millisecond'
          bytea       | "3q2+7w=="   | decode(:value.0, 'base64')
          blob        | "3q2+7w=="   | decode(:value.0, 'base64')
          """)
  void aValueThatPostgresWouldMisreadIsRejectedWithItsConversion(
      String type, String value, String conversion) throws Exception {
    database.execute("CREATE DOMAIN instant AS timestamptz NOT NULL; CREATE DOMAIN blob AS bytea");
    database.execute("CREATE TABLE events (value " + type + ")");

    assertThat(failureOf("INSERT INTO events VALUES (:value.0)", Payment.of(0, "[" + value + "]")))
        .isInstanceOf(InvalidRecordException.class)
        .hasMessageContaining(conversion)
        .hasMessageNotContaining(value.replace("\"", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          date      | :value.0                                 | [20260301]    | 2026-03-01
          timestamp | :value.0                                 | ["20260301"]  | 2026-03-01 00:00:00
          timestamp | :value.0                                 | [20260301]    | 2026-03-01 00:00:00
          date      | :value.0::timestamptz                    | [20260301]    | 2026-03-01
          timestamp | :value.0::text::timestamp                | [20260301]    | 2026-03-01 00:00:00
          time      | time '00:00' + :value.0 * interval '1 millisecond' | [61000] | 00:01:01
          date      | date '1970-01-01' + :value.0::int        | [20513]       | 2026-03-01
          interval  | :value.0                                 | [61]          | 00:01:01
          bytea     | :value.0                                 | ["\\\\x01ff"] | \\x01ff
          bytea     | :value.0                                 | [null]        | null
          bytea     | convert_to(:value.0, 'UTF8')             | ["ab"]        | \\x6162
          bytea     | :value                                   | ab            | \\x6162
          bytea     | :key                                     | ab            | \\x6162
          """)
  void aValueThatPostgresReadsCorrectlyIsStored(
      String type, String expression, String value, String stored) throws Exception {
    database.execute("CREATE TABLE events (value " + type + ")");
    var record = Payment.of(0, value).withKey(value);

    assertThat(failureOf("INSERT INTO events VALUES (" + expression + ")", record)).isNull();
    assertThat(database.rows("SELECT * FROM events")).containsExactly(stored);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          INSERT INTO cards (holder, n) VALUES (:value.holder, -1)     | cards_n_check
          INSERT INTO cards (holder, n) VALUES (:value.holder, NULL)   | column "n"
          INSERT INTO cards (holder, n) VALUES (:key, :value.holder)   | :value.holder
          INSERT INTO cards (holder, day) VALUES (:key, :value.holder) | :value.holder
          INSERT INTO cards VALUES (:value.holder::jsonb, 1)           | :value.holder
          INSERT INTO cards VALUES (:value.holder::tsquery, 1)         | SQL state 42601
          CALL upsert(:value.holder)                               | ON CONFLICT
          CALL closed(:value.holder)                                   | the account is closed
          """)
  void aMessageNamesTheFieldOrConstraintAndOnlyItsCauseHasTheValue(String statement, String name)
      throws Exception {
    database.execute(
        """
        CREATE TABLE cards (holder text, n integer NOT NULL CHECK (n > 0), day date);
        CREATE PROCEDURE upsert(holder text) LANGUAGE plpgsql AS $$ BEGIN
          EXECUTE format('INSERT INTO cards (holder, n) VALUES (%L, 1), (%1$L, 1) ON CONFLICT (n) DO NOTHING', holder);
        END $$;
        CREATE PROCEDURE closed(holder text) LANGUAGE plpgsql AS $$ BEGIN
          RAISE 'the account is closed' USING DETAIL = holder, ERRCODE = 'U0001';
        END $$""");

    var failure = failureOf(statement, Payment.of(0, "{\"holder\": \"Ada Lovelace\"}"));

    assertThat(failure).hasMessageContaining(name).hasMessageNotContaining("Ada");
    assertThat(failure).rootCause().hasMessageContaining("Ada");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          SELECT to_tsvector(:value::regconfig, 'text')          | 42704
          SELECT :value::regclass                                | 42P01
          SELECT :value::text::regclass                          | 42P01
          SELECT :value::regproc                                 | 42883
          SELECT :value::regnamespace                            | 3F000
          SELECT nextval(:value::text)                           | 42P01
          SELECT current_setting(:value)                         | 42704
          SELECT repeat(:value, 1000)::tsquery                   | 54000
          SELECT has_column_privilege('booked', :value, 'SELECT') | 42703
          """)
  void anErrorThatQuotesAValueIsShownOnlyByItsState(String statement, String state)
      throws Exception {
    var failure = failureOf(statement, Payment.of(0, "lovelace"));

    assertThat(failure).hasMessageContaining(state).hasMessageNotContaining("lovelace");
    assertThat(failure).rootCause().hasMessageContaining("lovelace");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          INSERT INTO missing VALUES (1)                           | relation "missing" does not exist
          INSERT INTO booked (missing) VALUES (1)                  | column "missing" of relation
          UPDATE booked SET missing = 1                            | column "missing" of relation
          SELECT missing FROM booked                               | column "missing" does not exist
          CALL missing(1)                                          | procedure missing(integer)
          SELECT 1 + now()                                         | operator does not exist
          SELECT 1::missing                                        | type "missing" does not exist
          INSERT INTO booked VALUES (now())                        | is of type bigint
          INSERT INTO booked VALUES (1) ON CONFLICT (amount) DO NOTHING | no unique or exclusion constraint
          SET LOCAL ROLE pg_monitor; TABLE public.booked          | permission denied for
          DO 'BEGIN RAISE undefined_object USING MESSAGE = ''no rate''; END' | no rate
          """)
  void anErrorOfTheSchemaOrTheUsersCodeIsShown(String statement, String message) throws Exception {
    var sink = newSink((payment, connection) -> execute(connection, statement));

    assertWaits(sink, batch(position(0, 0), range(0, 1)), message);
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1_000})
  void aValueThatIsTooLargeForAnIndexIsRejected(int hashes) throws Exception {
    database.execute("CREATE TABLE notes (note text PRIMARY KEY)");
    var statement =
        "INSERT INTO notes SELECT string_agg(md5(n::text), '') FROM generate_series(1, :value::int) n";

    assertThat(failureOf(statement, Payment.of(0, "" + hashes)))
        .isInstanceOf(RecordRejectedException.class)
        .hasMessageContaining("SQL state 54000");
  }

  @Test
  void anotherExceededLimitRejectsNoRecord() throws Exception {
    var statement = "DO 'BEGIN RAISE program_limit_exceeded; END'";

    assertThat(failureOf(statement, Payment.of(0, "1")))
        .isInstanceOf(UndecidedFailureException.class);
  }
}
