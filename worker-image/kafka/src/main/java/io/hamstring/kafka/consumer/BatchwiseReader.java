package io.hamstring.kafka.consumer;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads one record batch per poll, so that its caller can stop in front of a certain batch. The
 * group's consumer cannot, because it parses as many batches as a fetch has returned. The consumer
 * of this class is opened on first use. Not thread-safe.
 */
public final class BatchwiseReader implements AutoCloseable {

  private final Supplier<Map<String, Object>> properties;
  private final long maxPollBytes;
  private Consumer<byte[], byte[]> consumer;

  /**
   * @param properties those of a {@code read_committed} consumer without a group
   */
  public BatchwiseReader(Supplier<Map<String, Object>> properties, long maxPollBytes) {
    this.properties = properties;
    this.maxPollBytes = maxPollBytes;
  }

  /** Returns records of the batch that contains {@code offset}, or nothing after the timeout. */
  ConsumerRecords<byte[], byte[]> poll(TopicPartition partition, long offset, Duration timeout) {
    if (consumer == null) {
      consumer = open();
    }
    if (!consumer.assignment().contains(partition)) {
      consumer.assign(Set.of(partition));
    }
    consumer.seek(partition, offset);
    return consumer.poll(timeout);
  }

  private Consumer<byte[], byte[]> open() {
    var settings = properties.get();
    // A broker returns the first batch even if it exceeds the limit.
    settings.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, 1);
    settings.put(ConsumerConfig.FETCH_MIN_BYTES_CONFIG, 1);
    settings.compute(ConsumerConfig.CLIENT_ID_CONFIG, (_, id) -> id + "-batchwise");
    return new BoundedConsumer(settings, maxPollBytes, () -> {});
  }

  @Override
  public void close() {
    if (consumer != null) {
      consumer.close(CloseOptions.timeout(Duration.ZERO));
      consumer = null;
    }
  }
}
