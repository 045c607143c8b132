package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.operator.HamstringOperator;
import java.nio.file.Path;
import java.time.Duration;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pipelines whose intermediate topic already has records on a real broker. No worker runs. */
@Tag("nightly")
class ForeignRecordsScenariosTest {

  /** The status and the Deployments do not exist at first. */
  private static final ConditionFactory EVENTUALLY =
      await().atMost(Duration.ofSeconds(60)).ignoreException(NullPointerException.class);

  @TempDir static Path folder;
  private static BrokerProcess broker;
  private static MockApiServer api;
  private static Admin admin;
  private static HamstringOperator operator;

  private final String name = "p" + Long.toString(System.nanoTime(), 36);
  private final String between = "pipeline-custom_to_custom-" + name;

  @BeforeAll
  static void start() throws Exception {
    broker = BrokerProcess.start(BrokerOptions.forTests(folder));
    api = new MockApiServer();
    admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    admin.createTopics(List.of(new NewTopic("in", 1, (short) 1))).all().get();
    operator = HamstringOperator.start(api.client, MockApiServer.settings());
  }

  @AfterAll
  static void stop() {
    operator.close();
    admin.close();
    api.close();
    broker.close();
  }

  @BeforeEach
  void fillTheTopic() throws Exception {
    fill(between);
  }

  private static void fill(String topic) throws Exception {
    admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
    Map<String, Object> settings =
        Map.of("bootstrap.servers", broker.bootstrapServers(), "enable.idempotence", false);
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(topic, "salary")).get();
    }
  }

  @Test
  void refusedPipelineDoesNotBlockTheOwnerThatIsRestored() throws Exception {
    var owner = name + "-owner";
    commit(groupOf(owner, "totals"), between);

    api.apply(name, chain(""));
    awaitRefusal();
    assertThat(api.deployment(name + "-parse")).isNull();

    api.apply(owner, chain(""));
    awaitStart(owner);
  }

  @Test
  void addedStageIsRefusedWhileTheEarlierSpecRunsUntilItIsConfirmed() throws Exception {
    commit(groupOf(name, "parse"), "in");
    api.apply(name, first(broker.bootstrapServers()));
    EVENTUALLY.untilAsserted(() -> assertThat(api.workers(name)).isEqualTo("0/1"));

    api.apply(name, chain(""));
    awaitRefusal();
    assertThat(api.deployment(name + "-parse").getSpec().getReplicas()).isOne();

    api.edit(
        name,
        "{\"metadata\": {\"annotations\": {\"hamstring.io/new-group\": \"%s\"}}}"
            .formatted(groupOf(name, "totals")));
    awaitStart(name);
  }

  @Test
  void prefixResolvesTheConflictAtOnce() {
    api.apply(name, chain(""));
    awaitRefusal();

    api.apply(name, chain("").replace("partitions: 1", "prefix: own., partitions: 1"));

    awaitStart(name);
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.condition(name, "IdentityConflict")).doesNotStartWith("True"));
  }

  @Test
  void interruptedFirstStartContinues() throws Exception {
    commit(groupOf(name, "parse"), "in");

    api.apply(name, chain(""));

    awaitStart(name);
  }

  @Test
  void migratedStageContinuesInItsFormerGroup() throws Exception {
    commit("former-" + name, between);

    api.apply(name, chain("group: former-" + name));

    awaitStart(name);
  }

  @Test
  void nothingStartsUntilKafkaHasResponded() {
    api.applyUnconfirmed(name, chain("").replace(broker.bootstrapServers(), "127.0.0.1:1"));
    EVENTUALLY.untilAsserted(() -> assertThat(api.condition(name, "Ready")).startsWith("False"));
    assertThat(api.deployment(name + "-parse")).isNull();

    api.apply(name, chain(""));

    awaitRefusal();
  }

  @Test
  void sinkDoesNotReceiveTheMonitoringRowsOfAnotherPipeline() throws Exception {
    fill("clickhouse_alerts");
    var spec =
        """
        kafka: {bootstrapServers: '%s', topics: {partitions: 1, replicationFactor: 1}}
        monitoring: {clickhouse: {url: 'http://127.0.0.1:1'}}
        stages: [{name: alerter, type: alerter, inputs: {topics: [in]}}]
        """
            .formatted(broker.bootstrapServers());

    api.apply(name, spec);
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.condition(name, "Ready")).isEqualTo("False IdentityConflict"));
    assertThat(api.full(name, "IdentityConflict").message).contains("clickhouse_alerts");
    assertThat(api.deployment(name + "-monitoring")).isNull();

    api.apply(name, spec.replace("partitions: 1", "prefix: monitored., partitions: 1"));
    EVENTUALLY.untilAsserted(() -> assertThat(api.deployment(name + "-monitoring")).isNotNull());
  }

  private void awaitRefusal() {
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.condition(name, "Ready")).isEqualTo("False IdentityConflict"));
    assertThat(api.full(name, "IdentityConflict").message).contains(between, "new-group");
    assertThat(api.deployment(name + "-totals")).isNull();
  }

  private static void awaitStart(String pipeline) {
    EVENTUALLY.untilAsserted(() -> assertThat(api.deployment(pipeline + "-totals")).isNotNull());
  }

  private static String first(String servers) {
    return """
    kafka: {bootstrapServers: '%s', topics: {partitions: 1, replicationFactor: 1}}
    stages:
      - {name: parse, replicas: 1, type: custom, processor: {className: a.B}, inputs: {topics: [in]}}
    """
        .formatted(servers);
  }

  private String chain(String fields) {
    return first(broker.bootstrapServers())
        + "  - {name: totals, topicName: %s, type: custom, processor: {className: a.B}, inputs: {stages: [parse]}, %s}\n"
            .formatted(name, fields);
  }

  private static String groupOf(String pipeline, String stage) {
    return "hamstring_security_" + pipeline + "_" + stage;
  }

  private static void commit(String group, String topic) throws Exception {
    var offsets = Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0));
    admin.alterConsumerGroupOffsets(group, offsets).all().get();
  }
}
