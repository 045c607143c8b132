package io.hamstring.kafka.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hamstring.kafka.consumer.KafkaInputRecord;
import io.hamstring.recovery.client.UnconfirmedCommitException;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** In the client's metadata, partition 0 of each topic has a leader, and partition 1 has none. */
@Timeout(60)
class KafkaCommitGuardTest {

  private static final Partition ONLINE = new Partition("out", 0);
  private static final Partition OFFLINE = new Partition("out", 1);

  private final AtomicInteger lookups = new AtomicInteger();
  private final AtomicLong lostConnections = new AtomicLong();
  private final TransactionWrites writes = new TransactionWrites();
  private final MockProducer<byte[], byte[]> client =
      new MockProducer<>() {
        @Override
        public List<PartitionInfo> partitionsFor(String topic) {
          lookups.incrementAndGet();
          return List.of(
              new PartitionInfo(topic, 0, new Node(1, "localhost", 1), null, null),
              new PartitionInfo(topic, 1, null, null, null));
        }
      };
  private final KafkaCommitGuard guard =
      new KafkaCommitGuard(client, lostConnections::get, () -> writes);

  @AfterEach
  void close() {
    guard.close();
  }

  @Test
  void closesTheClientWhileRecordsWaitForAnUnconfirmedPartition() {
    sendRecords(Set.of(ONLINE, OFFLINE));

    await().until(client::closed);

    assertThat(guard.failure().orElseThrow().offlinePartitions()).containsExactly(OFFLINE);
  }

  @Test
  void leavesASlowTransactionAloneThatCannotHarmACommit() {
    sendRecords(Set.of(ONLINE, new Partition("unused", 1)));
    lostConnections.incrementAndGet();

    await().until(() -> lookups.get() > 1);

    assertThat(guard.failure()).isEmpty();
  }

  @Test
  void letsATransactionCommitThatHasAlreadyWrittenThere() {
    writes.acknowledged(new RecordMetadata(new TopicPartition("out", 1), 7, 0, 0, 0, 0));
    sendRecords(Set.of(OFFLINE));

    await().until(() -> lookups.get() > 1);

    assertThat(guard.failure()).isEmpty();
  }

  @Test
  void endsTheWaitForTheFirstOffsetsWhenAConnectionIsLost() {
    guard.protect(Set.of(), Set.of());
    Runnable unanswered =
        () -> {
          lostConnections.incrementAndGet();
          while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
          }
        };

    assertThatThrownBy(() -> guard.sendOffsets(unanswered))
        .isInstanceOfSatisfying(
            UnconfirmedCommitException.class,
            stopped -> assertThat(stopped.isConnectionLost()).isTrue());
    assertThat(Thread.interrupted()).isFalse();
    await().until(client::closed);
  }

  @Test
  void refusesOnlyRecordsThatCanReachAnOfflinePartition() {
    guard.protect(Set.of(OFFLINE), Set.of(OFFLINE));

    guard.requireLeader(output("other"));
    guard.requireLeader(output("out").withPartition(0));

    for (var record : List.of(output("out"), output("out").withPartition(1))) {
      assertThatThrownBy(() -> guard.requireLeader(record)).hasMessageContaining("[out-1]");
    }
  }

  private void sendRecords(Set<Partition> unconfirmed) {
    guard.protect(unconfirmed, Set.of());
    guard.sendOffsets(() -> {});
    writes.sending("out");
  }

  private static OutputRecord output(String topic) {
    var fetched = new ConsumerRecord<>("in", 0, 0, new byte[0], new byte[0]);
    var source = new KafkaInputRecord(new Partition("in", 0), new AtomicReference<>("id"), fetched);
    return new OutputRecord(topic, null, new byte[0], List.of(), source, 0);
  }
}
