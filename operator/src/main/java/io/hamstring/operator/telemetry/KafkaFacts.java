package io.hamstring.operator.telemetry;

import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a Kafka cluster contained when it answered a {@link Query}.
 *
 * @param offsets the committed offsets, by group
 * @param topics the topics that exist, by name
 * @param retentions by topic, where the operator is allowed to read them
 */
public record KafkaFacts(
    Map<String, Map<Partition, Long>> offsets,
    Map<String, Topic> topics,
    Map<String, TopicRetention> retentions,
    Instant readAt) {

  /**
   * The content of a topic.
   *
   * @param hasRecords whether a partition has records below its last stable offset
   * @param oldest the earliest timestamp among the first records of its partitions; null if it has
   *     none, or if no other topic of the query has a shorter retention
   */
  public record Topic(boolean hasRecords, Instant oldest) {}

  /** The groups and topics to read. */
  public record Query(Set<String> groups, Set<String> topics) {

    public static final Query NONE = new Query(Set.of(), Set.of());

    public static Query of(Collection<String> groups, Collection<String> topics) {
      return new Query(Set.copyOf(groups), Set.copyOf(topics));
    }

    public Query and(Query other) {
      return new Query(union(groups, other.groups), union(topics, other.topics));
    }

    private static Set<String> union(Set<String> some, Set<String> others) {
      return Stream.concat(some.stream(), others.stream()).collect(Collectors.toUnmodifiableSet());
    }
  }

  public boolean hasRecords(String topic) {
    return topics.containsKey(topic) && topics.get(topic).hasRecords();
  }

  /** Whether the group has an offset in any of these topics. */
  public boolean hasOffsets(String group, Collection<String> inputs) {
    return offsets.get(group).keySet().stream().map(Partition::topic).anyMatch(inputs::contains);
  }
}
