package io.hamstring.recovery.partition;

import io.hamstring.recovery.client.OffsetSnapshot.Topic;
import io.hamstring.stage.Partition;
import java.util.HashMap;
import java.util.Map;

/** The input topics as this worker has seen them. Used by the loop thread only. */
final class SeenTopics {

  /**
   * @param formerPartitions the topic's partition count in the previous cluster; 0 unless the
   *     topic's ID last changed along with the cluster
   */
  private record Seen(String firstId, String clusterId, Topic latest, int formerPartitions) {}

  private final Map<String, Seen> topics = new HashMap<>();

  /** Records a topic's description, and returns whether its ID has changed. */
  boolean update(String name, Topic topic, String clusterId) {
    var before = topics.getOrDefault(name, new Seen(topic.id(), clusterId, topic, 0));
    boolean hasChanged = !before.latest().id().equals(topic.id());
    int former = before.formerPartitions();
    if (hasChanged) {
      former = isSame(before.clusterId(), clusterId) ? 0 : before.latest().partitions();
    }
    topics.put(name, new Seen(before.firstId(), clusterId, topic, former));
    return hasChanged;
  }

  /** An unknown cluster ID is empty, and proves no change. */
  private static boolean isSame(String clusterId, String other) {
    return clusterId.isEmpty() || other.isEmpty() || clusterId.equals(other);
  }

  /** The first ID that the worker has seen for the topic, or null. */
  String firstId(String name) {
    return topics.containsKey(name) ? topics.get(name).firstId() : null;
  }

  /** Whether the worker has seen the partition in a cluster that no longer responds. */
  boolean wasInOtherCluster(Partition partition) {
    var seen = topics.get(partition.topic());
    return seen != null && partition.number() < seen.formerPartitions();
  }
}
