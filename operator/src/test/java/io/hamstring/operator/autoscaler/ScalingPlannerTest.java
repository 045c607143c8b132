package io.hamstring.operator.autoscaler;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which stages may have no workers. */
class ScalingPlannerTest {

  private static final String SPEC =
      """
      kafka: {bootstrapServers: 'kafka:9092', autoOffsetReset: %s}
      stages:
        - name: work
          type: logserver
          inputs: {topics: [in]}
          outputs: {topics: [out]}
          autoscaling: {minReplicas: %s, maxReplicas: 2, dryRun: %s}
      """;

  private final TelemetryStore store = new TelemetryStore();
  private final ScalingPlanner planner =
      new ScalingPlanner(store, new TelemetryConfig(Duration.ofSeconds(5), TimeScale.REAL_TIME));

  private static Pipeline pipeline(int min, boolean isDryRun) {
    return TestSpecs.resolve(SPEC.formatted("earliest", min, isDryRun)).pipeline().orElseThrow();
  }

  private static List<StageWorkerStatus> workers(int count) {
    return List.of(new StageWorkerStatus("work", count, count, 0, StagePhase.RUNNING, T0, ""));
  }

  @ParameterizedTest
  @CsvSource({"0, false, 0", "0, true, 1", "1, false, 1"})
  void idleStageSleepsOnlyIfItsSpecAllowsIt(int min, boolean isDryRun, int expected) {
    var decision = afterIdle(900, pipeline(min, isDryRun), WorkerNeed.NONE);

    assertThat(decision.replicas()).isEqualTo(expected);
  }

  @Test
  void idleStageSaysWhenItSleeps() {
    assertThat(afterIdle(120, pipeline(0, false), WorkerNeed.NONE).message())
        .containsOnlyOnce("unless a record arrives, the stage sleeps at " + T0.plusSeconds(300));
  }

  @ParameterizedTest
  @CsvSource({"KEEP, the spec is not applied", "START, a replay"})
  void idleStageSaysWhatKeepsItAwake(WorkerNeed need, String cause) {
    assertThat(afterIdle(900, pipeline(0, false), need).message())
        .containsOnlyOnce("the stage stays awake")
        .contains(cause);
  }

  private ScalingDecision afterIdle(int seconds, Pipeline pipeline, WorkerNeed need) {
    var plan = ScalingPlan.NONE;
    for (int second = 0; second <= seconds; second += 30) {
      var seen = StageObservations.at(second).partition(0, 10, 10).build();
      store.record(PipelineKey.of(pipeline).stage("work"), Duration.ofMinutes(10), seen);
      plan =
          new ScalingPlan(
              planner.nextDecisions(pipeline, plan, workers(1), stage -> need, seen.at()));
    }
    return plan.scaling().get("work");
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 0", "0, 1, 1", ", 0, 1"})
  void sleepContinuesAfterARestartIfStatusAndDeploymentAgree(
      Integer stored, int pods, int expected) {
    var decision = Optional.ofNullable(stored).map(count -> ScalingDecision.of(count, T0));

    var initial =
        planner.initialDecisions(pipeline(0, false), stage -> decision, workers(pods), T0);

    assertThat(initial.get("work").replicas()).isEqualTo(expected);
  }

  @Test
  void newStageStartsWithOneWorker() {
    assertThat(pipeline(0, false).stages().get(0).wantedPods()).hasValue(1);
  }

  @Test
  void stageThatStartsAtTheLatestOffsetMayNotSleep() {
    assertThat(TestSpecs.resolve(SPEC.formatted("latest", 0, false)).problems())
        .singleElement()
        .asString()
        .startsWith("spec.stages[0].autoscaling.minReplicas: is 0")
        .endsWith("set spec.kafka.autoOffsetReset to earliest");
  }
}
