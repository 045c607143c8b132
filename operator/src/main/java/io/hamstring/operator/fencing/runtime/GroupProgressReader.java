package io.hamstring.operator.fencing.runtime;

import io.hamstring.operator.fencing.GroupProgress;
import io.hamstring.operator.fencing.GroupProgress.Offsets;
import io.hamstring.operator.telemetry.Partition;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Reads the members of a consumer group and the offsets of some of its partitions. */
record GroupProgressReader(Admin admin, int timeoutMs) {

  /**
   * Starts the requests without blocking. The result fails unless the brokers answer all of them.
   */
  CompletionStage<GroupProgress> read(String group, Set<Partition> partitions) {
    var latest =
        partitions.stream()
            .collect(
                Collectors.toMap(
                    partition -> new TopicPartition(partition.topic(), partition.number()),
                    _ -> OffsetSpec.latest()));
    var ends =
        admin.listOffsets(
            latest, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED).timeoutMs(timeoutMs));
    var committed =
        admin.listConsumerGroupOffsets(
            group, new ListConsumerGroupOffsetsOptions().timeoutMs(timeoutMs));
    var members =
        admin.describeConsumerGroups(
            Set.of(group), new DescribeConsumerGroupsOptions().timeoutMs(timeoutMs));
    return ends.all()
        .toCompletionStage()
        .thenCombine(
            committed.partitionsToOffsetAndMetadata().toCompletionStage(),
            GroupProgressReader::offsets)
        .thenCombine(
            members.describedGroups().get(group).toCompletionStage(),
            (offsets, description) -> new GroupProgress(assignments(description), offsets));
  }

  private static Map<Partition, Offsets> offsets(
      Map<TopicPartition, ListOffsetsResultInfo> ends,
      Map<TopicPartition, OffsetAndMetadata> committed) {
    var offsets = new HashMap<Partition, Offsets>();
    ends.forEach(
        (partition, end) -> {
          var commit = committed.get(partition);
          offsets.put(
              partitionOf(partition),
              new Offsets(commit == null ? -1 : commit.offset(), end.offset()));
        });
    return offsets;
  }

  private static Map<String, Set<Partition>> assignments(ConsumerGroupDescription group) {
    var assignments = new HashMap<String, Set<Partition>>();
    for (var member : group.members()) {
      var partitions =
          member.assignment().topicPartitions().stream()
              .map(GroupProgressReader::partitionOf)
              .collect(Collectors.toSet());
      member.groupInstanceId().ifPresent(id -> assignments.put(id, partitions));
    }
    return assignments;
  }

  private static Partition partitionOf(TopicPartition partition) {
    return new Partition(partition.topic(), partition.partition());
  }
}
