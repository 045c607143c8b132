package io.hamstring.recovery.lookup;

import io.hamstring.recovery.client.TableClient;
import io.hamstring.recovery.client.TableUnavailableException;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads the end offsets of a lookup table's topic, and detects whether the topic was truncated or
 * recreated. A {@link CheckBatch} sends the requests off the loop thread, and passes each response
 * to this class.
 *
 * <p>Most checks are a single request for the high watermarks. Such a check cannot detect a
 * recreated topic whose offsets are higher than the old topic's. The {@link TableLoader} detects
 * that case when it fetches the new records.
 */
final class EndOffsetCheck {

  /**
   * The topic metadata is requested again after this time. This limits how long an added partition,
   * or a recreated topic with equal offsets, goes unnoticed.
   */
  private static final Duration METADATA_MAX_AGE = Duration.ofSeconds(1);

  final String topic;

  private final TableClient client;

  /** The ID of the table's topic; null before the first check. */
  private String topicId;

  private Set<Partition> partitions = Set.of();
  private long describedAt;
  private TopicRetention retention = TopicRetention.UNKNOWN;
  private long retentionReadAt;
  private boolean hasFailed;
  private Map<Partition, Long> highWatermarks = Map.of();
  private Map<Partition, Long> lastStableOffsets = Map.of();

  sealed interface Result {}

  /**
   * The end offsets of the table's partitions.
   *
   * @param lastStableOffsets empty unless they were requested
   */
  record Ends(
      String topicId,
      Map<Partition, Long> highWatermarks,
      Map<Partition, Long> lastStableOffsets,
      TopicRetention retention)
      implements Result {}

  /** The topic was recreated or truncated, so the rows that were read so far are invalid. */
  record HistoryChanged(String reason) implements Result {}

  record Failed(TableUnavailableException failure) implements Result {}

  EndOffsetCheck(String topic, TableClient client) {
    this.topic = topic;
    this.client = client;
  }

  Set<Partition> partitions() {
    return partitions;
  }

  boolean needsDescription(long now) {
    return topicId == null || hasFailed || now - describedAt >= METADATA_MAX_AGE.toNanos();
  }

  /** Returns a result if the description ends the check. */
  Optional<Result> onDescription(TableClient.Topic described, long now) {
    return isRecreated(described, now) ? Optional.of(recreated()) : Optional.empty();
  }

  /**
   * Returns a result if the high watermarks end the check. Blocks on the brokers if a partition
   * seems to have become shorter.
   *
   * @param reached offsets that the partitions were known to have reached before this check
   */
  Optional<Result> onHighWatermarks(
      Map<Partition, Long> offsets, Map<Partition, Long> reached, long now) {
    highWatermarks = ofOwnPartitions(offsets);
    lastStableOffsets = Map.of();
    var suspects = shorter(highWatermarks, reached);
    if (suspects.isEmpty()) {
      return Optional.empty();
    }
    if (isRecreated(client.describe(Set.of(topic)).of(topic), now)) {
      return Optional.of(recreated());
    }
    highWatermarks = verified(highWatermarks, suspects);
    return shorter(highWatermarks, reached).stream()
        .findFirst()
        .map(truncated -> new HistoryChanged(truncated + " was truncated"));
  }

  boolean needsRetention(long now) {
    return retention.logStarts().isEmpty()
        || now - retentionReadAt >= TopicRetention.MAX_AGE.toNanos();
  }

  void onRetention(
      Map<Partition, Long> logStarts, Optional<TableClient.Cleanup> cleanup, long now) {
    retention = new TopicRetention(ofOwnPartitions(logStarts), cleanup.or(retention::cleanup));
    retentionReadAt = now;
  }

  void onLastStableOffsets(Map<Partition, Long> offsets) {
    lastStableOffsets = ofOwnPartitions(offsets);
  }

  /** Another table on the same topic can have requested more partitions. */
  private Map<Partition, Long> ofOwnPartitions(Map<Partition, Long> offsets) {
    var own = new HashMap<>(offsets);
    own.keySet().retainAll(partitions);
    return own;
  }

  Result succeeded() {
    hasFailed = false;
    return new Ends(topicId, highWatermarks, lastStableOffsets, retention);
  }

  Result failed(TableUnavailableException failure) {
    hasFailed = true;
    return new Failed(failure);
  }

  /**
   * Adopts the topic metadata, and returns whether the topic ID has changed. The set of partitions
   * only grows, because a broker with stale metadata can report too few.
   */
  private boolean isRecreated(TableClient.Topic described, long now) {
    describedAt = now;
    if (topicId != null && !topicId.equals(described.id())) {
      return true;
    }
    topicId = described.id();
    if (described.partitions() > partitions.size()) {
      partitions =
          IntStream.range(0, described.partitions())
              .mapToObj(number -> new Partition(topic, number))
              .collect(Collectors.toUnmodifiableSet());
    }
    return false;
  }

  private static Result recreated() {
    return new HistoryChanged("the topic was recreated");
  }

  /**
   * Returns {@code ends} corrected with the log ends of the current leaders, because a stale leader
   * can make a log look truncated. Throws if the log end of one of the {@code suspects} cannot be
   * verified.
   */
  private Map<Partition, Long> verified(Map<Partition, Long> ends, Set<Partition> suspects) {
    var current = client.verifiedLogEnds(partitions);
    for (var suspect : suspects) {
      if (!current.containsKey(suspect)) {
        throw TableUnavailableException.unreachable(
            "a broker reports that %s has become shorter, and other brokers have not verified this"
                .formatted(suspect));
      }
    }
    var corrected = new HashMap<>(ends);
    current.forEach((partition, end) -> corrected.put(partition, end.offset()));
    return corrected;
  }

  /** The partitions whose offset in {@code offsets} is unknown or below that in {@code target}. */
  static Set<Partition> shorter(Map<Partition, Long> offsets, Map<Partition, Long> target) {
    var behind = new TreeSet<Partition>();
    target.forEach(
        (partition, end) -> {
          if (offsets.getOrDefault(partition, -1L) < end) {
            behind.add(partition);
          }
        });
    return behind;
  }
}
