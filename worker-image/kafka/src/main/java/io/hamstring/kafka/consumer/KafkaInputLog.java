package io.hamstring.kafka.consumer;

import static io.hamstring.kafka.admin.KafkaOffsetReader.await;

import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.kafka.admin.AdminClients;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.internals.BrokerConnection;
import io.hamstring.stage.InputLog;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link InputLog} of a worker. Calls are rare, so each has its own client. */
public final class KafkaInputLog implements InputLog {

  private static final Logger LOG = LoggerFactory.getLogger(KafkaInputLog.class);

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration POLL = Duration.ofMillis(100);

  private final WorkerSettings settings;
  private final Supplier<Map<String, Object>> consumerProperties;
  private final Supplier<Map<String, Object>> adminProperties;

  /** Allows one read at a time, because the fetched batch is outside the memory budget. */
  private final Lock reading = new ReentrantLock();

  /**
   * @param consumerProperties those of a {@code read_committed} consumer without a group
   */
  public KafkaInputLog(
      WorkerSettings settings,
      Supplier<Map<String, Object>> consumerProperties,
      Supplier<Map<String, Object>> adminProperties) {
    this.settings = settings;
    this.consumerProperties = consumerProperties;
    this.adminProperties = adminProperties;
  }

  @Override
  public Entry read(Partition partition, long offset)
      throws ProcessorUnavailableException, InterruptedException {
    reading.lockInterruptibly();
    try {
      var consumer = open();
      try {
        return read(consumer, partition, offset);
      } finally {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
      }
    } catch (KafkaException failure) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      throw new ProcessorUnavailableException(
          "cannot read offset %d of %s to verify the stored offset: %s"
              .formatted(offset, partition, failure.getMessage()),
          failure);
    } finally {
      reading.unlock();
    }
  }

  private Consumer<byte[], byte[]> open() {
    var properties = consumerProperties.get();
    // A broker returns the first batch even if it exceeds the limit.
    properties.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, 1);
    properties.put(ConsumerConfig.FETCH_MIN_BYTES_CONFIG, 1);
    properties.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 1);
    properties.compute(ConsumerConfig.CLIENT_ID_CONFIG, (_, id) -> id + "-verify");
    return new BoundedConsumer(properties, 1, () -> {});
  }

  private Entry read(Consumer<byte[], byte[]> consumer, Partition partition, long offset) {
    var wanted = new TopicPartition(partition.topic(), partition.number());
    var assignment = List.of(wanted);
    consumer.assign(assignment);
    if (offset < consumer.beginningOffsets(assignment, TIMEOUT).get(wanted)) {
      return NoRecord.REMOVED;
    }
    long end = consumer.endOffsets(assignment, TIMEOUT).get(wanted);
    if (offset >= end) {
      throw new KafkaException("the committed records end at offset " + end);
    }
    consumer.seek(wanted, offset);
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (consumer.position(wanted, TIMEOUT) <= offset) {
      if (System.nanoTime() - deadline >= 0) {
        throw new KafkaException("the leader does not respond");
      }
      for (var record : consumer.poll(POLL)) {
        if (record.offset() == offset) {
          return new Committed(new KafkaInputRecord(partition, new AtomicReference<>(""), record));
        }
      }
    }
    return isUncommitted(consumer, partition, offset) ? NoRecord.NEVER_COMMITTED : NoRecord.REMOVED;
  }

  /** Asks the leader, because the topic's configuration does not show whether it was compacted. */
  private boolean isUncommitted(Consumer<?, ?> consumer, Partition partition, long offset) {
    var leader =
        consumer.partitionsFor(partition.topic(), TIMEOUT).stream()
            .filter(info -> info.partition() == partition.number() && info.leader() != null)
            .map(PartitionInfo::leader)
            .findFirst()
            .orElseThrow(() -> new KafkaException("the partition has no leader"));
    try (var connection = new BrokerConnection(adminProperties.get(), leader, TIMEOUT)) {
      return connection.batchScanner().isUncommitted(partition, offset);
    } catch (LinkageError olderClient) {
      LOG.warn(
          "offset {} of {} has no committed record; assuming compaction, because kafka-clients 4.4"
              + " is required to recognize a transaction marker: {}",
          offset,
          partition,
          olderClient.toString());
      return false;
    }
  }

  @Override
  public List<Backlog> backlogOfNewGroup() throws ProcessorUnavailableException {
    if (settings.kafka().offsetReset() != OffsetReset.EARLIEST) {
      return List.of();
    }
    try {
      var admin = Admin.create(adminProperties.get());
      try {
        return hasOffsets(admin) ? List.of() : backlog(admin);
      } finally {
        AdminClients.close(admin);
      }
    } catch (KafkaException failure) {
      throw new ProcessorUnavailableException(
          "cannot check whether the group %s is new: %s"
              .formatted(settings.stage().group(), failure.getMessage()),
          failure);
    }
  }

  private boolean hasOffsets(Admin admin) {
    var offsets = admin.listConsumerGroupOffsets(settings.stage().group());
    return await(offsets.partitionsToOffsetAndMetadata()).values().stream()
        .anyMatch(Objects::nonNull);
  }

  private List<Backlog> backlog(Admin admin) {
    var backlog = new ArrayList<Backlog>();
    for (var input : settings.stage().inputs()) {
      describe(admin, input).ifPresent(topic -> backlog.addAll(backlog(admin, topic)));
    }
    return backlog;
  }

  private static Optional<TopicDescription> describe(Admin admin, String topic) {
    try {
      return Optional.of(await(admin.describeTopics(List.of(topic)).topicNameValues().get(topic)));
    } catch (KafkaException failure) {
      if (KafkaErrorClassifier.isMissingOrForbiddenTopic(failure)
          && !KafkaErrorClassifier.isNotAuthorized(failure)) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  private static List<Backlog> backlog(Admin admin, TopicDescription topic) {
    var starts = offsets(admin, topic, OffsetSpec.earliest());
    var ends = offsets(admin, topic, OffsetSpec.latest());
    return starts.keySet().stream()
        .filter(partition -> starts.get(partition) < ends.get(partition))
        .map(partition -> new Backlog(topic.topicId().toString(), partition, starts.get(partition)))
        .toList();
  }

  private static Map<Partition, Long> offsets(
      Admin admin, TopicDescription topic, OffsetSpec spec) {
    var request =
        topic.partitions().stream()
            .collect(
                Collectors.toMap(
                    info -> new TopicPartition(topic.name(), info.partition()), _ -> spec));
    return await(admin.listOffsets(request).all()).entrySet().stream()
        .collect(
            Collectors.toMap(
                entry -> new Partition(topic.name(), entry.getKey().partition()),
                entry -> entry.getValue().offset()));
  }
}
