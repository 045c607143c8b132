package io.hamstring.worker.formats;

import static io.hamstring.kafka.TestKafka.bytes;
import static io.hamstring.kafka.TestKafka.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.broker.PostgresServer;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.FormatSettings.OutputSchemas;
import io.hamstring.contract.settings.FormatSettings.Registry;
import io.hamstring.contract.settings.FormatSettings.SchemaVersion;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.formats.RecordedRegistry.Example;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import io.hamstring.worker.process.TestWorkerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Confluent's client writes three formats into one topic. A Java stage with state and its own Avro
 * copies them, and a sql stage stores the orders, while workers are killed and the registry stops.
 */
@Tag("nightly")
@Tag("registry")
class RealRegistryTest {

  private static final int RECORDS = 2_000;
  private static final String INPUT = "mixed";
  private static final String DEAD_LETTERS = "invalid";
  private static final String DATABASE = "postgres";
  private static final byte[] PLAIN_JSON = bytes("{\"number\": -1}");

  @TempDir private Path folder;

  private TestKafka kafka;
  private Registry access;

  @Test
  void everyFieldArrivesExactlyOnce() throws Exception {
    assumeTrue(Files.exists(RealRegistry.PROGRAMS), "run .ci/nightly registry");
    try (var started = TestKafka.start(folder.resolve("broker"));
        var registry = new RealRegistry(folder);
        var database = new PostgresServer("secret").with("fsync", "off")) {
      kafka = started;
      access = new Registry(registry.url(), null, null, null, List.of(), FormatSettings.Mapping.V1);
      var changelog = ChangelogTopics.name(StageType.CUSTOM.id(), INPUT);
      Stream.of(INPUT, DEAD_LETTERS, changelog, CountingCopy.ALL, CountingCopy.ORDERS)
          .forEach(topic -> kafka.createTopicNamed(topic, 1));
      kafka.recreateTopic(changelog, 1, Map.of("cleanup.policy", "compact"));
      database.start();
      registry.start();
      var all = registry.client("write", RECORDS).stream().map(Example::parse).toList();

      try (var copy = copyWorker().start();
          var sql = sqlWorker(database).start()) {
        var sent = sendWithFaults(all, registry, copy, sql);

        checkCopies(sent, registry);
        checkRows(sent, database);
      }
      assertThat(kafka.records(DEAD_LETTERS).stream().map(ConsumerRecord::value))
          .containsExactly(PLAIN_JSON);
    }
  }

  private List<Example> sendWithFaults(
      List<Example> all, RealRegistry registry, TestWorkerProcess copy, TestWorkerProcess sql)
      throws IOException {
    var sent = new ArrayList<>(all.stream().filter(RealRegistryTest::isOrder).toList());
    int orders = sent.size();
    all.stream().filter(example -> !isOrder(example)).forEach(sent::add);
    send(sent.subList(0, orders / 2));
    patiently().until(() -> !kafka.records(CountingCopy.ORDERS).isEmpty());
    restart(copy);
    awaitCopies(orders / 2);

    // The schemas of orders are known by now, and those of the other records are not.
    registry.stop();
    send(sent.subList(orders / 2, sent.size()));
    awaitCopies(orders);
    patiently()
        .untilAsserted(() -> assertThat(copy.report().toString()).contains("cannot be reached"));
    restart(copy);
    restart(sql);
    patiently()
        .untilAsserted(() -> assertThat(copy.report().toString()).contains("outputs.schemas"));
    assertThat(kafka.records(CountingCopy.ALL)).hasSize(orders);

    registry.start();
    var key = sent.get(0).key();
    send(List.of(new Example(INPUT, key, PLAIN_JSON, null), new Example(INPUT, key, null, null)));
    awaitCopies(sent.size() + 1);
    return sent;
  }

  private void checkCopies(List<Example> sent, RealRegistry registry) throws IOException {
    var withTombstone = kafka.records(CountingCopy.ALL);
    var copies = withTombstone.subList(0, sent.size());
    var orders = kafka.records(CountingCopy.ORDERS);
    assertThat(withTombstone.get(sent.size()).value()).isNull();
    assertThat(
            copies.stream()
                .map(one -> text(Arrays.copyOfRange(one.value(), 5, one.value().length))))
        .isEqualTo(sent.stream().map(Example::json).toList());
    assertThat(copies.stream().map(ConsumerRecord::key))
        .containsExactlyElementsOf(sent.stream().map(Example::key).toList());
    assertThat(copies.stream().map(one -> Integer.valueOf(header(one, "count"))))
        .isEqualTo(IntStream.rangeClosed(1, sent.size()).boxed().toList());
    assertThat(copies.stream().map(one -> header(one, "avro"))).containsOnly("1.11.1");
    assertThat(orders).hasSize(RECORDS / 2);

    var lines = Stream.concat(lines("json", copies), lines("avro", orders)).toList();
    assertThat(registry.client("check", Files.write(folder.resolve("copies"), lines)))
        .containsExactly(lines.size() + " records are equal");
  }

