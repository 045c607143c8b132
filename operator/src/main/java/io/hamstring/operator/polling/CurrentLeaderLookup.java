package io.hamstring.operator.polling;

import io.hamstring.operator.kafka.KafkaCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads log ends from the current leaders. The polling client caches leaders, so this class uses a
 * new client per broker and takes the response with the highest leader epoch.
 *
 * @param timeout the current timeout of the polls
 * @param threads for creating and closing clients, which can block
 */
record CurrentLeaderLookup(KafkaCluster cluster, Supplier<Duration> timeout, Executor threads)
    implements StaleLogEndFilter.Lookup {

  /**
   * The minimum number of brokers that must respond for a partition. With two responses, at least
   * one does not come from the suspected stale leader.
   */
  private static final int MIN_BROKERS = 2;

  private static final int MAX_BROKERS = 5;

  @Override
  public CompletableFuture<Map<TopicPartition, LeaderOffsets>> read(
      Set<TopicPartition> partitions, Collection<Node> brokers) {
    var shuffled = new ArrayList<>(brokers);
    Collections.shuffle(shuffled);
    var views =
        shuffled.stream().limit(MAX_BROKERS).map(broker -> readAt(broker, partitions)).toList();
    return CompletableFuture.allOf(views.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> newestOf(views.stream().map(CompletableFuture::join).toList(), partitions));
  }

  private static Map<TopicPartition, LeaderOffsets> newestOf(
      List<Map<TopicPartition, LeaderOffsets>> views, Set<TopicPartition> partitions) {
    var newest = new HashMap<TopicPartition, LeaderOffsets>();
    for (var partition : partitions) {
      var responses =
          views.stream().flatMap(view -> Stream.ofNullable(view.get(partition))).toList();
      if (responses.size() >= Math.min(MIN_BROKERS, views.size())) {
        responses.stream()
            .max(Comparator.comparingInt(LeaderOffsets::leaderEpoch))
            .ifPresent(offsets -> newest.put(partition, offsets));
      }
    }
    return newest;
  }

  private CompletableFuture<Map<TopicPartition, LeaderOffsets>> readAt(
      Node broker, Set<TopicPartition> partitions) {
    return CompletableFuture.supplyAsync(
            () -> cluster.createClientAt(broker, "hamstring-operator-leaders", timeout.get()),
            threads)
        .thenCompose(
            admin ->
                readWith(admin, partitions)
                    .whenCompleteAsync((_, _) -> admin.close(Duration.ZERO), threads))
        .exceptionally(_ -> Map.of());
  }

  /**
   * Reads the end offsets of the partitions, and omits those whose request fails. The admin
   * client's own timeout limits each request.
   */
  private static CompletableFuture<Map<TopicPartition, LeaderOffsets>> readWith(
      Admin admin, Set<TopicPartition> partitions) {
    var request =
        partitions.stream()
            .collect(Collectors.toMap(partition -> partition, _ -> OffsetSpec.latest()));
    var stable = admin.listOffsets(request, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED));
    var ends = admin.listOffsets(request, new ListOffsetsOptions(IsolationLevel.READ_UNCOMMITTED));
    var found = new ConcurrentHashMap<TopicPartition, LeaderOffsets>();
    var responses = new ArrayList<CompletableFuture<Void>>();
    for (var partition : partitions) {
      responses.add(
          stable
              .partitionResult(partition)
              .toCompletionStage()
              .thenCombine(ends.partitionResult(partition).toCompletionStage(), LeaderOffsets::of)
              .thenAccept(offsets -> found.put(partition, offsets))
              .toCompletableFuture());
    }
    return CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new))
        .handle((_, _) -> found);
  }
}
