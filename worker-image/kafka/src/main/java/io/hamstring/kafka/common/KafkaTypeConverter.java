package io.hamstring.kafka.common;

import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.Partition;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;

/**
 * Converts partitions and offsets between the types of kafka-clients and those of the recovery
 * core.
 */
public final class KafkaTypeConverter {

  private KafkaTypeConverter() {}

  public static Partition fromKafka(TopicPartition partition) {
    return new Partition(partition.topic(), partition.partition());
  }

  public static Set<Partition> fromKafka(Collection<TopicPartition> partitions) {
    var converted = new TreeSet<Partition>();
    partitions.forEach(partition -> converted.add(fromKafka(partition)));
    return converted;
  }

  public static TopicPartition toKafka(Partition partition) {
    return new TopicPartition(partition.topic(), partition.number());
  }

  public static Set<TopicPartition> toKafka(Collection<Partition> partitions) {
    return partitions.stream().map(KafkaTypeConverter::toKafka).collect(Collectors.toSet());
  }

  public static Position position(OffsetAndMetadata offset) {
    return new Position(offset.offset(), offset.leaderEpoch().orElse(-1));
  }

  public static CommittedOffset fromKafka(OffsetAndMetadata offset) {
    return new CommittedOffset(position(offset), offset.metadata());
  }

  public static OffsetAndMetadata toKafka(Position position, String metadata) {
    return new OffsetAndMetadata(
        position.offset(),
        position.leaderEpoch() < 0 ? Optional.empty() : Optional.of(position.leaderEpoch()),
        metadata);
  }

  /** The offsets that are out of range. */
  public static Map<Partition, Long> outOfRange(OffsetOutOfRangeException failure) {
    var offsets = new HashMap<Partition, Long>();
    failure
        .offsetOutOfRangePartitions()
        .forEach((partition, offset) -> offsets.put(fromKafka(partition), offset));
    // This subclass also reports up to which offset the log still matches.
    if (failure instanceof LogTruncationException truncation) {
      truncation
          .divergentOffsets()
          .forEach((partition, offset) -> offsets.put(fromKafka(partition), offset.offset()));
    }
    return offsets;
  }

  public static Map<TopicPartition, OffsetAndMetadata> toKafka(
      Map<Partition, CommittedOffset> offsets) {
    var converted = new LinkedHashMap<TopicPartition, OffsetAndMetadata>();
    offsets.forEach(
        (partition, committedOffset) ->
            converted.put(
                toKafka(partition),
                toKafka(committedOffset.position(), committedOffset.metadata())));
    return converted;
  }

  /** Leaves out the partitions that have no committed offset. */
  public static Map<Partition, CommittedOffset> committedIn(
      Map<TopicPartition, OffsetAndMetadata> offsets) {
    var committed = new HashMap<Partition, CommittedOffset>();
    offsets.forEach(
        (name, offset) -> {
          if (offset != null) {
            committed.put(fromKafka(name), fromKafka(offset));
          }
        });
    return committed;
  }
}
