package io.hamstring.worker.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.broker.PostgresServer;
import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.FormatSettings.Mapping;
import io.hamstring.contract.settings.FormatSettings.Registry;
import io.hamstring.formats.WireFormat;
import io.hamstring.formats.registry.RegistryClient;
import io.hamstring.formats.runtime.SchemaCache;
import io.hamstring.kafka.TestKafka;
import io.hamstring.support.Json;
import io.hamstring.worker.process.TestWorkerProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the manual with a real Debezium, and compares a copy in JSON and one in Avro with the
 * source.
 */
@Tag("nightly")
@Tag("registry")
class DebeziumTest {

  private static final String SOURCE = "source";
  private static final String JSON = "json";
  private static final String AVRO = "avro";
  private static final List<String> COPIES = List.of(JSON, AVRO);

  /** A connector with Avro, and with Debezium's own numbers for times. */
  private static final String NUMBERS = "numbers";

  private static final String TOPIC = ".public.customers";

  /** One line for each value, so that a difference names its row and column. */
  private static final String VALUES =
      """
    SELECT id, key, left(value::text, 40), md5(value::text), settings IS NULL
      FROM customers, json_each(to_json(customers)) WHERE key <> 'level'""";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private PostgresServer database;
  private DebeziumConnect connect;

  @Test
  void theTargetEqualsItsSource() throws Exception {
    assumeTrue(Files.exists(DebeziumConnect.LIBRARIES), "run .ci/nightly registry");
    try (var kafka = TestKafka.start(folder.resolve("broker"));
        var registry = new RealRegistry(folder);
        var server =
            new PostgresServer(SqlWorkers.PASSWORD)
                .with("wal_level", "logical")
                .with("fsync", "off");
        var debezium = new DebeziumConnect(folder, kafka.broker().bootstrapServers())) {
      database = server;
      connect = debezium;
      createTables();
      Stream.of(JSON, AVRO, NUMBERS).forEach(name -> kafka.createTopicNamed(name + TOPIC, 3));
      registry.start();
      startConnectors(registry);
      var workers = new SqlWorkers(folder, kafka, server);
      var access = new Registry(registry.url(), null, null, null, List.of(), Mapping.V2);
      try (var json =
              workers
                  .of(JSON, JSON + TOPIC, DebeziumManual.statement(), FormatSettings.NONE)
                  .start();
          var avro =
              workers
                  .of(
                      AVRO,
                      AVRO + TOPIC,
                      DebeziumManual.statement(),
                      new FormatSettings(access, true, true, List.of(), List.of()))
                  .start()) {
        awaitEqual("the snapshot", 36);
        // The manual names this fault of Apicurio's converter.
        assertThat(
                COPIES.stream()
                    .map(copy -> database.query(copy, "SELECT level FROM customers WHERE id = 33")))
            .as("a NULL in a column with a default")
            .containsExactly("", "7");
        changeRows();
        killWhileRowsChange(List.of(json, avro));
        checkInfinity(kafka, access);
        widenAColumnTooLate(List.of(json, avro));

        database.query(SOURCE, "TRUNCATE customers");
        awaitMessage(List.of(json, avro), "after a TRUNCATE, copy the table again");
      }
    }
  }

  private void createTables() throws IOException {
    database.start();
    for (var name : List.of(SOURCE, JSON, AVRO)) {
      database.query("postgres", "CREATE DATABASE " + name);
      database.query(name, Files.readString(Path.of("src/test/resources/debezium/customers.sql")));
      database.query(
          name, DebeziumManual.block(name.equals(SOURCE) ? "ALTER TABLE" : "CREATE PROCEDURE"));
    }
    database.query(SOURCE, "CALL add_customers(0)");
  }

  private void startConnectors(RealRegistry registry) throws IOException {
    var settings = DebeziumManual.block("connector.class");
    var avro =
        DebeziumManual.block("AvroConverter")
            .replace("schema-registry:8080", URI.create(registry.url()).getAuthority());
    connect.add(JSON, database.url(SOURCE), settings + DebeziumManual.block("JsonConverter"));
    connect.add(AVRO, database.url(SOURCE), settings + avro);
    connect.start();
    // It begins with the next start, because this registry fails if two clients register at once.
    connect.add(NUMBERS, database.url(SOURCE), settings.replace("isostring", "adaptive") + avro);
  }

