package io.hamstring.kafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.KafkaTestCluster;
import io.hamstring.kafka.TestKafka;
import io.hamstring.recovery.conformance.TestCluster.TestTimeouts;
import io.hamstring.recovery.conformance.TestGroupMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
public class ReleasedPartitionsTest {

  private static final String JOINING = "joining";

  @TempDir Path folder;
  private final ReleasedPartitions releasedPartitions = new ReleasedPartitions(() -> null);
  private long millis;

  @Test
  void aPartitionIsFreeWhenItsOwnerHasTheNextEpoch() {
    var joining = member(JOINING, 2, Set.of(), Set.of(0));

    assertThat(mustJoin(Set.of(), joining, owner("old", 1, 0, 1))).isFalse();
    // The owner still processes records of partition 0.
    assertThat(mustJoin(Set.of(), joining, owner("old", 1, 1))).isFalse();
    assertThat(mustJoin(Set.of(), joining, owner("old", 2, 1))).isTrue();
  }

  @Test
  void partitionsOfARemovedMemberAreFree() {
    var joining = member(JOINING, 2, Set.of(), Set.of(0));

    assertThat(mustJoin(Set.of(), joining, owner("old", 1, 0))).isFalse();
    assertThat(mustJoin(Set.of(), joining)).isTrue();
  }

  @Test
  void aMemberJoinsAtMostFourTimesForEachRemoval() {
    var joining = member(JOINING, 2, Set.of(), Set.of(0));
    // The search is still going on at the second removal.
    millis = Duration.ofNanos(System.nanoTime()).plusMinutes(1).toMillis();

    for (int removal = 0; removal < 2; removal++) {
      releasedPartitions.memberRemoved();
      for (int join = 0; join < 4; join++) {
        assertThat(mustJoin(Set.of(), joining)).isTrue();
      }
      assertThat(mustJoin(Set.of(), joining)).isFalse();
    }
  }

  @Test
  void aFailedRequestEndsOnlyTheCurrentSearch() {
    var requests = new AtomicInteger();
    var search =
        new ReleasedPartitions(
            () -> {
              requests.incrementAndGet();
              return CompletableFuture.failedFuture(new KafkaException("no coordinator"));
            });
    search.mustJoinAgain(JOINING, Set::of);
    search.mustJoinAgain(JOINING, Set::of);
    assertThat(requests).hasValue(1);

    search.memberRemoved();
    search.mustJoinAgain(JOINING, Set::of);

    assertThat(requests).hasValue(2);
  }

  @Test
  void aPartOfTheShareWaitsForTheRest() {
    var joining = member(JOINING, 2, Set.of(), Set.of(0, 1));
    assertThat(mustJoin(Set.of(), joining, owner("old", 1, 0), owner("slow", 1, 1))).isFalse();

    assertThat(mustJoin(Set.of(), joining, owner("old", 2), owner("slow", 1, 1))).isFalse();
    millis = 249;
    assertThat(mustJoin(Set.of(), joining, owner("old", 2), owner("slow", 1, 1))).isFalse();
    millis = 250;
    assertThat(mustJoin(Set.of(), joining, owner("old", 2), owner("slow", 1, 1))).isTrue();
  }

  @Test
  void aMemberWithItsWholeShareWaitsForNothing() {
    assertThat(mustJoin(Set.of(), member(JOINING, 1, Set.of(), Set.of()))).isFalse();
    assertThat(mustJoin(Set.of(0), member(JOINING, 1, Set.of(0), Set.of(0)))).isFalse();
  }

  @Test
  void aMemberThatIsStartingPartitionsIsNotInterrupted() {
    var joining = member(JOINING, 1, Set.of(0), Set.of(0, 1));

    assertThat(mustJoin(Set.of(), joining)).isFalse();
    assertThat(mustJoin(Set.of(0), joining)).isTrue();
  }

  @Test
  void theMemberWithTheFewestPartitionsMakesTheBrokersAssignThoseOfARemovedOne() {
    var other = owner("other", 2, 1, 2);
    var inTwoSeconds = System.nanoTime() + Duration.ofSeconds(2).toNanos();
    var outdated =
        group(
            GroupType.CONSUMER,
            GroupState.ASSIGNING,
            3,
            other,
            member(JOINING, 2, Set.of(0), Set.of(0)));

    assertThat(mustJoinAgain("other", Set.of(1, 2), outdated, inTwoSeconds)).isFalse();
    assertThat(mustJoinAgain(JOINING, Set.of(0), outdated, inTwoSeconds)).isTrue();
    // Brokers do this at most once a second.
    assertThat(mustJoinAgain(JOINING, Set.of(0), outdated, inTwoSeconds + 1)).isFalse();
  }

