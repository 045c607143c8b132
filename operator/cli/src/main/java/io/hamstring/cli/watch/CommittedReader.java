package io.hamstring.cli.watch;

import io.hamstring.kafka.consumer.BoundedConsumer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** Reads the committed records of topics from their beginning. Not thread-safe. */
public final class CommittedReader implements AutoCloseable {

  private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

  private final KafkaConsumer<byte[], byte[]> consumer;
  private final Collection<String> topics;
  private final Map<TopicPartition, Long> firstOffsets;

  /** Opens all partitions of {@code topics}. Ignores topics that do not exist. */
  public CommittedReader(String bootstrapServers, Collection<String> topics) {
    this(KafkaConnection.plaintext(bootstrapServers), topics, Map.of());
  }

  /** The same, but partitions that are in {@code firstOffsets} are read from there. */
  public CommittedReader(
      KafkaConnection kafka, Collection<String> topics, Map<TopicPartition, Long> firstOffsets) {
    this.topics = topics;
    this.firstOffsets = firstOffsets;
    consumer =
        new BoundedConsumer(
            kafka.clientSettings(
                Map.of(
                    "isolation.level",
                    "read_committed",
                    "enable.auto.commit",
                    "false",
                    "auto.offset.reset",
                    "earliest",
                    "allow.auto.create.topics",
                    "false",
                    // Each other request, and closing, waits for the answer to a fetch.
                    "fetch.max.wait.ms",
                    "20",
                    "enable.metrics.push",
                    "false",
                    "client.id",
                    "hamstring-reader")));
    openNewPartitions();
  }

  /** Also reads the partitions that were created meanwhile. Returns the topics that exist. */
  List<String> openNewPartitions() {
    var existing = consumer.listTopics(IDLE_TIMEOUT);
    var opened = Set.copyOf(consumer.assignment());
    var partitions =
        topics.stream()
            .flatMap(topic -> existing.getOrDefault(topic, List.of()).stream())
            .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
            .toList();
    consumer.assign(partitions);
    partitions.stream()
        .filter(partition -> !opened.contains(partition) && firstOffsets.containsKey(partition))
        .forEach(partition -> consumer.seek(partition, firstOffsets.get(partition)));
    return topics.stream().filter(existing::containsKey).toList();
  }

  /** Returns the next records; waits up to {@code timeout} for the first one. */
  public Iterable<ConsumerRecord<byte[], byte[]>> poll(Duration timeout) {
    return consumer.assignment().isEmpty() ? List.of() : consumer.poll(timeout);
  }

  /**
   * Passes all other records that are committed now to {@code reader}, and returns their number.
   */
  public long readToEnd(Consumer<ConsumerRecord<byte[], byte[]>> reader) throws IOException {
    // For a read_committed consumer the end is the last stable offset.
    var ends = new HashMap<>(consumer.endOffsets(consumer.assignment(), IDLE_TIMEOUT));
    long idleSince = System.nanoTime();
    long count = 0;
    ends.entrySet().removeIf(this::isReached);
    while (!ends.isEmpty()) {
      var records = consumer.poll(POLL_TIMEOUT);
      records.forEach(reader);
      count += records.count();
      if (ends.entrySet().removeIf(this::isReached) || !records.isEmpty()) {
        idleSince = System.nanoTime();
      } else if (System.nanoTime() - idleSince > IDLE_TIMEOUT.toNanos()) {
        throw new IOException(
            "no records from %s for %s; is the broker running?"
                .formatted(ends.keySet(), IDLE_TIMEOUT));
      }
    }
    return count;
  }

  private boolean isReached(Map.Entry<TopicPartition, Long> end) {
    return consumer.position(end.getKey(), IDLE_TIMEOUT) >= end.getValue();
  }

  /** The text of a header, or null. */
  public static String header(ConsumerRecord<byte[], byte[]> record, String name) {
    var header = record.headers().lastHeader(name);
    return header == null ? null : new String(header.value(), StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    consumer.close();
  }
}
