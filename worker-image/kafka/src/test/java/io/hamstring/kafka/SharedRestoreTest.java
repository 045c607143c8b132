package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerRelay;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Partitions restore their state together, and none of them waits for another. */
@Tag("slow")
@ExtendWith(SharedKafkaExtension.class)
class SharedRestoreTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir private Path folder;

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newCachedThreadPool();

  private TestKafka kafka;
  private String input;
  private String output;

  @Test
  void partitionsShareTheirRequests(TestKafka shared) throws IOException {
    int partitions = 40;
    countOnce(shared, shared.createTopic(partitions), partitions);
    var offsetRequests = new AtomicInteger();
    BrokerRelay.Interceptor counting =
        (request, broker) -> {
          if (ByteBuffer.wrap(request).getShort() == ApiKeys.LIST_OFFSETS.id) {
            offsetRequests.incrementAndGet();
          }
          return broker.send(request);
        };

    try (var relay = new BrokerRelay(kafka.broker().bootstrapServers(), null, counting, threads);
        var counter = start(relay.bootstrapServers())) {
      awaitRecords(counter, partitions);
    }

    assertCountedTwice(partitions);
    assertThat(offsetRequests).hasValueLessThan(partitions);
  }

  @Test
  @Tag("nightly")
  void openTransactionDelaysOnlyItsPartition(TestKafka shared) throws IOException {
    var topic = shared.createTopic(2);
    // A compacted topic would refuse the transaction's record, which has no key.
    shared.createTopicNamed(changelogOf(topic), 2);
    countOnce(shared, topic, 2);

    try (var open = kafka.beginTransaction(changelogOf(input), 0, "of a dead worker")) {
      assertOnlyFirstPartitionWaits(open::abortTransaction);
    }
  }

  @Test
  @Tag("nightly")
  void missingLeaderDelaysOnlyItsPartition() throws IOException {
    try (var brokers = new TwoBrokers(BrokerOptions.forTests(folder.resolve("brokers")))) {
      var stays = List.of(TwoBrokers.STAYS);
      var topics =
          List.of(
              new NewTopic("in", Map.of(0, stays, 1, stays)),
              new NewTopic(changelogOf("in"), Map.of(0, List.of(TwoBrokers.LEAVES), 1, stays)));
      KafkaOffsetReader.await(brokers.admin.createTopics(topics).all());
      output = brokers.createTopicOn("out", TwoBrokers.STAYS);
      countOnce(brokers.kafka, "in", 2);
      // This waits for the markers, so the broker leaves no transaction open.
      assertThat(kafka.values(output)).hasSize(2);
      brokers.setLeaders(false);

      assertOnlyFirstPartitionWaits(() -> brokers.setLeaders(true));
    }
  }

  @Test
  @Tag("nightly")
  void corruptChangelogStopsOnlyItsPartition(TestKafka shared) throws IOException {
    countOnce(shared, shared.createTopic(2), 2);
    kafka.corruptBatch(changelogOf(input), 0, 0);

    try (var counter = start(kafka.broker().bootstrapServers())) {
      awaitRecords(counter, 1);
      awaitProblem(counter);
    }

    assertThat(kafka.values(output)).containsExactlyInAnyOrder("0:x", "1:x", "1:xx");
  }

  /** The worker reports a partition only after it has waited for it for some seconds. */
  private void assertOnlyFirstPartitionWaits(Runnable repair) throws IOException {
    try (var counter = start(kafka.broker().bootstrapServers())) {
      awaitRecords(counter, 1);
      assertThat(problemOf(counter)).isNull();
      awaitProblem(counter);
      assertThat(counter.report().counters().recordsIn()).isOne();

      repair.run();
      awaitRecords(counter, 2);
    }
    assertCountedTwice(2);
  }

  /** Leaves state and one waiting record in each partition. */
  private void countOnce(TestKafka brokers, String topic, int partitions) throws IOException {
    kafka = brokers;
    input = topic;
    output = output == null ? kafka.createTopic(1) : output;
    writeToEach(partitions);
    try (var counter = start(kafka.broker().bootstrapServers())) {
      awaitRecords(counter, partitions);
    }
    writeToEach(partitions);
  }

  private void writeToEach(int partitions) {
    IntStream.range(0, partitions).forEach(number -> kafka.write(input, number, number + ":"));
  }

  private void assertCountedTwice(int partitions) {
    assertThat(kafka.values(output))
        .hasSize(2 * partitions)
        .containsAll(IntStream.range(0, partitions).mapToObj(number -> number + ":xx").toList());
  }

  private static void awaitRecords(ExactlyOnceProcessor counter, int count) {
    await().atMost(TIMEOUT).until(counter::report, now -> now.counters().recordsIn() == count);
  }

  private static void awaitProblem(ExactlyOnceProcessor counter) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(problemOf(counter)).contains("cannot read the changelog"));
  }

  private static String problemOf(ExactlyOnceProcessor counter) {
    return counter.report().diagnostics().state().changelogProblem();
  }

  private static String groupOf(String topic) {
    return TwoBrokers.groupOn("tally-" + topic, TwoBrokers.STAYS);
  }

  private static String changelogOf(String topic) {
    return ChangelogTopics.name(groupOf(topic), topic);
  }

  /** Adds an x to the stored text for each record. */
  private ExactlyOnceProcessor start(String servers) throws IOException {
    return ExactlyOnceProcessor.builder(servers, groupOf(input))
        .from(input)
        .to(output)
        .stateFolder(folder.resolve("state"))
        .startWithState(
            (record, store, result) -> {
              var known = store.getText("tally");
              var tally = (known == null ? record.text() : known) + "x";
              store.putText("tally", tally);
              result.send(null, tally);
            });
  }
}
