package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerRelay;
import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Workers start from offsets that another client has committed, with Kafka's real consumer. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("nightly")
@Tag("routine")
class StartOffsetsOnBrokerTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(45);
  private static final int EPOCH_OF_ANOTHER_CLUSTER = 57;

  @TempDir Path folder;
  private TestKafka kafka;
  private String in;
  private String out;

  @BeforeEach
  void createTopics(TestKafka shared) {
    kafka = shared;
    in = kafka.createTopic(2);
    out = kafka.createTopic(1);
    write("old");
  }

  @ParameterizedTest
  @MethodSource("io.hamstring.kafka.TestKafka#protocols")
  void twoWorkersAndTheirStandbyStartDespiteAHigherEpoch(GroupProtocol protocol)
      throws IOException {
    var settings = settings(protocol);
    commit(settings, 0, EPOCH_OF_ANOTHER_CLUSTER);
    commit(settings, 1, EPOCH_OF_ANOTHER_CLUSTER);
    try (var standby = start(settings, "standby", true)) {
      standby.assignRole(WorkerRole.STANDBY);
      standby.awaitReport(report -> report.ready());

      try (var first = start(settings, "first", false);
          var second = start(settings, "second", false)) {
        write("a");
        awaitOutputs("a0", "a1");
        first.awaitReport(report -> report.partitions().size() == 1);
        second.awaitReport(report -> report.partitions().size() == 1);
        write("b");
        awaitOutputs("a0", "a1", "b0", "b1");
        assertThatNothingHasFailed(first, second);
      }

      standby.assignRole(WorkerRole.ACTIVE);
      write("c");
      awaitOutputs("a0", "a1", "b0", "b1", "c0", "c1");
      assertThatNothingHasFailed(standby);
    }
  }

  @ParameterizedTest
  @MethodSource("io.hamstring.kafka.TestKafka#protocols")
  void laterPartitionWithAHigherEpochStartsToo(GroupProtocol protocol) throws IOException {
    var settings = settings(protocol);
    commit(settings, 0, EPOCH_OF_ANOTHER_CLUSTER);
    write("a");
    try (var late = beginCommit(settings, 1, EPOCH_OF_ANOTHER_CLUSTER);
        var worker = start(settings, "only", false)) {
      awaitOutputs("a0");

      late.commitTransaction();

      awaitOutputs("a0", "a1");
      await().atMost(TIMEOUT).until(() -> worker.consumersReplaced() == 2);
      write("b");
      awaitOutputs("a0", "a1", "b0", "b1");
      assertThatNothingHasFailed(worker);
    }
  }

  /** A confirmation takes several calls, and one partition has no offset to confirm. */
  @ParameterizedTest
  @CsvSource({"CONSUMER, 24", "CONSUMER, 80", "CLASSIC, 80"})
  void distantCoordinatorOnlyDelaysTheStart(GroupProtocol protocol, int roundTrip)
      throws IOException {
    var threads = Executors.newCachedThreadPool();
    var network = BrokerRelay.slowNetwork(Duration.ofMillis(roundTrip));
    var settings = settings(protocol);
    commit(settings, 0, 0);
    write("a");
    try (var relay = new BrokerRelay(kafka.broker().bootstrapServers(), null, network, threads);
        var worker = start(settings.withBootstrapServers(relay.bootstrapServers()), "far", false)) {
      awaitOutputs("a0", "old1", "a1");

      assertThat(worker.consumersReplaced()).isZero();
      assertThatNothingHasFailed(worker);
    } finally {
      threads.shutdownNow();
    }
  }

  private TestWorkerSettings settings(GroupProtocol protocol) {
    return TestWorkerSettings.readingFrom(kafka.broker().bootstrapServers(), protocol, in)
        .writingTo(out);
  }

  private RunningWorker start(TestWorkerSettings settings, String pod, boolean isStandby)
      throws IOException {
    return new RunningWorker(
        settings.builder().startsAsStandby(isStandby).build(),
        in + "-" + pod,
        folder.resolve(pod),
        (record, output) -> output.send(record.key(), record.value()));
  }

  private void write(String prefix) {
    kafka.write(in, 0, prefix + 0);
    kafka.write(in, 1, prefix + 1);
  }

  private void commit(TestWorkerSettings settings, int partition, int epoch) {
    try (var producer = beginCommit(settings, partition, epoch)) {
      producer.commitTransaction();
    }
  }

  private Producer<byte[], byte[]> beginCommit(
      TestWorkerSettings settings, int partition, int epoch) {
    var producer = kafka.beginTransaction(in, partition);
    producer.sendOffsetsToTransaction(
        Map.of(new TopicPartition(in, partition), new OffsetAndMetadata(1, Optional.of(epoch), "")),
        kafka.nonMemberOf(settings.group()));
    return producer;
  }

  private void awaitOutputs(String... values) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(() -> assertThat(kafka.values(out)).containsExactlyInAnyOrder(values));
  }

  /** A lost membership would count toward an alert. A rebalance can refuse a commit. */
  private static void assertThatNothingHasFailed(RunningWorker... workers) {
    for (var worker : workers) {
      assertThat(worker.awaitReport(report -> true).counters().recoveries().keySet())
          .isSubsetOf(FailureKind.COMMIT_REFUSED, FailureKind.STALE_BATCH);
    }
  }
}
