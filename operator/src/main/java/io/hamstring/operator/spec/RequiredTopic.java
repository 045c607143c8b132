package io.hamstring.operator.spec;

import java.util.List;
import java.util.Map;

/**
 * A topic that the pipeline uses.
 *
 * @param partitions number of partitions of a new topic, and the minimum if it may grow
 * @param config Kafka settings for the creation of the topic
 * @param growth whether the operator may add partitions if the topic exists
 * @param retentionSources for an output of a stage, all topics that its records come from. Outputs
 *     keep the timestamp of their input, so a new topic needs at least the retention of these.
 * @param pipelineInputs the topics that the pipeline reads. If one exists with a given replication
 *     factor, the cluster has enough brokers for it.
 * @param holdsDeadLetters whether it is the dead-letter topic of a stage
 * @param hasFieldTimestamps whether its records take their timestamps from a field, so that they
 *     can be older than the retention of any upstream topic
 */
public record RequiredTopic(
    String name,
    int partitions,
    short replicationFactor,
    Map<String, String> config,
    Growth growth,
    List<String> retentionSources,
    List<String> pipelineInputs,
    boolean holdsDeadLetters,
    boolean hasFieldTimestamps) {

  /** New partitions move keys away from the state that a stage has for them. */
  public enum Growth {
    ALLOWED,
    UNLESS_READ_WITH_STATE,
    FORBIDDEN,
    /** The reader is known to be stateful, even before it has a changelog. */
    FORBIDDEN_FOR_STATE,
    /** Partitions have no order among each other, so a moved key has no latest value. */
    FORBIDDEN_FOR_LOOKUP_TABLE
  }

  public RequiredTopic {
    config = Map.copyOf(config);
    retentionSources = List.copyOf(retentionSources);
    pipelineInputs = List.copyOf(pipelineInputs);
  }

  public RequiredTopic withPartitions(int count) {
    return new RequiredTopic(
        name,
        count,
        replicationFactor,
        config,
        growth,
        retentionSources,
        pipelineInputs,
        holdsDeadLetters,
        hasFieldTimestamps);
  }

  public boolean mayGrow() {
    return growth == Growth.ALLOWED || growth == Growth.UNLESS_READ_WITH_STATE;
  }
}
