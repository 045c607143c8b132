package io.hamstring.kafka.tables;

import static io.hamstring.kafka.tables.AdminFutures.allOf;
import static io.hamstring.kafka.tables.AdminFutures.byTopic;
import static io.hamstring.kafka.tables.AdminFutures.copyOf;

import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.kafka.config.ClientProperties;
import io.hamstring.kafka.tables.SharedAdminClient.Session;
import io.hamstring.recovery.client.FeederClient.Offsets;
import io.hamstring.recovery.client.TableClient.ByTopic;
import io.hamstring.recovery.client.TableClient.Cleanup;
import io.hamstring.recovery.client.TableClient.Topic;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Requests the metadata, settings and offsets of lookup tables and their feeders. The result for a
 * failed topic throws a {@link KafkaException}. Thread-safe.
 */
public final class TableAdmin {

  private final SharedAdminClient client;
  private final LeaderTracker leaders;

  public TableAdmin(Supplier<ClientProperties> properties) {
    var timeouts = new AdminTimeouts();
    client = new SharedAdminClient(() -> settings(properties.get()), timeouts);
    leaders = new LeaderTracker(client, timeouts);
  }

  private static Map<String, Object> settings(ClientProperties properties) {
    var settings = properties.admin();
    settings.put("client.id", clientId(properties));
    settings.put("retry.backoff.ms", 50);
    settings.put("retry.backoff.max.ms", 250);
    return settings;
  }

  static String clientId(ClientProperties properties) {
    return properties.incarnation().instanceId() + "-lookup";
  }

  /** Sets the listener for the successors of departed leaders. Any thread can call it. */
  void onNewLeaders(Consumer<Map<Partition, Node>> listener) {
    leaders.onNewLeaders(listener);
  }

  /** Fails for a topic with a partition that has no leader. */
  ByTopic<Topic> describe(Set<String> topics) {
    return client.call(
        session -> {
          var descriptions = leaders.describe(session, topics, new CompletableFuture<>());
          return byTopic(
              topics, topic -> descriptions.get(topic).thenApply(LeaderTracker::withLeaders));
        });
  }

  ByTopic<String> topicIds(Set<String> topics) {
    var descriptions =
        client.call(session -> leaders.describe(session, topics, new CompletableFuture<>()));
    return topic -> descriptions.of(topic).topicId().toString();
  }

  /** Empty if the brokers refuse the request or omit a setting. A timeout is a failure. */
  ByTopic<Optional<Cleanup>> cleanup(Set<String> topics) {
    return client.call(
        session ->
            leaders.askAnyBroker(
                session, new CompletableFuture<>(), () -> requestCleanup(session, topics)));
  }

  private static Map<String, CompletableFuture<Optional<Cleanup>>> requestCleanup(
      Session session, Set<String> topics) {
    var resources = byTopic(topics, topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic));
    var responses = session.admin().describeConfigs(resources.values()).values();
    return byTopic(
        topics,
        topic ->
            copyOf(responses.get(resources.get(topic)))
                .thenApply(TableAdmin::cleanupOf)
                .exceptionallyCompose(
                    failure ->
                        KafkaErrorClassifier.isRefusal(failure)
                            ? CompletableFuture.completedFuture(Optional.empty())
                            : CompletableFuture.failedFuture(failure)));
  }

  private static Optional<Cleanup> cleanupOf(Config config) {
    return setting(config, TopicConfig.CLEANUP_POLICY_CONFIG)
        .flatMap(
            policy ->
                setting(config, TopicConfig.DELETE_RETENTION_MS_CONFIG)
                    .map(
                        millis ->
                            new Cleanup(
                                policy.contains(TopicConfig.CLEANUP_POLICY_COMPACT),
                                Duration.ofMillis(Long.parseLong(millis)))));
  }

  private static Optional<String> setting(Config config, String name) {
    return Optional.ofNullable(config.get(name)).map(entry -> entry.value());
  }

  ByTopic<Map<Partition, Long>> startOffsets(Set<Partition> partitions) {
    return offsets(partitions, OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
  }

  ByTopic<Map<Partition, Long>> endOffsets(Set<Partition> partitions, IsolationLevel isolation) {
    return offsets(partitions, OffsetSpec.latest(), isolation);
  }

  private ByTopic<Map<Partition, Long>> offsets(
      Set<Partition> partitions, OffsetSpec spec, IsolationLevel isolation) {
    return client.call(
        session ->
            leaders.await(session, partitions, listOffsets(session, partitions, spec, isolation)));
  }

  /**
   * Reads high watermarks and a group's offsets in one round trip, omitting the offsets that the
   * group lacks. It does not require stable offsets, because a busy group has an open transaction
   * almost all the time.
   *
   * @param topicIds the current IDs of the partitions' topics
   */
  ByTopic<Offsets> groupOffsets(String group, Set<Partition> partitions, ByTopic<String> topicIds) {
    var wanted =
        new ListConsumerGroupOffsetsSpec().topicPartitions(KafkaTypeConverter.toKafka(partitions));
    return client.call(
        session -> {
          var ends =
              listOffsets(
                  session, partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
          var committed =
              copyOf(
                      session
                          .admin()
                          .listConsumerGroupOffsets(Map.of(group, wanted))
                          .partitionsToOffsetAndMetadata(group))
                  .thenCompose(offsets -> ofCurrentTopics(session, offsets, topicIds));
          var both =
              byTopic(
                  ends.keySet(),
                  topic -> ends.get(topic).thenCombine(committed, TableAdmin::offsetsOf));
          return leaders.await(session, partitions, both);
        });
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

  private static Map<String, CompletableFuture<Map<Partition, Long>>> listOffsets(
      Session session, Set<Partition> partitions, OffsetSpec spec, IsolationLevel isolation) {
    var requests =
        partitions.stream().collect(Collectors.toMap(KafkaTypeConverter::toKafka, any -> spec));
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
                  all ->
                      results.keySet().stream()
                          .collect(Collectors.toMap(one -> one, one -> results.get(one).join())));
        });
  }

  /** Discards the leaders that the admin client has cached. */
  void reconnect() {
    client.replace(List.of());
  }

  void close() {
    client.close();
  }
}
