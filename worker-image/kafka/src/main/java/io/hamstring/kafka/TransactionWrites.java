package io.hamstring.kafka;

import static io.hamstring.recovery.client.TransactionAdmin.UNACKNOWLEDGED;

import io.hamstring.stage.Partition;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.RecordMetadata;

/** Collects the partitions that one transaction has written to. Thread-safe. */
final class TransactionWrites {

  private final Map<Partition, Long> firstOffsets = new ConcurrentHashMap<>();

  /** Saves the look-up for all but the first record of a batch. For the client's own thread. */
  private RecordMetadata latest;

  /** The client acknowledges the records of a partition in their order. */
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
  }

  void failed(RecordMetadata record, Exception failure) {
    if (record != null && record.partition() >= 0 && KafkaErrorClassifier.mayBeWritten(failure)) {
      firstOffsets.putIfAbsent(partitionOf(record), UNACKNOWLEDGED);
    }
  }

  Map<Partition, Long> firstOffsets() {
    return Map.copyOf(firstOffsets);
  }

  private static Partition partitionOf(RecordMetadata record) {
    return new Partition(record.topic(), record.partition());
  }
}
