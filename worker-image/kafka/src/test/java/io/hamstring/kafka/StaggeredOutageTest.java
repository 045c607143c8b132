package io.hamstring.kafka;

import static io.hamstring.kafka.OutageGate.DURING_OUTAGE;
import static io.hamstring.kafka.TestKafka.bytes;
import static io.hamstring.kafka.TwoBrokers.STAYS;
import static io.hamstring.kafka.TwoBrokers.groupOn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.hamstring.broker.BrokerCluster;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two brokers with the only replicas of their partitions fail together, and one returns first. A
 * transaction can then write to the first broker behind a commit whose marker Kafka has skipped,
 * and time out on the second.
 */
@Tag("nightly")
class StaggeredOutageTest {

  private static final int RETURNS_FIRST = 2;
  private static final int RETURNS_LAST = 3;
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** Longer than the default delivery timeout, minus the time that a broker needs to start. */
  private static final Duration STAGGER = Duration.ofSeconds(18);

  private static final int ROUNDS = Integer.getInteger("hamstring.outages", 2);
  private static final int GROUPS = 6;

  @TempDir static Path folder;
  private static BrokerCluster cluster;
  private static TestKafka kafka;
  private static Admin admin;

  private final List<ExactlyOnceProcessor> programs = new ArrayList<>();

  @BeforeAll
  static void startBrokers() {
    var options =
        BrokerOptions.forTests(folder.resolve("brokers"))
            .with("offsets.topic.num.partitions", "2")
            .with("transaction.state.log.num.partitions", "1")
            .with("broker.heartbeat.interval.ms", "1000")
            .with("broker.session.timeout.ms", "5000");
    cluster = BrokerCluster.start(options, 3, 1);
    kafka = TestKafka.connect(cluster.node(STAYS));
    admin = Admin.create(Map.of("bootstrap.servers", servers()));
    createTopic("__transaction_state", STAYS);
    createTopic("__consumer_offsets", STAYS, RETURNS_FIRST);
  }

  @AfterEach
  void stopPrograms() {
    OutageGate.open();
    programs.parallelStream().forEach(ExactlyOnceProcessor::close);
  }

  @AfterAll
  static void stopBrokers() {
    admin.close(Duration.ZERO);
    kafka.disconnect();
    cluster.close();
  }

  @Test
  void theNextTransactionDoesNotAbortACommitWithoutAMarker() throws IOException {
    OutageGate.shut();
    var busy = new Steered("busy", STAYS, RETURNS_FIRST);
    var idle = new Steered("idle", STAYS, RETURNS_FIRST);
    var offsets = new Steered("offsets", RETURNS_FIRST, STAYS);
    var all = List.of(busy, idle, offsets);
    await().atMost(TIMEOUT).until(() -> OutageGate.waiting() == all.size());
    all.forEach(one -> one.outputs.forEach(topic -> kafka.awaitWritten(topic, 0, 1)));

    failBoth(BrokerProcess::kill);
    OutageGate.open();
    await().atMost(TIMEOUT).until(() -> programs.stream().allMatch(one -> recordsOf(one) == 1));
    kafka.write(busy.in, 0, "b");
    kafka.write(offsets.in, 0, "b");
    cluster.node(RETURNS_FIRST).start();
    kafka.write(idle.in, 0, "b");
    await()
        .atMost(TIMEOUT)
        .until(() -> programs.stream().allMatch(one -> one.report().counters().aborts() > 0));
    cluster.node(RETURNS_LAST).start();

    for (var one : all) {
      await().atMost(TIMEOUT).until(() -> kafka.values(one.outputs.get(1)).contains("b"));
    }
    assertAll(
        all.stream()
            .flatMap(one -> one.outputs.stream())
            .map(
                topic ->
                    () -> assertThat(kafka.values(topic)).as(topic).containsExactly("a", "b")));
  }

