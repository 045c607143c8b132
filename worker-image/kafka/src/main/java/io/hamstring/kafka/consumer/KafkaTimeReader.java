package io.hamstring.kafka.consumer;

import static io.hamstring.kafka.admin.KafkaOffsetReader.await;

import io.hamstring.contract.FailureKind;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaOperation;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.kafka.leader.ConfirmedLogEnds;
import io.hamstring.recovery.client.AdaptiveTimeout;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.TimeReader;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;

/**
 * Reads published times and high watermarks with the consumer's admin client. The offsets need no
 * confirmation, because a former coordinator can only report an earlier time.
 */
final class KafkaTimeReader implements TimeReader {

  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(5);

  private final Admin admin;
  private final ConfirmedLogEnds logEnds;
  private final String user;
  private final AdaptiveTimeout offsetsTimeout = new AdaptiveTimeout(MIN_TIMEOUT);
  private final AdaptiveTimeout leaderTimeout = new AdaptiveTimeout(MIN_TIMEOUT);

  /** The most partitions that each topic has had, because a stale broker can report too few. */
  private final Map<Uuid, Integer> partitionCounts = new ConcurrentHashMap<>();

  /**
   * @param user the worker's Kafka user, for messages
   */
  KafkaTimeReader(Admin admin, ConfirmedLogEnds logEnds, String user) {
    this.admin = admin;
    this.logEnds = logEnds;
    this.user = user;
  }

  @Override
  public Map<Partition, String> offsetMetadata(String group, List<String> topics) {
    try {
      return timed(offsetsTimeout, () -> readMetadata(group, topics, offsetsTimeout.millis()));
    } catch (KafkaCallException failed) {
      if (failed.kind() != FailureKind.NOT_AUTHORIZED) {
        throw failed;
      }
      throw new KafkaCallException(
          failed.kind(),
          "%s; grant Describe on group %s and on %s to %s"
              .formatted(failed.getMessage(), group, String.join(", ", topics), user),
          failed);
    }
  }

  private Map<Partition, String> readMetadata(String group, List<String> topics, int millis) {
    var offsets =
        await(
            admin
                .listConsumerGroupOffsets(
                    group, new ListConsumerGroupOffsetsOptions().timeoutMs(millis))
                .partitionsToOffsetAndMetadata());
    var described =
        admin
            .describeTopics(topics, new DescribeTopicsOptions().timeoutMs(millis))
            .topicNameValues();
    var metadata = new HashMap<Partition, String>();
    for (var topic : topics) {
      for (int number = partitionCount(described.get(topic)) - 1; number >= 0; number--) {
        metadata.put(new Partition(topic, number), "");
      }
    }
    KafkaTypeConverter.committedIn(offsets)
        .forEach(
            (partition, offset) -> {
              if (topics.contains(partition.topic())) {
                metadata.put(partition, offset.metadata());
              }
            });
    return metadata;
  }

  /** A missing topic counts as one partition, which holds time back until the topic exists. */
  private int partitionCount(Future<TopicDescription> request) {
    try {
      var topic = await(request);
      return partitionCounts.merge(topic.topicId(), topic.partitions().size(), Math::max);
    } catch (KafkaException failed) {
      if (KafkaErrorClassifier.isMissingOrForbiddenTopic(failed)
          && !KafkaErrorClassifier.isNotAuthorized(failed)) {
        return 1;
      }
      throw failed;
    }
  }

  @Override
  public Map<Partition, Long> highWatermarks(Set<Partition> partitions) {
    return timed(
        leaderTimeout,
        () -> {
          var options = new DescribeClusterOptions().timeoutMs(leaderTimeout.millis());
          var brokers = admin.describeCluster(options).nodes();
          var reported = KafkaOffsetReader.logEnds(admin, partitions, leaderTimeout.get());
          return logEnds.confirm(reported, await(brokers), System.nanoTime());
        });
  }

  private static <T> T timed(AdaptiveTimeout timeout, Supplier<T> read) {
    long startedAt = System.nanoTime();
    try {
      return read.get();
    } catch (RuntimeException failure) {
      throw KafkaErrorClassifier.toFailedCall(KafkaOperation.READ_OFFSETS, failure);
    } finally {
      timeout.endedAfter(Duration.ofNanos(System.nanoTime() - startedAt));
    }
  }
}
