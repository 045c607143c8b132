package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerCluster;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.PipelinePollConfig.StagePollConfig;
import io.hamstring.operator.kafka.SortedTopics;
import io.hamstring.operator.runtime.NameIndex;
import io.hamstring.operator.telemetry.GroupMembers;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TopicClaims.Claim;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator reaches one of two listed brokers, which has the stage's input and its group. */
@Tag("nightly")
@Tag("routine")
class UnverifiedPollTest {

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
  private BrokerCluster brokers;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    brokers =
        BrokerCluster.start(
            BrokerOptions.forTests(folder)
                .with("offsets.topic.num.partitions", "1")
                .with("broker.session.timeout.ms", "600000"),
            2);
    try (var admin = Admin.create(Map.of("bootstrap.servers", brokers.bootstrapServers()))) {
      var topics =
          Stream.of("__consumer_offsets", "in")
              .map(name -> new NewTopic(name, Map.of(0, List.of(1))));
      admin.createTopics(topics.toList()).all().get();
      admin.listConsumerGroupOffsets("group").all().get();
    }
  }

  @AfterEach
  void stop() {
    poller.close();
    brokers.close();
  }

  @Test
  void offsetsAreDiscardedButFencingStillKnowsTheMembers() {
    brokers.node(2).kill();
    watch(brokers.node(1).bootstrapServers());

    eventually(
        poll -> {
          assertThat(logEnd(poll).unknownReason()).isEqualTo(MaybeUnknownLong.UNVERIFIED);
          assertThat(poll.group()).isEqualTo(GroupMembers.of(List.of()));
        });
  }

  private static MaybeUnknownLong logEnd(StageObservation poll) {
    assertThat(poll.partitions()).hasSize(1);
    return poll.partitions().get(new Partition("in", 0)).logEnd();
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

  private void eventually(Consumer<StageObservation> assertion) {
    await()
        .atMost(Duration.ofSeconds(45))
        .ignoreException(NoSuchElementException.class)
        .untilAsserted(() -> assertion.accept(store.of(STAGE).orElseThrow().latest()));
  }
}
