package io.hamstring.recovery.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OutputRecordRejectedException;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.recovery.client.TransactionAdmin.Outcome;
import io.hamstring.recovery.conformance.TestCluster.TestTimeouts;
import java.time.Duration;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how transactions end and whether their producer can be used afterwards. */
public abstract class TransactionConformance extends ConformanceTestBase {

  @Test
  void recordsAndOffsetsAreCommittedTogether() {
    var in = testCluster.createTopic(1);
    var out = testCluster.createTopic(1);
    var testGroupMember = owner(in, "a", "b", "c");

    testGroupMember.copyAll(out);
    testGroupMember.producer.abortTransaction();
    var afterAbort = testCluster.values(out);
    var offsetAfterAbort = testCluster.committedOffset(firstPartition(in));
    testGroupMember.copyAll(out);
    testGroupMember.producer.commitTransaction();

    assertThat(afterAbort).isEmpty();
    assertThat(offsetAfterAbort).isEmpty();
    assertThat(testCluster.values(out)).containsExactly("a", "b", "c");
    assertThat(testCluster.committedOffset(firstPartition(in)).orElseThrow().position().offset())
        .isEqualTo(3);
  }

  @Test
  void theOutcomeOfATransactionIsKnownUntilItsIdIsFenced() {
    var in = testCluster.createTopic(1);
    var out = testCluster.createTopic(1);
    var inputs = Set.of(firstPartition(in));
    var testGroupMember = owner(in, "a");
    var admin = testGroupMember.producer.transactionAdmin().orElseThrow();
    testGroupMember.copyAll(out);
    testGroupMember.producer.flush();

    assertThat(admin.groupOffsets(inputs, null).unstable()).isEqualTo(inputs);
    assertThat(admin.awaitOutcome()).isEqualTo(Outcome.ABORTED);
    admin.fence();
    assertThat(admin.awaitOutcome()).isEqualTo(Outcome.UNKNOWN);

    // Markers change nothing that has ended.
    admin.writeMarkers(
        Set.of(firstPartition(out), TransactionAdmin.GROUP_OFFSETS), Outcome.COMMITTED);
    assertThat(admin.groupOffsets(inputs, null).unstable()).isEmpty();
    assertThat(testCluster.values(out)).isEmpty();
    assertThat(testCluster.committedOffset(firstPartition(in))).isEmpty();
    admin.disconnect();
  }

  @Test
  void aProducerThatIsFencedDuringATransactionIsUnusable() {
    var in = testCluster.createTopic(1);
    var out = testCluster.createTopic(1);
    var testGroupMember = owner(in, "a");
    testGroupMember.copyAll(out);

    testCluster.fenceProducer(testGroupMember.incarnation.transactionalId());

    assertFails(FailureKind.PRODUCER_LOST, testGroupMember.producer::commitTransaction);
    assertFails(FailureKind.PRODUCER_LOST, testGroupMember.producer::abortTransaction);
    assertThat(testCluster.values(out)).isEmpty();
    assertThat(testCluster.committedOffset(firstPartition(in))).isEmpty();
  }

  @Test
  void aProducerThatIsFencedBetweenTransactionsIsUnusable() {
    var in = testCluster.createTopic(1);
    var out = testCluster.createTopic(1);
    var testGroupMember = owner(in, "a");

    testCluster.fenceProducer(testGroupMember.incarnation.transactionalId());

    assertFails(
        FailureKind.PRODUCER_LOST,
        () -> {
          testGroupMember.copyAll(out);
          testGroupMember.producer.commitTransaction();
        });
    assertThat(testCluster.values(out)).isEmpty();
    assertThat(testCluster.committedOffset(firstPartition(in))).isEmpty();
  }

  @Test
  void aNewProducerAbortsTheOpenTransaction() {
    var in = testCluster.createTopic(1);
    var out = testCluster.createTopic(1);
    var testGroupMember = owner(in, "a");
    testGroupMember.copyAll(out);
    testGroupMember.producer.close(Duration.ZERO);

    testGroupMember.producer = testGroupMember.clientFactory.openProducer();
    var offsets = testGroupMember.readOffsets().committed();
    testGroupMember.copyAll(out);
    testGroupMember.producer.commitTransaction();

    assertThat(offsets).isEmpty();
    assertThat(testCluster.values(out)).containsExactly("a");
  }

  @Test
  void theBrokersAbortATimedOutTransaction() {
    var in = testCluster.createTopic(1);
    var out = testCluster.createTopic(1);
    var testGroupMember = owner(TestTimeouts.SHORT_TRANSACTIONS, in, "a");
    testGroupMember.copyAll(out);

    testGroupMember.pollUntil(() -> isSettled(testGroupMember));

    assertFails(FailureKind.PRODUCER_LOST, testGroupMember.producer::commitTransaction);
    assertThat(testCluster.values(out)).isEmpty();
    assertThat(testCluster.committedOffset(firstPartition(in))).isEmpty();
  }

