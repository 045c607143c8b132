package io.hamstring.kafka;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads the output topic continuously with read_committed and counts the outputs of each input
 * record.
 */
public final class OutputAudit implements AutoCloseable {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final KafkaConsumer<byte[], byte[]> consumer;
  private final Map<String, Integer> outputs = new ConcurrentHashMap<>();
  private final Map<Integer, Long> writtenLast = new ConcurrentHashMap<>();
  private final Map<Integer, Long> latestNumber = new HashMap<>();
  private final Thread thread = new Thread(this::read, "audit");
  private volatile long outOfOrder;
  private volatile long maxLatency;
  private volatile long since = Long.MAX_VALUE;
  private volatile IntPredicate measured = partition -> true;
  private volatile boolean stopped;

  private OutputAudit(String servers, String topic, int partitions) {
    consumer =
        new KafkaConsumer<>(
            Map.<String, Object>of(
                "bootstrap.servers", servers,
                "isolation.level", "read_committed",
                "auto.offset.reset", "earliest",
                "enable.auto.commit", "false"),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer());
    consumer.assign(
        IntStream.range(0, partitions).mapToObj(p -> new TopicPartition(topic, p)).toList());
  }

  public static OutputAudit of(String servers, String topic, int partitions) {
    var outputAudit = new OutputAudit(servers, topic, partitions);
    outputAudit.thread.setDaemon(true);
    outputAudit.thread.start();
    return outputAudit;
  }

  /** Whether each input partition has an output for a record written after {@code time}. */
  public boolean hasOutputsSince(IntStream partitions, long time) {
    return partitions.allMatch(p -> writtenLast.getOrDefault(p, 0L) > time);
  }

  /** How many of the {@code ids} have no output. */
  public long lost(Set<String> ids) {
    return ids.stream().filter(id -> !outputs.containsKey(id)).count();
  }

  /** The number of input records with more than one output. */
  public long duplicated() {
    return outputs.values().stream().filter(count -> count > 1).count();
  }

  /**
   * The number of outputs that came before the output of an earlier record of the same partition.
   */
  public long outOfOrder() {
    return outOfOrder;
  }

  /**
   * Measures the latency only for records written from now on to the partitions {@code measured}.
   */
  public void resetLatency(IntPredicate measuredPartitions) {
    measured = measuredPartitions;
    maxLatency = 0;
    since = System.currentTimeMillis();
  }

  /**
   * The highest latency since {@link #resetLatency}, in milliseconds, from writing a record to
   * reading its output.
   */
  public long maxLatency() {
    return maxLatency;
  }

  /** Reads to the current end of the topic and stops. */
  @Override
  public void close() {
    stopped = true;
    try {
      thread.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void read() {
    try (consumer) {
      while (!stopped) {
        poll();
      }
      var ends = consumer.endOffsets(consumer.assignment());
      var until = System.nanoTime() + PATIENCE.toNanos();
      while (System.nanoTime() < until
          && ends.entrySet().stream().anyMatch(e -> consumer.position(e.getKey()) < e.getValue())) {
        poll();
      }
    }
  }

  private void poll() {
    consumer.poll(Duration.ofMillis(100)).forEach(this::count);
  }

  private void count(ConsumerRecord<byte[], byte[]> record) {
    if (record.key() == null) {
      return; // not written by the feed
    }
    int partition = Integer.parseInt(text(record.key()));
    var value = text(record.value());
    long number = Long.parseLong(value.substring(0, value.indexOf(' ')));
    outputs.merge(id(partition, number), 1, Integer::sum);
    var before = latestNumber.put(partition, number);
    if (before != null && before >= number) {
      outOfOrder++;
    }
    // An output keeps the timestamp of its input record.
    if (record.timestamp() >= since && measured.test(partition)) {
      maxLatency = Math.max(maxLatency, System.currentTimeMillis() - record.timestamp());
    }
    writtenLast.merge(partition, record.timestamp(), Math::max);
  }

  /** The ID of a record of {@link RecordFeed}. */
  static String id(int partition, long number) {
    return partition + "-" + number;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
