package io.hamstring.recovery.client;

import io.hamstring.stage.Partition;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * What the brokers know about the topics of a consumer group at one moment. A partition whose
 * leader does not answer is in none of the maps.
 *
 * @param topics the group's topics by name, as far as they exist
 * @param committed the committed offsets of the requested partitions; if one of them has none, the
 *     offsets of all partitions of the group
 * @param unstable partitions whose offsets may be changed by a transaction that is still open
 * @param ranges the offsets that the requested partitions contain
 * @param leaderEpochs the epochs of the leaders that have named the high watermarks, if known
 */
public record OffsetSnapshot(
    String clusterId,
    Map<String, Topic> topics,
    Map<Partition, CommittedOffset> committed,
    Set<Partition> unstable,
    Map<Partition, Range> ranges,
    Map<Partition, Integer> leaderEpochs) {

  /**
   * @param id a recreated topic has another ID; empty if it is unknown
   */
  public record Topic(String id, int partitions) {

    static final Topic UNKNOWN = new Topic("", 0);
  }

  /**
   * The offsets that a partition contains.
   *
   * @param start offset of the first record
   * @param end offset after the last record that a {@code read_committed} consumer can see
   * @param highWatermark the end of the log; after {@code end} while a transaction is open
   */
  public record Range(long start, long end, long highWatermark) {

    /** Creates the range of a partition without an open transaction. */
    public Range(long start, long end) {
      this(start, end, end);
    }

    /** The offset itself if the log contains it, otherwise the start or the end of the log. */
    public long nearest(long offset) {
      return Math.max(start, Math.min(offset, highWatermark));
    }
  }

  public Topic topic(String name) {
    return topics.getOrDefault(name, Topic.UNKNOWN);
  }

  /** The present epoch of the partition's leader, or -1. */
  public int leaderEpoch(Partition partition) {
    return leaderEpochs.getOrDefault(partition, -1);
  }

  /** The log end of a partition that has a range. */
  public LogEnd logEnd(Partition partition) {
    return new LogEnd(ranges.get(partition).highWatermark(), leaderEpoch(partition));
  }

  /** A copy with a different log end. A newer leader's last stable offset is not known. */
  public OffsetSnapshot withLogEnd(Partition partition, LogEnd logEnd) {
    var range = ranges.get(partition);
    long end = Math.max(range.start(), logEnd.offset());
    long stable = logEnd.leaderEpoch() > leaderEpoch(partition) ? end : Math.min(range.end(), end);
    var newRanges = new HashMap<>(ranges);
    newRanges.put(partition, new Range(range.start(), stable, end));
    var newEpochs = new HashMap<>(leaderEpochs);
    newEpochs.put(partition, logEnd.leaderEpoch());
    return new OffsetSnapshot(clusterId, topics, committed, unstable, newRanges, newEpochs);
  }

  /** A copy that takes the missing ranges of these partitions from an earlier snapshot. */
  public OffsetSnapshot withMissingRanges(Set<Partition> partitions, OffsetSnapshot earlier) {
    var newRanges = new HashMap<>(ranges);
    var newEpochs = new HashMap<>(leaderEpochs);
    for (var partition : partitions) {
      if (!ranges.containsKey(partition)
          && earlier.ranges.containsKey(partition)
          && topic(partition.topic()).id().equals(earlier.topic(partition.topic()).id())) {
        newRanges.put(partition, earlier.ranges.get(partition));
        newEpochs.put(partition, earlier.leaderEpoch(partition));
      }
    }
    return new OffsetSnapshot(clusterId, topics, committed, unstable, newRanges, newEpochs);
  }

  /** Whether the committed offset of a partition with a range has an epoch above its leader's. */
  public boolean hasEpochAboveLeader(Partition partition) {
    var offset = committed.get(partition);
    return offset != null && logEnd(partition).isOfLeaderBefore(offset.position().leaderEpoch());
  }

  /** Whether it is known where a partition has to be read from. */
  public boolean isComplete(Partition partition) {
    return ranges.containsKey(partition) && !unstable.contains(partition);
  }
}
