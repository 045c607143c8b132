package io.hamstring.operator.status;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.ProcessorKind;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.operator.autoscaler.ScalingDecision;
import io.hamstring.operator.autoscaler.ScalingPlan;
import io.hamstring.operator.autoscaler.SleepRule;
import io.hamstring.operator.autoscaler.WorkerNeed;
import io.hamstring.operator.condition.PipelineConditions;
import io.hamstring.operator.condition.PipelineObservation;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.condition.WorkersSymptom;
import io.hamstring.operator.desired.Replicas;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.desired.Strategy;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.stage.RolloutHistory;
import io.hamstring.operator.stage.StagePlan;
import io.hamstring.operator.symptom.StagePace;
import io.hamstring.operator.symptom.SymptomEvaluator;
import io.hamstring.operator.symptom.SymptomEvaluator.MonitoredStage;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageRollout;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.SymptomThresholds;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Follows the conditions of a stage that sleeps and wakes, in simulated time. */
class SleepingWorkersTest {

  private static final Pipeline PIPELINE =
      TestSpecs.with(
              "/stages",
              "[{name: a, type: logserver, inputs: {topics: [in]}, outputs: {topics: [out]},"
                  + " autoscaling: {minReplicas: 0, maxReplicas: 1}}]")
          .pipeline()
          .orElseThrow();
  private static final StageKey KEY = PipelineKey.of(PIPELINE).stage("a");
  private static final MonitoredStage STAGE =
      new MonitoredStage("security", "a", "dns-a", null, ProcessorKind.JAVA, StagePace.UNLIMITED);
  private static final SymptomThresholds THRESHOLDS =
      new TelemetryConfig(Duration.ofSeconds(5), TimeScale.REAL_TIME).thresholds(PIPELINE);

  private final TelemetryStore store = new TelemetryStore();
  private PipelineConditions conditions = PipelineConditions.notObserved();
  private ScalingDecision scaling = ScalingDecision.of(0, T0);
  private StageWorkerStatus counted =
      new StageWorkerStatus("a", 0, 0, 0, StagePhase.RUNNING, T0, "");
  private long second;
  private boolean hasError;

  @BeforeEach
  void sleepForAnHour() {
    run(3600, poll -> poll.partition(0, 10, 10));
  }

  @Test
  void wakingAndFallingAsleepChangeNoCondition() {
    run(30, poll -> poll.partition(0, 10, 15));
    assertThat(scaling.replicas()).isEqualTo(1);
    run(310, poll -> poll.partition(0, 15, 15).worker(Report.of("w-0", 1).owning(0).report()));
    run(3600, poll -> poll.partition(0, 15, 15));

    assertThat(scaling.replicas()).isZero();
    assertThat(List.of(status("Ready"), status("Healthy"))).containsOnly("True");
    assertThat(conditions.conditions())
        .allSatisfy((type, condition) -> assertThat(condition.since()).as(type).isEqualTo(T0));
  }

  @Test
  void wakeHasThreeMinutesToGetANode() {
    run(225, poll -> poll.partition(0, 10, 15));
    assertThat(status("WorkersNotReady")).isEqualTo("False");
    assertThat(status("Healthy")).isNotEqualTo("False");

    run(10, poll -> poll.partition(0, 10, 15));
    assertThat(status("WorkersNotReady")).isEqualTo("True");
  }

  @Test
  void recordsWithoutAWorkerRaiseTheUsualAlerts() {
    hasError = true;
    run(65, poll -> poll.partition(0, 10, 15));
    assertThat(status("Ready")).isEqualTo("False");
    assertThat(status("WorkersNotReady")).isEqualTo("True");

    run(240, poll -> poll.partition(0, 10, 15));
    assertThat(status("InputWithoutOutput")).isEqualTo("True");
  }

  @Test
  void shortOutageIsReportedAndEndsWithoutAWorker() {
    run(40, StageObservations::unreachable);
    assertThat(status("KafkaUnreachable")).isEqualTo("True");

    run(30, poll -> poll.partition(0, 10, 10));
    assertThat(status("Healthy")).isEqualTo("True");
    assertThat(scaling.replicas()).isZero();
  }

  private String status(String type) {
    return conditions.conditions().get(type).observed().status().text();
  }

  private void run(int seconds, UnaryOperator<StageObservations> poll) {
    for (long end = second + seconds; second < end; second += 5) {
      observe(poll.apply(StageObservations.at(second)).build());
    }
  }

  private void observe(StageObservation seen) {
    var now = seen.at();
    int ready = seen.workers().size();
    store.record(KEY, THRESHOLDS.longestWindow(), seen);
    scaling =
        new SleepRule(KEY, Optional.of(seen), ready > 0, WorkerNeed.NONE, TimeScale.REAL_TIME, now)
            .decide(scaling);
    counted =
        new StageWorkerStatus(
                "a", scaling.replicas(), ready, 0, StagePhase.RUNNING, T0, "", !hasError, List.of())
            .after(counted, now);
    var workers =
        SleepingWorkers.in(
            PIPELINE, List.of(counted), Map.of("a", plan()), new ScalingPlan(Map.of("a", scaling)));
    var window = store.of(KEY).orElseThrow();
    var active = conditions.activeIn("a");
    var symptoms =
        workers.get(0).isAsleep()
            ? SymptomEvaluator.evaluateAsleep(STAGE, window, THRESHOLDS, now, active)
            : SymptomEvaluator.evaluate(STAGE, window, THRESHOLDS, now, active);
    symptoms.put(SymptomType.WORKERS_NOT_READY, WorkersSymptom.of(workers.get(0), List.of(), now));
    var look =
        new PipelineObservation(
            1,
            StateEvaluator.activity(PIPELINE, workers, List.of(plan().phase())),
            List.of(),
            List.of(),
            List.of(),
            ReconcileBlocker.NONE,
            workers,
            Map.of("a", symptoms),
            false,
            false,
            List.of());
    conditions = conditions.afterObservation(look, TimeScale.REAL_TIME, now);
  }

  private StagePlan plan() {
    return new StagePlan(
        scaling.isAsleep() ? StagePhase.SLEEPING : StagePhase.RUNNING,
        "",
        StagePhase.RUNNING,
        "v1",
        new Replicas(scaling.replicas(), true, OptionalInt.empty()),
        Strategy.START_FIRST,
        true,
        0,
        RolloutHistory.proven("v1"),
        RolloutState.accepting("v1"),
        StageRollout.NONE);
  }
}
