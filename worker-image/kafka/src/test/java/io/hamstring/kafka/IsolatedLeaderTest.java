package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.IsolatableBrokers;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.kafka.leader.CurrentLogEndReader;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.stage.Partition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader of an input partition is cut off from the controller, and keeps serving clients. */
@Tag("nightly")
class IsolatedLeaderTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Partition INPUT = new Partition("in", 0);
  private static final String OUTPUT = "out";

  @TempDir Path folder;
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @AfterEach
  void stopThreads() {
    threads.shutdownNow();
  }

  @Test
  void ownersThatHaveCachedTheStaleLeaderContinueAndRepeatNothing() throws Exception {
    var options =
        BrokerOptions.forTests(folder.resolve("brokers"))
            .with("offsets.topic.num.partitions", "1")
            .with("transaction.state.log.num.partitions", "1");
    try (var network = new IsolatableBrokers(options, threads)) {
      var cluster = network.start();
      try (var admin = Admin.create(settingsOf(cluster.node(1)))) {
        int controller = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
        int stale = controller % 3 + 1;
        var healthy = List.of(controller, stale % 3 + 1);
        var topics = new ArrayList<NewTopic>();
        Stream.of("__transaction_state", "__consumer_offsets", OUTPUT)
            .forEach(name -> topics.add(new NewTopic(name, Map.of(0, healthy))));
        topics.add(
            new NewTopic(INPUT.topic(), Map.of(0, List.of(stale, controller, healthy.get(1)))));
        admin.createTopics(topics).all().get();
        await().atMost(TIMEOUT).until(() -> !cachedEnd(admin).isEmpty());
        var currentLogEnds = new CurrentLogEndReader(() -> settingsOf(cluster.node(stale)));

        try (var kafka = TestKafka.connect(cluster.node(controller))) {
          handOver(
              kafka,
              cluster.node(stale),
              () -> {
                network.isolate(stale);
                await()
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(
                        () ->
                            new LogEnd(1, 1)
                                .equals(currentLogEnds.verify(Set.of(INPUT)).get(INPUT)));
              });
          assertThat(cachedEnd(admin)).containsEntry(INPUT, new LogEnd(1, 0));
        }

        healthy.forEach(id -> cluster.node(id).kill());
        assertThat(currentLogEnds.verify(Set.of(INPUT))).as("without other brokers").isEmpty();
      }
    }
  }

  /**
   * Each worker caches the leaders of all partitions before it joins the group.
   *
   * <p>Kafka's consumer requests metadata only from brokers to which it is connected. The workers
   * fetch only from the stale leader, and it is their only bootstrap server.
   */
  private void handOver(TestKafka kafka, BrokerProcess broker, Runnable isolate)
      throws IOException {
    var first = start(broker, "first");
    try {
      process(kafka, "before", first);
      try (var second = start(broker, "second")) {
        await().atMost(TIMEOUT).until(() -> kafka.memberCount("group") == 2);
        isolate.run();
        process(kafka, "during", first);
        assertThat(second.report().partitions()).isEmpty();
        first.close();
        await()
            .atMost(TIMEOUT)
            .untilAsserted(
                () ->
                    assertThat(second.report().partitions())
                        .singleElement()
                        .matches(one -> one.committed() >= 0 && one.waiting() == null));
        assertThat(second.report().diagnostics().offsetJumps()).isEmpty();
        process(kafka, "after", second);

        assertThat(kafka.values(OUTPUT)).containsExactly("before", "during", "after");
      }
    } finally {
      first.close();
    }
  }

  /** A new producer gets the current leader from its bootstrap server. */
  private static void process(TestKafka kafka, String value, ExactlyOnceProcessor owner) {
    var settings = new HashMap<>(settingsOf(kafka.broker()));
    settings.put("enable.idempotence", false);
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      KafkaOffsetReader.await(producer.send(new ProducerRecord<>(INPUT.topic(), value)));
    }
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(kafka.values(OUTPUT)).as("%s", owner.report()).contains(value));
  }

  private static Map<Partition, LogEnd> cachedEnd(Admin admin) {
    return KafkaOffsetReader.logEnds(admin, Set.of(INPUT), Duration.ofSeconds(5));
  }

  private static Map<String, Object> settingsOf(BrokerProcess broker) {
    return Map.of(
        "bootstrap.servers",
        broker.bootstrapServers(),
        "request.timeout.ms",
        10_000,
        "default.api.timeout.ms",
        30_000);
  }

  private ExactlyOnceProcessor start(BrokerProcess broker, String name) throws IOException {
    return ExactlyOnceProcessor.builder(broker.bootstrapServers(), "group")
        .from(INPUT.topic())
        .to(OUTPUT)
        .stateFolder(folder.resolve(name))
        .start((record, result) -> result.send(null, record.text()));
  }
}
