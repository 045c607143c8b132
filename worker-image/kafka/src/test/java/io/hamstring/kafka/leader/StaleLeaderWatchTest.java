package io.hamstring.kafka.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.kafka.internals.ClusterView;
import io.hamstring.kafka.internals.ClusterView.Leader;
import io.hamstring.kafka.runtime.DaemonExecutors;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The consumer is at offset 5, and has cached broker 1 as the leader. Time is simulated. */
class StaleLeaderWatchTest {

  private static final Partition IN = new Partition("in", 0);
  private static final Node FORMER = new Node(1, "localhost", 1);
  private static final Node NEXT = new Node(2, "localhost", 2);

  private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
  private final ExecutorService executor = DaemonExecutors.named("probe");
  private final List<Node> nextBootstrap = new ArrayList<>();
  private final Cluster cluster = new Cluster();
  private final StaleLeaderWatch watch =
      new StaleLeaderWatch(cluster, executor, nextBootstrap::addAll, 0);
  private long now;

  @BeforeEach
  void assign() {
    consumer.assign(Set.of(KafkaTypeConverter.toKafka(IN)));
    cacheLeader(FORMER, FORMER, NEXT);
    watch.startsAt(IN, 5);
  }

  @AfterEach
  void close() {
    watch.close();
  }

  @Test
  void replacesTheConsumerWithinTwentySecondsIfTheNewLeaderHasRecords() {
    cluster.current = new Leader(NEXT.id(), 1);

    assertThatThrownBy(() -> runFor(20))
        .isInstanceOf(KafkaCallException.class)
        .hasMessageContaining("broker 2 now leads in-0 and has records after offset 5");
    assertThat(nextBootstrap).containsExactly(NEXT);
  }

  @Test
  void waitsUntilTheNewLeaderHasRecords() {
    cluster.current = new Leader(NEXT.id(), 1);
    cluster.logEnd = 5;
    runFor(100);
    assertThat(cluster.verifications).isBetween(1, 10);

    cluster.logEnd = 6;

    assertThatThrownBy(() -> runFor(10)).isInstanceOf(KafkaCallException.class);
  }

  /** Offsets beyond the position are usual here, for example those of an open transaction. */
  @Test
  void anIdleConsumerThatFollowsAnElectionIsLeftAlone() {
    runFor(30);
    cluster.current = new Leader(NEXT.id(), 1);
    runFor(3);
    cacheLeader(NEXT, FORMER, NEXT);
    runFor(100);

    assertThat(cluster.probes).isPositive();
    assertThat(cluster.verifications).isZero();
  }

  @Test
  void aBusyPartitionCostsNoRequest() {
    for (int offset = 6; offset < 20; offset++) {
      watch.movedTo(IN, offset, now);
      runFor(9);
    }

    assertThat(cluster.probes).isZero();
  }

  @Test
  void aPausedPartitionCostsNoRequest() {
    consumer.pause(consumer.assignment());
    runFor(100);

    assertThat(cluster.probes).isZero();
  }

  @Test
  void aPartitionWithOneReplicaCostsNoRequest() {
    cacheLeader(FORMER, FORMER);
    runFor(100);

    assertThat(cluster.probes).isZero();
  }

  private void cacheLeader(Node leader, Node... replicas) {
    consumer.updatePartitions(
        IN.topic(), List.of(new PartitionInfo(IN.topic(), 0, leader, replicas, replicas)));
  }

  private void runFor(int seconds) {
    for (int second = 0; second < seconds; second++) {
      now += Duration.ofSeconds(1).toNanos();
      watch.update(consumer, now);
      KafkaOffsetReader.await(executor.submit(() -> {}));
    }
  }

  /** The former leader always answers with the first epoch. */
  private static final class Cluster implements StaleLeaderWatch.Brokers {
    Leader current = new Leader(FORMER.id(), 0);
    long logEnd = 9;
    int probes;
    int verifications;

    @Override
    public List<ClusterView> views(Set<String> topics, Set<Node> candidates) {
      probes++;
      return List.of(
          new ClusterView(List.of(FORMER, NEXT), Map.of(IN, new Leader(FORMER.id(), 0))),
          new ClusterView(List.of(NEXT), Map.of(IN, current)));
    }

    @Override
    public Map<Partition, LogEnd> verifiedLogEnds(Set<Partition> partitions, List<Node> brokers) {
      verifications++;
      return Map.of(IN, new LogEnd(logEnd, current.epoch()));
    }

    @Override
    public void close() {
      // It has no connections.
    }
  }
}
