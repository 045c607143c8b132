package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.BrokerRelay;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.PipelinePollConfig.StagePollConfig;
import io.hamstring.operator.kafka.SortedTopics;
import io.hamstring.operator.runtime.NameIndex;
import io.hamstring.operator.telemetry.GroupMembers;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.PartitionOffsets;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TopicClaims.Claim;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only broker needs three seconds for each response. */
@Tag("nightly")
class SlowBrokerPollTest {

  private static final StageKey STAGE = new PipelineKey("security", "orders").stage("count");

  private final TelemetryStore store = new TelemetryStore();
  private final TelemetryPoller poller =
      new TelemetryPoller(
          store,
          new NameIndex(),
          (asking, topic, clusterId) -> Claim.NONE,
          stage -> List.of(),
          pipelines -> {},
          Clock.systemUTC(),
          Duration.ofSeconds(1));

  @AfterEach
  void stop() {
    poller.close();
  }

  @Test
  void pollReadsTheOffsetsAndTheGroupAndNoticesAnOutage(@TempDir Path folder) throws Exception {
    var threads = Executors.newCachedThreadPool();
    var slow = BrokerRelay.slowNetwork(Duration.ofSeconds(3));
    try (var broker = BrokerProcess.start(BrokerOptions.forTests(folder));
        var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
        var relay = new BrokerRelay(broker.bootstrapServers(), null, slow, threads)) {
      admin.createTopics(List.of(new NewTopic("in", 1, (short) 1))).all().get();
      admin.listConsumerGroupOffsets("group").all().get();

      watch(relay.bootstrapServers());

      await()
          .atMost(Duration.ofSeconds(130))
          .ignoreExceptions()
          .untilAsserted(
              () -> {
                var seen = store.of(STAGE).orElseThrow().latest();
                assertThat(seen.cluster().isReachable()).as("%s", seen.cluster()).isTrue();
                assertThat(seen.group()).isEqualTo(GroupMembers.of(List.of()));
                var empty = MaybeUnknownLong.of(0);
                assertThat(seen.partitions().values())
                    .containsExactly(
                        new PartitionOffsets(MaybeUnknownLong.of(-1), empty, empty, empty));
              });

      broker.kill();

      // A single request's timeout is 36 seconds by now.
      await()
          .atMost(Duration.ofSeconds(32))
          .until(() -> !store.of(STAGE).orElseThrow().latest().cluster().isReachable());
    } finally {
      threads.shutdownNow();
    }
  }

  private void watch(String servers) {
    var stage =
        new StagePollConfig(
            STAGE,
            "group",
            OffsetReset.EARLIEST,
            List.of("in"),
            List.of(),
            Duration.ofMinutes(10),
            false,
            Set.of());
    poller.watch(
        new PipelinePollConfig(
            STAGE.pipeline(),
            new KafkaCluster(servers, "", Map.of()),
            GroupProtocol.CLASSIC,
            Duration.ZERO,
            List.of(),
            List.of(stage),
            Set.of(),
            SortedTopics.NONE));
  }
}
