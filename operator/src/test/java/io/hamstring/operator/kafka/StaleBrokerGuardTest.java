package io.hamstring.operator.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.kafka.StaleBrokerGuard.Verdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

class StaleBrokerGuardTest {

  private final StaleBrokerGuard guard = new StaleBrokerGuard();

  /** What each broker lists. The others do not respond. */
  private final Map<Integer, List<Node>> lists = new HashMap<>();

  private final List<Integer> asked = new ArrayList<>();

  @Test
  void singleBrokerNeedsNoRequest() {
    assertThat(check(nodes(1), 1)).isEqualTo(Verdict.CURRENT);
    assertThat(asked).isEmpty();
  }

  @Test
  void largeClusterCostsThreeRequests() {
    var all = IntStream.rangeClosed(1, 30).toArray();
    list(nodes(all), all);

    assertThat(check(nodes(all), all)).isEqualTo(Verdict.CURRENT);
    assertThat(asked).hasSize(3);
  }

  @Test
  void brokerThatIsDownChangesNothing() {
    list(nodes(1, 2, 3), 1, 2);
    assertThat(check(nodes(1, 2, 3), 1)).as("before it is fenced").isEqualTo(Verdict.CURRENT);

    list(nodes(1, 2), 1, 2);
    assertThat(check(nodes(1, 2), 1)).isEqualTo(Verdict.CURRENT);
    assertThat(guard.routing().excluded()).isEmpty();
  }

  @Test
  void staleBrokerIsExcludedUntilItIsListedAgain() {
    list(nodes(1), 1);
    list(nodes(1, 2), 2);
    assertThat(check(nodes(1, 2), 2)).isEqualTo(Verdict.STALE);
    assertThat(check(nodes(1), 1)).isEqualTo(Verdict.CURRENT);
    assertThat(guard.routing().excluded()).containsExactly(2);

    list(nodes(1, 2), 1, 2);
    assertThat(check(nodes(1, 2), 1)).isEqualTo(Verdict.CURRENT);
    assertThat(guard.routing().excluded()).isEmpty();
  }

  @Test
  void cachedLeaderIsStaleAlsoIfTheBrokerListIsCurrent() {
    list(nodes(1), 1);

    assertThat(check(nodes(1), 1, 2)).isEqualTo(Verdict.STALE);
    assertThat(guard.routing().excluded()).containsExactly(2);
  }

  @Test
  void staleListDoesNotExcludeABrokerThatWasRestartingAtTheCut() {
    list(nodes(1, 2), 1, 2);
    list(nodes(1, 3), 3);

    assertThat(check(nodes(1, 2, 3), 2, 3)).isEqualTo(Verdict.STALE);
    assertThat(guard.routing().excluded()).containsExactly(3);
  }

  @Test
  void twoStaleBrokersDoNotVouchForEachOtherAgainstAThirdResponder() {
    list(nodes(1, 2, 3), 1, 2, 3);
    list(nodes(1, 2, 3, 4, 5), 4, 5);

    assertThat(check(nodes(1, 2, 3, 4, 5), 1, 4, 5)).isEqualTo(Verdict.STALE);
    assertThat(guard.routing().excluded()).containsExactlyInAnyOrder(4, 5);
  }

  @Test
  void brokerCannotVouchForItself() {
    var all = nodes(1, 2, 3, 4, 5);
    list(all, 5);

    assertThat(check(all, 5)).isEqualTo(Verdict.UNVERIFIED);
    assertThat(asked).hasSize(3);
    assertThat(guard.routing().excluded()).isEmpty();
  }

  @Test
  void restartedBrokerReturnsAlsoIfItIsTheOnlyOtherWitness() {
    list(nodes(1, 2), 1, 2);
    assertThat(check(nodes(1, 2, 3), 1, 3)).isEqualTo(Verdict.STALE);

    lists.clear();
    list(nodes(1, 2, 3), 1, 3);
    assertThat(check(nodes(1, 2, 3), 1)).isEqualTo(Verdict.UNVERIFIED);
    assertThat(check(nodes(1, 2, 3), 1, 3)).isEqualTo(Verdict.CURRENT);
  }

  private Verdict check(List<Node> brokers, int... responders) {
    guard.reset();
    IntStream.of(responders).forEach(guard.routing().responders()::add);
    var verdict = guard.check(brokers, this::describeCluster).join();
    assertThat(guard.routing().lookupBroker()).isEmpty();
    return verdict;
  }

  private KafkaFuture<Collection<Node>> describeCluster() {
    int broker = guard.routing().lookupBroker().orElseThrow().id();
    asked.add(broker);
    var response = new KafkaFutureImpl<Collection<Node>>();
    if (lists.containsKey(broker)) {
      response.complete(lists.get(broker));
    } else {
      response.completeExceptionally(new TimeoutException());
    }
    return response;
  }

  private void list(List<Node> listed, int... brokers) {
    IntStream.of(brokers).forEach(broker -> lists.put(broker, listed));
  }

  private static List<Node> nodes(int... ids) {
    return IntStream.of(ids).mapToObj(id -> new Node(id, "kafka-" + id, 9092)).toList();
  }
}
