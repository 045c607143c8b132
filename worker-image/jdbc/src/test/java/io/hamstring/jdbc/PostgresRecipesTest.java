package io.hamstring.jdbc;

import static io.hamstring.jdbc.JdbcSinkContract.deliver;
import static io.hamstring.jdbc.JdbcSinkContract.delivered;
import static io.hamstring.jdbc.JdbcSinkContract.rejected;
import static io.hamstring.jdbc.Payment.batch;
import static io.hamstring.jdbc.Payment.position;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.broker.PostgresServer;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Result;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the recipes of the manual and the samples, taken from their own text. The tables allow NULL
 * wherever the recipe does not define them, so that no constraint hides a wrong row.
 */
@Tag("slow")
@Tag("sql")
class PostgresRecipesTest {

  private static final String SQL_PAGE = "operator/docs/sql.md";

  private static PostgresServer server;
  private static TestDatabase database;

  @TempDir Path folder;

  @BeforeAll
  static void startServer() throws IOException {
    server = TestDatabase.startPostgres();
    database = TestDatabase.in(server, "shop");
  }

  @AfterAll
  static void stopServer() {
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void emptyDatabase() throws IOException, SQLException {
    database.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    Files.writeString(folder.resolve("password"), TestDatabase.PASSWORD);
  }

  private static String text(String file) throws IOException {
    return Files.readString(Path.of("../..", file));
  }

  /** The text of a file from the first {@code start} up to the next {@code end}, without both. */
  private static String between(String file, String start, String end) throws IOException {
    var text = text(file);
    assertThat(text).contains(start);
    int from = text.indexOf(start) + start.length();
    return text.substring(from, text.indexOf(end, from));
  }

  /** The statement of the manual that follows this comment. */
  private static String recipe(String comment) throws IOException {
    return between(SQL_PAGE, "\n-- " + comment, ";\n").split("\n", 2)[1];
  }

  /** The value in the envelope of Kafka Connect's JSON converter. */
  private static String wrapped(String value) {
    return "{\"schema\": {\"type\": \"struct\"}, \"payload\": " + value + "}";
  }

  /** Each record has the form {@code key=value}, and is a tombstone without a value. */
  private static Batch batchOf(String... records) {
    var payments = new ArrayList<Payment>();
    for (var record : records) {
      var parts = record.split("=", 2);
      payments.add(
          Payment.of(payments.size(), parts[1].isEmpty() ? null : parts[1]).withKey(parts[0]));
    }
    return batch(position(0, 0), payments);
  }

  private Result<?> run(String statement, String options, String... records) throws Exception {
    var config = Map.<String, Object>of("statement", statement, "url", database.url() + options);
    try (var stage = database.builtInStage(folder, config)) {
      stage.prepare();
      return deliver(stage, batchOf(records));
    }
  }

  private void follow(String recipe, String options, String... records) throws Exception {
    assertThat(delivered(run(recipe(recipe), options, records))).hasSize(records.length);
  }

  @Test
  void theRecipeForJsonKeepsEachType() throws Exception {
    database.execute("CREATE TABLE events (n serial, details jsonb)");

    follow(
        "Any JSON",
        "",
        "={\"details\": \"hello\"}",
        "={\"details\": \"123\"}",
        "={\"details\": 123}",
        "={\"details\": {\"a\": null}}");

    assertThat(database.rows("SELECT details FROM events ORDER BY n"))
        .containsExactly("\"hello\"", "\"123\"", "123", "{\"a\": null}");
  }

  @Test
  void theRecipeForEpochTimes() throws Exception {
    database.execute("CREATE TABLE visits (began timestamptz, ended timestamptz)");

    follow("Seconds", "", "={\"seconds\": 1772352000, \"millis\": 1772352000123}");

    assertThat(
            database.rows("SELECT began AT TIME ZONE 'UTC', ended AT TIME ZONE 'UTC' FROM visits"))
        .containsExactly("2026-03-01 08:00:00|2026-03-01 08:00:00.123");
  }

  @Test
  void theRecipeForBytes() throws Exception {
    database.execute("CREATE TABLE files (id text, content bytea)");

    follow("Bytes", "", "a={\"content\": \"3q2+7w==\"}");

    assertThat(database.rows("SELECT encode(content, 'hex') FROM files"))
        .containsExactly("deadbeef");
  }

  @Test
  void theRecipeForAnArrayColumn() throws Exception {
    database.execute("CREATE TABLE posts (id text, tags text[])");

    follow(
        "A JSON array",
        "",
        "a={\"tags\": [\"x,y\", \"z\"]}",
        "b={\"tags\": []}",
        "c={\"tags\": null}");

    assertThat(database.rows("SELECT * FROM posts ORDER BY id"))
        .containsExactly("a|{\"x,y\",z}", "b|{}", "c|null");
  }

  @Test
  void theRecipeForARowOfEachElement() throws Exception {
    database.execute("CREATE TABLE items (order_id text, sku text, count integer, due date)");

    follow(
        "One row",
        "",
        "a={\"items\": [{\"sku\": \"x\", \"count\": 2, \"due\": \"2026-03-01\"}, {\"sku\": \"y\", \"count\": 1, \"due\": null}]}");

    assertThat(database.rows("SELECT * FROM items ORDER BY sku"))
        .containsExactly("a|x|2|2026-03-01", "a|y|1|null");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          A JSON array of times | alarms (id text, times timestamptz[])                            | {"times": [%s]}                                 | times[1]
          One row               | items (order_id text, sku text, count integer, due timestamptz) | {"items": [{"sku": "x", "count": 1, "due": %s}]} | due
          """)
  void theRecipesForArraysRejectAnEpochTime(
      String recipe, String table, String value, String column) throws Exception {
    database.execute("CREATE TABLE " + table);
    var records =
        Stream.of(
                "1767220101",
                "\"1767220101\"",
                "1767220101.5",
                "\"2026-03-01T10:00:00.5+02:00\"",
                "null")
            .map(time -> "a=" + value.formatted(time));

    var result = run(recipe(recipe), "", records.toArray(String[]::new));

    assertThat(rejected(result)).containsExactly(0L, 1L, 2L);
    assertThat(
            database.rows(
                "SELECT %s AT TIME ZONE 'UTC' FROM %s ORDER BY 1"
                    .formatted(column, table.split(" ", 2)[0])))
        .containsExactly("2026-03-01 08:00:00.5", "null");
  }

  private List<String> customersAfter(String recipe, String options, String... records)
      throws Exception {
    database.execute("CREATE TABLE customers (id integer PRIMARY KEY, name text NOT NULL)");
    follow(recipe, options, records);
    return database.rows("SELECT * FROM customers ORDER BY id");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "?reWriteBatchedInserts=true"})
  void theRecipeForAnUpsertKeepsTheLastValue(String options) throws Exception {
    var records = LongStream.range(0, 16).mapToObj(n -> n % 3 + "={\"name\": \"v" + n + "\"}");

    assertThat(customersAfter("An upsert", options, records.toArray(String[]::new)))
        .containsExactly("0|v15", "1|v13", "2|v14");
  }

  @Test
  void theRecipeForTombstones() throws Exception {
    assertThat(
            customersAfter(
                "A tombstone",
                "",
                "1={\"name\": \"a\"}",
                "2={\"name\": \"b\"}",
                "1=",
                "3=",
                "2={\"name\": \"c\"}"))
        .containsExactly("2|c");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Any JSON     | events (details jsonb)                            | {"details": 1}                        | {"details": null}                 | 1;null
          Seconds      | visits (began timestamptz, ended timestamptz)     | {"seconds": 0, "millis": 0}           | {"seconds": null, "millis": null} | 1970.*;null.null
          Bytes        | files (id text, content bytea)                    | {"content": "AQ=="}                   | {"content": null}                 | 1..x01;2.null
          A JSON array | posts (id text, tags text[])                      | {"tags": ["a"]}                       | {"tags": null}                    | 1..a.;2.null
          One row      | items (order_id text, sku text, count integer, due date) | {"items": [{"sku": "x", "count": 2, "due": null}]} | {"items": null} | 1.x.2.null
          An upsert    | customers (id integer PRIMARY KEY, name text)     | {"name": "Ada"}                       | {"name": null}                    | 1.Ada;2.null
          """)
  void aRecipeStoresANullAndRejectsAMissingFieldATombstoneAndAnEnvelope(
      String recipe, String table, String good, String withNull, String rows) throws Exception {
    database.execute("CREATE TABLE " + table);

    var result =
        run(recipe(recipe), "", "1=" + good, "2=" + withNull, "1={}", "1=", "1=" + wrapped(good));

    assertThat(rejected(result)).containsExactly(2L, 3L, 4L);
    assertThat(String.join(";", database.rows("SELECT * FROM " + table.split(" ", 2)[0])))
        .matches(rows);
  }

  @Test
  void theRecipeForARowOfEachElementRejectsAnIncompleteElement() throws Exception {
    database.execute("CREATE TABLE items (order_id text, sku text, count integer, due date)");

    var result =
        run(
            recipe("One row"),
            "",
            "a={\"items\": [{\"sku\": \"x\", \"count\": 2, \"due\": null}, {\"sku\": \"y\", \"due\": null}]}",
            "b={\"items\": [{\"item\": {\"sku\": \"x\", \"count\": 2}}]}",
            "c={\"items\": [null]}",
            "d={\"items\": [{\"sku\": \"x\", \"count\": null, \"due\": null}]}");

    assertThat(rejected(result)).containsExactly(0L, 1L, 2L);
    assertThat(database.rows("SELECT * FROM items")).containsExactly("d|x|null|null");
  }

  @Test
  void theRecipeForTombstonesKeepsTheRowIfAFieldIsMissing() throws Exception {
    database.execute("CREATE TABLE customers (id integer PRIMARY KEY, name text)");
    var named = "{\"name\": \"Ada\"}";

    var result =
        run(
            recipe("A tombstone"),
            "",
            "1=" + named,
            "1={}",
            "1=" + wrapped(named),
            "1=" + wrapped("null"),
            "1=null",
            "2={\"name\": null}");

    assertThat(rejected(result)).containsExactly(1L, 2L, 3L, 4L);
    assertThat(result.rejectedRecords().get(0).reason()).contains("\"name\"");
    assertThat(database.rows("SELECT * FROM customers ORDER BY id"))
        .containsExactly("1|Ada", "2|null");
  }

  /** One good payment of 5 cents, and five that cannot be booked. */
  private static String[] payments(String accountField) {
    var good = "{\"%s\": 1, \"cents\": 5}".formatted(accountField);
    return new String[] {
      "=" + good,
      "=" + good.replace("5", "null"),
      "=" + good.replace("1", "null"),
      "=" + good.replace("cents", "amount"),
      "=",
      "=" + wrapped(good)
    };
  }

  @Test
  void theFirstExampleBooksOnlyCompletePayments() throws Exception {
    database.execute("CREATE TABLE accounts AS SELECT 1 AS id, 0::bigint AS balance");

    var result = run(between(SQL_PAGE, "statement: |", "onPoison:"), "", payments("account"));

    assertThat(rejected(result)).containsExactly(1L, 2L, 3L, 4L, 5L);
    assertThat(database.rows("SELECT * FROM accounts")).containsExactly("1|5");
  }

  @Test
  void theSampleSumsOnlyCompleteOrders() throws Exception {
    database.execute(text("samples/java-stage/totals.sql"));
    var statement = between("samples/java-stage/sql-pipeline.yaml", "statement: |", "onPoison:");

    assertThat(rejected(run(statement, "", payments("customer"))))
        .containsExactly(1L, 2L, 3L, 4L, 5L);
    assertThat(database.rows("SELECT * FROM customer_totals")).containsExactly("1|1|5");
  }

  @Test
  void theCustomWriterBooksOnlyPaymentsOfKnownAccounts() throws Exception {
    database.execute("CREATE TABLE accounts AS SELECT '1' AS id, 0::bigint AS balance");
    var source =
        Files.writeString(
            folder.resolve("BookPayment.java"),
            "import io.hamstring.jdbc.*; import io.hamstring.stage.*; import java.sql.*;"
                + between(SQL_PAGE, "```java", "```"));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", source.toString()))
        .isZero();

    try (var classes =
        new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
      var writer = classes.loadClass("BookPayment").getConstructor().newInstance();
      var sink = JdbcSink.ofRecords(database.dataSource(), (JdbcRecordWriter) writer);
      sink.prepare();

      var result = deliver(sink, batchOf("1=5", "2=5", "1=", "1=null", "1=" + wrapped("5")));

      assertThat(rejected(result)).containsExactly(1L, 2L, 3L, 4L);
    }
    assertThat(database.rows("SELECT * FROM accounts")).containsExactly("1|5");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"id": 1}                             |
          {"id": 1}                             | {"id": 1, "name": "Bob"}
          {"id": 1}                             | {"schema": {}, "payload": {"op": "d", "source": {}, "before": {}}}
          {"id": 1}                             | {"op": "u", "source": {}, "before": {}, "after": null}
          {"id": 1}                             | {"op": "u", "source": {}, "before": {}}
          {"id": 1}                             | {"op": "u", "source": {}, "before": {}, "after": {"id": 1}}
          {"id": 1}                             | {"op": "c", "source": {}, "after": {"name": "Bob"}}
          {"id": null}                          | {"op": "d", "source": {}, "before": {}}
          {}                                    | {"op": "d", "source": {}, "before": {}}
          {"schema": {}, "payload": {"id": 1}}  | {"op": "d", "source": {}, "before": {}}
          {"schema": {}, "payload": {"id": 1}}  | {"op": "c", "source": {}, "after": {"id": 1, "name": "Bob"}}
          """)
  void theProcedureForDebeziumChangesNoRowForAnIncompleteEvent(String key, String value)
      throws Exception {
    var page = "operator/docs/debezium.md";
    database.execute("CREATE PROCEDURE" + between(page, "CREATE PROCEDURE", "```"));
    database.execute("CREATE TABLE customers (id integer PRIMARY KEY, name text)");
    var created =
        "{\"id\": 1}={\"op\": \"c\", \"source\": {}, \"after\": {\"id\": 1, \"name\": \"Ada\"}}";
    var records = batchOf(created, key + "=" + (value == null ? "" : value)).records();

    try (var stage =
        database.builtInStage(folder, Map.of("statement", between(page, "statement: ", "\n")))) {
      stage.prepare();
      for (var record : records) {
        var position = position(record.offset(), record.offset());
        stage.processUntilFailure(batch(position, List.of((Payment) record)), null);
      }
    }

    assertThat(database.rows("SELECT * FROM customers")).containsExactly("1|Ada");
  }
}