  /** PostgreSQL reads the expected JSON itself, and compares typed rows. */
  private void checkRows(List<Example> sent, PostgresServer database) throws SQLException {
    var count = "SELECT count(*) FROM orders";
    patiently().until(() -> Integer.parseInt(database.query(DATABASE, count)) >= RECORDS / 2);
    database.query(DATABASE, "CREATE TABLE expected (LIKE orders INCLUDING DEFAULTS)");
    var orders = sent.stream().filter(RealRegistryTest::isOrder).map(Example::json).toList();
    try (var connection =
            DriverManager.getConnection(database.url(DATABASE), PostgresServer.USER, "secret");
        var insert =
            connection.prepareStatement(
                "INSERT INTO expected SELECT * FROM jsonb_populate_recordset(NULL::orders, ?::jsonb)")) {
      insert.setString(1, orders.toString());
      insert.execute();
    }
    database.query(DATABASE, "UPDATE expected SET channel = 'shop' WHERE channel IS NULL");

    assertThat(database.query(DATABASE, count)).isEqualTo("" + orders.size());
    assertThat(database.query(DATABASE, "TABLE expected EXCEPT ALL TABLE orders")).isEmpty();
    assertThat(
            database.query(DATABASE, "SELECT serial, amount, changed FROM orders WHERE number = 0"))
        .isEqualTo("-9223372036854775808|1234567890123456789012.3456|2026-01-02 03:04:05.000901");
  }

  private TestWorkerProcess copyWorker() throws IOException {
    var outputs =
        List.of(
            new OutputSchemas(CountingCopy.ALL, null, new SchemaVersion("numbered-value", 1)),
            new OutputSchemas(
                CountingCopy.ORDERS,
                new SchemaVersion("orders-key", 1),
                new SchemaVersion("orders-value", 1)));
    var settings = settings(StageType.CUSTOM, INPUT, outputs, Map.of());
    return TestWorkerProcess.of("copy", folder, settings)
        .withJar(RealRegistry.PROGRAMS.resolve("lib/org.apache.avro.avro-1.11.1.jar"));
  }

  private TestWorkerProcess sqlWorker(PostgresServer database) throws IOException {
    database.query(
        DATABASE,
        """
        CREATE TABLE orders (number int, serial bigint, customer text, amount numeric, day date,
          placed timestamptz, changed timestamp, token uuid, status text, note text, address jsonb,
          weights jsonb, flags jsonb, signature text, channel text)""");
    Files.writeString(folder.resolve("password"), "secret");
    var statement =
        """
        INSERT INTO orders VALUES (:key.number, :value.serial, :value.customer, :value.amount,
          :value.day, :value.placed, :value.changed, :value.token, :value.status, :value.note,
          :value.address, :value.weights, :value.flags, :value.signature, :value.channel)""";
    var config =
        Map.<String, Object>of(
            "url",
            database.url(DATABASE),
            "username",
            PostgresServer.USER,
            "passwordFile",
            "password",
            "statement",
            statement);
    return TestWorkerProcess.of(
            "sql", folder, settings(StageType.SQL, CountingCopy.ORDERS, List.of(), config))
        .withVariable(WorkerPodConstants.SECRETS_DIR, folder.toString());
  }

  private WorkerSettings settings(
      StageType type, String input, List<OutputSchemas> outputs, Map<String, Object> config) {
    var stage =
        new WorkerSettingsBuilder()
            .name(type.id())
            .type(type)
            .group(type.id())
            .inputs(List.of(input))
            .outputs(
                outputs.stream()
                    .map(output -> new Output(output.topic(), StageType.CUSTOM))
                    .toList())
            .className(type == StageType.CUSTOM ? CountingCopy.class.getName() : null)
            .onPoison(new OnPoison(3, DEAD_LETTERS, OnPoison.Then.STOP))
            .config(config)
            .recordLimits(new RecordLimits(0, 500))
            .buildStage();
    return TestWorkerSettings.readingFrom(
            kafka.broker().bootstrapServers(), GroupProtocol.CLASSIC, input)
        .settings()
        .with(stage.withFormats(new FormatSettings(access, true, true, outputs, List.of())));
  }

  private void send(List<Example> records) {
    var settings = Map.<String, Object>of("bootstrap.servers", kafka.broker().bootstrapServers());
    try (var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      records.forEach(one -> producer.send(new ProducerRecord<>(INPUT, one.key(), one.value())));
    }
  }

  private void awaitCopies(int count) {
    patiently()
        .untilAsserted(() -> assertThat(kafka.records(CountingCopy.ALL).size()).isEqualTo(count));
  }

  private static void restart(TestWorkerProcess worker) throws IOException {
    worker.process().kill();
    worker.start();
  }

  private static boolean isOrder(Example example) {
    return example.topic().endsWith("orders");
  }

  private static String header(ConsumerRecord<byte[], byte[]> record, String name) {
    return text(record.headers().lastHeader(name).value());
  }

  private static Stream<String> lines(String format, List<ConsumerRecord<byte[], byte[]>> records) {
    var base64 = Base64.getEncoder();
    return records.stream()
        .map(
            one ->
                String.join(
                    " ",
                    format,
                    base64.encodeToString(one.key()),
                    base64.encodeToString(one.value())));
  }

  private static ConditionFactory patiently() {
    return await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(250))
        .atMost(Duration.ofSeconds(90))
        .ignoreExceptionsInstanceOf(IOException.class);
  }
}
