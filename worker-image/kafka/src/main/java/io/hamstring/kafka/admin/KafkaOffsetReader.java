package io.hamstring.kafka.admin;

import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the committed offsets of a group and the offset ranges of its partitions. It has its own
 * connections, so that an answer that takes long does not delay the consumer. Thread-safe.
 *
 * @param admin is closed with this reader
 */
public record KafkaOffsetReader(Admin admin, String group, List<String> topics)
    implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(KafkaOffsetReader.class);

  /** Leaves out partitions without a leader. One that does not exist is empty. */
  public Map<Partition, OffsetSnapshot.Range> rangesWithLeader(
      Set<Partition> partitions, Duration timeout) {
    return awaitAll(requestRanges(partitions, timeout, timeout));
  }

  /**
   * Like {@link #rangesWithLeader(Set, Duration)}, but also leaves out partitions whose leaders
   * miss their waits. The timeout limits only the search for the leaders.
   */
  public Map<Partition, OffsetSnapshot.Range> rangesWithLeader(
      Set<Partition> partitions, Duration timeout, LeaderWaits leaderWaits) {
    return awaitAll(
        leaderWaits.ask(partitions, asked -> requestRanges(asked, timeout, LeaderWaits.MAX)));
  }

  private static <T> Map<Partition, T> awaitAll(Map<Partition, CompletableFuture<T>> requests) {
    var responses = new HashMap<Partition, T>();
    requests.forEach((partition, request) -> responses.put(partition, await(request)));
    return responses;
  }

  /** Finds the leaders, and sends the requests to them without waiting for the responses. */
  private Map<Partition, CompletableFuture<OffsetSnapshot.Range>> requestRanges(
      Set<Partition> partitions, Duration searchTimeout, Duration leaderTimeout) {
    var names = partitions.stream().map(Partition::topic).distinct().toList();
    var described =
        admin
            .describeTopics(
                names, new DescribeTopicsOptions().timeoutMs((int) searchTimeout.toMillis()))
            .topicNameValues();
    var ranges = new HashMap<Partition, CompletableFuture<OffsetSnapshot.Range>>();
    var withLeader = new HashSet<TopicPartition>();
    for (var partition : partitions) {
      var found =
          partitionsOf(described.get(partition.topic())).stream()
              .filter(one -> one.partition() == partition.number())
              .findFirst();
      if (found.isEmpty()) {
        ranges.put(partition, CompletableFuture.completedFuture(new OffsetSnapshot.Range(0, 0)));
      } else if (found.get().leader() != null && !found.get().leader().isEmpty()) {
        withLeader.add(KafkaTypeConverter.toKafka(partition));
      }
    }
    int millis = (int) leaderTimeout.toMillis();
    var ends = listOffsets(withLeader, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED, millis);
    var highWatermarks =
        listOffsets(withLeader, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED, millis);
    for (var name : withLeader) {
      var range =
          responseOf(ends, name)
              .thenCombine(
                  responseOf(highWatermarks, name),
                  (end, latest) ->
                      new OffsetSnapshot.Range(
                          0, end.offset(), Math.max(end.offset(), latest.offset())));
      ranges.put(KafkaTypeConverter.fromKafka(name), range);
    }
    return ranges;
  }

  private static List<TopicPartitionInfo> partitionsOf(Future<TopicDescription> topic) {
    try {
      return await(topic).partitions();
    } catch (KafkaException failed) {
      if (KafkaErrorClassifier.isMissingOrForbiddenTopic(failed)) {
        return List.of();
      }
      throw failed;
    }
  }

  /** The visible offsets are read last, so they are at least as new as the unstable partitions. */
  public TransactionAdmin.GroupOffsets groupOffsets(Set<Partition> partitions, Duration timeout) {
    int millis = (int) timeout.toMillis();
    var requested = KafkaTypeConverter.toKafka(partitions);
    var unstable = new HashSet<>(partitions);
    var offsets = await(listGroupOffsets(requested, true, millis));
    unstable.removeAll(KafkaTypeConverter.fromKafka(offsets.keySet()));
    if (!unstable.isEmpty()) {
      offsets = await(listGroupOffsets(requested, false, millis));
    }
    var committed = KafkaTypeConverter.committedIn(offsets);
    // The client also leaves out the partitions of a deleted topic.
    unstable.removeIf(
        partition ->
            !committed.containsKey(partition) && topicId(partition.topic(), timeout).isEmpty());
    return new TransactionAdmin.GroupOffsets(committed, unstable);
  }

  public KafkaFuture<Map<TopicPartition, OffsetAndMetadata>> listGroupOffsets(
      Set<TopicPartition> partitions, boolean onlyStable, int millis) {
    return admin
        .listConsumerGroupOffsets(
            Map.of(group, new ListConsumerGroupOffsetsSpec().topicPartitions(partitions)),
            new ListConsumerGroupOffsetsOptions().requireStable(onlyStable).timeoutMs(millis))
        .partitionsToOffsetAndMetadata();
  }

  /** The present ID of a topic; empty if it does not exist or may not be described. */
  public Optional<String> topicId(String topic, Duration timeout) {
    var options = new DescribeTopicsOptions().timeoutMs((int) timeout.toMillis());
    try {
      var answer = admin.describeTopics(List.of(topic), options).topicNameValues().get(topic);
      return Optional.of(await(answer).topicId().toString());
    } catch (KafkaException failed) {
      if (KafkaErrorClassifier.isMissingOrForbiddenTopic(failed)) {
        return Optional.empty();
      }
      throw failed;
    }
  }

  /** Asks for the members of the group. It does not wait for the answer. */
  public Future<ConsumerGroupDescription> describeGroup() {
    return admin.describeConsumerGroups(List.of(group)).describedGroups().get(group);
  }

  public ListOffsetsResult listOffsets(
      Set<TopicPartition> partitions, OffsetSpec offset, IsolationLevel isolation, int millis) {
    var requests = new HashMap<TopicPartition, OffsetSpec>();
    partitions.forEach(partition -> requests.put(partition, offset));
    return admin.listOffsets(requests, new ListOffsetsOptions(isolation).timeoutMs(millis));
  }

  public static CompletableFuture<ListOffsetsResultInfo> responseOf(
      ListOffsetsResult result, TopicPartition partition) {
    return result.partitionResult(partition).toCompletionStage().toCompletableFuture();
  }

  /** The high watermarks of the partitions whose leaders respond in time. */
  public static Map<Partition, LogEnd> logEnds(
      Admin admin, Set<Partition> partitions, Duration timeout) {
    return logEndsOf(requestLogEnds(admin, partitions, timeout));
  }

  /** The high watermarks of the partitions whose leaders respond within {@code leaderWaits}. */
  public static Map<Partition, LogEnd> logEnds(
      Admin admin, Set<Partition> partitions, LeaderWaits leaderWaits) {
    return logEndsOf(
        leaderWaits.ask(partitions, asked -> requestLogEnds(admin, asked, LeaderWaits.MAX)));
  }

  private static Map<Partition, CompletableFuture<ListOffsetsResultInfo>> requestLogEnds(
      Admin admin, Set<Partition> partitions, Duration timeout) {
    var requests = new HashMap<TopicPartition, OffsetSpec>();
    partitions.forEach(one -> requests.put(KafkaTypeConverter.toKafka(one), OffsetSpec.latest()));
    var options =
        new ListOffsetsOptions(IsolationLevel.READ_UNCOMMITTED).timeoutMs((int) timeout.toMillis());
    var answers = admin.listOffsets(requests, options);
    var responses = new HashMap<Partition, CompletableFuture<ListOffsetsResultInfo>>();
    partitions.forEach(
        one -> responses.put(one, responseOf(answers, KafkaTypeConverter.toKafka(one))));
    return responses;
  }

  private static Map<Partition, LogEnd> logEndsOf(
      Map<Partition, CompletableFuture<ListOffsetsResultInfo>> requests) {
    var ends = new HashMap<Partition, LogEnd>();
    for (var partition : requests.keySet()) {
      try {
        var end = await(requests.get(partition));
        ends.put(partition, new LogEnd(end.offset(), end.leaderEpoch().orElse(-1)));
      } catch (KafkaException unanswered) {
        LOG.debug("cannot read the high watermark of {}", partition, unanswered);
      }
    }
    return ends;
  }

  /** Each call ends after its timeout. */
  public static <T> T await(Future<T> call) {
    try {
      return call.get();
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof KafkaException cause
          ? cause
          : new KafkaException(failed.getCause());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new KafkaException("interrupted", interrupted);
    }
  }

  @Override
  public void close() {
    AdminClients.close(admin);
  }
}
