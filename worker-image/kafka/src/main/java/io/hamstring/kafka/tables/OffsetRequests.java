package io.hamstring.kafka.tables;

import static io.hamstring.kafka.tables.AdminFutures.allOf;
import static io.hamstring.kafka.tables.AdminFutures.byTopic;
import static io.hamstring.kafka.tables.AdminFutures.copyOf;

import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.kafka.tables.SharedAdminClient.Session;
import io.hamstring.recovery.client.FeederClient.Offsets;
import io.hamstring.recovery.client.TableClient.ByTopic;
import io.hamstring.stage.Partition;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Requests the offsets of partitions and of a feeder's group, with one result for each topic. */
final class OffsetRequests {

  private OffsetRequests() {}

  static Map<String, CompletableFuture<Map<Partition, Long>>> listOffsets(
      Session session, Set<Partition> partitions, OffsetSpec spec, IsolationLevel isolation) {
    var requests =
        partitions.stream().collect(Collectors.toMap(KafkaTypeConverter::toKafka, _ -> spec));
    var response = session.admin().listOffsets(requests, new ListOffsetsOptions(isolation));
    var ofTopics = partitions.stream().collect(Collectors.groupingBy(Partition::topic));
    return byTopic(
        ofTopics.keySet(),
        topic -> {
          var results = new HashMap<Partition, CompletableFuture<Long>>();
          for (var partition : ofTopics.get(topic)) {
            var result = response.partitionResult(KafkaTypeConverter.toKafka(partition));
            results.put(partition, copyOf(result).thenApply(found -> found.offset()));
          }
          return allOf(results.values())
              .thenApply(
                  _ ->
                      results.keySet().stream()
                          .collect(Collectors.toMap(one -> one, one -> results.get(one).join())));
        });
  }

  /**
   * Reads high watermarks and a group's offsets in one round trip, omitting the offsets that the
   * group lacks. It does not require stable offsets, because a busy group has an open transaction
   * almost all the time.
   *
   * @param topicIds the current IDs of the partitions' topics
   */
  static Map<String, CompletableFuture<Offsets>> ofGroup(
      Session session, String group, Set<Partition> partitions, ByTopic<String> topicIds) {
    var wanted =
        new ListConsumerGroupOffsetsSpec().topicPartitions(KafkaTypeConverter.toKafka(partitions));
    var ends =
        listOffsets(session, partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
    var response = session.admin().listConsumerGroupOffsets(Map.of(group, wanted));
    var committed =
        copyOf(response.partitionsToOffsetAndMetadata(group))
            .thenCompose(offsets -> ofCurrentTopics(session, offsets, topicIds));
    return byTopic(
        ends.keySet(), topic -> ends.get(topic).thenCombine(committed, OffsetRequests::offsetsOf));
  }

  /**
   * Omits the offsets of deleted topics, which the group's workers ignore too. An offset that a
   * mirror has translated also has another topic ID, so a mismatch requires the cluster's ID.
   */
  private static CompletableFuture<Map<TopicPartition, OffsetAndMetadata>> ofCurrentTopics(
      Session session, Map<TopicPartition, OffsetAndMetadata> offsets, ByTopic<String> topicIds) {
    var mismatches = new HashMap<TopicPartition, OffsetMetadata>();
    offsets.forEach(
        (partition, offset) -> {
          var stored =
              offset == null ? OffsetMetadata.NONE : OffsetMetadata.parse(offset.metadata());
          if (stored.isOfAnotherTopic(stored.clusterId(), topicIds.of(partition.topic()))) {
            mismatches.put(partition, stored);
          }
        });
    if (mismatches.isEmpty()) {
      return CompletableFuture.completedFuture(offsets);
    }
    return copyOf(session.admin().describeCluster().clusterId())
        .thenApply(
            cluster -> {
              mismatches.values().removeIf(stored -> stored.isOfAnotherCluster(cluster));
              var current = new HashMap<>(offsets);
              current.keySet().removeAll(mismatches.keySet());
              return current;
            });
  }

  private static Offsets offsetsOf(
      Map<Partition, Long> ends, Map<TopicPartition, OffsetAndMetadata> group) {
    var committed = new HashMap<Partition, Long>();
    for (var partition : ends.keySet()) {
      var offset = group.get(KafkaTypeConverter.toKafka(partition));
      if (offset != null) {
        committed.put(partition, offset.offset());
      }
    }
    return new Offsets(ends, committed);
  }
}