  @Test
  void reportsATooLargeRecord() {
    var in = testCluster.createTopic(1);
    var out = testCluster.createTopicWithRecordLimit(2_000);
    var testGroupMember = owner(in, "a", "b", "c");
    var noise = new byte[3_000];
    new Random(1).nextBytes(noise);

    var rejected =
        failure(
            () -> {
              testGroupMember.producer.beginTransaction();
              testGroupMember.producer.send(
                  TestGroupMember.copy(out, testGroupMember.fetched.get(1), noise));
              testGroupMember.sendOffsets(testGroupMember.consumer.membership());
              testGroupMember.producer.commitTransaction();
            });
    testGroupMember.producer.abortTransaction();
    testGroupMember.copyAll(out);
    testGroupMember.producer.commitTransaction();

    assertThat(rejected.kind()).isEqualTo(FailureKind.RECORD_REJECTED);
    assertThat(((OutputRecordRejectedException) rejected).source())
        .isSameAs(testGroupMember.fetched.get(1));
    assertThat(((OutputRecordRejectedException) rejected).topic()).isEqualTo(out);
    assertThat(testCluster.values(out)).containsExactly("a", "b", "c");
  }

  @Test
  void reportsAMissingOutputTopic() {
    var in = testCluster.createTopic(1);
    var out = testCluster.createTopic(1);
    var testGroupMember = owner(TestTimeouts.SHORT_ANSWERS, in, "a");

    var missing =
        failure(
            () -> {
              testGroupMember.copyAll("no-such-topic");
              testGroupMember.producer.commitTransaction();
            });
    testGroupMember.producer.abortTransaction();
    testGroupMember.copyAll(out);
    testGroupMember.producer.commitTransaction();

    assertThat(missing.kind()).isEqualTo(FailureKind.TOPIC_MISSING);
    assertThat(missing).hasMessageContaining("no-such-topic");
    assertThat(testCluster.values(out)).containsExactly("a");
  }

  @Test
  void theResultOfAnUnansweredCommitIsUnknown() {
    var in = testCluster.createTopic(1);
    var out = testCluster.createTopic(1);
    var testGroupMember = owner(TestTimeouts.SHORT_ANSWERS, in, "a");
    testGroupMember.producer.beginTransaction();
    testGroupMember.producer.send(
        TestGroupMember.copy(out, testGroupMember.fetched.get(0), new byte[1]));
    testCluster.awaitArrival(firstPartition(out));
    // A broker answers in order, so after this call the producer knows that the record arrived.
    testGroupMember.sendOffsets(testGroupMember.consumer.membership());
    testCluster.setOutage(true);

    assertFails(FailureKind.COMMIT_IN_DOUBT, testGroupMember.producer::commitTransaction);
    testCluster.setOutage(false);
    testGroupMember.producer.close(Duration.ZERO);
    testGroupMember.openProducer();

    assertThat(testCluster.values(out).size())
        .isEqualTo(testCluster.committedOffset(firstPartition(in)).isPresent() ? 1 : 0);
  }

  @Test
  void duringAnOutageAllCallsExceptPollFail() {
    var in = testCluster.createTopic(1);
    var out = testCluster.createTopic(1);
    var testGroupMember = owner(TestTimeouts.SHORT_ANSWERS, in, "a");
    testCluster.setOutage(true);

    testGroupMember.poll();
    testGroupMember.consumer.timeSinceLastResponse();
    assertFails(FailureKind.TRANSPORT_LOST, () -> testGroupMember.copyAll(out));
    assertFails(FailureKind.TRANSPORT_LOST, testGroupMember.clientFactory::openProducer);
    assertFails(
        FailureKind.TRANSPORT_LOST,
        () -> testGroupMember.clientFactory.openConsumer(testGroupMember));
    assertFails(FailureKind.TRANSPORT_LOST, () -> testGroupMember.clientFactory.topicExists(in));
    testCluster.advanceTime(Duration.ofSeconds(5));
    var silence = testGroupMember.consumer.timeSinceLastResponse();
    testCluster.setOutage(false);
    testGroupMember.pollUntil(
        () -> testGroupMember.consumer.timeSinceLastResponse().toSeconds() == 0);

    assertThat(testGroupMember.events).noneMatch(event -> event.startsWith("lost"));
    assertThat(silence).isGreaterThan(Duration.ofSeconds(2));
  }

  private static boolean isSettled(TestGroupMember testGroupMember) {
    try {
      var offsets = testGroupMember.readOffsets();
      return offsets.unstable().isEmpty() && offsets.committed().isEmpty();
    } catch (KafkaCallException open) {
      return false;
    }
  }
}
