package io.hamstring.kafka.tables;

import static io.hamstring.kafka.tables.AdminFutures.byTopic;

import io.hamstring.kafka.config.ClientProperties;
import io.hamstring.recovery.client.FeederClient.Offsets;
import io.hamstring.recovery.client.TableClient.ByTopic;
import io.hamstring.recovery.client.TableClient.Cleanup;
import io.hamstring.recovery.client.TableClient.Topic;
import io.hamstring.stage.Partition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;

/**
 * Sends the requests for lookup tables and their feeders over one admin client, and awaits them
 * while it follows the leaders. The result for a failed topic throws a {@link KafkaException}.
 * Thread-safe.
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
                session, new CompletableFuture<>(), () -> CleanupRequest.send(session, topics)));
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
            leaders.await(
                session,
                partitions,
                OffsetRequests.listOffsets(session, partitions, spec, isolation)));
  }

  /** See {@link OffsetRequests#ofGroup}. */
  ByTopic<Offsets> groupOffsets(String group, Set<Partition> partitions, ByTopic<String> topicIds) {
    return client.call(
        session ->
            leaders.await(
                session, partitions, OffsetRequests.ofGroup(session, group, partitions, topicIds)));
  }

  /** Discards the leaders that the admin client has cached. */
  void reconnect() {
    client.replace(List.of());
  }

  void close() {
    client.close();
  }
}
