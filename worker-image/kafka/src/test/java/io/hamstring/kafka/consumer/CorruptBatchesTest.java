package io.hamstring.kafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests a batch that was damaged on its way from the broker, not on the disk. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class CorruptBatchesTest {

  private final TestKafka kafka;

  CorruptBatchesTest(TestKafka kafka) {
    this.kafka = kafka;
  }

  @Test
  void theLastRecordOfALogIsFetchedAgain() {
    var in = kafka.createTopic(1);
    kafka.write(in, 0, "a");
    kafka.corruptBatch(in, 0, 0);
    try (var consumer =
        new KafkaConsumer<>(
            Map.of("bootstrap.servers", kafka.broker().bootstrapServers()),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      var partition = new TopicPartition(in, 0);
      consumer.assign(List.of(partition));
      consumer.seekToBeginning(List.of(partition));
      var corruptBatches = new CorruptBatches(consumer);
      while (!pollFails(consumer, corruptBatches)) {
        // The first fetch has not returned yet.
      }

      kafka.corruptBatch(in, 0, 0); // flips the same bit back
      var result = PollResult.EMPTY;
      while (result.records().isEmpty()) {
        result = poll(consumer, corruptBatches, partition);
      }

      assertThat(result.records().get(new Partition(in, 0)))
          .extracting(record -> TestKafka.text(record.value()))
          .containsExactly("a");
    }
  }

  private static boolean pollFails(
      KafkaConsumer<byte[], byte[]> consumer, CorruptBatches corruptBatches) {
    try {
      consumer.poll(Duration.ofMillis(20));
      return false;
    } catch (KafkaException failure) {
      return corruptBatches.handle(failure);
    }
  }

  private static PollResult poll(
      KafkaConsumer<byte[], byte[]> consumer,
      CorruptBatches corruptBatches,
      TopicPartition topicPartition) {
    try {
      var fetched = consumer.poll(Duration.ofMillis(20));
      var partition = KafkaTypeConverter.fromKafka(topicPartition);
      var records =
          fetched.records(topicPartition).stream()
              .map(
                  record ->
                      (InputRecord)
                          new KafkaInputRecord(partition, new AtomicReference<>(""), record))
              .toList();
      return corruptBatches.update(
          records.isEmpty()
              ? PollResult.EMPTY
              : new PollResult(
                  Map.of(partition, records),
                  Map.of(partition, Position.at(records.get(records.size() - 1).offset() + 1)),
                  Map.of()));
    } catch (KafkaException failure) {
      assertThat(corruptBatches.handle(failure)).isTrue();
      return PollResult.EMPTY;
    }
  }
}
