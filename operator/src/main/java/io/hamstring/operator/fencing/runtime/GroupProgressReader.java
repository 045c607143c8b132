package io.hamstring.operator.fencing.runtime;

import io.hamstring.contract.offsets.TimeMark;
import io.hamstring.operator.fencing.GroupProgress;
import io.hamstring.operator.fencing.GroupProgress.Offsets;
import io.hamstring.operator.kafka.VerifiedReader;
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
            .collect(Collectors.toMap(VerifiedReader::toKafka, _ -> OffsetSpec.latest()));
    var ends =
        admin.listOffsets(
            latest, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED).timeoutMs(timeoutMs));
    var committed =
        admin.listConsumerGroupOffsets(
            group, new ListConsumerGroupOffsetsOptions().timeoutMs(timeoutMs));
    var members =
        admin.describeConsumerGroups(
            Set.of(group), new DescribeConsumerGroupsOptions().timeoutMs(timeoutMs));
    var commits = committed.partitionsToOffsetAndMetadata().toCompletionStage();
    var assignments =
        members
            .describedGroups()
            .get(group)
            .toCompletionStage()
            .thenApply(GroupProgressReader::assignments);
    return ends.all()
        .toCompletionStage()
        .thenCompose(
            found ->
                commits.thenCombine(
                    assignments,
                    (marks, assigned) ->
                        new GroupProgress(assigned, offsets(found, marks), times(marks))));
  }

  private static Map<Partition, Long> times(Map<TopicPartition, OffsetAndMetadata> committed) {
    var times = new HashMap<Partition, Long>();
    committed.forEach(
        (partition, commit) -> {
          if (commit != null) {
            TimeMark.in(commit.metadata())
                .ifPresent(time -> times.put(VerifiedReader.fromKafka(partition), time));
          }
        });
    return times;
  }

  private static Map<Partition, Offsets> offsets(
      Map<TopicPartition, ListOffsetsResultInfo> ends,
      Map<TopicPartition, OffsetAndMetadata> committed) {
    var offsets = new HashMap<Partition, Offsets>();
    ends.forEach(
        (partition, end) -> {
          var commit = committed.get(partition);
          offsets.put(
              VerifiedReader.fromKafka(partition),
              new Offsets(commit == null ? -1 : commit.offset(), end.offset()));
        });
    return offsets;
  }

  private static Map<String, Set<Partition>> assignments(ConsumerGroupDescription group) {
    var assignments = new HashMap<String, Set<Partition>>();
    for (var member : group.members()) {
      var partitions =
          member.assignment().topicPartitions().stream()
              .map(VerifiedReader::fromKafka)
              .collect(Collectors.toSet());
      member.groupInstanceId().ifPresent(id -> assignments.put(id, partitions));
    }
    return assignments;
  }
}
