package io.hamstring.kafka.consumer;

import static io.hamstring.recovery.client.TransactionAdmin.UNACKNOWLEDGED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.kafka.TestWorkerSettings;
import io.hamstring.kafka.common.AuthorizationHints;
import io.hamstring.kafka.config.ClientProperties;
import io.hamstring.kafka.config.SecretFiles;
import io.hamstring.kafka.producer.KafkaTransactionalProducer;
import io.hamstring.kafka.producer.NetworkThread;
import io.hamstring.kafka.producer.WriteProblems;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.client.ProducerClient;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.stats.Value;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the producer with a client whose thread no longer handles records. */
@Timeout(60)
class StalledProducerTest {

  private static final Duration SHORT = Duration.ofMillis(20);
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final Timeouts TIMEOUTS = new Timeouts(LONG, LONG, LONG, SHORT, SHORT, LONG, LONG);

  private final StalledClient client = new StalledClient();

  @Test
  void aCommitFailsWithoutDoubtAndTheProducerHasToBeReplaced() {
    var producer = producer();
    producer.send(output(1));

    assertFails(producer::commitTransaction, FailureKind.TRANSPORT_LOST, "for [out] within 40ms");
    assertFails(producer::abortTransaction, FailureKind.PRODUCER_LOST, "for [out] within 40ms");

    assertThat(client.transactionInFlight()).isTrue();
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void aSendThatWaitsForEarlierRecordsFails() {
    var producer = producer();
    var large = output(600_000);
    for (int count = 0; count < 4; count++) {
      producer.send(large);
    }

    assertFails(() -> producer.send(large), FailureKind.TRANSPORT_LOST, "neither delivered nor");
  }

  @Test
  void aRecordWithoutAnAnswerMayBeInEachPartitionOfItsTopic() {
    var producer = producer();
    producer.send(output(1));
    producer.send(output(1));
    client.completeNext();

    producer.close(Duration.ZERO);

    assertThat(producer.transactionAdmin().orElseThrow().written())
        .isEqualTo(Map.of(new Partition("out", 0), 0L, new Partition("out", 1), UNACKNOWLEDGED));
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void answeredRecordsCastNoDoubtOnOtherPartitions() {
    var producer = producer();
    producer.send(output(1));
    client.completeNext();

    producer.close(Duration.ZERO);

    assertThat(producer.transactionAdmin().orElseThrow().written())
        .containsOnlyKeys(new Partition("out", 0));
  }

  @Test
  void theErrorThatHasEndedTheClientsThreadIsTheReportedCause() throws InterruptedException {
    var fails = new CountDownLatch(1);
    var thread =
        new Thread(
            () -> {
              await(fails);
              throw new OutOfMemoryError("Cannot reserve direct buffer memory");
            },
            KafkaProducer.NETWORK_THREAD_PREFIX + " | stalled");
    thread.setUncaughtExceptionHandler((ended, expected) -> {});
    thread.start();
    var producer = producer();
    fails.countDown();
    thread.join();
    client.beginTransactionException = new TimeoutException("after max.block.ms");

    assertFails(producer::beginTransaction, FailureKind.TRANSPORT_LOST, "direct buffer memory");
    assertFails(producer::flush, FailureKind.TRANSPORT_LOST, "direct buffer memory");
    assertFails(producer::abortTransaction, FailureKind.PRODUCER_LOST, "direct buffer memory");
  }

  private static void assertFails(ThrowingCallable call, FailureKind kind, String detail) {
    assertThatThrownBy(call)
        .hasMessageContaining(detail)
        .isInstanceOfSatisfying(
            KafkaCallException.class, failure -> assertThat(failure.kind()).isEqualTo(kind));
  }

  private static OutputRecord output(int size) {
    var fetched = new ConsumerRecord<>("in", 0, 0, new byte[0], new byte[0]);
    var source = new KafkaInputRecord(new Partition("in", 0), new AtomicReference<>("id"), fetched);
    return new OutputRecord("out", null, new byte[size], List.of(), source, 0);
  }

  private ProducerClient producer() {
    try (var metrics = new Metrics()) {
      for (var name :
          List.of("batch-split-total", "produce-throttle-time-max", "connection-close-total")) {
        metrics.addMetric(metrics.metricName(name, "producer-metrics"), new Value());
      }
      metrics.metrics().forEach(client::setMockMetrics);
    }
    client.initTransactions();
    var properties =
        new ClientProperties(
            TestWorkerSettings.readingFrom("unused:1", GroupProtocol.CLASSIC, "in").settings(),
            TestWorkerSettings.incarnation("w-0"),
            new SecretFiles(Path.of("")),
            new MemoryBudget(256 << 20));
    var producer =
        new KafkaTransactionalProducer(
                client,
                new NetworkThread("stalled"),
                TIMEOUTS,
                new AuthorizationHints("user", "group", "id"),
                properties.commitRetry(),
                partitions -> {},
                output -> output,
                new WriteProblems(Optional::empty),
                () -> {})
            .withTransactionAdmin(properties);
    producer.beginTransaction();
    return producer;
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException interrupted) {
      throw new InterruptException(interrupted);
    }
  }

  /** Like the real client, it waits in these calls until it is interrupted. */
  private static final class StalledClient extends MockProducer<byte[], byte[]> {

    StalledClient() {
      super(cluster(), false, null, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static Cluster cluster() {
      var partitions =
          List.of(
              new PartitionInfo("out", 0, null, null, null),
              new PartitionInfo("out", 1, null, null, null));
      return new Cluster("cluster", List.of(), partitions, Set.of(), Set.of());
    }

    @Override
    public void flush() {
      await(new CountDownLatch(1));
    }

    @Override
    public void close(Duration timeout) {
      await(new CountDownLatch(1));
    }
  }
}
