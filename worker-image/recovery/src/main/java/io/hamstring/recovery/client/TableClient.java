package io.hamstring.recovery.client;

import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Accesses the topics of all lookup tables of a worker, and connects when it is first used. One
 * thread at a time calls {@link #read}, while others request metadata and offsets over separate
 * connections. Each request covers several topics, which succeed or fail independently.
 */
public interface TableClient {

  /** The response to a request for several topics. */
  @FunctionalInterface
  interface ByTopic<T> {
    /**
     * Returns the result for one of the requested topics.
     *
     * @throws TableUnavailableException if the request has failed for this topic
     */
    T of(String topic);
  }

  /** A topic in which every partition has a leader. */
  record Topic(String id, int partitions) {}

  /** The settings of a topic that determine which records Kafka removes. */
  record Cleanup(boolean isCompacted, Duration deleteRetention) {}

  /** A record of the topic. Its key and value can be null. */
  record Row(int partition, long offset, long timestamp, byte[] key, byte[] value) {}

  /**
   * Where a table continues in a partition.
   *
   * @param leaderEpoch that of the preceding record, which reveals a log truncation; -1 if unknown
   */
  record Position(long offset, int leaderEpoch) {}

  /**
   * What one table reads next.
   *
   * @param positions a partition without a position is read from its beginning
   */
  record Cursor(
      String topic,
      String topicId,
      Set<Partition> partitions,
      Map<Partition, Position> positions) {}

  /** The result of {@link #read} for one cursor. */
  sealed interface Read {}

  /**
   * The next committed records.
   *
   * @param records in offset order per partition
   * @param positions the next position of each partition for which it is known
   * @param hasMorePartitions whether the topic seems to have more partitions than were requested
   */
  record Rows(List<Row> records, Map<Partition, Position> positions, boolean hasMorePartitions)
      implements Read {}

  /** The topic has another ID, or a partition's log no longer contains the reader's position. */
  record PositionLost() implements Read {}

  record ReadFailed(TableUnavailableException failure) implements Read {}

  ByTopic<Topic> describe(Set<String> topics);

  ByTopic<Map<Partition, Long>> highWatermarks(Set<Partition> partitions);

  ByTopic<Map<Partition, Long>> logStartOffsets(Set<Partition> partitions);

  /** Empty if the brokers refuse to return a topic's settings, for example without the ACL. */
  ByTopic<Optional<Cleanup>> cleanup(Set<String> topics);

  /** The offsets at which the oldest open transactions begin, or else the high watermarks. */
  ByTopic<Map<Partition, Long>> lastStableOffsets(Set<Partition> partitions);

  /**
   * Like {@link ChangelogReader#verifiedLogEnds}: bypasses stale leaders, and omits the partitions
   * that could not be verified.
   */
  Map<Partition, LogEnd> verifiedLogEnds(Set<Partition> partitions);

  /**
   * Reads the next records with {@code read_committed}, and returns a result for each cursor.
   * Returns as soon as any position changes, after {@link #wakeUp}, or after a few seconds.
   */
  Map<Cursor, Read> read(Set<Cursor> cursors);

  /** Ends the current or the next {@link #read} early. Safe to call from any thread. */
  void wakeUp();

  /** Releases all resources, without waiting for running calls. Safe to call from any thread. */
  void close();
}
