package io.hamstring.kafka.consumer;

import io.hamstring.kafka.common.KafkaErrorClassifier;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Pauses partitions of a consumer. The client keeps what it has fetched for a paused partition, and
 * with it the whole response of the broker, while it goes on fetching the others. If it keeps too
 * many responses, this class makes it drop the data of further partitions: it moves them to another
 * offset while they are paused, and back when they are resumed.
 */
final class PausedPartitions {

  /** The client drops fetched data that does not begin at the partition's offset. */
  private static final long ANOTHER_OFFSET = Long.MAX_VALUE;

  private final Consumer<byte[], byte[]> consumer;
  private final int maxKeptResponses;

  /** For each partition with kept data, when it was paused. Those of one time share a response. */
  private final Map<TopicPartition, Long> kept = new HashMap<>();

  /** For each partition whose data is dropped, where to continue. */
  private final Map<TopicPartition, OffsetAndMetadata> dropped = new HashMap<>();

  /**
   * Partitions of which the last poll may have returned a part of the data. The client drops the
   * rest only when it is polled, so these partitions are paused later.
   */
  private Set<TopicPartition> partlyReturned = Set.of();

  private final Set<TopicPartition> pausedLater = new HashSet<>();
  private long pauses;

  PausedPartitions(Consumer<byte[], byte[]> consumer, int maxKeptResponses) {
    this.consumer = consumer;
    this.maxKeptResponses = maxKeptResponses;
  }

  /** Ignores partitions that are not assigned, like {@link #resume}. */
  void pause(Collection<TopicPartition> partitions) {
    pauses++;
    boolean keeps = new HashSet<>(kept.values()).size() < maxKeptResponses;
    var now = new HashSet<TopicPartition>();
    for (var partition : onlyAssigned(partitions)) {
      if (keeps || !rememberPosition(partition)) {
        kept.put(partition, pauses);
        now.add(partition);
      } else {
        pausedLater.add(partition);
      }
    }
    consumer.pause(now);
    pauseLater();
  }

  /** Returns false if the partition has no position yet, and so no data. */
  private boolean rememberPosition(TopicPartition partition) {
    try {
      long position = consumer.position(partition, Duration.ZERO);
      dropped.put(partition, new OffsetAndMetadata(position));
      return true;
    } catch (RuntimeException failure) {
      // Without a committed offset, the next poll reports it.
      if (KafkaErrorClassifier.isTimeout(failure)
          || failure instanceof NoOffsetForPartitionException) {
        return false;
      }
      throw failure;
    }
  }

  private void pauseLater() {
    var now = new HashSet<>(pausedLater);
    now.removeAll(partlyReturned);
    if (!now.isEmpty()) {
      consumer.pause(now);
      now.forEach(partition -> consumer.seek(partition, ANOTHER_OFFSET));
      pausedLater.removeAll(now);
    }
  }

  void resume(Collection<TopicPartition> partitions) {
    var assigned = onlyAssigned(partitions);
    for (var partition : assigned) {
      var position = dropped.get(partition);
      if (position != null) {
        consumer.seek(partition, position);
      }
    }
    forget(assigned);
    consumer.resume(assigned);
  }

  private Set<TopicPartition> onlyAssigned(Collection<TopicPartition> partitions) {
    var assigned = new HashSet<>(partitions);
    assigned.retainAll(consumer.assignment());
    return assigned;
  }

  /** Moves a partition. If its data is dropped, it moves when it is resumed. */
  void seek(TopicPartition partition, OffsetAndMetadata position) {
    if (dropped.replace(partition, position) == null) {
      consumer.seek(partition, position);
    }
  }

  /** Forgets partitions that were assigned anew; they are not paused. */
  void forget(Collection<TopicPartition> partitions) {
    kept.keySet().removeAll(partitions);
    dropped.keySet().removeAll(partitions);
    pausedLater.removeAll(partitions);
  }

  /**
   * Must be called after each poll.
   *
   * @param returned partitions with records
   * @param hasMore whether the client has more fetched records
   */
  void polled(Set<TopicPartition> returned, boolean hasMore) {
    partlyReturned = hasMore ? Set.copyOf(returned) : Set.of();
    if (!pausedLater.isEmpty()) {
      pauseLater();
    }
  }

  /** Whether records of this partition must be ignored, because the caller has paused it. */
  boolean isDropped(TopicPartition partition) {
    return dropped.containsKey(partition);
  }
}
