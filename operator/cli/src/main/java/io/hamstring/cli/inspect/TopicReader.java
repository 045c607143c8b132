package io.hamstring.cli.inspect;

import io.hamstring.cli.watch.KafkaConnection;
import io.hamstring.kafka.consumer.BoundedConsumer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Reads committed records up to fixed end offsets, without joining a consumer group. Because a user
 * is waiting, no method blocks indefinitely: each throws a {@link KafkaException} if Kafka does not
 * respond. A stalled {@link #read} throws an {@link IOException}.
 *
 * <p>Until Kafka has responded for the first time, admin calls already fail after {@link
 * #FIRST_RESPONSE}. This shorter limit does not apply if the user has configured a timeout.
 */
final class TopicReader implements AutoCloseable {

  private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);
  private static final Duration TRANSACTION_WAIT = Duration.ofSeconds(2);
  private static final String TIMEOUT_SETTING = "default.api.timeout.ms";

  /**
   * The default for {@code default.api.timeout.ms}. It is long because one client call can require
   * several consecutive responses from a slow broker.
   */
  private static final String CALL_MILLIS = "30000";

  /**
   * The default for {@code request.timeout.ms}, which includes connection setup. It is shorter than
   * {@link #CALL_MILLIS}, so that a call has time to try another broker.
   */
  private static final String REQUEST_MILLIS = "10000";

  /**
   * If no broker responds within this time, the address or the security settings are assumed to be
   * wrong.
   */
  private static final Duration FIRST_RESPONSE = Duration.ofSeconds(6);

  private static final Map<String, String> SETTINGS =
      Map.of(
          "isolation.level", "read_committed",
          "enable.auto.commit", "false",
          "auto.offset.reset", "none",
          "allow.auto.create.topics", "false",
          // Keep the fetch wait short, because the next partition cannot be fetched until the
          // previous fetch returns.
          "fetch.max.wait.ms", "20",
          "enable.metrics.push", "false");

  private final Admin admin;
  private final KafkaConsumer<byte[], byte[]> consumer;
  private final boolean hasOwnTimeout;
  private final ReadProgress progress;
  private final Consumer<String> notes;

  /** An offset range from {@code start} (inclusive) to {@code end} (exclusive). */
  record Range(TopicPartition partition, long start, long end) {}

  /** Receives the records of a range. */
  @FunctionalInterface
  interface RecordHandler {
    void handle(ConsumerRecord<byte[], byte[]> record) throws IOException;
  }

  TopicReader(KafkaConnection kafka, Consumer<String> notes) {
    this.notes = notes;
    progress = new ReadProgress(notes, System::nanoTime);
    var settings = kafka.clientSettings(SETTINGS);
    // The user's timeout takes precedence, because slow authentication may require more time.
    hasOwnTimeout = settings.putIfAbsent(TIMEOUT_SETTING, CALL_MILLIS) != null;
    settings.put(
        "request.timeout.ms", hasOwnTimeout ? settings.get(TIMEOUT_SETTING) : REQUEST_MILLIS);
    consumer = new BoundedConsumer(settings);
    try {
      admin = Admin.create(settings);
    } catch (KafkaException invalid) {
      consumer.close();
      throw invalid;
    }
  }

  /** Empty if the topic does not exist. */
  Optional<TopicDescription> describe(String topic) {
    try {
      return Optional.of(await(admin.describeTopics(List.of(topic)).allTopicNames()).get(topic));
    } catch (UnknownTopicOrPartitionException missing) {
      return Optional.empty();
    } catch (TopicAuthorizationException withoutName) {
      throw new TopicAuthorizationException(Set.of(topic));
    }
  }

  /** A group's committed offsets; empty if the user is not authorized to describe the group. */
  Map<TopicPartition, OffsetAndMetadata> offsetsOf(String group) {
    try {
      return await(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
    } catch (GroupAuthorizationException denied) {
      return Map.of();
    }
  }

  /**
   * The non-empty offset ranges that can be read now. Each ends at the last stable offset.
   *
   * @param since the earliest timestamp to read, or null
   */
  List<Range> ranges(
      TopicDescription topic, ToLongFunction<TopicPartition> firstOffset, Instant since) {
    var partitions =
        IntStream.range(0, topic.partitions().size())
            .mapToObj(number -> new TopicPartition(topic.name(), number))
            .toList();
    var ends = stableEnds(topic.name(), partitions);
    var starts = new HashMap<>(consumer.beginningOffsets(partitions));
    if (since != null) {
      consumer
          .offsetsForTimes(
              partitions.stream()
                  .collect(Collectors.toMap(partition -> partition, _ -> since.toEpochMilli())))
          .forEach(
              (partition, found) ->
                  starts.put(partition, found == null ? ends.get(partition) : found.offset()));
    }
    var ranges =
        partitions.stream()
            .map(
                partition ->
                    new Range(
                        partition,
                        Math.max(starts.get(partition), firstOffset.applyAsLong(partition)),
                        ends.get(partition)))
            .filter(range -> range.start() < range.end())
            .toList();
    ranges.forEach(range -> progress.expect(range.end() - range.start()));
    return ranges;
  }

  /**
   * Returns the last stable offset of each partition. If an open transaction hides records, waits
   * up to {@link #TRANSACTION_WAIT} for it to end, and only then warns the user. A running stage
   * nearly always has an open transaction, so an immediate warning would be noise.
   */
  private Map<TopicPartition, Long> stableEnds(String topic, List<TopicPartition> partitions) {
    var latest =
        partitions.stream()
            .collect(Collectors.toMap(partition -> partition, _ -> OffsetSpec.latest()));
    var written = await(admin.listOffsets(latest).all());
    long deadline = System.nanoTime() + TRANSACTION_WAIT.toNanos();
    while (true) {
      var ends = consumer.endOffsets(partitions);
      ToLongFunction<TopicPartition> hidden =
          partition -> written.get(partition).offset() - ends.get(partition);
      var behind =
          partitions.stream().filter(partition -> hidden.applyAsLong(partition) > 0).toList();
      if (behind.isEmpty()) {
        return ends;
      }
      if (System.nanoTime() - deadline >= 0) {
        noteOpenTransaction(topic, behind, behind.stream().mapToLong(hidden).sum());
        return ends;
      }
      LockSupport.parkNanos(POLL_TIMEOUT.toNanos());
    }
  }

  private void noteOpenTransaction(String topic, List<TopicPartition> partitions, long records) {
    notes.accept(
        ("an open transaction hides up to %d records in partition%s %s of %s, so the output"
                + " may be incomplete; run the command again after the transaction completes. If"
                + " it stays open, identify the producer with 'kafka-transactions.sh"
                + " describe-producers'")
            .formatted(
                records,
                partitions.size() == 1 ? "" : "s",
                partitions.stream()
                    .map(partition -> Integer.toString(partition.partition()))
                    .collect(Collectors.joining(", ")),
                topic));
  }

  void read(Range range, RecordHandler handler) throws IOException {
    consumer.assign(List.of(range.partition()));
    consumer.seek(range.partition(), range.start());
    progress.resume();
    long position = range.start();
    while (position < range.end()) {
      for (var record : consumer.poll(POLL_TIMEOUT)) {
        if (record.offset() < range.end()) {
          handler.handle(record);
        }
      }
      long next = Math.min(range.end(), consumer.position(range.partition()));
      progress.advance(next - position);
      position = next;
    }
  }

  private <T> T await(KafkaFuture<T> answer) {
    try {
      if (!hasOwnTimeout && !completesInFirstResponseTime(answer) && !isKafkaResponding()) {
        throw new TimeoutException("no broker has responded");
      }
      return answer.get();
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof KafkaException known
          ? known
          : new KafkaException(failed.getCause());
    } catch (InterruptedException interrupted) {
      throw new InterruptException(interrupted);
    }
  }

  private static boolean completesInFirstResponseTime(KafkaFuture<?> answer)
      throws ExecutionException, InterruptedException {
    try {
      answer.get(FIRST_RESPONSE.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (java.util.concurrent.TimeoutException pending) {
      return false;
    }
  }

  /**
   * Whether a broker has responded and no connection was closed. One response alone proves nothing:
   * a listener that requires authentication also responds once, and then closes the connection.
   */
  private boolean isKafkaResponding() {
    return hasCounted("response-total") && !hasCounted("connection-close-total");
  }

  private boolean hasCounted(String metricName) {
    return admin.metrics().values().stream()
        .filter(metric -> metric.metricName().name().equals(metricName))
        .anyMatch(metric -> metric.metricValue() instanceof Double count && count > 0);
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
    consumer.close(CloseOptions.timeout(Duration.ZERO));
  }
}
