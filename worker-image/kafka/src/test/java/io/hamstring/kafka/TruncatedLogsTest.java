package io.hamstring.kafka;

import static io.hamstring.kafka.TwoBrokers.LEAVES;
import static io.hamstring.kafka.TwoBrokers.STAYS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.report.OffsetJump;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The only replica of a partition returns without its last records, and with a higher epoch. */
@Tag("nightly")
class TruncatedLogsTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @TempDir static Path folder;
  private static TwoBrokers brokers;
  private static TestKafka kafka;

  private String input;
  private String output;
  private String group;
  private String changelog;

  @BeforeAll
  static void startBrokers() {
    brokers = new TwoBrokers(TestKafka.brokerOptions(folder.resolve("brokers")));
    kafka = brokers.kafka;
  }

  @AfterAll
  static void stopBrokers() {
    brokers.close();
  }

  @ParameterizedTest
  @EnumSource
  void nextWorkerReadsAllThatATruncatedInputHasGot(GroupProtocol protocol) throws IOException {
    createTopics("input-" + protocol, LEAVES, STAYS);
    long size;
    var first = start(protocol);
    try (first) {
      count("old");
      size = Files.size(segmentOf(input));
      count("old", "old", "old", "old");
    }
    truncate(input, size);
    kafka.write(input, 0, "new", "new");

    try (var counter = start(protocol)) {
      awaitOutputs(7);
      await().atMost(TIMEOUT).until(() -> counter.report().counters().recordsIn() == 2);

      assertThat(kafka.values(output)).endsWith("old=5", "new=1", "new=2");
      assertThat(counter.report().diagnostics().offsetJumps())
          .extracting(OffsetJump::kind, OffsetJump::from, OffsetJump::to)
          .containsExactly(tuple(OffsetJump.Kind.LOG_TRUNCATED, 5L, 1L));
    }
  }

  /** The consumer reports a truncation, because no record has the committed leader epoch. */
  @ParameterizedTest
  @EnumSource
  void outdatedEpochOfAnotherClientIsNoTruncation(GroupProtocol protocol) throws Exception {
    createTopics("foreign-" + protocol, LEAVES, STAYS);
    brokers.setLeaders(false);
    brokers.setLeaders(true);
    kafka.write(input, 0, "old", "old", "old");
    var foreign = new OffsetAndMetadata(3, Optional.of(0), "");
    brokers
        .admin
        .alterConsumerGroupOffsets(group, Map.of(new TopicPartition(input, 0), foreign))
        .all()
        .get();

    try (var first = start(protocol)) {
      await()
          .atMost(TIMEOUT)
          .during(Duration.ofSeconds(3))
          .until(() -> !first.report().partitions().isEmpty());
      assertThat(first.report().diagnostics().offsetJumps()).isEmpty();
    }
    try (var second = start(protocol)) {
      count("new");

      assertThat(kafka.values(output)).containsExactly("new=1");
      assertThat(second.report().diagnostics().offsetJumps()).isEmpty();
    }
  }

  @Test
  void workerWritesATruncatedChangelogAgain() throws IOException {
    createTopics("changelog", STAYS, LEAVES);
    var first = start(GroupProtocol.CONSUMER);
    try (first) {
      count("a");
      awaitChangelog(1);
      long size = Files.size(segmentOf(changelog));
      for (int i = 0; i < 5; i++) {
        count("b");
      }
      awaitChangelog(6);

      truncate(changelog, size);
      awaitChangelog(3);
      for (int i = 0; i < 5; i++) {
        count("c");
      }
      awaitChangelog(8);

      truncate(changelog, size);
      count("d");
      awaitChangelog(5);
    }

    try (var counter = start(GroupProtocol.CONSUMER)) {
      count("a", "b", "c", "d");

      assertThat(kafka.values(output)).endsWith("a=2", "b=6", "c=6", "d=2");
      assertThat(counter.report().diagnostics().state().losses()).isZero();
    }
  }

  private void createTopics(String name, int inputBroker, int changelogBroker) {
    group = TwoBrokers.groupOn(name, STAYS);
    input = brokers.createTopicOn(name + "-in", inputBroker);
    output = brokers.createTopicOn(name + "-out", STAYS);
    changelog = brokers.createTopicOn(ChangelogTopics.name(group, input), changelogBroker);
  }

  private static Path segmentOf(String topic) {
    return brokers.cluster.node(LEAVES).dataFolder().resolve(topic + "-0/00000000000000000000.log");
  }

  /** The broker builds its other files of the partition again from the segment. */
  private static void truncate(String topic, long size) throws IOException {
    brokers.setLeaders(false);
    var segment = segmentOf(topic);
    try (var file = new RandomAccessFile(segment.toFile(), "rw")) {
      file.setLength(size);
    }
    try (var derived = Files.newDirectoryStream(segment.getParent(), "*{index,snapshot}")) {
      for (var file : derived) {
        Files.delete(file);
      }
    }
    brokers.setLeaders(true);
  }

  private void count(String... values) {
    int before = kafka.values(output).size();
    kafka.write(input, 0, values);
    awaitOutputs(before + values.length);
  }

  private void awaitOutputs(int count) {
    await().atMost(TIMEOUT).until(() -> kafka.values(output).size() >= count);
  }

  private void awaitChangelog(int records) {
    await().atMost(TIMEOUT).until(() -> kafka.values(changelog).size() >= records);
  }

  private ExactlyOnceProcessor start(GroupProtocol protocol) throws IOException {
    return ExactlyOnceProcessor.builder(brokers.servers(), group)
        .from(input)
        .to(output)
        .clientProperties(Map.of("group.protocol", protocol.name().toLowerCase(Locale.ROOT)))
        .stateFolder(folder.resolve(group))
        .startWithState(
            (record, store, result) -> {
              var known = store.getText(record.text());
              var count = String.valueOf(known == null ? 1 : Long.parseLong(known) + 1);
              store.putText(record.text(), count);
              result.send(null, record.text() + "=" + count);
            });
  }
}
