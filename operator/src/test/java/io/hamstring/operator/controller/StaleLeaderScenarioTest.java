package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.IsolatableBrokers;
import io.hamstring.operator.HamstringOperator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator's client has cached a leader that is then cut off from the controller. */
@Tag("nightly")
class StaleLeaderScenarioTest {

  private static final String GROUP = "hamstring_security_p_count";
  private static final TopicPartition INPUT = new TopicPartition("in", 0);
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @TempDir Path folder;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final MockApiServer api = new MockApiServer();
  private IsolatableBrokers network;
  private Admin admin;
  private HamstringOperator operator;
  private int stale;
  private String healthyServer;
  private String metadata;

  @BeforeEach
  void start() throws Exception {
    network =
        new IsolatableBrokers(
            BrokerOptions.forTests(folder).with("offsets.topic.num.partitions", "1"), threads);
    var cluster = network.start();
    admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    int controller = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
    stale = controller % 3 + 1;
    int third = stale % 3 + 1;
    healthyServer = cluster.node(controller).bootstrapServers();
    var created =
        admin.createTopics(
            List.of(
                new NewTopic("__consumer_offsets", Map.of(0, List.of(controller, third))),
                new NewTopic(INPUT.topic(), Map.of(0, List.of(stale, controller, third)))));
    metadata =
        "cluster=%s topic=%s of=1"
            .formatted(
                admin.describeCluster().clusterId().get(), created.topicId(INPUT.topic()).get());
    operator = HamstringOperator.start(api.client, MockApiServer.settings());
    api.apply(
        "p",
        """
        suspend: true
        kafka: {bootstrapServers: '%s', topics: {partitions: 1}}
        stages: [{name: count, type: custom, processor: {className: a.B}, inputs: {topics: [in]}}]
        """
            .formatted(healthyServer));
  }

  @AfterEach
  void stop() {
    operator.close();
    api.close();
    admin.close(Duration.ZERO);
    network.close();
    threads.shutdownNow();
  }

  @Test
  void onlyAnOffsetBeyondTheCurrentLeadersLogIsALoss() throws Exception {
    commit(write());
    network.isolate(stale);
    await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> leader() != stale);

    commit(write());
    await()
        .during(Duration.ofSeconds(15))
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(() -> assertThat(api.condition("p", "DataLoss")).doesNotStartWith("True"));

    commit(9);
    await().atMost(TIMEOUT).until(() -> api.condition("p", "DataLoss").equals("True LogTruncated"));
    assertThat(api.full("p", "DataLoss").message).contains("at 2 instead of 9");
  }

  private void commit(long offset) throws Exception {
    admin
        .alterConsumerGroupOffsets(GROUP, Map.of(INPUT, new OffsetAndMetadata(offset, metadata)))
        .all()
        .get();
    await()
        .atMost(TIMEOUT)
        .ignoreException(NullPointerException.class)
        .until(() -> api.pipeline("p").getStatus().memory.contains("\"offset\":" + offset));
  }

  /** Returns the new log end. */
  private long write() throws Exception {
    try (var producer = newProducer()) {
      return producer.send(new ProducerRecord<>(INPUT.topic(), "record")).get().offset() + 1;
    }
  }

  private int leader() {
    try (var producer = newProducer()) {
      return producer.partitionsFor(INPUT.topic()).get(0).leader().id();
    }
  }

  private KafkaProducer<String, String> newProducer() {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", healthyServer, "enable.idempotence", false);
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }
}
