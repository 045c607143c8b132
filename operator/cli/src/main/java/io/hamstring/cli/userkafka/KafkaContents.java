package io.hamstring.cli.userkafka;

import static java.util.stream.Collectors.toMap;

import io.hamstring.operator.telemetry.KafkaFacts;
import io.hamstring.operator.telemetry.Partition;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * A snapshot of a pipeline's topics and consumer groups in a Kafka cluster.
 *
 * @param firstOffsets the first offset of each existing partition
 * @param ends the end of each existing partition
 * @param groups by name; a group that does not exist is empty
 */
record KafkaContents(
    Map<TopicPartition, Long> firstOffsets,
    Map<TopicPartition, Long> ends,
    Map<String, Group> groups) {

  /**
   * A consumer group.
   *
   * @param members the client ID and host of each member
   */
  record Group(List<String> members, Map<TopicPartition, Long> offsets) {}

  /** The number of partitions of a topic; 0 if it does not exist. */
  long partitions(String topic) {
    return ends.keySet().stream().filter(partition -> partition.topic().equals(topic)).count();
  }

  /** These contents as the operator's rules read them, without timestamps and retentions. */
  KafkaFacts asFacts() {
    var offsets = new HashMap<String, Map<Partition, Long>>();
    groups.forEach((name, group) -> offsets.put(name, byPartition(group.offsets())));
    var topics =
        ends.keySet().stream()
            .map(TopicPartition::topic)
            .distinct()
            .collect(toMap(topic -> topic, topic -> new KafkaFacts.Topic(hasRecords(topic), null)));
    return new KafkaFacts(offsets, topics, Map.of(), Instant.EPOCH);
  }

  private static Map<Partition, Long> byPartition(Map<TopicPartition, Long> offsets) {
    return offsets.keySet().stream()
        .collect(toMap(key -> new Partition(key.topic(), key.partition()), offsets::get));
  }

  boolean hasRecords(String topic) {
    return ends.entrySet().stream()
        .filter(end -> end.getKey().topic().equals(topic))
        .anyMatch(end -> end.getValue() > firstOffsets.get(end.getKey()));
  }
}
