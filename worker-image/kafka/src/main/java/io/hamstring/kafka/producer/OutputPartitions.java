package io.hamstring.kafka.producer;

import io.hamstring.recovery.client.OutputRecordRejectedException;
import io.hamstring.stage.OutputRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.KafkaException;

/**
 * Rejects an output whose partition does not exist. The producer itself would wait for the
 * partition until its timeout, and so block all other records. Used by one thread at a time.
 */
final class OutputPartitions {

  /**
   * How long to wait before checking again for a missing partition, because brokers learn of new
   * partitions at slightly different times.
   */
  static final Duration PROPAGATION_TIME = Duration.ofSeconds(1);

  private final ToIntFunction<String> cachedCount;
  private final ToIntFunction<String> currentCount;
  private final Duration propagationTime;
  private final Map<String, Integer> counts = new HashMap<>();

  /**
   * For each topic, the partition count that was found after waiting for the propagation time.
   * While the count stays the same, a missing partition is rejected without another wait.
   */
  private final Map<String, Integer> settledCounts = new HashMap<>();

  /**
   * Creates the check. Both functions return the partition count of a topic, or throw a {@code
   * KafkaException}.
   *
   * @param cachedCount uses the producer's metadata, which can be minutes old
   * @param currentCount sends a request on each call
   */
  OutputPartitions(
      ToIntFunction<String> cachedCount,
      ToIntFunction<String> currentCount,
      Duration propagationTime) {
    this.cachedCount = cachedCount;
    this.currentCount = currentCount;
    this.propagationTime = propagationTime;
  }

  /**
   * Checks the partition that a stage has chosen. A failed lookup is not the record's fault, so its
   * exception propagates.
   *
   * @throws OutputRecordRejectedException if freshly requested metadata does not contain the
   *     partition
   */
  void require(OutputRecord output) {
    int partition = output.partition();
    var topic = output.topic();
    if (partition == OutputRecord.ANY_PARTITION || partition < counts.getOrDefault(topic, 0)) {
      return;
    }
    int count = cachedCount.applyAsInt(topic);
    if (partition >= count) {
      count = currentCount.applyAsInt(topic);
    }
    if (partition >= count && count != settledCounts.getOrDefault(topic, -1)) {
      awaitPropagation();
      count = Math.max(count, currentCount.applyAsInt(topic));
      if (partition >= count) {
        settledCounts.put(topic, count);
      }
    }
    counts.put(topic, count);
    if (partition >= count) {
      throw new OutputRecordRejectedException(
          topic,
          output.source(),
          ("missing partition: the record was sent to partition %d of topic '%s', which has %d"
                  + " partition%s; choose a partition below %3$d, or add partitions")
              .formatted(partition, topic, count, count == 1 ? "" : "s"),
          null);
    }
  }

  private void awaitPropagation() {
    try {
      Thread.sleep(propagationTime.toMillis());
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
      throw new KafkaException("interrupted", closing);
    }
  }
}
