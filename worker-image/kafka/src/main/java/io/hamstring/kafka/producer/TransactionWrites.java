package io.hamstring.kafka.producer;

import static io.hamstring.recovery.client.TransactionAdmin.UNACKNOWLEDGED;

import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.stage.Partition;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.RecordMetadata;

/**
 * Collects the partitions that one transaction has written to. Used by the sending thread;
 * acknowledgements can arrive on another thread, and any thread can read the topics and offsets.
 */
final class TransactionWrites {

  private final Map<Partition, Long> firstOffsets = new ConcurrentHashMap<>();
  private final Map<Partition, Long> lastOffsets = new ConcurrentHashMap<>();
  private final Set<String> topics = new CopyOnWriteArraySet<>();
  private final AtomicLong answers = new AtomicLong();
  private long sent;

  /**
   * The latest acknowledgement. The maps are updated only when the partition changes, so this
   * record is not yet in {@link #lastOffsets}.
   */
  private volatile RecordMetadata latest;

  void sending(String topic) {
    topics.add(topic);
    sent++;
  }

  /** Records an acknowledgement. The client acknowledges each partition's records in order. */
  void acknowledged(RecordMetadata record) {
    var previous = latest;
    if (previous == null
        || previous.partition() != record.partition()
        || !previous.topic().equals(record.topic())) {
      if (previous != null) {
        lastOffsets.put(partitionOf(previous), previous.offset());
      }
      firstOffsets.merge(
          partitionOf(record),
          record.offset(),
          (first, later) -> first == UNACKNOWLEDGED ? later : first);
    }
    latest = record;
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
    return answers.get() < sent ? topics() : Set.of();
  }

  Set<String> topics() {
    return Set.copyOf(topics);
  }

  /** The offset of the last acknowledged record in each partition. */
  Map<Partition, Long> lastOffsets() {
    var last = latest;
    var offsets = new HashMap<>(lastOffsets);
    if (last != null) {
      offsets.put(partitionOf(last), last.offset());
    }
    return offsets;
  }

  Map<Partition, Long> firstOffsets() {
    return Map.copyOf(firstOffsets);
  }

  private static Partition partitionOf(RecordMetadata record) {
    return new Partition(record.topic(), record.partition());
  }
}
