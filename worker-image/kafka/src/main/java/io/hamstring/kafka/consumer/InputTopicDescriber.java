package io.hamstring.kafka.consumer;

import static io.hamstring.kafka.admin.KafkaOffsetReader.await;

import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.stage.Partition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;

/**
 * Describes a worker's input topics and their cluster. Thread-safe.
 *
 * <p>Describing the topics by name takes three requests. Once their IDs are known, one request by
 * ID is enough, because a matching topic ID also proves that the cluster is the same.
 */
final class InputTopicDescriber {

  private final Admin admin;
  private final List<String> names;
  private volatile InputTopics latest = InputTopics.NONE;

  InputTopicDescriber(Admin admin, List<String> names) {
    this.admin = admin;
    this.names = names;
  }

  InputTopics latest() {
    return latest;
  }

  CompletableFuture<InputTopics> describe(int timeoutMillis) {
    var known = latest;
    var ids =
        known.summaries().values().stream().map(summary -> Uuid.fromString(summary.id())).toList();
    boolean knowsAll =
        known.summaries().keySet().containsAll(names) && !ids.contains(Uuid.ZERO_UUID);
    var described = knowsAll ? byId(ids, known.clusterId(), timeoutMillis) : byName(timeoutMillis);
    return described.thenApply(this::remember);
  }

  private InputTopics remember(InputTopics topics) {
    latest = topics;
    return topics;
  }

  /**
   * Describes the topics by ID, and falls back to their names if a topic was recreated or the
   * brokers do not support that request.
   */
  private CompletableFuture<InputTopics> byId(List<Uuid> ids, String clusterId, int millis) {
    return admin
        .describeTopics(
            TopicCollection.ofTopicIds(ids), new DescribeTopicsOptions().timeoutMs(millis))
        .allTopicIds()
        .toCompletionStage()
        .toCompletableFuture()
        .thenApply(topics -> summarize(clusterId, topics.values()))
        .exceptionallyCompose(
            failure ->
                KafkaErrorClassifier.causeChain(failure).stream()
                        .anyMatch(KafkaErrorClassifier::isTimeout)
                    ? CompletableFuture.failedFuture(failure)
                    : byName(millis));
  }

  private CompletableFuture<InputTopics> byName(int millis) {
    var topics =
        admin
            .describeTopics(names, new DescribeTopicsOptions().timeoutMs(millis))
            .topicNameValues();
    var cluster = admin.describeCluster(new DescribeClusterOptions().timeoutMs(millis)).clusterId();
    var calls = new ArrayList<KafkaFuture<?>>(topics.values());
    calls.add(cluster);
    return CompletableFuture.allOf(
            calls.stream()
                .map(call -> call.toCompletionStage().toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new))
        .handle((_, _) -> summarize(await(cluster), existing(topics.values())));
  }

  private static List<TopicDescription> existing(Collection<KafkaFuture<TopicDescription>> topics) {
    var found = new ArrayList<TopicDescription>();
    for (var topic : topics) {
      try {
        found.add(await(topic));
      } catch (KafkaException failed) {
        if (!KafkaErrorClassifier.isMissingOrForbiddenTopic(failed)) {
          throw failed;
        }
      }
    }
    return found;
  }

  private static InputTopics summarize(String clusterId, Collection<TopicDescription> topics) {
    var summaries = new HashMap<String, OffsetSnapshot.Topic>();
    var leaders = new HashMap<Partition, Integer>();
    for (var topic : topics) {
      summaries.put(
          topic.name(),
          new OffsetSnapshot.Topic(topic.topicId().toString(), topic.partitions().size()));
      topic.partitions().stream()
          .filter(info -> info.leader() != null && !info.leader().isEmpty())
          .forEach(
              info ->
                  leaders.put(new Partition(topic.name(), info.partition()), info.leader().id()));
    }
    return new InputTopics(clusterId, summaries, leaders);
  }
}
