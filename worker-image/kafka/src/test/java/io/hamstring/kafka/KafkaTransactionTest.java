package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OutputRecordRejectedException;
import io.hamstring.recovery.conformance.TestGroupMember;
import io.hamstring.stage.OutputRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests behavior of transactions that only real clients show. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class KafkaTransactionTest {

  @TempDir Path state;
  private final TestKafka kafka;

  KafkaTransactionTest(TestKafka kafka) {
    this.kafka = kafka;
  }

  @Test
  void anOutputTooLargeForTheProducerOrTheTopicIsReported() throws Exception {
    var in = kafka.createTopic(1);
    var out = kafka.createTopic(1, Map.of("max.message.bytes", "2000"));
    kafka.write(in, 0, "a", "b", "c");
    var settings =
        settings(GroupProtocol.CONSUMER, in, out)
            .withProducer(Map.of("max.request.size", "5000", "batch.size", "1000"));
    try (var member = member(settings).open()) {
      member.fetch(3);

      var tooLargeForProducer = rejected(member, out, 9_000);
      var tooLargeForTopic = rejected(member, out, 3_000);
      member.copyAll(out);
      member.producer.commitTransaction();

      for (var rejection :
          new OutputRecordRejectedException[] {tooLargeForProducer, tooLargeForTopic}) {
        assertThat(rejection.kind()).isEqualTo(FailureKind.RECORD_REJECTED);
        assertThat(rejection.source()).isSameAs(member.fetched.get(1));
      }
      assertThat(kafka.values(out)).containsExactly("a", "b", "c");
    }
  }

  /** The client splits such a batch into an equal one until the delivery times out. */
  @Test
  void anUnsplittableBatchReportsTheTopicsSizeLimit() throws Exception {
    var in = kafka.createTopic(1);
    var out = kafka.createTopic(1, Map.of("max.message.bytes", "2000"));
    kafka.write(in, 0, "a", "b");
    var settings = settings(GroupProtocol.CONSUMER, in, out).withTimeouts(impatient());
    try (var member = member(settings).open()) {
      member.fetch(2);

      member.producer.beginTransaction();
      member.producer.send(TestGroupMember.copy(out, member.fetched.get(0), new byte[3_000]));
      member.producer.send(TestGroupMember.copy(out, member.fetched.get(1), new byte[1]));
      var rejected = failure(member.producer::commitTransaction);
      member.producer.abortTransaction();

      assertThat(rejected.kind()).isEqualTo(FailureKind.MISCONFIGURED);
      assertThat(rejected).hasMessageContainingAll("max.message.bytes", out);
    }
  }

  @Test
  void anOutputKeepsTheEventTimeUnlessTheStageSetsAnother() throws Exception {
    var in = kafka.createTopic(1);
    var out = kafka.createTopic(3);
    kafka.write(in, 0, "a");
    var settings = settings(GroupProtocol.CONSUMER, in, out);
    try (var member = member(settings).open()) {
      member.fetch(1);
      var source = member.fetched.get(0);
      var copy = TestGroupMember.copy(out, source, source.value());

      member.producer.beginTransaction();
      member.producer.send(copy.withPartition(0));
      member.producer.send(copy.withPartition(1).withTimestamp(7));
      member.producer.send(copy.withPartition(2).withTimestamp(OutputRecord.TIME_OF_WRITING));
      member.sendOffsets(member.consumer.membership());
      member.producer.commitTransaction();

      // The partitions do not become visible at the same moment.
      await().atMost(Duration.ofMinutes(1)).until(() -> kafka.records(out).size() == 3);
      var timestamps = new long[3];
      kafka.records(out).forEach(record -> timestamps[record.partition()] = record.timestamp());
      assertThat(timestamps[0]).isEqualTo(source.timestamp());
      assertThat(timestamps[1]).isEqualTo(7);
      assertThat(timestamps[2]).isGreaterThan(source.timestamp());
    }
  }

  @Test
  void onlyTheOutputWithAnImpossiblePartitionOrTimestampIsRejected() throws Exception {
    var in = kafka.createTopic(1);
    var out = kafka.createTopic(1, Map.of("message.timestamp.before.max.ms", "60000"));
    kafka.write(in, 0, "a", "b");
    var settings = settings(GroupProtocol.CONSUMER, in, out);
    try (var member = member(settings).open()) {
      member.fetch(2);
      var good = TestGroupMember.copy(out, member.fetched.get(0), new byte[1]);
      var bad = TestGroupMember.copy(out, member.fetched.get(1), new byte[1]);

      for (var impossible : List.of(bad.withPartition(1), bad.withTimestamp(7))) {
        member.producer.beginTransaction();
        var failed =
            failure(
                () -> {
                  member.producer.send(good);
                  member.producer.send(impossible);
                  member.producer.commitTransaction();
                });
        member.producer.abortTransaction();

        assertThat(failed).isInstanceOf(OutputRecordRejectedException.class);
        assertThat(((OutputRecordRejectedException) failed).source()).isSameAs(bad.source());
      }
    }
  }

  @Test
  void aMissingPartitionIsRejectedOnFreshMetadataAndAcceptedOnceItIsAdded() throws Exception {
    var in = kafka.createTopic(1);
    var out = kafka.createTopic(2);
    kafka.write(in, 0, "a");
    try (var member = member(settings(GroupProtocol.CONSUMER, in, out)).open()) {
      member.fetch(1);
      var source = member.fetched.get(0);
      var output = TestGroupMember.copy(out, source, source.value());

      for (int i = 0; i < 20; i++) {
        var missing = output.withPartition(2 + i);
        member.producer.beginTransaction();
        member.producer.send(output.withPartition(1));
        var failed =
            failure(
                () -> {
                  member.producer.send(missing);
                  member.producer.commitTransaction();
                });
        member.producer.abortTransaction();

        // The producer's own check ends in a timeout, which would be the cause.
        assertThat(failed)
            .isInstanceOf(OutputRecordRejectedException.class)
            .hasNoCause()
            .hasMessageContainingAll("partition " + (2 + i), out, "has 2 partitions");
      }
      kafka.addPartitions(out, 3);
      member.producer.beginTransaction();
      member.producer.send(output.withPartition(2));
      member.producer.commitTransaction();

      await().atMost(Duration.ofMinutes(1)).until(() -> !kafka.records(out).isEmpty());
      assertThat(kafka.records(out)).extracting(record -> record.partition()).containsExactly(2);
    }
  }

  @Test
  void aRestartRecordsThatItCleanedUpAfterItsPredecessor() throws Exception {
    var in = kafka.createTopic(1);
    var settings = settings(GroupProtocol.CONSUMER, in, in);
    RestartCounter.openAndIncrement(state, Instant.EPOCH);
    var restartCounter = RestartCounter.openAndIncrement(state, Instant.EPOCH);
    var before = restartCounter.restartsToCleanUp();

    KafkaTestCluster.member(settings, restartCounter).open().close();

    assertThat(before).containsExactly(1L);
    assertThat(restartCounter.restartsToCleanUp()).isEmpty();
  }

  @Test
  void aTransactionTimeoutAboveTheBrokersLimitIsReportedAsMisconfigured() throws Exception {
    var in = kafka.createTopic(1);
    var tooLong =
        new Timeouts(
            Duration.ofHours(1),
            Duration.ofSeconds(45),
            Duration.ofMinutes(30),
            Duration.ofSeconds(20),
            Duration.ofSeconds(30),
            Duration.ofSeconds(30),
            Duration.ofSeconds(20));
    var member = member(settings(GroupProtocol.CONSUMER, in, in).withTimeouts(tooLong));

    var failed = failure(member.clientFactory::openProducer);

    assertThat(failed.kind()).isEqualTo(FailureKind.MISCONFIGURED);
    assertThat(failed).hasMessageContaining("transaction timeout");
  }

  private TestGroupMember member(TestWorkerSettings settings) throws IOException {
    return KafkaTestCluster.member(settings, RestartCounter.openAndIncrement(state, Instant.EPOCH));
  }

  private OutputRecordRejectedException rejected(TestGroupMember member, String out, int size) {
    var noise = new byte[size];
    new Random(size).nextBytes(noise);
    member.producer.beginTransaction();
    var failed =
        failure(
            () -> {
              member.producer.send(TestGroupMember.copy(out, member.fetched.get(0), new byte[1]));
              member.producer.send(TestGroupMember.copy(out, member.fetched.get(1), noise));
              member.producer.send(TestGroupMember.copy(out, member.fetched.get(2), new byte[500]));
              member.sendOffsets(member.consumer.membership());
              member.producer.commitTransaction();
            });
    member.producer.abortTransaction();
    return (OutputRecordRejectedException) failed;
  }

  private static KafkaCallException failure(
      org.assertj.core.api.ThrowableAssert.ThrowingCallable call) {
    return catchThrowableOfType(KafkaCallException.class, call);
  }

  private TestWorkerSettings settings(GroupProtocol protocol, String in, String out) {
    return TestWorkerSettings.readingFrom(kafka.broker().bootstrapServers(), protocol, in)
        .writingTo(out);
  }

  private static Timeouts impatient() {
    return new Timeouts(
        Duration.ofMinutes(5),
        Duration.ofSeconds(45),
        Duration.ofSeconds(60),
        Duration.ofSeconds(3),
        Duration.ofSeconds(4),
        Duration.ofSeconds(30),
        Duration.ofSeconds(20));
  }
}