  private void changeRows() {
    database.query(SOURCE, "CALL add_customers(100)");
    awaitEqual("inserts", 72);
    database.query(
        SOURCE,
        "UPDATE customers SET small = 1; UPDATE customers SET name = NULL, big = NULL, tags = NULL WHERE id < 5");
    awaitEqual("updates that leave long values alone", 72);
    database.query(SOURCE, "DELETE FROM customers WHERE id BETWEEN 5 AND 10");
    awaitEqual("deletes", 66);
    database.query(SOURCE, "UPDATE customers SET id = -id WHERE id > 120");
    awaitEqual("changes of keys", 66);
  }

  /** Debezium has other numbers in its snapshot than in an update. */
  private void checkInfinity(TestKafka kafka, Registry access) {
    try (var schemas = new SchemaCache(new RegistryClient(access, null), Duration.ofMinutes(1))) {
      for (var operation : List.of("r", "u")) {
        patiently()
            .untilAsserted(
                () ->
                    assertThat(extremeTimes(kafka, schemas, operation))
                        .containsOnly("35 infinity", "36 -infinity"));
        database.query(SOURCE, "UPDATE customers SET small = 0 WHERE id IN (35, 36)");
      }
    }
  }

  private static List<String> extremeTimes(TestKafka kafka, SchemaCache schemas, String operation)
      throws Exception {
    var times = new ArrayList<String>();
    for (var record : kafka.records(NUMBERS + TOPIC)) {
      var change =
          Json.document(WireFormat.VALUE.decode(record.value(), record.topic(), schemas))
              .orElseThrow();
      var id = change.at("/after/id").asText();
      if (change.path("op").asText().equals(operation) && id.matches("3[56]")) {
        Stream.of("born", "seen", "seen_millis", "paid")
            .forEach(name -> times.add(id + " " + change.at("/after/" + name).asText()));
      }
    }
    return times;
  }

  private void killWhileRowsChange(List<TestWorkerProcess> workers) throws IOException {
    database.query(SOURCE, "UPDATE customers SET small = small + 1;".repeat(10));
    patiently().until(() -> !database.query(JSON, "SELECT max(small) FROM customers").equals("1"));
    workers.forEach(worker -> worker.process().kill());
    connect.kill();
    database.query(SOURCE, "DELETE FROM customers WHERE id < -130; CALL add_customers(200)");
    connect.start();
    for (var worker : workers) {
      worker.start();
    }
    awaitEqual("the kills", 96);
  }

  /** A replay of dead letters would bring the deleted rows back. */
  private void widenAColumnTooLate(List<TestWorkerProcess> workers) {
    var widen = "ALTER TABLE customers ALTER name TYPE varchar(80);";
    database.query(
        SOURCE,
        widen
            + "UPDATE customers SET name = repeat('x', 80) WHERE id > 200; DELETE FROM customers WHERE id > 224");
    awaitMessage(workers, "value too long");
    COPIES.forEach(copy -> database.query(copy, widen));
    awaitEqual("a wider column", 84);
  }

  private void awaitMessage(List<TestWorkerProcess> workers, String text) {
    for (var worker : workers) {
      patiently().untilAsserted(() -> assertThat(worker.report().toString()).contains(text));
    }
  }

  private void awaitEqual(String step, int rows) {
    var source = database.query(SOURCE, VALUES).lines().collect(Collectors.toSet());
    var count = "SELECT count(*) FROM customers";
    assertThat(database.query(SOURCE, count)).isEqualTo("" + rows);
    for (var copy : COPIES) {
      patiently()
          .alias(copy + " after " + step + "; the logs are in " + folder)
          .untilAsserted(
              () -> {
                assertThat(
                        database
                            .query(copy, VALUES)
                            .lines()
                            .filter(line -> !source.contains(line))
                            .limit(20))
                    .isEmpty();
                assertThat(database.query(copy, count)).isEqualTo("" + rows);
              });
    }
  }

  private ConditionFactory patiently() {
    return await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(500))
        .atMost(Duration.ofSeconds(90))
        .failFast(connect::check)
        .ignoreExceptionsInstanceOf(IOException.class);
  }
}
