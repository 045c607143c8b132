package io.hamstring.cli.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs a pipeline whose payments are keyed by card, and need the category of their merchant. */
class LookupTableRunTest {

  private static final int MERCHANTS = 2_000;
  private static final int CARDS = 50;

  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: shop}
      spec:
        kafka: {bootstrapServers: "kafka:9092", topics: {partitions: 3, replicationFactor: 1}}
        template:
          env:
            - {name: MILLIS, value: "0"}
            # The class path also has the logging of the tests.
            - {name: JAVA_TOOL_OPTIONS, value: -Dlogback.configurationFile=logback.xml}
        stages:
          - name: parse
            type: custom
            processor: {className: org.example.SlowCopy}
            inputs: {topics: [payments]}
          - name: velocity
            type: custom
            processor: {className: io.hamstring.cli.runtime.VelocityStage}
            inputs: {stages: [parse]}
            outputs: {topics: [scored]}
            maxRecordsPerSecond: 400
            lookupTables: [{name: merchants, topic: shop.merchants}]
        replays: []
      """;

  @TempDir private Path folder;

  @Test
  @Tag("nightly")
  void aBacklogGetsItsCategoriesThroughKillsAndARewind() throws Exception {
    int payments = 6_000;
    var pipeline = write("pipeline.yaml", PIPELINE);
    try (var broker = BrokerProcess.start(BrokerOptions.forTests(folder.resolve("broker")))) {
      writeBacklog(broker.bootstrapServers(), payments);
      var kafka = "--kafka=" + broker.bootstrapServers();

      var first =
          FinishedRun.of(pipeline, kafka, merchants(), "--kill=velocity@2", "--kill=velocity@9");

      assertThat(first.code()).as(first.text()).isZero();
      assertThat(first.text().lines().filter(line -> line.contains("killed shop-velocity")))
          .as(first.text())
          .hasSizeGreaterThanOrEqualTo(2);
      assertResults(pipeline, payments);

      var rewind = "replays: [{stage: velocity, id: again, action: fromBeginning}]";
      write("pipeline.yaml", PIPELINE.replace("replays: []", rewind).replace(": 400", ": 4000"));
      var second = FinishedRun.of(pipeline, kafka);

      assertThat(second.code()).as(second.text()).isZero();
      assertThat(second.text()).contains("request again of stage velocity: Completed");
      assertResults(pipeline, payments);
    }
  }

  @Test
  @Tag("slow")
  void theTableIsWrittenFirstAndIsNotCountedAsInput() throws IOException {
    var pipeline = write("pipeline.yaml", PIPELINE);
    var payments =
        records("payments", 100, id -> "card-" + id % CARDS, LookupTableRunTest::payment);

    var run =
        FinishedRun.of(pipeline, "--input=" + payments, merchants(), "--input-format=records");

    assertThat(run.code()).as(run.text()).isZero();
    assertThat(run.text())
        .containsSubsequence("wrote 2000 records to shop.merchants", "feeding 100 records");
    assertThat(Files.readAllLines(folder.resolve("output/state/velocity.merchants.jsonl")))
        .hasSize(MERCHANTS)
        .contains("{\"key\":\"m-7\",\"value\":\"c-7\"}");
    assertResults(pipeline, 100);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          payments       | one payment      | nothing writes the lookup table 'merchants'
          merchants      | m-1,books        | must be a record with a key
          shop.merchants | {"value": "art"} | record 1 has no key
          """)
  void aMistakeEndsTheRunBeforeItStarts(String name, String line, String message)
      throws IOException {
    var input = "--input=" + name + "=" + write("file", line);

    var run = FinishedRun.of(write("pipeline.yaml", PIPELINE), input);

    assertThat(run.code()).as(run.text()).isEqualTo(ExitStatus.USAGE.code());
    assertThat(run.text()).contains(message).doesNotContain("starting");
  }

  @ParameterizedTest
  @CsvSource({"payments, compact", "'payments, shop.merchants', delete"})
  void aTablesTopicIsCompactedUnlessItIsAlsoAnInput(String inputs, String policy)
      throws IOException {
    var pipeline = write("pipeline.yaml", PIPELINE.replace("[payments]", "[" + inputs + "]"));

    var tables = new TableInput(List.of(), PipelineFile.read(pipeline));

    assertThat(tables.configsOf("shop.merchants")).containsEntry("cleanup.policy", policy);
  }

  /** The feeder is slower than the reader, and both start on a backlog. */
  @Test
  @Tag("slow")
  void aRecordSeesTheRowsOfAFeederThatIsBehind() throws IOException {
    var feeder =
        """
            - name: feed
              type: custom
              processor: {className: org.example.SlowCopy}
              inputs: {topics: [changes]}
              outputs: {topics: [shop.merchants]}
              maxRecordsPerSecond: 500
          replays: []
        """;
    var pipeline = write("pipeline.yaml", PIPELINE.replace("  replays: []\n", feeder));
    var payments =
        records("payments", 100, id -> "card-" + id % CARDS, LookupTableRunTest::payment);

    var run =
        FinishedRun.of(
            pipeline,
            "--input=payments=" + payments,
            merchants().replace("=merchants=", "=changes="),
            "--input-format=records");

    assertThat(run.code()).as(run.text()).isZero();
    assertResults(pipeline, 100);
  }

  @Test
  void aTableThatAStageWritesTakesNoFile() throws IOException {
    var fed =
        PIPELINE.replace("[payments]}", "[payments]}\n      outputs: {topics: [shop.merchants]}");

    var run = FinishedRun.of(write("pipeline.yaml", fed), merchants());

    assertThat(run.code()).as(run.text()).isEqualTo(ExitStatus.USAGE.code());
    assertThat(run.text()).contains("'merchants' is written by a stage");
  }

  @Test
  void aNameThatTwoTablesHaveIsRefused() throws IOException {
    var twice = PIPELINE.replace("shop.merchants}", "a}, {name: merchants, topic: b}");

    var run = FinishedRun.of(write("pipeline.yaml", twice), merchants());

    assertThat(run.code()).as(run.text()).isEqualTo(ExitStatus.USAGE.code());
    assertThat(run.text()).contains("lookupTables[1]", "uplicate");
  }

  private static String payment(int id) {
    return id + " m-" + merchantOf(id);
  }

  private static int merchantOf(int payment) {
    return MERCHANTS - 1 - payment * 7 % MERCHANTS;
  }

  private static void assertResults(Path pipeline, int payments) throws IOException {
    var expected =
        IntStream.range(0, payments)
            .mapToObj(id -> "%s c-%d %d".formatted(payment(id), merchantOf(id), id / CARDS + 1));
    assertThat(FinishedRun.values(pipeline, "scored").stream().sorted().toList())
        .isEqualTo(expected.sorted().toList());
  }

  private static void writeBacklog(String servers, int payments)
      throws ExecutionException, InterruptedException {
    try (var admin = Admin.create(Map.of("bootstrap.servers", servers))) {
      admin.createTopics(List.of(new NewTopic("payments", 3, (short) 1))).all().get();
    }
    Stream<ProducerRecord<byte[], byte[]>> records =
        IntStream.range(0, payments)
            .mapToObj(
                id ->
                    new ProducerRecord<>(
                        "payments",
                        ("card-" + id % CARDS).getBytes(UTF_8),
                        payment(id).getBytes(UTF_8)));
    try (var feed = new RecordFeed(servers, records, RecordFeed.FeedRate.UNBOUNDED, "none")) {
      feed.awaitEnd();
      assertThat(feed.acknowledged()).isEqualTo(payments);
    }
  }

  private String merchants() throws IOException {
    return "--input=merchants=" + records("merchants", MERCHANTS, id -> "m-" + id, id -> "c-" + id);
  }

  private Path records(String name, int count, IntFunction<String> key, IntFunction<String> value)
      throws IOException {
    var line = "{\"key\": \"%s\", \"value\": \"%s\"}";
    return Files.write(
        folder.resolve(name),
        IntStream.range(0, count)
            .mapToObj(id -> line.formatted(key.apply(id), value.apply(id)))
            .toList());
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }
}
