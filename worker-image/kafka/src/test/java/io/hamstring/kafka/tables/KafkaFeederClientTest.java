package io.hamstring.kafka.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerRelay;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.Feeder;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import io.hamstring.kafka.factory.KafkaClientFactory;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.recovery.client.FeederClient;
import io.hamstring.recovery.client.FeederClient.Offsets;
import io.hamstring.recovery.client.TableUnavailableException;
import io.hamstring.stage.Partition;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Reads a feeder's offsets from a real broker, whose metadata can be stale. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class KafkaFeederClientTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicReference<byte[]> firstDescription = new AtomicReference<>();
  private final AtomicInteger staleDescriptions = new AtomicInteger();
  private volatile boolean isStale;
  private BrokerRelay relay;
  private FeederClient client;

  @BeforeEach
  void connect(TestKafka kafka, @TempDir Path folder) throws IOException {
    relay = new BrokerRelay(kafka.broker().bootstrapServers(), null, this::exchange, threads);
    client =
        new KafkaClientFactory(
                new WorkerSettingsBuilder().bootstrapServers(relay.bootstrapServers()).build(),
                TestWorkerSettings.incarnation("reader"),
                RestartCounter.openAndIncrement(folder, Instant.EPOCH),
                new SimpleMeterRegistry())
            .feederClient();
  }

  /** A stale broker repeats its first description, with the request's correlation ID. */
  private byte[] exchange(byte[] request, BrokerRelay.Broker broker) throws IOException {
    var response = broker.send(request);
    if (ByteBuffer.wrap(request).getShort() != ApiKeys.DESCRIBE_TOPIC_PARTITIONS.id) {
      return response;
    }
    firstDescription.compareAndSet(null, response);
    if (!isStale) {
      return response;
    }
    staleDescriptions.incrementAndGet();
    return ByteBuffer.wrap(firstDescription.get().clone()).put(response, 0, Integer.BYTES).array();
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    relay.close();
    threads.shutdownNow();
  }

  private static Feeder feederOf(String... inputs) {
    return new Feeder("feed", "group-of-" + inputs[0], List.of(inputs), "table");
  }

  @Test
  void aPartitionWithoutACommittedOffsetCountsFromItsLogStart(TestKafka kafka) {
    var topic = kafka.createTopic(3);
    var feeder = feederOf(topic);
    kafka.write(topic, 0, "a", "b", "c");
    kafka.write(topic, 1, "a", "b", "c");
    kafka.setCommittedOffset(feeder.group(), topic, 0, 2);
    kafka.deleteRecordsBefore(topic, 1, 1);

    assertThat(client.offsets(feeder))
        .isEqualTo(new Offsets(byPartition(topic, 3, 3, 0), byPartition(topic, 2, 1, 0)));
  }

  private static Map<Partition, Long> byPartition(
      String topic, long first, long second, long third) {
    return Map.of(
        new Partition(topic, 0), first,
        new Partition(topic, 1), second,
        new Partition(topic, 2), third);
  }

  @Test
  void anInputThatIsMissingOrUnknownToABrokerDoesNotCountAsEmpty(TestKafka kafka) {
    var existing = kafka.createTopic(1);
    var late = existing + "-late";
    var feeder = feederOf(existing, late);
    assertWaitsForTopic(feeder, late);

    kafka.createTopicNamed(late, 1);
    kafka.write(late, 0, "a");
    isStale = true;
    assertWaitsForTopic(feeder, late);

    isStale = false;
    assertThat(client.offsets(feeder).highWatermarks()).containsEntry(new Partition(late, 0), 1L);
  }

  private void assertWaitsForTopic(Feeder feeder, String topic) {
    assertThatExceptionOfType(TableUnavailableException.class)
        .isThrownBy(() -> client.offsets(feeder))
        .withMessageContainingAll("stage feed", topic + " does not exist")
        .matches(failure -> failure.waitCause() == ProblemCode.TABLE_FEEDER);
  }

  @Test
  void aStaleBrokerDoesNotHideAnAddedPartition(TestKafka kafka) {
    var topic = kafka.createTopic(1);
    var feeder = feederOf(topic);
    client.offsets(feeder);
    kafka.addPartitions(topic, 2);
    await().atMost(TIMEOUT).until(() -> client.offsets(feeder).highWatermarks().size() == 2);

    isStale = true;
    var offsets =
        await()
            .atMost(TIMEOUT)
            .until(() -> client.offsets(feeder), any -> staleDescriptions.get() > 0);

    assertThat(offsets.highWatermarks()).hasSize(2);
  }
}
