package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Event;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.operator.HamstringOperator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A suspended pipeline whose real broker goes back, is replaced, or is left. No worker runs. */
@Tag("nightly")
class KafkaHistoryScenariosTest {

  /** The status does not exist at first. */
  private static final ConditionFactory EVENTUALLY =
      await().atMost(Duration.ofSeconds(90)).ignoreException(NullPointerException.class);

  private static final String GROUP = "hamstring_security_p_count";
  private static final TopicPartition INPUT = new TopicPartition("in", 0);

  @TempDir Path folder;

  private final MockApiServer api = new MockApiServer();
  private BrokerProcess broker;
  private BrokerProcess other;
  private HamstringOperator operator;

  /** What a worker of a stage with a store commits in the first broker. */
  private String metadata;

  @BeforeEach
  void processSomeRecords() throws Exception {
    broker = BrokerProcess.start(BrokerOptions.forTests(folder.resolve("first")));
    other = BrokerProcess.start(BrokerOptions.forTests(folder.resolve("other")));
    try (var admin = adminOf(broker)) {
      metadata =
          "cluster=%s topic=%s of=1 state=1:40:ab"
              .formatted(
                  admin.describeCluster().clusterId().get(), createTopic(broker, INPUT.topic()));
    }
    process(broker, 40, 40);
    startOperator();
    applyAt(broker);
    awaitRemembered(40);
  }

  @AfterEach
  void stop() {
    operator.close();
    api.close();
    broker.close();
    other.close();
  }

