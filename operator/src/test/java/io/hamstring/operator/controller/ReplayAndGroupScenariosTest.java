package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.api.v1alpha1.ReplayStatus;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.stage.runtime.DrainPlanner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the operator does with consumer groups on a real broker. No worker runs. */
@Tag("nightly")
class ReplayAndGroupScenariosTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /** The status and the Deployments do not exist at first. */
  private static final ConditionFactory EVENTUALLY =
      await().atMost(PATIENCE).ignoreException(NullPointerException.class);

  @TempDir static Path folder;

  private static BrokerProcess broker;
  private static MockApiServer api;
  private static Admin admin;
  private static HamstringOperator operator;

  private final String name = "p" + Long.toString(System.nanoTime(), 36);
  private final TopicPartition input = new TopicPartition("in-" + name, 0);
  private final String group = "hamstring_security_" + name + "_first";

  @BeforeAll
  static void start() {
    broker = BrokerProcess.start(BrokerOptions.forTests(folder));
    api = new MockApiServer();
    admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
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
  void processSomeRecords() throws Exception {
    admin.createTopics(List.of(new NewTopic(input.topic(), 1, (short) 1))).all().get();
    produce(input.topic());
    commit(group, 5);
  }

  @AfterEach
  void deletePipeline() {
    api.find(name).ifPresent(pipeline -> api.client.resource(pipeline).delete());
  }

  @Test
  void groupWithoutOffsetsIsRefusedUntilTheyAreCopied() throws Exception {
    apply("", "");
    EVENTUALLY.untilAsserted(() -> assertThat(runningGroup()).isEqualTo(group));

    apply("group: new-" + name, "");
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.condition(name, "SpecValid")).isEqualTo("False SpecInvalid"));
    assertThat(api.full(name, "SpecValid").message)
        .contains("spec.stages[0].group", "has no offset in " + input, group);
    assertThat(runningGroup()).isEqualTo(group);

    commit("new-" + name, 5);
    EVENTUALLY.untilAsserted(() -> assertThat(runningGroup()).isEqualTo("new-" + name));
  }

  @Test
  void confirmedGroupNeedsNoOffsets() {
    apply("", "");
    EVENTUALLY.untilAsserted(() -> assertThat(runningGroup()).isEqualTo(group));
    apply("group: new-" + name, "");
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.condition(name, "SpecValid")).startsWith("False"));

    annotate("new-group", "new-" + name);

    EVENTUALLY.untilAsserted(() -> assertThat(runningGroup()).isEqualTo("new-" + name));
  }

  @Test
  void requestThatComesWithTheResourceRunsOnlyWithANewId() throws Exception {
    var request = "suspend: true\nreplays: [{stage: first, id: %s, action: fromBeginning}]";
    var offsets =
        (Callable<Long>)
            () ->
                admin
                    .listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .get(input)
                    .offset();

    apply("", request.formatted("old"));
    EVENTUALLY.untilAsserted(() -> assertThat(replay().phase).isIn("Failed", "Completed"));
    assertThat(offsets.call()).isEqualTo(5);
    assertThat(replay().message).contains("give it a new id");

    apply("", request.formatted("new"));
    EVENTUALLY.until(() -> offsets.call() == 0);
  }

  @Test
  void replayLeavesTheWorkerOfAnotherClusterAlone() throws Exception {
    var instance = "hamstring_security_" + name + "-first-5d8f7-x2x4z_1";
    try (var foreign = consumer(Map.of("group.instance.id", instance, "client.id", instance))) {
      foreign.subscribe(List.of(input.topic()));
      await().atMost(PATIENCE).until(() -> !foreign.poll(Duration.ofMillis(100)).isEmpty());

      apply("", "suspend: true");
      EVENTUALLY.untilAsserted(() -> assertThat(runningGroup()).isEqualTo(group));
      apply("", "suspend: true\nreplays: [{stage: first, id: r, action: fromBeginning}]");

      EVENTUALLY.untilAsserted(() -> assertThat(replay().phase).isEqualTo("Failed"));
      assertThat(replay().message).contains(instance, "is not a worker of this stage");
      assertThat(admin.describeConsumerGroups(List.of(group)).all().get().get(group).members())
          .hasSize(1);
    }
  }

  @Test
  void offsetThatAnOpenTransactionMayChangeIsNotTakenForMissing() throws Exception {
    var request =
        "suspend: true\nreplays: [{stage: first, id: r, action: fromBeginning, dryRun: %s}]";
    try (var producer = producer(Map.of("transactional.id", name));
        var consumer = consumer(Map.of())) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.sendOffsetsToTransaction(
          Map.of(input, new OffsetAndMetadata(6)), consumer.groupMetadata());

      apply("", request.formatted(true));
      EVENTUALLY.untilAsserted(() -> assertThat(replay().phase).isEqualTo("DryRun"));
      assertThat(replay().records).isEqualTo(5);

      apply("", request.formatted(false));
      EVENTUALLY.untilAsserted(() -> assertThat(replay().message).contains("an open transaction"));
      producer.commitTransaction();
    }

    EVENTUALLY.untilAsserted(() -> assertThat(replay().phase).isEqualTo("Completed"));
    assertThat(replay().partitions)
        .extracting(one -> one.formerOffset + " to " + one.offset)
        .containsExactly("6 to 0");
  }

  @Test
  void annotationDropsTheRecordsOfOneEdit() {
    applyChain("one");
    annotate("drop-records", "last");
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.full(name, "SpecValid").message).contains("the next edit", "'last'"));
    produce(innerTopics().get(0));
    applyChain("two");
    assertThat(innerTopics()).hasSize(1);

    produce(innerTopics().get(0));
    applyChain("three");
    assertThat(innerTopics()).hasSize(2);
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.full(name, "SpecValid").message).contains("an earlier edit"));

    annotate("drop-records", "last@2");
    EVENTUALLY.untilAsserted(() -> assertThat(innerTopics()).hasSize(1));
  }

  @Test
  void editThatLeavesStateBehindWaitsForAConfirmation() throws Exception {
    applyChain("one");
    var inner = new TopicPartition(innerTopics().get(0), 0);
    var last = "hamstring_security_" + name + "_last";
    produce(inner.topic());
    var stateful =
        new OffsetAndMetadata(
            7, "cluster=%s of=1 state=1:9:ab".formatted(admin.describeCluster().clusterId().get()));
    admin.alterConsumerGroupOffsets(last, Map.of(inner, stateful)).all().get();
    EVENTUALLY.untilAsserted(
        () ->
            assertThat(
                    api.client.getKubernetesSerialization().asJson(api.pipeline(name).getStatus()))
                .contains("needsChangelog"));

    applyWithLast("two");
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.condition(name, "SpecValid")).isEqualTo("False SpecInvalid"));
    assertThat(api.full(name, "SpecValid").message)
        .contains(inner.topic(), "the state of stage 'last'");
    assertThat(innerTopics()).containsExactly(inner.topic());

    annotate("new-group", last);
    EVENTUALLY.untilAsserted(
        () -> assertThat(innerTopics()).anyMatch(one -> one.contains("two" + name)));
  }

  private void apply(String fields, String rest) {
    api.apply(
        name,
        """
        kafka: {bootstrapServers: '%s', topics: {partitions: 1, replicationFactor: 1}}
        stages:
          - {name: first, type: custom, processor: {className: a.B}, inputs: {topics: [%s]}, %s}
        %s
        """
            .formatted(broker.bootstrapServers(), input.topic(), fields, rest));
  }

  /** Adds a second stage, and waits until it reads a topic with this name. */
  private void applyChain(String topicName) {
    applyWithLast(topicName);
    EVENTUALLY.untilAsserted(
        () -> assertThat(innerTopics()).anyMatch(one -> one.contains(topicName + name)));
  }

  private void applyWithLast(String topicName) {
    apply(
        "",
        "  - {name: last, type: custom, processor: {className: a.B}, inputs: {stages: [first]}, topicName: %s}"
            .formatted(topicName + name));
  }

  private void annotate(String key, String value) {
    api.edit(
        name,
        "{\"metadata\": {\"annotations\": {\"hamstring.io/%s\": \"%s\"}}}".formatted(key, value));
  }

  private List<String> innerTopics() {
    var annotations = api.deployment(name + "-last").getMetadata().getAnnotations();
    return List.of(annotations.get(DrainPlanner.TOPICS).split(","));
  }

  private String runningGroup() {
    return api.pipeline(name).getStatus().stages.get(0).group;
  }

  private ReplayStatus replay() {
    return api.pipeline(name).getStatus().replays.get(0);
  }

  private void commit(String groupId, long offset) throws Exception {
    admin
        .alterConsumerGroupOffsets(groupId, Map.of(input, new OffsetAndMetadata(offset)))
        .all()
        .get();
  }

  private static void produce(String topic) {
    try (var producer = producer(Map.of())) {
      for (int i = 0; i < 7; i++) {
        producer.send(new ProducerRecord<>(topic, "record " + i));
      }
    }
  }

  private static KafkaProducer<String, String> producer(Map<String, String> settings) {
    return new KafkaProducer<>(
        clientConfig(settings), new StringSerializer(), new StringSerializer());
  }

  private KafkaConsumer<String, String> consumer(Map<String, String> settings) {
    var config = clientConfig(settings);
    config.putAll(Map.of("group.id", group, "enable.auto.commit", false));
    return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
  }

  private static Map<String, Object> clientConfig(Map<String, String> settings) {
    var config = new HashMap<String, Object>(settings);
    config.put("bootstrap.servers", broker.bootstrapServers());
    return config;
  }
}
