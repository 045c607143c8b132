package io.hamstring.operator.autoscaler;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StagePhase;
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
    var pipeline = pipeline(min, isDryRun);
    var plan = ScalingPlan.NONE;
    for (int second = 0; second <= 900; second += 30) {
      var seen = StageObservations.at(second).partition(0, 10, 10).build();
      store.record(PipelineKey.of(pipeline).stage("work"), Duration.ofMinutes(10), seen);
      plan =
          new ScalingPlan(
              planner.nextDecisions(
                  pipeline, plan, workers(1), stage -> WorkerNeed.NONE, seen.at()));
    }

    assertThat(plan.scaling().get("work").replicas()).isEqualTo(expected);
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
