package io.hamstring.kafka.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.kafka.common.AuthorizationHints;
import io.hamstring.kafka.producer.KafkaTransactionalProducer;
import io.hamstring.kafka.producer.NetworkThread;
import io.hamstring.kafka.producer.WriteProblems;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.ProducerClient;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.stats.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the producer with a client whose coordinators fail for a number of calls. */
class CommitRetryTest {

  private final FailingClient client = new FailingClient();

  @ParameterizedTest
  @CsvSource({
    "MONITORING, 30, 30",
    "MONITORING, 100, 100",
    "MONITORING, 4, 4",
    "MONITORING, 0, 1",
    "CUSTOM, 100, 15"
  })
  void afterTheRetriesTheOutcomeIsUnknown(StageType type, int commitRetry, long expectedSeconds) {
    var retry = retry(type, commitRetry);
    client.failures.addAll(Collections.nCopies(100, new TimeoutException("no coordinator")));

    assertFailsWith(producer(retry), FailureKind.COMMIT_IN_DOUBT);

    assertThat(Math.round(retry.callTimeout().toMillis() * client.commits / 1_000.0))
        .isEqualTo(expectedSeconds);
  }

  @Test
  void aCommitSucceedsWhenTheCoordinatorReturnsInTime() {
    client.failures.addAll(Collections.nCopies(3, new TimeoutException("no coordinator")));

    producer(retry(StageType.MONITORING, 60)).commitTransaction();

    assertThat(client.transactionCommitted()).isTrue();
  }

  @Test
  void aMembershipErrorIsNotRetried() {
    client.failures.add(new KafkaException("error state", new CommitFailedException()));

    assertFailsWith(producer(retry(StageType.MONITORING, 60)), FailureKind.COMMIT_REFUSED);

    assertThat(client.commits).isEqualTo(1);
  }

  private static void assertFailsWith(ProducerClient producer, FailureKind kind) {
    assertThatThrownBy(producer::commitTransaction)
        .isInstanceOfSatisfying(
            KafkaCallException.class, failure -> assertThat(failure.kind()).isEqualTo(kind));
  }

  private static CommitRetry retry(StageType type, int seconds) {
    var defaults = Timeouts.DEFAULT;
    return CommitRetry.of(
        type,
        new Timeouts(
            defaults.maxPollInterval(),
            defaults.session(),
            defaults.transaction(),
            defaults.transactionApi(),
            defaults.message(),
            Duration.ofSeconds(seconds),
            defaults.shutdown()));
  }

  private ProducerClient producer(CommitRetry retry) {
    try (var metrics = new Metrics()) {
      for (var name :
          List.of("batch-split-total", "produce-throttle-time-max", "connection-close-total")) {
        metrics.addMetric(metrics.metricName(name, "producer-metrics"), new Value());
      }
      metrics.metrics().forEach(client::setMockMetrics);
    }
    client.initTransactions();
    var producer =
        new KafkaTransactionalProducer(
            client,
            new NetworkThread("none"),
            Timeouts.DEFAULT,
            new AuthorizationHints("user", "group", "id"),
            retry,
            partitions -> {},
            output -> output,
            new WriteProblems(Optional::empty),
            () -> {});
    producer.beginTransaction();
    return producer;
  }

  private static final class FailingClient extends MockProducer<byte[], byte[]> {

    private final ArrayDeque<RuntimeException> failures = new ArrayDeque<>();
    private int commits;

    @Override
    public void commitTransaction() {
      commits++;
      if (!failures.isEmpty()) {
        throw failures.poll();
      }
      super.commitTransaction();
    }
  }
}
