package io.hamstring.kafka;

import static io.hamstring.kafka.TestKafka.bytes;
import static io.hamstring.kafka.TestKafka.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.hamstring.broker.BrokerCluster;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.recovery.conformance.MarkerConformance;
import io.hamstring.recovery.conformance.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The second broker has the only replica of some partitions, and is away while transactions end.
 */
class LostMarkersOnBrokersTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final int STAYS = 1;
  private static final int LEAVES = 2;

  /** The producer waits for the outage before it sends this value. */
  private static final String DURING_OUTAGE = "during the outage";

  private static final Semaphore WAITING = new Semaphore(0);
  private static final Semaphore OUTAGE = new Semaphore(0);
  private static final List<String> LEAVING_TOPICS = new ArrayList<>();

  @TempDir static Path folder;
  private static BrokerCluster brokers;
  private static TestKafka kafka;
  private static Admin admin;

  @BeforeAll
  static void startBrokers() throws Exception {
    var options =
        TestKafka.brokerOptions(folder.resolve("brokers"))
            .with("offsets.topic.num.partitions", "2")
            .with("transaction.state.log.num.partitions", "1");
    brokers = BrokerCluster.start(options, 2);
    kafka = TestKafka.connect(brokers.node(STAYS));
    admin = Admin.create(Map.of("bootstrap.servers", brokers.node(STAYS).bootstrapServers()));
    var internal =
        List.of(
            new NewTopic("__transaction_state", Map.of(0, List.of(STAYS))),
            new NewTopic("__consumer_offsets", Map.of(0, List.of(STAYS), 1, List.of(LEAVES))));
    admin.createTopics(internal).all().get();
  }

  @AfterAll
  static void stopBrokers() {
    admin.close(Duration.ZERO);
    kafka.close();
    brokers.close();
  }

  @Test
  @Tag("slow")
  void programsContinueWithoutDoublingOrLosingARecord() throws IOException {
    try (var aborting = new Program("aborting", STAYS, LEAVES);
        var committing = new Program("committing", STAYS, STAYS);
        var idle = new Program("idle", LEAVES, STAYS)) {
      var programs = List.of(aborting, committing, idle);
      await().atMost(TIMEOUT).until(() -> WAITING.availablePermits() == programs.size());
      programs.forEach(program -> kafka.awaitWritten(program.out, 0, 1));

      setLeaders(false);
      OUTAGE.release(Integer.MAX_VALUE);
      await().atMost(TIMEOUT).until(() -> committing.records() == 1 && idle.records() == 1);
      // Its next transaction fails, and must not take the committed one with it.
      kafka.write(committing.in, 0, "b");
      await().atMost(TIMEOUT).until(() -> aborting.isRecovering() && committing.isRecovering());
      setLeaders(true);
      await().atMost(TIMEOUT).until(() -> aborting.records() == 1 && committing.records() == 2);

      assertAll(
          () -> assertThat(kafka.values(aborting.out)).containsExactly("a", DURING_OUTAGE),
          () -> assertThat(kafka.values(committing.out)).containsExactly("a", "b"),
          () ->
              await()
                  .atMost(Duration.ofSeconds(45))
                  .untilAsserted(
                      () -> {
                        assertThat(kafka.values(idle.out)).containsExactly("a");
                        assertThat(kafka.committedOffsets(idle.group, idle.in))
                            .hasEntrySatisfying(0, at -> assertThat(at.offset()).isOne());
                      }));
    }
  }

  @Nested
  @Tag("nightly")
  class Markers extends MarkerConformance {

    @Override
    protected TestCluster createCluster() {
      var kind = new KafkaTestCluster.Group(GroupProtocol.CLASSIC, false, false);
      return new KafkaTestCluster(kafka, kind, folder.resolve("pods"), groupOn("markers", STAYS));
    }

    @Override
    protected String createTopicWithOneReplica() {
      return createTopicOn("markers-" + LEAVING_TOPICS.size(), LEAVES);
    }

    @Override
    protected void setLeaders(boolean arePresent) {
      LostMarkersOnBrokersTest.setLeaders(arePresent);
    }
  }

  /** Copies its input to a topic that loses its leader. After "a", it sends one more record. */
  private static final class Program implements AutoCloseable {

    final String group;
    final String in;
    final String out;
    private final ExactlyOnceProcessor processor;

    Program(String name, int brokerOfOffsets, int brokerOfSecondRecord) throws IOException {
      group = groupOn(name, brokerOfOffsets);
      in = createTopicOn(name + "-in", STAYS);
      out = createTopicOn(name + "-out", LEAVES);
      var second = brokerOfSecondRecord == LEAVES ? out : createTopicOn(name + "-other", STAYS);
      kafka.write(in, 0, "a");
      processor =
          ExactlyOnceProcessor.builder(brokers.node(STAYS).bootstrapServers(), group)
              .from(in)
              .to(Stream.of(out, second).distinct().toArray(String[]::new))
              .stateFolder(folder.resolve(name))
              .clientProperties(
                  Map.of(
                      "interceptor.classes", Gate.class.getName(),
                      "transaction.timeout.ms", "600000",
                      "delivery.timeout.ms", "4000"))
              .start(
                  (record, output) -> {
                    output.send(out, null, record.value());
                    if (record.text().equals("a")) {
                      output.send(second, null, bytes(DURING_OUTAGE));
                    }
                  });
    }

    long records() {
      return processor.report().counters().recordsIn();
    }

    boolean isRecovering() {
      return processor.report().recovery() != null;
    }

    @Override
    public void close() {
      processor.close();
    }
  }

  /** Keeps a transaction open until the outage. Consumers get it too, and ignore it. */
  public static final class Gate
      implements ProducerInterceptor<byte[], byte[]>, ConsumerInterceptor<byte[], byte[]> {

    @Override
    public ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
      if (text(record.value()).equals(DURING_OUTAGE)) {
        WAITING.release();
        OUTAGE.acquireUninterruptibly();
      }
      return record;
    }

    @Override
    public void onAcknowledgement(RecordMetadata record, Exception failure) {}

    @Override
    public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
      return records;
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
  }

  /** The hash of a group's name chooses the partition for its offsets. */
  private static String groupOn(String name, int broker) {
    return (name.hashCode() & 1) == broker - 1 ? name : groupOn(name + "a", broker);
  }

  private static String createTopicOn(String name, int broker) {
    KafkaOffsetReader.await(
        admin.createTopics(List.of(new NewTopic(name, Map.of(0, List.of(broker))))).all());
    if (broker == LEAVES) {
      LEAVING_TOPICS.add(name);
    }
    awaitLeader(name);
    return name;
  }

  private static void awaitLeader(String topic) {
    var end = Map.of(new TopicPartition(topic, 0), OffsetSpec.latest());
    await()
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .ignoreExceptions()
        .until(() -> admin.listOffsets(end).all().get() != null);
  }

  private static void setLeaders(boolean arePresent) {
    if (arePresent) {
      brokers.node(LEAVES).start();
      LEAVING_TOPICS.forEach(LostMarkersOnBrokersTest::awaitLeader);
    } else {
      brokers.node(LEAVES).stop();
    }
  }
}
