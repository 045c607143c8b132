package io.hamstring.kafka.leader;

import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.kafka.internals.ClusterView;
import io.hamstring.kafka.internals.Linkage;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;

/**
 * Filters out the high watermarks of former leaders, over connections that stay open. A leader that
 * is cut off from the controller keeps reporting an old log end, which would make new records look
 * like silence. Used by one thread at a time.
 */
public final class ConfirmedLogEnds {

  /** If one broker is stale, at least one of two responses is up to date. */
  private static final int WITNESSES = 2;

  /** Reading from the current leaders opens new connections. */
  private static final Duration VERIFY_INTERVAL = Duration.ofSeconds(5);

  private final StaleLeaderWatch.Brokers brokers;
  private final Executor connectionThread;
  private Long verifiedAt;

  /**
   * @param connectionThread the only thread that can use the connections of {@code brokers}
   */
  ConfirmedLogEnds(StaleLeaderWatch.Brokers brokers, Executor connectionThread) {
    this.brokers = brokers;
    this.connectionThread = connectionThread;
  }

  /**
   * Returns the offsets whose leaders two brokers still regard as current. The offsets of other
   * partitions are read again from their current leaders, or are left out.
   *
   * @param reported log ends that were read before this call
   * @param cluster the brokers, according to any of them
   */
  public Map<Partition, Long> confirm(
      Map<Partition, LogEnd> reported, Collection<Node> cluster, long now) {
    var ends = new HashMap<>(reported);
    if (cluster.size() >= WITNESSES && !ends.isEmpty() && Linkage.problem().isEmpty()) {
      var topics = ends.keySet().stream().map(Partition::topic).collect(Collectors.toSet());
      var views =
          KafkaOffsetReader.await(
              CompletableFuture.supplyAsync(
                  () -> brokers.views(topics, Set.copyOf(cluster)), connectionThread));
      if (views.size() < WITNESSES) {
        return Map.of();
      }
      var stale = new HashSet<>(ends.keySet());
      stale.removeIf(one -> !ends.get(one).isOfLeaderBefore(highestEpoch(one, views)));
      ends.keySet().removeAll(stale);
      if (!stale.isEmpty()
          && (verifiedAt == null || now - verifiedAt >= VERIFY_INTERVAL.toNanos())) {
        verifiedAt = now;
        var any = stale.iterator().next();
        var newest =
            views.stream().max(Comparator.comparingInt(view -> highestEpoch(any, List.of(view))));
        ends.putAll(brokers.verifiedLogEnds(stale, newest.orElseThrow().brokers()));
      }
    }
    var offsets = new HashMap<Partition, Long>();
    ends.forEach((partition, end) -> offsets.put(partition, end.offset()));
    return offsets;
  }

  private static int highestEpoch(Partition partition, List<ClusterView> views) {
    return views.stream()
        .map(view -> view.leaders().get(partition))
        .filter(Objects::nonNull)
        .mapToInt(ClusterView.Leader::epoch)
        .max()
        .orElse(-1);
  }
}