  @Test
  void aNewMemberOfAClassicGroupTakesPartInTheCurrentRebalance() {
    var joining = member(JOINING, 1, Set.of(), Set.of());
    var rebalancing = group(GroupType.CLASSIC, GroupState.PREPARING_REBALANCE, 0, joining);
    var stable = group(GroupType.CLASSIC, GroupState.STABLE, 0, joining);

    assertThat(mustJoinAgain(JOINING, Set.of(), stable, 0)).isFalse();
    assertThat(mustJoinAgain(JOINING, Set.of(), rebalancing, 0)).isTrue();
    assertThat(mustJoinAgain(JOINING, Set.of(0), rebalancing, 0)).isFalse();
  }

  private boolean mustJoinAgain(
      String memberId, Set<Integer> assigned, ConsumerGroupDescription group, long now) {
    return releasedPartitions.mustJoinAgain(group, memberId, partitions(assigned), now);
  }

  @Test
  void membersTakeReleasedPartitionsBeforeTheirNextHeartbeat() {
    // The heartbeats are so far apart that none is sent during the test.
    var options =
        TestKafka.brokerOptions(folder.resolve("broker"))
            .with("group.consumer.max.heartbeat.interval.ms", "300000")
            .with("group.consumer.heartbeat.interval.ms", "300000")
            .with("group.consumer.max.session.timeout.ms", "600000")
            .with("group.consumer.session.timeout.ms", "600000")
            .with("group.consumer.assignment.interval.ms", "0");
    try (var kafka = TestKafka.start(options)) {
      var group = new KafkaTestCluster.Group(GroupProtocol.CONSUMER, false, true);
      var cluster = new KafkaTestCluster(kafka, group, folder);
      var topic = cluster.createTopic(4);
      try (var old = member(cluster, "old", topic);
          var joining = member(cluster, JOINING, topic)) {
        old.open().pollUntil(() -> old.assigned.size() == 4);
        joining.open().pollUntil(() -> joining.events.contains("assigned 0"));
        old.consumer.joinAgain();
        old.pollUntil(() -> old.assigned.size() == 2);
        pollUntilAssigned(2, joining);

        cluster.removeStaticMember(old.incarnation.instanceId());
        joining.consumer.searchReleasedPartitions();
        pollUntilAssigned(4, joining);
      }
    }
  }

  private static void pollUntilAssigned(int count, TestGroupMember member) {
    member.pollUntil(
        () -> {
          if (member.consumer.mustJoinAgain()) {
            member.consumer.joinAgain();
          }
          return member.assigned.size() == count;
        });
  }

  private static TestGroupMember member(KafkaTestCluster cluster, String name, String topic) {
    return new TestGroupMember(
        time -> {}, cluster.worker(name, 1, TestTimeouts.LONG, List.of(topic)));
  }

  private boolean mustJoin(Set<Integer> assigned, MemberDescription... members) {
    return releasedPartitions.mustJoinAgain(
        group(GroupType.CONSUMER, GroupState.RECONCILING, 2, members),
        JOINING,
        partitions(assigned),
        Duration.ofMillis(millis).toNanos());
  }

  public static ConsumerGroupDescription group(
      GroupType type, GroupState state, int epoch, MemberDescription... members) {
    return new ConsumerGroupDescription(
        "group",
        false,
        List.of(members),
        "uniform",
        type,
        state,
        Node.noNode(),
        Set.of(),
        Optional.of(epoch),
        Optional.of(2));
  }

  public static MemberDescription owner(String id, int epoch, Integer... assigned) {
    return member(id, epoch, Set.of(assigned), Set.of());
  }

  private static MemberDescription member(
      String id, int epoch, Set<Integer> assigned, Set<Integer> target) {
    return new MemberDescription(
        id,
        Optional.empty(),
        Optional.empty(),
        "client",
        "host",
        new MemberAssignment(partitions(assigned)),
        Optional.of(new MemberAssignment(partitions(target))),
        Optional.of(epoch),
        Optional.of(true));
  }

  private static Set<TopicPartition> partitions(Set<Integer> numbers) {
    return numbers.stream()
        .map(number -> new TopicPartition("in", number))
        .collect(Collectors.toSet());
  }
}
