package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.PipelinePollConfig.StagePollConfig;
import io.hamstring.operator.kafka.SortedTopics;
import io.hamstring.operator.polling.TelemetryPoller.PollListener;
import io.hamstring.operator.runtime.NameIndex;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TopicClaims.Claim;
import io.hamstring.operator.telemetry.WorkerPod;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Polling without a Kafka cluster. */
class PollWithoutKafkaTest {

  private static final PipelineKey KEY = new PipelineKey("security", "dns");
  private static final StageKey STAGE = KEY.stage("detector");

  private static PipelinePollConfig pipeline(String bootstrapServers) {
    return pipeline(bootstrapServers, Map.of());
  }

  private static PipelinePollConfig pipeline(
      String bootstrapServers, Map<String, String> settings) {
    return new PipelinePollConfig(
        KEY,
        new KafkaCluster(bootstrapServers, "", settings),
        GroupProtocol.CLASSIC,
        Duration.ZERO,
        List.of(),
        List.of(
            new StagePollConfig(
                STAGE,
                "g",
                OffsetReset.EARLIEST,
                List.of("in"),
                List.of(),
                Duration.ofMinutes(10),
                false,
                Set.of())),
        Set.of(),
        SortedTopics.NONE);
  }

  private static TelemetryPoller watch(
      Function<StageKey, List<WorkerPod>> pods, PollListener listener) {
    return new TelemetryPoller(
        new TelemetryStore(),
        new NameIndex(),
        (asking, topicName, clusterId) -> Claim.NONE,
        pods,
        listener,
        Clock.systemUTC(),
        Duration.ofMillis(50));
  }

  @Test
  void failedPollDoesNotStopPollingOrEvaluation() {
    var judged = new AtomicInteger();
    try (var telemetryPoller =
        watch(
            stage -> {
              throw new LinkageError("a bug");
            },
            pipelines -> {
              judged.incrementAndGet();
              throw new LinkageError("another");
            })) {
      telemetryPoller.watch(pipeline("127.0.0.1:1"));

      await().atMost(Duration.ofSeconds(30)).until(() -> judged.get() >= 3);
    }
  }

  @Test
  void noClientIsCreatedAfterClose() {
    var before = Thread.getAllStackTraces().keySet();
    var telemetryPoller = watch(stage -> List.of(), pipelines -> {});
    telemetryPoller.close();

    telemetryPoller.watch(pipeline("127.0.0.1:2"));

    assertThat(Thread.getAllStackTraces().keySet())
        .noneMatch(thread -> !before.contains(thread) && thread.getName().startsWith("poll"));
  }

  /** The poll starts after 0.2 s, to combine several changes. */
  @Test
  void scheduledPollCreatesNoClientAfterClose() {
    var before = Thread.getAllStackTraces().keySet();
    var telemetryPoller =
        new TelemetryPoller(
            new TelemetryStore(),
            new NameIndex(),
            (asking, topicName, clusterId) -> Claim.NONE,
            stage -> List.of(),
            pipelines -> {},
            Clock.systemUTC(),
            Duration.ofHours(1));
    telemetryPoller.watch(pipeline("127.0.0.1:3"));

    telemetryPoller.close();

    await()
        .atMost(Duration.ofSeconds(30))
        .until(
            () ->
                Thread.getAllStackTraces().keySet().stream()
                    .noneMatch(
                        thread -> !before.contains(thread) && thread.getName().startsWith("poll")));
    assertThat(Thread.getAllStackTraces().keySet())
        .filteredOn(thread -> !before.contains(thread))
        .noneMatch(thread -> thread.getName().startsWith("kafka-admin-client-thread"));
  }

  @Test
  void errorInOneStageDoesNotAbortThePollOfOthers() {
    var store = new TelemetryStore();
    var good = pipeline("127.0.0.1:1", Map.of("security.protocol", "NONSENSE"));
    var broken = new PipelineKey("other", "broken").stage("detector");
    Function<StageKey, List<WorkerPod>> pods =
        stage -> {
          if (stage.equals(broken)) {
            throw new IllegalStateException("a bug");
          }
          return List.of();
        };
    try (var poller =
        new TelemetryPoller(
            store,
            new NameIndex(),
            (asking, topicName, clusterId) -> Claim.NONE,
            pods,
            pipelines -> {},
            Clock.systemUTC(),
            Duration.ofSeconds(1))) {
      poller.watch(
          new PipelinePollConfig(
              broken.pipeline(),
              good.kafkaCluster(),
              GroupProtocol.CLASSIC,
              Duration.ZERO,
              List.of(),
              List.of(
                  new StagePollConfig(
                      broken,
                      "h",
                      OffsetReset.EARLIEST,
                      List.of("in"),
                      List.of(),
                      Duration.ofMinutes(10),
                      false,
                      Set.of())),
              Set.of(),
              SortedTopics.NONE));
      poller.watch(good);

      await().atMost(Duration.ofSeconds(20)).until(() -> store.of(STAGE).isPresent());
    }
  }
}
