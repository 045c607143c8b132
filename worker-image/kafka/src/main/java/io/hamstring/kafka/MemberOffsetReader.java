package io.hamstring.kafka;

import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;

/**
 * Reads committed offsets through the consumer, and so from the coordinator of its membership. It
 * also tracks their leader epochs, because the consumer stores them and then ignores all metadata
 * with a lower epoch.
 */
final class MemberOffsetReader {

  private final Consumer<byte[], byte[]> consumer;
  private final Map<Partition, Integer> highestEpochs = new ConcurrentHashMap<>();

  MemberOffsetReader(Consumer<byte[], byte[]> consumer) {
    this.consumer = consumer;
  }

  /**
   * A request outlasts the timeout, and the next call for the same partitions continues it.
   *
   * @return empty without a response in time, which includes that one of the offsets is unstable
   */
  Optional<Map<Partition, CommittedOffset>> read(Set<Partition> partitions, Duration timeout) {
    // With the protocol consumer, the client checks the timeout only after its next network event.
    var returned = new CompletableFuture<Void>();
    returned
        .orTimeout(2 * timeout.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(
            overdue -> {
              consumer.wakeup();
              return null;
            });
    try {
      var offsets = new HashMap<Partition, CommittedOffset>();
      consumer
          .committed(KafkaTypeConverter.toKafka(partitions), timeout)
          .forEach(
              (partition, offset) -> {
                if (offset != null) {
                  offsets.put(
                      KafkaTypeConverter.fromKafka(partition),
                      KafkaTypeConverter.fromKafka(offset));
                }
              });
      noteEpochs(partitions, offsets);
      return Optional.of(offsets);
    } catch (RuntimeException failure) {
      if (KafkaErrorClassifier.isTimeout(failure)
          || KafkaErrorClassifier.isWakeUp(failure)
          || KafkaErrorClassifier.isUnstableOffset(failure)) {
        return Optional.empty();
      }
      throw failure;
    } finally {
      returned.complete(null);
    }
  }

  /** Notes that the consumer may have read the offsets of these partitions. Thread-safe. */
  void noteEpochs(Set<Partition> partitions, Map<Partition, CommittedOffset> offsets) {
    offsets.forEach(
        (partition, offset) -> {
          if (partitions.contains(partition)) {
            highestEpochs.merge(partition, offset.position().leaderEpoch(), Math::max);
          }
        });
  }

  int highestEpoch(Partition partition) {
    return highestEpochs.getOrDefault(partition, -1);
  }
}
