package io.hamstring.cli.userkafka;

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

  boolean hasRecords(String topic) {
    return ends.entrySet().stream()
        .filter(end -> end.getKey().topic().equals(topic))
        .anyMatch(end -> end.getValue() > firstOffsets.get(end.getKey()));
  }
}