  /**
   * Nothing controls where the outage hits a transaction. Every second group has two instances,
   * which write to the same partitions. The rounds alternate between a crash and a clean shutdown.
   */
  @Test
  void outagesUnderTrafficLoseAndDuplicateNothing() throws IOException {
    var in = createTopic("traffic", STAYS, STAYS);
    var outputs = new ArrayList<String>();
    for (int number = 0; number < GROUPS; number++) {
      var group = groupOn("traffic-" + number, STAYS);
      var topics =
          List.of(
              createTopic(group + "-first", RETURNS_FIRST),
              createTopic(group + "-last", RETURNS_LAST));
      outputs.addAll(topics);
      for (int instance = 0; instance <= number % 2; instance++) {
        programs.add(
            ExactlyOnceProcessor.builder(servers(), group)
                .from(in)
                .to(topics.toArray(String[]::new))
                .stateFolder(folder.resolve(group + "-" + instance))
                .start(
                    (record, output) ->
                        topics.forEach(topic -> output.send(topic, null, record.value()))));
      }
    }
    try (var feed = RecordFeed.into(servers(), in, 2)) {
      for (int round = 0; round < ROUNDS; round++) {
        awaitProgress();
        failBoth(round % 2 == 0 ? BrokerProcess::kill : BrokerProcess::stop);
        cluster.node(RETURNS_FIRST).start();
        await().during(STAGGER).atMost(TIMEOUT).until(() -> brokerCount() == 2);
        cluster.node(RETURNS_LAST).start();
      }
      awaitProgress();
      feed.stop();
    }
    IntStream.range(0, 2).forEach(partition -> kafka.write(in, partition, "end " + partition));

    var expected = kafka.values(in).stream().sorted().toList();
    for (var topic : outputs) {
      await(topic)
          .atMost(TIMEOUT)
          .until(() -> kafka.values(topic).containsAll(List.of("end 0", "end 1")));
    }
    assertAll(
        outputs.stream()
            .map(
                topic ->
                    () -> {
                      var values = kafka.values(topic).stream().sorted().toList();
                      assertThat(values.size()).as(topic).isEqualTo(expected.size());
                      assertThat(values).as(topic).isEqualTo(expected);
                    }));
  }

  private void awaitProgress() {
    var before = new HashMap<ExactlyOnceProcessor, Long>();
    programs.forEach(one -> before.put(one, recordsOf(one)));
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                before.forEach(
                    (one, records) ->
                        assertThat(recordsOf(one))
                            .as("%s", one.report().recovery())
                            .isGreaterThan(records)));
  }

  private static long recordsOf(ExactlyOnceProcessor program) {
    return program.report().counters().recordsIn();
  }

  private static void failBoth(Consumer<BrokerProcess> failure) {
    Stream.of(RETURNS_FIRST, RETURNS_LAST).parallel().map(cluster::node).forEach(failure);
    await().atMost(TIMEOUT).until(() -> brokerCount() == 1);
  }

  private static int brokerCount() {
    return KafkaOffsetReader.await(admin.describeCluster().nodes()).size();
  }

  private static String servers() {
    return cluster.node(STAYS).bootstrapServers();
  }

  /** Creates a topic with one partition on each of these brokers. */
  private static String createTopic(String name, int... brokers) {
    var replicas = new HashMap<Integer, List<Integer>>();
    IntStream.of(brokers).forEach(broker -> replicas.put(replicas.size(), List.of(broker)));
    KafkaOffsetReader.await(admin.createTopics(List.of(new NewTopic(name, replicas))).all());
    await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> kafka.awaitWritten(name, 0, 0));
    return name;
  }

  /** Copies its input to two topics, and commits "a" only during the outage. */
  private final class Steered {
    final String in;
    final List<String> outputs;

    Steered(String name, int brokerOfOffsets, int brokerOfFirstOutput) throws IOException {
      in = createTopic(name + "-in", STAYS);
      outputs =
          List.of(
              createTopic(name + "-first", brokerOfFirstOutput),
              createTopic(name + "-last", RETURNS_LAST));
      var other = createTopic(name + "-other", STAYS);
      kafka.write(in, 0, "a");
      programs.add(
          ExactlyOnceProcessor.builder(servers(), groupOn(name, brokerOfOffsets))
              .from(in)
              .to(outputs.get(0), outputs.get(1), other)
              .stateFolder(folder.resolve(name))
              .clientProperties(
                  Map.of(
                      "interceptor.classes", OutageGate.class.getName(),
                      "transaction.timeout.ms", "600000",
                      "delivery.timeout.ms", "20000",
                      "max.block.ms", "25000"))
              .start(
                  (record, output) -> {
                    outputs.forEach(topic -> output.send(topic, null, record.value()));
                    if (record.text().equals("a")) {
                      output.send(other, null, bytes(DURING_OUTAGE));
                    }
                  }));
    }
  }
}
