package io.hamstring.kafka.consumer;

import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.recovery.client.AdaptiveTimeout;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;

/**
 * Reads committed offsets through the consumer, so that the response comes from the member's own
 * group coordinator.
 *
 * <p>Also tracks the leader epochs of these offsets. The consumer remembers the epoch of each
 * offset that it reads, and from then on ignores all metadata with a lower epoch.
 */
final class MemberOffsetReader {

  /**
   * How long {@link #poll} waits for the response when it sends a new request. The value equals the
   * timeout with which a busy worker polls for records.
   */
  private static final Duration FIRST_WAIT = Duration.ofMillis(10);

  private static final Duration MAX_WAIT = Duration.ofMillis(50);

  private static final Duration FIRST_TURN = Duration.ofSeconds(1);

  /**
   * If {@link #poll} has not been called for the pending request for this long, a request for other
   * partitions may replace it.
   */
  private static final Duration IDLE_TURN = Duration.ofMillis(500);

  /**
   * The longest time between two calls of {@link #poll}. After a longer gap the pending request is
   * abandoned, because the caller has given up or the process was paused.
   */
  private static final Duration MAX_GAP = Duration.ofSeconds(2);

  private static final long WAKEUP_DELAY_MILLIS = 5;

  private final Consumer<byte[], byte[]> consumer;
  private final Map<Partition, Integer> highestEpochs = new ConcurrentHashMap<>();

  /**
   * The partitions of the pending request; empty if there is none. A consumer with the classic
   * protocol keeps only one such request.
   */
  private Set<Partition> pending = Set.of();

  private long pendingSince;
  private long lastCallAt;

  /**
   * How long a pending request for one set of partitions is protected from being replaced by a
   * request for another set.
   */
  private final AdaptiveTimeout turn = new AdaptiveTimeout(FIRST_TURN);

  /**
   * The partition sets of abandoned requests, which may still be in flight. The consumer reuses an
   * in-flight request for the same set, so the next response for such a set can be outdated and is
   * discarded.
   */
  private final Set<Set<Partition>> abandoned = new HashSet<>();

  MemberOffsetReader(Consumer<byte[], byte[]> consumer) {
    this.consumer = consumer;
  }

  /**
   * Requests the committed offsets and waits up to 50 ms for the response. Returns empty if there
   * is none yet, so call this method repeatedly.
   *
   * <p>With the {@code consumer} group protocol, a response that arrives between two calls is lost.
   * Repeated calls therefore wait for a random time, so that this does not happen every time.
   */
  Optional<Map<Partition, CommittedOffset>> poll(Set<Partition> partitions) {
    long now = System.nanoTime();
    if (now - lastCallAt > MAX_GAP.toNanos()) {
      endTurn();
    }
    var wait = FIRST_WAIT;
    if (partitions.equals(pending)) {
      wait =
          Duration.ofMillis(
              ThreadLocalRandom.current().nextLong(FIRST_WAIT.toMillis(), MAX_WAIT.toMillis()));
    } else if (!takeTurn(partitions, now)) {
      return Optional.empty();
    }
    lastCallAt = now;
    var response = read(partitions, wait);
    if (response.isPresent() && abandoned.remove(partitions)) {
      pendingSince = now;
      return Optional.empty();
    }
    if (response.isPresent()) {
      turn.endedAfter(Duration.ofNanos(now - pendingSince));
      pending = Set.of();
    }
    return response;
  }

  private boolean takeTurn(Set<Partition> partitions, long now) {
    if (!pending.isEmpty()) {
      if (now - pendingSince < turn.get().toNanos() && now - lastCallAt < IDLE_TURN.toNanos()) {
        return false;
      }
      turn.timedOut();
      endTurn();
    }
    pending = Set.copyOf(partitions);
    pendingSince = now;
    return true;
  }

  /** Abandons the pending request, so that the next call can ask about any partitions. */
  void endTurn() {
    if (!pending.isEmpty()) {
      abandoned.add(pending);
    }
    pending = Set.of();
  }

  /** Sends a single request. If it times out, later calls ignore its response. */
  void readOnce(Set<Partition> partitions, Duration timeout) {
    if (read(partitions, timeout).isEmpty()) {
      abandoned.add(Set.copyOf(partitions));
    }
  }

  /**
   * Reads the offsets. The request stays in flight after a timeout, and the next call for the same
   * partitions continues it.
   *
   * @return empty if there is no response in time, for example because an offset is unstable
   */
  private Optional<Map<Partition, CommittedOffset>> read(
      Set<Partition> partitions, Duration timeout) {
    // Wake the consumer up, because with the "consumer" group protocol it checks the timeout only
    // after its next network event.
    var returned = new CompletableFuture<Void>();
    returned
        .orTimeout(timeout.toMillis() + WAKEUP_DELAY_MILLIS, TimeUnit.MILLISECONDS)
        .exceptionally(
            _ -> {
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

  /**
   * Records the leader epochs of committed offsets that the consumer may have read. Thread-safe.
   */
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
