package io.hamstring.kafka;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.partition.ChangelogUpdate;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads changelogs with a consumer that belongs to no group. Its clients stay open, so that a
 * takeover does not wait for new connections.
 */
final class KafkaChangelogReader implements ChangelogReader {

  private static final Logger LOG = LoggerFactory.getLogger(KafkaChangelogReader.class);
  private static final Duration POLL = Duration.ofMillis(10);

  /** One call reads for this long. */
  private static final Duration TURN = Duration.ofSeconds(5);

  private final Supplier<ChangelogAdmin> newAdmin;
  private final Supplier<Map<String, Object>> consumerProperties;
  private final boolean createsTopics;

  /** Null while they are in use, so that {@link #close} never closes them under a call. */
  private final AtomicReference<Clients> idleClients = new AtomicReference<>();

  private volatile boolean closed;

  private record Clients(ChangelogAdmin admin, KafkaConsumer<byte[], byte[]> consumer) {

    @SuppressWarnings("deprecation") // CloseOptions is missing in older clients.
    void close() {
      admin.close();
      try {
        consumer.close(Duration.ZERO);
      } catch (KafkaException interrupted) {
        LOG.debug("closing the consumer of changelogs", interrupted);
      }
    }
  }

  KafkaChangelogReader(
      Supplier<ChangelogAdmin> newAdmin,
      Supplier<Map<String, Object>> consumerProperties,
      boolean createsTopics) {
    this.newAdmin = newAdmin;
    this.consumerProperties = consumerProperties;
    this.createsTopics = createsTopics;
  }

  @Override
  public Topic check(Partition changelog) {
    return withClients(
        clients -> {
          try {
            return clients.admin.check(changelog, createsTopics);
          } catch (KafkaCallException refused) {
            if (!createsTopics || refused.kind() != FailureKind.TOPIC_MISSING) {
              throw refused;
            }
            clients.admin.provide(changelog.topic());
            return clients.admin.check(changelog, createsTopics);
          }
        });
  }

  @Override
  public Progress read(Partition changelog, long from, Predicate<Entry> receiver) {
    return withClients(
        clients -> {
          var partition = KafkaTypeConverter.toKafka(changelog);
          long end = clients.admin.highWatermark(partition);
          if (from >= end) {
            return new Progress(from, end, false);
          }
          moveTo(clients.consumer, partition, from);
          long position = readUntil(clients.consumer, partition, end, receiver);
          if (position >= end) {
            clients.consumer.unsubscribe();
          }
          return new Progress(position, end, isThrottled(clients.consumer));
        });
  }

  /** A consumer that is there already keeps the fetch that is under way. */
  private static void moveTo(
      KafkaConsumer<byte[], byte[]> consumer, TopicPartition partition, long offset) {
    boolean isAssigned = consumer.assignment().contains(partition);
    consumer.assign(List.of(partition));
    if (offset == 0) {
      consumer.seekToBeginning(List.of(partition));
    } else if (!isAssigned || consumer.position(partition, TURN) != offset) {
      consumer.seek(partition, offset);
    }
  }

  /** Returns the position at which it has stopped. */
  private long readUntil(
      KafkaConsumer<byte[], byte[]> consumer,
      TopicPartition partition,
      long end,
      Predicate<Entry> receiver) {
    long endOfTurn = System.nanoTime() + TURN.toNanos();
    long position = consumer.position(partition, TURN);
    while (position < end && !closed && System.nanoTime() - endOfTurn < 0) {
      try {
        for (var record : consumer.poll(POLL)) {
          if (record.key() != null && !receiver.test(entryOf(record))) {
            return record.offset();
          }
        }
      } catch (OffsetOutOfRangeException deleted) {
        // The checksum shows whether something is missing.
        consumer.seekToBeginning(List.of(partition));
      }
      position = consumer.position(partition, TURN);
    }
    return position;
  }

  private static boolean isThrottled(KafkaConsumer<byte[], byte[]> consumer) {
    return consumer.metrics().values().stream()
        .filter(metric -> metric.metricName().name().equals("fetch-throttle-time-max"))
        .anyMatch(metric -> metric.metricValue() instanceof Double millis && millis > 0);
  }

  private static Entry entryOf(ConsumerRecord<byte[], byte[]> record) {
    return ChangelogUpdate.entry(
        record.offset(),
        record.key(),
        record.value(),
        name -> {
          var header = record.headers().lastHeader(name);
          return header == null ? null : header.value();
        });
  }

  private <T> T withClients(Function<Clients, T> action) {
    var clients = Optional.ofNullable(idleClients.getAndSet(null)).orElseGet(this::open);
    boolean isBroken = false;
    try {
      return action.apply(clients);
    } catch (KafkaCallException refused) {
      throw refused;
    } catch (RuntimeException | LinkageError failure) {
      // New clients read the credentials again.
      isBroken = true;
      throw unanswered(failure);
    } finally {
      idleClients.set(clients);
      if (isBroken || closed) {
        closeIdleClients();
      }
    }
  }

  private Clients open() {
    ChangelogAdmin admin = null;
    try {
      admin = newAdmin.get();
      var bytes = new ByteArrayDeserializer();
      return new Clients(admin, new KafkaConsumer<>(consumerProperties.get(), bytes, bytes));
    } catch (RuntimeException failure) {
      Optional.ofNullable(admin).ifPresent(ChangelogAdmin::close);
      throw unanswered(failure);
    }
  }

  /** Such a failure, even a wrong password, does not prove that the changelog cannot be used. */
  private static KafkaCallException unanswered(Throwable failure) {
    return new KafkaCallException(FailureKind.TRANSPORT_LOST, failure.getMessage(), failure);
  }

  @Override
  public void close() {
    closed = true;
    closeIdleClients();
  }

  private void closeIdleClients() {
    Optional.ofNullable(idleClients.getAndSet(null)).ifPresent(Clients::close);
  }
}
