package io.hamstring.kafka.consumer;

import io.hamstring.recovery.client.MemoryBudget;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/**
 * A consumer whose polls return a limited number of bytes, however well the records are compressed.
 * Every consumer of the worker, the library and the CLI is of this class.
 */
public final class BoundedConsumer extends KafkaConsumer<byte[], byte[]> {

  /** A quarter of the input's limit, for records that the memory budget does not include. */
  public static final long DEFAULT_POLL_BYTES =
      new MemoryBudget(Runtime.getRuntime().maxMemory()).poll() / 4;

  private final PollSizeLimit limit;

  public BoundedConsumer(Map<String, Object> settings) {
    this(settings, DEFAULT_POLL_BYTES, () -> {});
  }

  /**
   * @param pollBytes a poll ends with the record that reaches this size
   * @param onMetadataUpdate is called whenever the client has updated its metadata
   */
  public BoundedConsumer(Map<String, Object> settings, long pollBytes, Runnable onMetadataUpdate) {
    this(settings, new PollSizeLimit(pollBytes, onMetadataUpdate));
  }

  private BoundedConsumer(Map<String, Object> settings, PollSizeLimit limit) {
    super(settings, limit, limit);
    this.limit = limit;
  }

  @Override
  public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
    limit.startPoll();
    return super.poll(timeout);
  }

  /** Whether the last poll ended because of its size. */
  boolean hasReachedLimit() {
    return limit.isReached();
  }
}
