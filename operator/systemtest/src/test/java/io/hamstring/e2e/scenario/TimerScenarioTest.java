package io.hamstring.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.operator.telemetry.TimeScale;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the runbook for a stage with timers, with real workers and a real broker. */
@Tag("nightly")
class TimerScenarioTest {

  private static final ConditionFactory EVENTUALLY =
      await().atMost(Duration.ofSeconds(90)).pollInterval(Duration.ofMillis(500));

  private static final Pattern SKIP =
      Pattern.compile("--action skipTimer --topic (\\S+) --partition (\\d+) --timer (\\S+)");

  private static final String STAGES =
      """
      kafka: {topics: {partitions: 1}}
      stages:
        - {name: sorted, type: sort, inputs: {topics: [timers-in]}, config: {lateness: 5s, late: forward}}
        - name: work
          type: custom
          processor: {className: io.hamstring.e2e.scenario.FragileTimers}
          inputs: {stages: [sorted]}
          outputs: {topics: [timers-out]}
      """;

  @Test
  void aFailingTimerIsSkippedAndARewoundSortMakesItsReaderStartOver(@TempDir Path folder)
      throws IOException {
    try (var cluster = ScenarioCluster.start(folder, new TimeScale(6))) {
      var pipeline = cluster.pipeline("timers").create(STAGES);
      pipeline.awaitCondition("Ready", "True", "AllStagesReady");
      pipeline.send(0, Stream.of("first", "poison", "second", "tomorrow"));

      pipeline.awaitCondition(
          "PoisonRecords", "True", "PartitionBlocked", "'poison'", "a bug in onTimer");
      assertThat(pipeline.outputs()).containsExactly("first");
      awaitTimers(pipeline, 3, 2);

      pipeline.edit("replays: [{stage: work, id: skip, %s}]".formatted(offeredSkip(pipeline)));

      EVENTUALLY.untilAsserted(
          () -> assertThat(pipeline.outputs()).containsExactly("first", "second"));
      pipeline.awaitConditionFalse("PoisonRecords");
      awaitTimers(pipeline, 1, 0);

      pipeline.edit(
          "replays: [{stage: sorted, id: again, action: fromOffsets, offsets: [{topic: timers-in, partition: 0, offset: 2}]}]");
      pipeline.awaitCondition("StateDegraded", "True", "TimeWentBack");
      pipeline.edit("replays: [{stage: work, id: over, action: discardState}]");

      EVENTUALLY.untilAsserted(
          () -> assertThat(pipeline.outputs()).containsExactly("first", "second", "second"));
      awaitTimers(pipeline, 1, 0);
    }
  }

  private static String offeredSkip(ScenarioPipeline pipeline) {
    var command =
        pipeline.pipeline().getStatus().conditions.stream()
            .flatMap(condition -> SKIP.matcher(condition.message).results())
            .findFirst()
            .orElseThrow();
    return "action: skipTimer, timers: [{topic: %s, partition: %s, id: %s}]"
        .formatted(command.group(1), command.group(2), command.group(3));
  }

  private static void awaitTimers(ScenarioPipeline pipeline, long pending, long overdue) {
    EVENTUALLY.untilAsserted(
        () ->
            assertThat(pipeline.pipeline().getStatus().stages.getLast().eventTime)
                .extracting(time -> time.pendingTimers, time -> time.overdueTimers)
                .containsExactly(pending, overdue));
  }
}
