package io.hamstring.operator.replay;

import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.TopicRetention;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/** The consumer group of a stage in Kafka. Each method may throw a {@link ReplayException}. */
public interface StageGroup extends AutoCloseable {

  /** A committed offset. */
  record Offset(long offset, String metadata) {}

  /**
   * The readable offsets of a partition.
   *
   * @param end the last stable offset
   */
  record Log(String topicId, long start, long end) {}

  /** All partitions of these topics. */
  SortedMap<Partition, Log> logs(List<String> topics);

  /** The retention of the topics that exist, and whose settings the operator is allowed to read. */
  Map<String, TopicRetention> retentions(Collection<String> topics);

  /**
   * For each partition, the first offset with a timestamp at or after {@code time}. Partitions
   * without such a record are omitted.
   */
  Map<Partition, Long> offsetsAt(Set<Partition> partitions, Instant time);

  /** The group's committed offsets, ignoring offsets pending in open transactions. */
  Map<Partition, Offset> committed();

  /**
   * The group's committed offsets. Throws a temporary failure while an open transaction may still
   * change one.
   */
  Map<Partition, Offset> stableOffsets();

  /** Fails if the group has a member that is not known to be a worker of this stage. */
  void requireOnlyOwnMembers();

  /**
   * Ends the transactions of the stage's workers, and removes the workers from the group. It
   * changes nothing if the group has other members.
   */
  void fenceWorkers();

  /** Commits offsets. Kafka refuses that while the group has members. */
  void commit(Map<Partition, Offset> offsets);

  @Override
  void close();
}
