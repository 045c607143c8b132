package io.hamstring.bench.throughput;

import static org.awaitility.Awaitility.await;

import io.hamstring.bench.support.BenchBroker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** Checks how far consumer groups have progressed. Transaction markers are ignored. */
record GroupProgress(BenchBroker kafka) {

  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(10);

  /** Waits until the topic's group has committed all current records. */
  void awaitCommitted(String topic) {
    var wanted = nextAfterLast(topic);
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(25))
        .atMost(PATIENCE)
        .until(() -> hasReached(kafka.committedOffsets(ChainStage.group(topic)), wanted));
  }

  /** All records that a read_committed consumer sees. */
  List<ConsumerRecord<byte[], byte[]>> records(String topic) {
    var records = new ArrayList<ConsumerRecord<byte[], byte[]>>();
    kafka.read(topic, records::add);
    return records;
  }

  private Map<TopicPartition, Long> nextAfterLast(String topic) {
    try (var consumer = kafka.reader(topic, POLL)) {
      var ends = kafka.highWatermarks(topic);
      var last = new HashMap<TopicPartition, Long>();
      // Reading counts as measured time, so it goes back only as far as the markers require.
      for (long tail = 2; !ends.isEmpty(); tail *= 2) {
        long length = tail;
        ends.forEach((partition, end) -> consumer.seek(partition, Math.max(0, end - length)));
        for (var record : read(consumer, ends)) {
          last.put(new TopicPartition(topic, record.partition()), record.offset() + 1);
        }
        ends.entrySet().removeIf(end -> last.containsKey(end.getKey()) || end.getValue() <= length);
      }
      return last;
    }
  }

  private static List<ConsumerRecord<byte[], byte[]>> read(
      KafkaConsumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends) {
    var records = new ArrayList<ConsumerRecord<byte[], byte[]>>();
    while (ends.entrySet().stream().anyMatch(e -> consumer.position(e.getKey()) < e.getValue())) {
      consumer.poll(POLL).forEach(records::add);
    }
    return records;
  }

  private static boolean hasReached(
      Map<TopicPartition, Long> committed, Map<TopicPartition, Long> wanted) {
    return wanted.entrySet().stream()
        .allMatch(e -> committed.getOrDefault(e.getKey(), 0L) >= e.getValue());
  }
}
