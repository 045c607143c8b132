package io.hamstring.kafka;

import static io.hamstring.recovery.client.TransactionAdmin.UNACKNOWLEDGED;

import io.hamstring.stage.Partition;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.RecordMetadata;

/**
 * Collects the partitions that one transaction has written to. Used by the sending thread;
 * acknowledgements can arrive on another thread.
 */
final class TransactionWrites {

  private final Map<Partition, Long> firstOffsets = new ConcurrentHashMap<>();
  private final Set<String> topics = new HashSet<>();
  private final AtomicLong answers = new AtomicLong();
  private long sent;

  /**
   * Identifies the partition of the latest acknowledgement, so that consecutive acknowledgements
   * for one partition update {@link #firstOffsets} only once. Used only by the producer's network
   * thread.
   */
  private RecordMetadata latest;

  void sending(String topic) {
    topics.add(topic);
    sent++;
  }

  /** Records an acknowledgement. The client acknowledges each partition's records in order. */
  void acknowledged(RecordMetadata record) {
    if (latest == null
        || latest.partition() != record.partition()
        || !latest.topic().equals(record.topic())) {
      latest = record;
      firstOffsets.merge(
          partitionOf(record),
          record.offset(),
          (first, later) -> first == UNACKNOWLEDGED ? later : first);
    }
    answers.incrementAndGet();
  }

  void failed(RecordMetadata record, Exception failure) {
    if (record != null && record.partition() >= 0 && KafkaErrorClassifier.mayBeWritten(failure)) {
      mayHaveWritten(partitionOf(record));
    }
    answers.incrementAndGet();
  }

  void mayHaveWritten(Partition partition) {
    firstOffsets.putIfAbsent(partition, UNACKNOWLEDGED);
  }

  /** The topics that may contain records for which no response has arrived. */
  Set<String> unansweredTopics() {
    return answers.get() < sent ? Set.copyOf(topics) : Set.of();
  }

  Map<Partition, Long> firstOffsets() {
    return Map.copyOf(firstOffsets);
  }

  private static Partition partitionOf(RecordMetadata record) {
    return new Partition(record.topic(), record.partition());
  }
}