  @Test
  void restoredSnapshotAndThenAnEmptyClusterAreReportedButNoKill() throws Exception {
    other.stop();
    broker.kill();
    var snapshot = folder.resolve("snapshot");
    copy(broker.dataFolder(), snapshot);
    broker.start();
    process(broker, 60, 100);
    awaitRemembered(100);
    assertThat(api.condition("p", "DataLoss")).doesNotStartWith("True");

    operator.close();
    restartWithDataOf(snapshot);
    startOperator();
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.condition("p", "DataLoss")).isEqualTo("True LogTruncated"));
    assertThat(api.full("p", "DataLoss").message).contains("at 40 instead of 100");

    restartWithDataOf(other.dataFolder());
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.condition("p", "DataLoss")).isEqualTo("True ClusterReplaced"));
    assertThat(api.full("p", "DataLoss").message).contains("40 in in-0");
  }

  @Test
  void clusterWithTheInputButNoOffsetsStartsNoWorkerUntilARequestSetsThem() throws Exception {
    createTopic(other, INPUT.topic());
    process(other, 40, 40);
    try (var admin = adminOf(other)) {
      admin.deleteConsumerGroups(List.of(GROUP)).all().get();
    }
    other.stop();
    broker.kill();
    applyAt(broker, "suspend: false");
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.full("p", "Ready").message).contains("until the operator has read"));
    restartWithDataOf(other.dataFolder());

    EVENTUALLY.untilAsserted(
        () -> assertThat(api.condition("p", "DataLoss")).isEqualTo("True ClusterReplaced"));
    assertThat(api.full("p", "Ready").message).contains("another Kafka cluster", "fromTime");
    assertThat(replicas()).isZero();

    var request = "replays: [{stage: count, id: r, action: fromTime, time: '%s'}]";
    applyAt(broker, request.formatted(Instant.now().truncatedTo(ChronoUnit.MILLIS)));
    EVENTUALLY.until(() -> replicas() == 1);
    assertThat(committed()).isEqualTo(40);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "action: fromBeginning | 0",
        "action: fromOffsets, offsets: [{topic: in, partition: 0, offset: 40}] | 40"
      })
  void deletedGroupWithoutAHistoryWaitsForARequest(String request, long offset) throws Exception {
    try (var admin = adminOf(broker)) {
      admin.deleteConsumerGroups(List.of(GROUP)).all().get();
    }
    applyAt(broker, "suspend: false");

    EVENTUALLY.untilAsserted(
        () -> assertThat(api.full("p", "Ready").message).contains("offsets are in-0 at 40"));
    assertThat(replicas()).isZero();

    applyAt(broker, "replays: [{stage: count, id: r, %s}]".formatted(request));
    EVENTUALLY.until(() -> replicas() == 1);
    assertThat(committed()).isEqualTo(offset);
  }

  private int replicas() {
    return api.deployment("p-count").getSpec().getReplicas();
  }

  private long committed() throws Exception {
    try (var admin = adminOf(broker)) {
      var offsets = admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata().get();
      return offsets.get(INPUT).offset();
    }
  }

  @Test
  void moveNeedsTheChangelogAlsoAfterARestartAndIsAnnouncedOnce() throws Exception {
    createTopic(other, INPUT.topic());
    process(other, 30, 30);
    operator.close();
    broker.kill();
    applyAt(other);
    startOperator();

    var changelog = ChangelogTopics.name(GROUP, INPUT.topic());
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.condition("p", "SpecValid")).isEqualTo("False SpecInvalid"));
    assertThat(api.full("p", "SpecValid").message).contains(changelog, "new-group=" + GROUP);

    createTopic(other, changelog);
    EVENTUALLY.untilAsserted(() -> assertThat(copyEvents()).isNotEmpty());
    OperatorHttp.awaitPolls(operator, 5);
    assertThat(copyEvents()).extracting(Event::getType).containsExactly("Warning");
    assertThat(copyEvents().get(0).getCount()).isOne();
    assertThat(api.condition("p", "DataLoss")).doesNotStartWith("True");
  }

  private List<Event> copyEvents() {
    return api.events("p").stream()
        .filter(event -> event.getReason().equals("OffsetsFromAnotherCluster"))
        .toList();
  }

  private void startOperator() {
    operator = HamstringOperator.start(api.client, MockApiServer.settings());
  }

  private void applyAt(BrokerProcess kafka) {
    applyAt(kafka, "suspend: true");
  }

  private void applyAt(BrokerProcess kafka, String fields) {
    api.apply(
        "p",
        """
        %s
        kafka: {bootstrapServers: '%s', topics: {partitions: 1, replicationFactor: 1}}
        stages: [{name: count, type: custom, processor: {className: a.B}, inputs: {topics: [in]}}]
        """
            .formatted(fields, kafka.bootstrapServers()));
  }

  private void awaitRemembered(long offset) {
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.pipeline("p").getStatus().memory).contains("\"offset\":" + offset));
  }

  private void restartWithDataOf(Path data) throws IOException {
    broker.kill();
    Files.move(broker.dataFolder(), Files.createTempDirectory(folder, "lost").resolve("data"));
    Files.move(data, broker.dataFolder());
    broker.start();
  }

  private static void copy(Path from, Path to) throws IOException {
    try (var files = Files.walk(from)) {
      for (var file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  /** Returns its ID. */
  private static String createTopic(BrokerProcess kafka, String name) throws Exception {
    try (var admin = adminOf(kafka)) {
      var created = admin.createTopics(List.of(new NewTopic(name, 1, (short) 1)));
      return created.topicId(name).get().toString();
    }
  }

  private void process(BrokerProcess kafka, int newRecords, long offset) throws Exception {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", kafka.bootstrapServers(), "enable.idempotence", false);
    try (var producer =
            new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        var admin = adminOf(kafka)) {
      for (int i = 0; i < newRecords; i++) {
        producer.send(new ProducerRecord<>(INPUT.topic(), "record")).get();
      }
      var committed = Map.of(INPUT, new OffsetAndMetadata(offset, metadata));
      admin.alterConsumerGroupOffsets(GROUP, committed).all().get();
    }
  }

  private static Admin adminOf(BrokerProcess kafka) {
    return Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()));
  }
}
