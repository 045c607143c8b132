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
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;

/**
 * Reads committed offsets through the consumer, and so from the coordinator of its membership. It
 * also tracks their leader epochs, because the consumer stores them and then ignores all metadata
 * with a lower epoch.
 */
final class MemberOffsetReader {

  /** As long as a poll of a busy worker. */
  private static final Duration FIRST_WAIT = Duration.ofMillis(10);

  private static final Duration MAX_WAIT = Duration.ofMillis(50);

  /** How long the calls for one set of partitions keep other sets from displacing their request. */
  private static final Duration MAX_TURN = Duration.ofSeconds(1);

  private static final long WAKEUP_DELAY_MILLIS = 5;

  private final Consumer<byte[], byte[]> consumer;
  private final Map<Partition, Integer> highestEpochs = new ConcurrentHashMap<>();

  /** The partitions that await a response, or none. A classic consumer keeps only one request. */
  private Set<Partition> pending = Set.of();

  private long pendingSince;

  MemberOffsetReader(Consumer<byte[], byte[]> consumer) {
    this.consumer = consumer;
  }

  /**
   * Waits briefly, and is repeated until there is a response. With the protocol {@code consumer}, a
   * response between two calls is lost. The later waits vary, so that this cannot happen each time.
   */
  Optional<Map<Partition, CommittedOffset>> poll(Set<Partition> partitions) {
    long now = System.nanoTime();
    var wait = FIRST_WAIT;
    if (partitions.equals(pending)) {
      wait =
          Duration.ofMillis(
              ThreadLocalRandom.current().nextLong(FIRST_WAIT.toMillis(), MAX_WAIT.toMillis()));
    } else if (!pending.isEmpty() && now - pendingSince < MAX_TURN.toNanos()) {
      return Optional.empty();
    } else {
      pending = Set.copyOf(partitions);
      pendingSince = now;
    }
    var response = read(partitions, wait);
    response.ifPresent(offsets -> endTurn());
    return response;
  }

  /** Lets the next call ask about any partitions. */
  void endTurn() {
    pending = Set.of();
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
        .orTimeout(timeout.toMillis() + WAKEUP_DELAY_MILLIS, TimeUnit.MILLISECONDS)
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
