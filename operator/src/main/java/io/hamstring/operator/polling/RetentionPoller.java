package io.hamstring.operator.polling;

import io.hamstring.operator.kafka.AdminErrorClassifier;
import io.hamstring.operator.kafka.PartialResults;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.PipelinePollConfig.StagePollConfig;
import io.hamstring.operator.kafka.TopicConfigs;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.StageRetention;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads each topic's retention time, and the offset below which records are close to expiring. Each
 * poll covers a limited number of topics. Used by one poll at a time.
 */
final class RetentionPoller {

  private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);
  private static final int MAX_TOPICS_PER_POLL = 50;

  private final Map<String, Instant> askedAt = new HashMap<>();
  private final Map<String, Duration> retentions = new HashMap<>();
  private final Set<String> withAppendTime = new HashSet<>();
  private final Map<String, String> deletionLimits = new HashMap<>();
  private final Map<String, String> refusals = new HashMap<>();
  private final Map<TopicPartition, Long> firstYoungOffsets = new HashMap<>();

  /**
   * Refreshes the topics that were read least recently.
   *
   * @param lagging the log end offsets of the partitions that have lag
   */
  CompletableFuture<Void> poll(
      Admin admin, Set<String> topics, Map<TopicPartition, Long> lagging, Instant now) {
    askedAt.keySet().retainAll(topics);
    retentions.keySet().retainAll(topics);
    withAppendTime.retainAll(topics);
    deletionLimits.keySet().retainAll(topics);
    firstYoungOffsets.keySet().retainAll(lagging.keySet());
    topics.forEach(topic -> askedAt.putIfAbsent(topic, Instant.EPOCH));
    var due =
        topics.stream()
            .filter(topic -> !now.isBefore(askedAt.get(topic).plus(REFRESH_INTERVAL)))
            .sorted(Comparator.comparing(askedAt::get))
            .limit(MAX_TOPICS_PER_POLL)
            .collect(Collectors.toSet());
    due.forEach(topic -> askedAt.put(topic, now));
    return TopicConfigs.describe(admin, due)
        .thenAccept(configs -> update(configs, due, topics))
        .thenCompose(_ -> findYoungOffsets(admin, due, lagging, now));
  }

  private void update(PartialResults<String, Config> configs, Set<String> due, Set<String> topics) {
    configs.succeeded().forEach(this::update);
    refusals.keySet().removeIf(topic -> due.contains(topic) || !topics.contains(topic));
    configs
        .failed()
        .forEach(
            (topic, failure) ->
                AdminErrorClassifier.refusalOf(
                        failure, "DescribeConfigs", "DescribeConfigs on topic " + topic)
                    .ifPresent(reason -> refusals.put(topic, reason)));
  }

  private CompletableFuture<Void> findYoungOffsets(
      Admin admin, Set<String> due, Map<TopicPartition, Long> lagging, Instant now) {
    var searches = new HashMap<TopicPartition, OffsetSpec>();
    for (var partition : lagging.keySet()) {
      var retention = retentions.get(partition.topic());
      if (retention != null && due.contains(partition.topic())) {
        long age = StageRetention.warningAge(retention).toMillis();
        searches.put(partition, OffsetSpec.forTimestamp(Math.max(0, now.toEpochMilli() - age)));
      }
    }
    if (searches.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    return PartialResults.collect(searches.keySet(), admin.listOffsets(searches)::partitionResult)
        .thenAccept(
            results ->
                results
                    .succeeded()
                    .forEach(
                        (partition, found) ->
                            firstYoungOffsets.put(
                                partition,
                                found.offset() < 0 ? lagging.get(partition) : found.offset())));
  }

  private void update(String topic, Config config) {
    deletionLimits.compute(topic, (_, _) -> TopicConfigs.deletionLimit(config).orElse(null));
    long millis = TopicConfigs.retentionMillis(config).orElse(TopicConfigs.UNLIMITED);
    if (millis == TopicConfigs.UNLIMITED) {
      retentions.remove(topic);
    } else {
      retentions.put(topic, Duration.ofMillis(millis));
    }
    if (TopicConfigs.text(config, "message.timestamp.type").equals("LogAppendTime")) {
      withAppendTime.add(topic);
    } else {
      withAppendTime.remove(topic);
    }
  }

  /** Whether the brokers are known to replace the timestamps of the topic's records. */
  boolean usesAppendTime(String topic) {
    return withAppendTime.contains(topic);
  }

  /**
   * The retention setting that lets Kafka delete the topic's records, such as {@code
   * retention.ms=1000}; empty if there is none or it has not been read.
   */
  Optional<String> deletionLimitOf(String topic) {
    return Optional.ofNullable(deletionLimits.get(topic));
  }

  Optional<String> unavailableFeature(StagePollConfig stage) {
    return stage.topics().stream()
        .sorted()
        .map(refusals::get)
        .filter(Objects::nonNull)
        .findFirst()
        .map("topic retention is not checked: "::concat);
  }

  StageRetention of(
      PipelinePollConfig pipeline,
      StagePollConfig stage,
      Set<Partition> partitions,
      Duration offsetsRetention) {
    var young = new HashMap<Partition, Long>();
    for (var partition : partitions) {
      var offset = firstYoungOffsets.get(new TopicPartition(partition.topic(), partition.number()));
      if (offset != null) {
        young.put(partition, offset);
      }
    }
    return new StageRetention(
        Integer.toHexString(
            Objects.hash(
                pipeline.kafkaCluster().bootstrapServers(), stage.group(), stage.inputs())),
        offsetsRetention,
        times(stage.inputs(), _ -> true),
        times(stage.outputs(), topic -> !usesAppendTime(topic)),
        Map.copyOf(young),
        pipeline.stages().stream()
            .flatMap(other -> other.outputs().stream())
            .filter(stage.inputs()::contains)
            .collect(Collectors.toUnmodifiableSet()));
  }

  private Map<String, Duration> times(List<String> topics, Predicate<String> counts) {
    return topics.stream()
        .distinct()
        .filter(topic -> retentions.containsKey(topic) && counts.test(topic))
        .collect(Collectors.toUnmodifiableMap(topic -> topic, retentions::get));
  }
}
