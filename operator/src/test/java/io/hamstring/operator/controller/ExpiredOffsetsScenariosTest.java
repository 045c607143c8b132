package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Event;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.operator.HamstringOperator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Suspended pipelines on a real broker that keeps offsets for one minute. No worker runs. */
@Tag("nightly")
class ExpiredOffsetsScenariosTest {

  /** The status and the Deployments do not exist at first. */
  private static final ConditionFactory EVENTUALLY =
      await().atMost(Duration.ofSeconds(90)).ignoreException(NullPointerException.class);

  private static final TopicPartition INPUT = new TopicPartition("in", 0);
  private static final OffsetAndMetadata COMMITTED = new OffsetAndMetadata(6, "state=1:6:ab");
  private static final long FIRST_TIMESTAMP = 1_700_000_000_000L;

  private String servers;
  private Admin admin;

  /** The cases share one wait for the expiry. */
  @Test
  void expiredOffsetsAreWrittenBackOrAwaited(@TempDir Path folder) throws Exception {
    var options =
        BrokerOptions.forTests(folder)
            .with("offsets.retention.minutes", "1")
            .with("offsets.retention.check.interval.ms", "1000");
    try (var broker = BrokerProcess.start(options);
        var client = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
        var watched = new MockApiServer();
        var unwatched = new MockApiServer()) {
      servers = broker.bootstrapServers();
      admin = client;
      produce();

      try (var operator = HamstringOperator.start(watched.client, MockApiServer.settings())) {
        // The operator recognizes an expiry only if it has watched the group for the retention.
        for (var protocol : List.of("classic", "consumer")) {
          consume(protocol, protocol);
          suspend(watched, protocol);
        }
        consume("reset", "consumer");
        consume("timed", "classic");
        try (var interrupted =
            HamstringOperator.start(unwatched.client, MockApiServer.settings())) {
          suspend(unwatched, "timed", "reset");
          awaitRemembered(unwatched, "timed", "reset");
          OperatorHttp.awaitPolls(interrupted, 2);
        }
        EVENTUALLY.until(() -> offsetOf("timed") == null && offsetOf("reset") == null);

        for (var name : List.of("classic", "consumer")) {
          await()
              .atMost(Duration.ofSeconds(20))
              .untilAsserted(
                  () ->
                      assertThat(watched.events(name))
                          .extracting(Event::getReason)
                          .contains("OffsetsRestored"));
          assertThat(offsetOf(name)).isEqualTo(COMMITTED);
          apply(watched, name, "");
          awaitReplicas(watched, name);
          OperatorHttp.awaitPolls(operator, 2);
          assertThat(watched.condition(name, "DataLoss")).doesNotStartWith("True");
        }
      }
      resumeWithUnknownOffsets(unwatched);
    }
  }

  private void resumeWithUnknownOffsets(MockApiServer api) throws Exception {
    apply(api, "timed", "");
    apply(api, "reset", "");
    for (int start = 0; start < 2; start++) {
      try (var operator = HamstringOperator.start(api.client, MockApiServer.settings())) {
        for (var name : List.of("timed", "reset")) {
          EVENTUALLY.untilAsserted(
              () -> assertThat(api.full(name, "Ready").message).contains("in-0", "fromTime"));
          OperatorHttp.awaitPolls(operator, 4);
          assertThat(api.condition(name, "Ready")).startsWith("False");
          assertThat(api.condition(name, "DataLoss")).isEqualTo("True OffsetsMissing");
          assertThat(api.deployment(name + "-count").getSpec().getReplicas()).isZero();
        }
      }
    }

    try (var operator = HamstringOperator.start(api.client, MockApiServer.settings())) {
      apply(
          api,
          "timed",
          "replays: [{stage: count, id: r, action: fromTime, time: '2023-11-14T22:13:26Z'}]");
      awaitReplicas(api, "timed");
      assertThat(offsetOf("timed").offset()).isEqualTo(6);

      OperatorHttp.awaitPolls(operator, 2);
      admin.alterConsumerGroupOffsets("reset", Map.of(INPUT, new OffsetAndMetadata(6))).all().get();
      awaitReplicas(api, "reset");
    }
  }

  private void suspend(MockApiServer api, String... names) {
    for (var name : names) {
      apply(api, name, "suspend: true");
    }
  }

  private static void awaitRemembered(MockApiServer api, String... names) {
    for (var name : names) {
      EVENTUALLY.untilAsserted(
          () -> assertThat(api.pipeline(name).getStatus().memory).contains("\"offset\":6"));
    }
  }

  private static void awaitReplicas(MockApiServer api, String name) {
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.deployment(name + "-count").getSpec().getReplicas()).isOne());
  }

  private void apply(MockApiServer api, String name, String rest) {
    api.apply(
        name,
        """
        kafka: {bootstrapServers: '%s', topics: {partitions: 1, replicationFactor: 1}}
        stages:
          - {name: count, type: custom, processor: {className: a.B}, inputs: {topics: [in]}, group: %s}
        %s
        """
            .formatted(servers, name, rest));
  }

  private OffsetAndMetadata offsetOf(String group) throws Exception {
    return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().get(INPUT);
  }

  /** Writes ten records, one second apart. */
  private void produce() throws Exception {
    var topic = new NewTopic(INPUT.topic(), 1, (short) 1).configs(Map.of("retention.ms", "-1"));
    admin.createTopics(List.of(topic)).all().get();
    Map<String, Object> settings =
        Map.of("bootstrap.servers", servers, "enable.idempotence", false);
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int i = 0; i < 10; i++) {
        producer
            .send(new ProducerRecord<>(INPUT.topic(), 0, FIRST_TIMESTAMP + 1000 * i, "k", "order"))
            .get();
      }
    }
  }

  /** Commits as a member, because Kafka's expiry depends on the group's protocol. */
  private void consume(String group, String protocol) {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers", servers,
            "group.id", group,
            "group.protocol", protocol,
            "auto.offset.reset", "earliest",
            "enable.auto.commit", false);
    try (var consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(INPUT.topic()));
      EVENTUALLY.until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
      consumer.commitSync(Map.of(INPUT, COMMITTED));
    }
  }
}
