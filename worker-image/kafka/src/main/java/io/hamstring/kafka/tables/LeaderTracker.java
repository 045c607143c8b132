package io.hamstring.kafka.tables;

import static io.hamstring.kafka.tables.AdminFutures.allOf;
import static io.hamstring.kafka.tables.AdminFutures.byTopic;
import static io.hamstring.kafka.tables.AdminFutures.copyOf;

import io.hamstring.kafka.tables.SharedAdminClient.Session;
import io.hamstring.recovery.client.TableClient.Topic;
import io.hamstring.stage.Partition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;

/**
 * Follows the partition leaders for {@link TableAdmin}. Thread-safe.
 *
 * <p>The Kafka clients wait for a silent leader until their request timeout, even if another broker
 * has been elected. This class therefore watches the metadata while a response is late, and
 * replaces the clients when a leader has departed.
 */
final class LeaderTracker {

  private final SharedAdminClient client;
  private final AdminTimeouts timeouts;
  private final Map<Partition, Node> leaders = new ConcurrentHashMap<>();
  private volatile Consumer<Map<Partition, Node>> onNewLeaders = _ -> {};

  /** The metadata names no leader for a partition. */
  static final class LeaderUnknownException extends KafkaException {
    private static final long serialVersionUID = 1L;

    private LeaderUnknownException(String message) {
      super(message);
    }
  }

  LeaderTracker(SharedAdminClient client, AdminTimeouts timeouts) {
    this.client = client;
    this.timeouts = timeouts;
  }

  void onNewLeaders(Consumer<Map<Partition, Node>> listener) {
    onNewLeaders = listener;
  }

  /** Waits for the metadata until {@code cancellation} completes, and follows its leaders. */
  Map<String, CompletableFuture<TopicDescription>> describe(
      Session session, Set<String> topics, CompletableFuture<?> cancellation) {
    var descriptions =
        askAnyBroker(
            session,
            cancellation,
            () -> {
              var responses = session.admin().describeTopics(topics).topicNameValues();
              return byTopic(topics, topic -> copyOf(responses.get(topic)));
            });
    followLeaders(
        descriptions.values().stream()
            .filter(AdminFutures::hasSucceeded)
            .map(CompletableFuture::join)
            .toList());
    return descriptions;
  }

  /** A repeated request goes to another broker, because the client prefers an idle connection. */
  <T> Map<String, CompletableFuture<T>> askAnyBroker(
      Session session,
      CompletableFuture<?> cancellation,
      Supplier<Map<String, CompletableFuture<T>>> request) {
    long firstSentAt = System.nanoTime();
    var first = request.get();
    var firstEnded = allOf(first.values());
    if (session.endsWithin(timeouts.patience(), firstEnded, cancellation)) {
      return timed(first, firstSentAt);
    }
    long secondSentAt = System.nanoTime();
    var second = request.get();
    session.awaitAny(firstEnded, allOf(second.values()), cancellation);
    return firstEnded.isDone() ? timed(first, firstSentAt) : timed(second, secondSentAt);
  }

  private <T> Map<String, CompletableFuture<T>> timed(
      Map<String, CompletableFuture<T>> responses, long sentAt) {
    if (responses.values().stream().anyMatch(AdminFutures::hasSucceeded)) {
      timeouts.described(System.nanoTime() - sentAt);
    }
    return responses;
  }

  /**
   * Replaces the clients if a leader has left the in-sync replicas. A former leader that is still
   * in sync responds, and redirects the clients itself.
   */
  private void followLeaders(List<TopicDescription> descriptions) {
    var successors = new HashMap<Partition, Node>();
    for (var description : descriptions) {
      for (var info : description.partitions()) {
        if (isKnown(info.leader())) {
          var partition = new Partition(description.name(), info.partition());
          var former = leaders.put(partition, info.leader());
          if (former != null && !former.equals(info.leader()) && !info.isr().contains(former)) {
            successors.put(partition, info.leader());
          }
        }
      }
    }
    if (!successors.isEmpty()) {
      onNewLeaders.accept(successors);
      client.replace(successors.values().stream().distinct().toList());
    }
  }

  private static boolean isKnown(Node leader) {
    return leader != null && !leader.isEmpty();
  }

  /** Throws a {@link LeaderUnknownException} if a partition has no leader. */
  static Topic withLeaders(TopicDescription description) {
    for (var partition : description.partitions()) {
      if (!isKnown(partition.leader())) {
        throw new LeaderUnknownException(
            new Partition(description.name(), partition.partition()) + " has no leader");
      }
    }
    return new Topic(description.topicId().toString(), description.partitions().size());
  }

  /**
   * Waits for responses from the leaders. While they are late, it fails the topics that are missing
   * or lack a leader. The admin client would not report either cause, but retry until it times out.
   */
  <T> Map<String, CompletableFuture<T>> await(
      Session session, Set<Partition> partitions, Map<String, CompletableFuture<T>> responses) {
    var ended = allOf(responses.values());
    while (!session.endsWithin(timeouts.patience(), ended)) {
      describe(session, responses.keySet(), ended)
          .forEach(
              (topic, description) ->
                  description
                      .thenAccept(described -> requirePartitions(described, partitions))
                      .exceptionally(
                          failure -> {
                            responses.get(topic).completeExceptionally(failure);
                            return null;
                          }));
    }
    return responses;
  }

  private static void requirePartitions(TopicDescription description, Set<Partition> partitions) {
    if (partitions.contains(
        new Partition(description.name(), withLeaders(description).partitions()))) {
      throw new LeaderUnknownException(
          "a broker does not know all partitions of " + description.name());
    }
  }
}
