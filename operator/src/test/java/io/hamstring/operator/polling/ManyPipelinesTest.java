package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.PipelinePollConfig.StagePollConfig;
import io.hamstring.operator.kafka.SortedTopics;
import io.hamstring.operator.runtime.NameIndex;
import io.hamstring.operator.telemetry.ClusterConnectivity;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TopicClaims.Claim;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What one pipeline costs its neighbours. */
class ManyPipelinesTest {

  private final TelemetryStore store = new TelemetryStore();
  private final Queue<PipelineKey> polled = new ConcurrentLinkedQueue<>();
  private final TelemetryPoller poller =
      new TelemetryPoller(
          store,
          new NameIndex(),
          (asking, topicName, clusterId) -> Claim.NONE,
          stage -> List.of(),
          polled::addAll,
          Clock.systemUTC(),
          Duration.ofHours(1));

  @AfterEach
  void stop() {
    poller.close();
  }

  private PipelineKey watch(String name, KafkaCluster cluster) {
    var key = new PipelineKey("fleet", name);
    var stage =
        new StagePollConfig(
            key.stage("s"),
            name,
            OffsetReset.EARLIEST,
            List.of("in"),
            List.of(),
            Duration.ofMinutes(10),
            false,
            Set.of());
    poller.watch(
        new PipelinePollConfig(
            key,
            cluster,
            GroupProtocol.CLASSIC,
            Duration.ZERO,
            List.of(),
            List.of(stage),
            Set.of(),
            SortedTopics.NONE));
    return key;
  }

  /** Its polls end at once, because the client refuses its settings. */
  private static KafkaCluster quickCluster() {
    return new KafkaCluster("127.0.0.1:1", "", Map.of("security.protocol", "NONSENSE"));
  }

  private static KafkaCluster withUser(ServerSocket broker, String user) {
    return new KafkaCluster(
        "127.0.0.1:" + broker.getLocalPort(),
        "",
        Map.of(
            "security.protocol",
            "SASL_PLAINTEXT",
            "sasl.mechanism",
            "PLAIN",
            "sasl.jaas.config",
            "org.apache.kafka.common.security.plain.PlainLoginModule required username=%s password=secret;"
                .formatted(user)));
  }

  @Test
  void newPipelineDoesNotPollItsManyNeighbours() {
    var neighbours =
        IntStream.rangeClosed(0, ClusterPoller.MAX_UNCHANGED_IN_EXTRA_POLL)
            .mapToObj(number -> watch("p" + number, quickCluster()))
            .toList();
    await().atMost(Duration.ofMinutes(1)).until(() -> polled.containsAll(neighbours));
    int before = polled.size();

    var added = watch("added", quickCluster());

    await().atMost(Duration.ofMinutes(1)).until(() -> polled.contains(added));
    assertThat(polled.stream().skip(before)).containsExactly(added);
  }

  @Test
  @Tag("nightly")
  void allUsersOfAHangingClusterReportItAndAnotherClusterDoesNotWait() throws IOException {
    int users = 500;
    try (var silent = new ServerSocket(0, 4096, InetAddress.getLoopbackAddress())) {
      var hanging =
          IntStream.range(0, users)
              .mapToObj(number -> watch("p" + number, withUser(silent, "user" + number)))
              .toList();
      var other = watch("other", quickCluster());

      await().atMost(Duration.ofMinutes(1)).until(() -> polled.size() == users + 1);

      assertThat(List.copyOf(polled).indexOf(other)).isLessThan(PollQueue.TURNS);
      assertThat(hanging)
          .extracting(key -> store.of(key.stage("s")).orElseThrow().latest().cluster().state())
          .containsOnly(ClusterConnectivity.State.UNREACHABLE);
      assertThat(Thread.getAllStackTraces().keySet())
          .filteredOn(thread -> thread.getName().startsWith("poll"))
          .hasSizeLessThan(users / 2);
    }
  }
}
