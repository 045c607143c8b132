package io.hamstring.recovery.lookup;

import io.hamstring.recovery.client.TableClient.Cleanup;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * What Kafka has removed, or can remove, from the topic of a lookup table.
 *
 * @param cleanup empty if the topic's settings could not be read
 */
record TopicRetention(Map<Partition, Long> logStarts, Optional<Cleanup> cleanup) {

  static final TopicRetention UNKNOWN = new TopicRetention(Map.of(), Optional.empty());

  /** A check requests the log start offsets and the settings again after this time. */
  static final Duration MAX_AGE = Duration.ofSeconds(30);

  /** Kafka's default for {@code delete.retention.ms}. */
  private static final Duration DEFAULT_TOMBSTONE_LIFE = Duration.ofDays(1);

  /** Keeps a tiny {@code delete.retention.ms} from causing a reload after each routine delay. */
  private static final Duration MIN_TOMBSTONE_LIFE = Duration.ofSeconds(10);

  /** Keeps the conversion to nanoseconds from overflowing. */
  private static final Duration MAX_TOMBSTONE_LIFE = Duration.ofDays(36_500);

  /** How long a reader can be behind without missing a tombstone. */
  long tombstoneLifeNanos() {
    var life = cleanup.map(Cleanup::deleteRetention).orElse(DEFAULT_TOMBSTONE_LIFE);
    return life.compareTo(MAX_TOMBSTONE_LIFE) > 0
        ? MAX_TOMBSTONE_LIFE.toNanos()
        : Math.max(life.toNanos(), MIN_TOMBSTONE_LIFE.toNanos());
  }

  /** A partition that has lost its beginning, if the topic is known to lack compaction. */
  Optional<Partition> incompletePartition() {
    return cleanup.filter(known -> !known.isCompacted()).flatMap(_ -> shortenedPartition());
  }

  /** Whether the topic is compacted, and has had records that were deleted deliberately. */
  boolean hasExpiredRows() {
    return cleanup.filter(Cleanup::isCompacted).isPresent() && shortenedPartition().isPresent();
  }

  private Optional<Partition> shortenedPartition() {
    return logStarts.keySet().stream()
        .filter(partition -> logStarts.get(partition) > 0)
        .min(Comparator.naturalOrder());
  }

  /** Whether a record at one of these offsets, by partition number, has been removed. */
  boolean hasRemovedAnyOf(Map<Integer, Long> offsets) {
    return logStarts.entrySet().stream()
        .anyMatch(
            start ->
                offsets.getOrDefault(start.getKey().number(), Long.MAX_VALUE) < start.getValue());
  }
}
