package io.hamstring.operator.spec;

import java.util.List;
import java.util.Map;

/**
 * A topic that the pipeline uses.
 *
 * @param partitions number of partitions of a new topic, and the minimum if {@code mayGrow}
 * @param config Kafka settings for the creation of the topic
 * @param mayGrow whether the operator may add partitions if the topic exists
 * @param retentionSources for a topic between stages, all topics that its records come from.
 *     Outputs keep the timestamp of their input, so a new topic needs at least the retention of
 *     these.
 */
public record RequiredTopic(
    String name,
    int partitions,
    short replicationFactor,
    Map<String, String> config,
    boolean mayGrow,
    List<String> retentionSources) {

  public RequiredTopic {
    config = Map.copyOf(config);
    retentionSources = List.copyOf(retentionSources);
  }

  /** A topic that belongs to the pipeline, and whose retention depends on no other topic. */
  public RequiredTopic(
      String name, int partitions, short replicationFactor, Map<String, String> config) {
    this(name, partitions, replicationFactor, config, true, List.of());
  }
}
