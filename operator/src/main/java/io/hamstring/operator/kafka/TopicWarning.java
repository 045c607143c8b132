package io.hamstring.operator.kafka;

import io.hamstring.operator.spec.RequiredTopic;

/**
 * A warning that a topic is usable, but differs from the spec.
 *
 * @param text what follows the names of the topics in the message
 */
public record TopicWarning(RequiredTopic topic, String reason, String text) {

  static TopicWarning fewerReplicas(RequiredTopic topic, int replicas) {
    return new TopicWarning(
        topic,
        "ReplicationFactorReduced",
        ("created with replication factor %s instead of %s, because Kafka has too few brokers;"
                + " add brokers and reassign the partitions. On a test broker, lower"
                + " spec.kafka.topics.replicationFactor instead")
            .formatted(replicas, topic.replicationFactor()));
  }

  static TopicWarning defaultInSyncReplicas(RequiredTopic topic) {
    return new TopicWarning(
        topic,
        "MinInSyncReplicasRefused",
        "created with the brokers' default min.insync.replicas, because Kafka refused the value 2;"
            + " check that the default is at least 2, or a broker failure can lose records");
  }

  static TopicWarning fewerPartitions(RequiredTopic topic, int partitions) {
    if (topic.growth() == RequiredTopic.Growth.FORBIDDEN_FOR_STATE) {
      return readWithState(topic, partitions);
    }
    return notGrown(
        topic,
        partitions,
        topic.growth() == RequiredTopic.Growth.FORBIDDEN_FOR_LOOKUP_TABLE
            ? "a stage reads the topic as a lookup table, whose keys must not move to other partitions; keep the partition count"
            : "other applications may use the topic; if it is safe for keys to move to other"
                + " partitions, set spec.kafka.topics.growExisting to add them");
  }

  static TopicWarning readWithState(RequiredTopic topic, int partitions) {
    return notGrown(
        topic,
        partitions,
        "a stateful stage reads the topic, and keys that move would start without their"
            + " state; keep the partition count. Set spec.kafka.topics.growExisting only if you can"
            + " afford to lose that state");
  }

  static TopicWarning claimed(RequiredTopic topic, int partitions) {
    return notGrown(
        topic,
        partitions,
        "another pipeline uses the topic between its stages; add the partitions in that"
            + " pipeline");
  }

  static TopicWarning claimsUnknown(RequiredTopic topic, int partitions) {
    return notGrown(
        topic,
        partitions,
        "the operator cannot yet determine which pipeline owns the topic. It must first list"
            + " all watched namespaces, and reach the Kafka cluster of each pipeline that uses this"
            + " topic name between its stages");
  }

  private static TopicWarning notGrown(RequiredTopic topic, int partitions, String cause) {
    return new TopicWarning(
        topic,
        "PartitionsNotAdded",
        "the number of partitions stays %s instead of %s, because %s"
            .formatted(partitions, topic.partitions(), cause));
  }

  static TopicWarning expiringDeadLetters(RequiredTopic topic, String refused) {
    return new TopicWarning(
        topic,
        "DeadLetterRetentionRefused",
        ("created with the brokers' default %1$s, because Kafka refused %1$s=-1, so dead letters"
                + " can expire; set the highest value that Kafka accepts with kafka-configs.sh")
            .formatted(refused));
  }

  static TopicWarning unlimitedRetention(RequiredTopic topic) {
    return new TopicWarning(
        topic,
        "RetentionUnlimited",
        "created with retention.ms=-1 (unlimited), because the records' timestamps come from a"
            + " field, and Kafka would delete old events before they are read. To limit disk usage,"
            + " set a retention.ms beyond the age of the oldest unprocessed event, with"
            + " kafka-configs.sh for existing topics and in spec.kafka.topics.config for new ones");
  }

  static TopicWarning defaultRetention(RequiredTopic topic, String cause) {
    return new TopicWarning(
        topic,
        "RetentionNotInherited",
        "created with the brokers' default retention, because "
            + cause
            + "; if the inputs keep records for longer, increase retention.ms with"
            + " kafka-configs.sh");
  }
}
