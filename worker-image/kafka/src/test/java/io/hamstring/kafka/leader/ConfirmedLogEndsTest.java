package io.hamstring.kafka.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.kafka.internals.ClusterView;
import io.hamstring.kafka.internals.ClusterView.Leader;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;

/** Broker 1 reports the high watermark 5 with the leader epoch 0. */
class ConfirmedLogEndsTest implements StaleLeaderWatch.Brokers {

  private static final Partition IN = new Partition("in", 0);
  private static final Node FORMER = new Node(1, "localhost", 1);
  private static final Node NEXT = new Node(2, "localhost", 2);
  private static final List<Node> BOTH = List.of(FORMER, NEXT);
  private static final ClusterView BEFORE = new ClusterView(BOTH, Map.of(IN, new Leader(1, 0)));
  private static final ClusterView AFTER =
      new ClusterView(List.of(NEXT), Map.of(IN, new Leader(2, 1)));

  private final ConfirmedLogEnds ends = new ConfirmedLogEnds(this, Runnable::run);
  private List<ClusterView> views = List.of();
  private List<Node> verifiedThrough;

  @Test
  void acceptsALeaderThatTwoBrokersRegardAsCurrent() {
    views = List.of(BEFORE, BEFORE);

    assertThat(confirm(BOTH, 0)).containsExactly(Map.entry(IN, 5L));
    assertThat(verifiedThrough).isNull();
  }

  @Test
  void replacesTheEndOfAFormerLeaderAtMostEveryFiveSeconds() {
    views = List.of(BEFORE, AFTER);

    assertThat(confirm(BOTH, 0)).containsExactly(Map.entry(IN, 9L));
    assertThat(verifiedThrough).containsExactly(NEXT);
    assertThat(confirm(BOTH, 4)).isEmpty();
    assertThat(confirm(BOTH, 5)).containsExactly(Map.entry(IN, 9L));
  }

  @Test
  void oneOfSeveralBrokersProvesNothing() {
    views = List.of(BEFORE);

    assertThat(confirm(BOTH, 0)).isEmpty();
  }

  @Test
  void theOnlyBrokerNeedsNoWitness() {
    assertThat(confirm(List.of(FORMER), 0)).containsExactly(Map.entry(IN, 5L));
  }

  private Map<Partition, Long> confirm(List<Node> cluster, int second) {
    return ends.confirm(
        Map.of(IN, new LogEnd(5, 0)), cluster, Duration.ofSeconds(second).toNanos());
  }

  @Override
  public List<ClusterView> views(Set<String> topics, Set<Node> candidates) {
    return views;
  }

  @Override
  public Map<Partition, LogEnd> verifiedLogEnds(Set<Partition> partitions, List<Node> brokers) {
    verifiedThrough = brokers;
    return Map.of(IN, new LogEnd(9, 1));
  }

  @Override
  public void close() {
    // It has no connections.
  }
}
