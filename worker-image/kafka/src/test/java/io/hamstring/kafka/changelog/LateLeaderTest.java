package io.hamstring.kafka.changelog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerRelay;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.kafka.admin.LeaderWaits;
import io.hamstring.kafka.consumer.OffsetSnapshotReader;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.ReadLimits;
import io.hamstring.stage.Partition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The metadata names a leader, but it responds late or never to requests for its offsets. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class LateLeaderTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration FIRST_WAIT = Duration.ofSeconds(1);
  private static final Duration SLOW_RESPONSE = Duration.ofMillis(1_200);
  private static final OffsetSnapshot.Range RANGE = new OffsetSnapshot.Range(0, 2);

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private volatile Duration delay = TIMEOUT;
  private Partition partition;
  private BrokerRelay relay;
  private KafkaOffsetReader reader;

  @BeforeEach
  void connect(TestKafka kafka) throws IOException {
    partition = new Partition(kafka.createTopic(1), 0);
    kafka.write(partition.topic(), 0, "a", "b");
    BrokerRelay.Interceptor lateLeader =
        (request, broker) ->
            ByteBuffer.wrap(request).getShort() == ApiKeys.LIST_OFFSETS.id
                ? BrokerRelay.slowNetwork(delay).exchange(request, broker)
                : broker.send(request);
    relay = new BrokerRelay(kafka.broker().bootstrapServers(), null, lateLeader, threads);
    var group = "group-of-" + partition.topic();
    kafka.setCommittedOffset(group, partition.topic(), 0, 1);
    reader = new KafkaOffsetReader(newAdmin(), group, List.of(partition.topic()));
  }

  @AfterEach
  void close() throws IOException {
    reader.close();
    relay.close();
    threads.shutdownNow();
  }

  @Test
  void silentLeaderDoesNotLengthenTheWaitOfRestores() {
    var timeouts = new ChangelogAdmin.Timeouts();
    var changelogs = new ChangelogAdmin(reader.admin(), timeouts, null, Map.of(), "test");

    assertThat(changelogs.logEnds(Set.of(partition))).isEmpty();
    assertThat(changelogs.logEnds(Set.of(partition))).isEmpty();

    assertThat(timeouts.logEnds().of(partition)).isEqualTo(FIRST_WAIT);
  }

  @Test
  void slowLeaderGetsEnoughTimeToNameTheEndOfAChangelog() {
    delay = SLOW_RESPONSE;
    var changelogs =
        new ChangelogAdmin(reader.admin(), new ChangelogAdmin.Timeouts(), null, Map.of(), "test");

    var ends =
        await()
            .atMost(TIMEOUT)
            .until(() -> changelogs.logEnds(Set.of(partition)), found -> !found.isEmpty());

    assertThat(ends.get(partition).offset()).isEqualTo(2);
  }

  @Test
  void markerCheckDoesNotSpendItsTimeoutOnASilentLeader() {
    var wait = new LeaderWaits();

    assertThat(reader.rangesWithLeader(Set.of(partition), TIMEOUT, wait)).isEmpty();
    assertThat(wait.of(partition)).isEqualTo(FIRST_WAIT);
  }

  @Test
  void slowLeaderGetsEnoughTimeForAMarkerCheck() {
    delay = SLOW_RESPONSE;
    var wait = new LeaderWaits();

    await()
        .atMost(TIMEOUT)
        .until(
            () -> reader.rangesWithLeader(Set.of(partition), TIMEOUT, wait),
            Map.of(partition, RANGE)::equals);
  }

  @Test
  void silentLeaderDoesNotDelayTheGroupsOffsets() {
    var limits = new ReadLimits(TIMEOUT.dividedBy(3), FIRST_WAIT);
    try (var snapshots = new OffsetSnapshotReader(reader, newAdmin())) {
      var snapshot = snapshots.read(Set.of(partition), limits);

      assertThat(snapshot.committed().get(partition).position().offset()).isEqualTo(1);
      assertThat(snapshot.ranges()).isEmpty();
    }
  }

  @Test
  void slowLeaderGetsEnoughTimeIfTheReadAwaitsIt() {
    delay = SLOW_RESPONSE;
    var limits = new ReadLimits(TIMEOUT, FIRST_WAIT).awaitingSlowLeaders();
    try (var snapshots = new OffsetSnapshotReader(reader, newAdmin())) {
      await()
          .atMost(TIMEOUT)
          .pollInterval(SLOW_RESPONSE.multipliedBy(3))
          .pollDelay(Duration.ZERO)
          .until(
              () -> snapshots.read(Set.of(partition), limits).ranges(),
              Map.of(partition, RANGE)::equals);
    }
  }

  private Admin newAdmin() {
    return Admin.create(Map.of("bootstrap.servers", relay.bootstrapServers()));
  }
}
