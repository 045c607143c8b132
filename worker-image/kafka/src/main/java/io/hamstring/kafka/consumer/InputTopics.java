package io.hamstring.kafka.consumer;

import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.stage.Partition;
import java.util.Map;

/**
 * One broker's description of a worker's input topics.
 *
 * @param summaries the topics that exist and that the worker is allowed to describe, by name
 * @param leaders the broker ID for each partition that has a leader
 */
record InputTopics(
    String clusterId,
    Map<String, OffsetSnapshot.Topic> summaries,
    Map<Partition, Integer> leaders) {

  static final InputTopics NONE = new InputTopics("", Map.of(), Map.of());

  boolean hasLeader(Partition partition) {
    return leaders.containsKey(partition);
  }

  /**
   * Whether this description and {@code other} agree on the partition's topic (ID and partition
   * count) and on its leader. Also true if the partition has no leader in either.
   */
  boolean hasSameLeader(Partition partition, InputTopics other) {
    var topic = summaries.get(partition.topic());
    return topic != null
        && topic.equals(other.summaries.get(partition.topic()))
        && leaders.getOrDefault(partition, -1).equals(other.leaders.getOrDefault(partition, -1));
  }
}
