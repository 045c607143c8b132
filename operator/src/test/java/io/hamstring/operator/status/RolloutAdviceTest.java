package io.hamstring.operator.status;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.RolloutState.Baseline;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.autoscaler.ScalingPlan;
import io.hamstring.operator.condition.PipelineConditions;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.desired.Replicas;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.desired.Strategy;
import io.hamstring.operator.resources.ApplyResult;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.SpecResolution;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.stage.RolloutHistory;
import io.hamstring.operator.stage.StagePlan;
import io.hamstring.operator.stage.VersionState;
import io.hamstring.operator.status.PipelineState.ReconcileOutcome;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageRollout;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows what conditions about failing records say around a rollout, in simulated time. */
class RolloutAdviceTest {

  private static final String STAGES =
      """
      [{name: a, type: logserver, inputs: {topics: [raw]}, outputs: {topics: [in]}},
       {name: b, type: alerter, inputs: {topics: [in]}}]
      """;

  private final Pipeline pipeline = TestSpecs.with("/stages", STAGES).pipeline().orElseThrow();
  private final TelemetryStore store = new TelemetryStore();
  private final StateEvaluator evaluator =
      new StateEvaluator(store, new TelemetryConfig(Duration.ofSeconds(5), TimeScale.REAL_TIME));
  private final Map<String, StagePlan> plans =
      new HashMap<>(
          Map.of("a", proven("v1", StageRollout.NONE), "b", proven("v1", StageRollout.NONE)));
  private final List<StageWorkerStatus> workers =
      Stream.of("a", "b")
          .map(name -> new StageWorkerStatus(name, 1, 1, 0, StagePhase.RUNNING, T0, ""))
          .toList();
  private PipelineState state =
      new PipelineState(
          new ReconcileOutcome(
              new HamstringPipeline(),
              SpecResolution.of(pipeline, List.of()),
              pipeline,
              null,
              ApplyResult.SUCCESS,
              null,
              ReconcileBlocker.NONE,
              SecretGracePeriod.NONE),
          workers,
          plans,
          ScalingPlan.NONE,
          PipelineConditions.notObserved(),
          null,
          RecentRollouts.NONE.afterReconcile(1, plans, T0),
          ChainHistory.NONE);

  /** Adjusts the report of the only worker of stage {@code b}. */
  private UnaryOperator<Report> worker = report -> report.owning(0);

  private boolean dropsRecords;
  private long invalid;
  private long committed = 5;
  private long second;

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void invalidRecordsThatBeginDuringAnEditNameItFirstForAsLongAsTheyLast(String edited) {
    run(30);
    plans.put(edited, onTrial(false));
    dropsRecords = true;
    run(30);
    plans.put(edited, proven("v2", StageRollout.NONE));

    for (int minute = 0; minute < 15; minute++) {
      assertThat(condition("RecordsRejected"))
          .startsWith("True stage b: after the edit that created version v2 of stage " + edited)
          .contains("; revert or fix that edit");
      run(60);
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 540, true", "2, 610, false", "1, 0, false"})
  void aVersionWithoutATrialIsSuspectedForTenMinutesIfAnEditCreatedIt(
      long generation, int seconds, boolean isNamed) {
    plans.put("b", proven("v2", StageRollout.NONE));
    state =
        new PipelineState(
            state.outcome(),
            workers,
            plans,
            ScalingPlan.NONE,
            state.conditions(),
            null,
            state.rollouts().afterReconcile(generation, plans, T0),
            ChainHistory.NONE);
    run(seconds);
    dropsRecords = true;
    run(50);

    var condition = condition("RecordsRejected");
    assertThat(condition).startsWith("True");
    assertThat(condition.contains("edit")).as(condition).isEqualTo(isNamed);
  }

  @Test
  void neitherAnUpgradeNorALaterEditIsBlamedForInvalidRecords() {
    plans.put("b", onTrial(true));
    dropsRecords = true;
    run(60);
    assertThat(condition("RecordsRejected")).contains("; fix the upstream producer");

    plans.put("b", onTrial(false));
    run(60);
    assertThat(condition("RecordsRejected")).contains("; fix the upstream producer");
  }

  @Test
  void aHotfixEndsTheAdviceToRevert() {
    worker = report -> report.waiting(0, WaitReason.POISON_RECORD);
    run(10);
    assertThat(condition("PoisonRecords")).contains("revert");

    plans.put("b", proven("v2", new StageRollout(Set.of("hotfix"), 1, Optional.empty())));
    run(5);
    assertThat(condition("PoisonRecords")).startsWith("True").contains("; wait for the rollout");

    worker = report -> report.committed(0, 90);
    committed = 90;
    for (int poll = 0; poll < 4; poll++) {
      run(5);
      assertThat(condition("PoisonRecords") + condition("Healthy")).doesNotContain("revert");
    }
    assertThat(condition("PoisonRecords")).startsWith("False");
  }

  @Test
  void aRecordThatACanaryHadToKeepRaisesNoAlertWhenTheTrialPasses() {
    run(5);
    worker = report -> report.waiting(0, WaitReason.POISON_RECORD).onTrial();
    run(60);

    worker = report -> report.waiting(0, WaitReason.POISON_RECORD);
    run(10);
    assertThat(condition("PoisonRecords")).startsWith("False");
    assertThat(condition("InputWithoutOutput")).startsWith("False");

    run(20);
    assertThat(condition("PoisonRecords")).as("a record that keeps blocking").startsWith("True");
  }

  private void run(int seconds) {
    var key = PipelineKey.of(pipeline);
    for (int passed = 0; passed < seconds; passed += 5) {
      second += 5;
      invalid += dropsRecords ? 100 : 0;
      var report = Report.of("w-0", 1).at(second).recordsIn(20 * second).invalid(invalid);
      store.record(
          key.stage("b"),
          Duration.ofMinutes(10),
          StageObservations.at(second)
              .partition(0, committed, 90)
              .worker(worker.apply(report).report())
              .build());
      store.record(
          key.stage("a"),
          Duration.ofMinutes(10),
          StageObservations.at(second)
              .partition(0, 1, 1)
              .worker(Report.of("a-0", 1).report())
              .build());
      state = evaluator.afterPoll(state, workers, plans, ScalingPlan.NONE, T0.plusSeconds(second));
    }
  }

  private static StagePlan proven(String version, StageRollout progress) {
    return plan(StagePhase.RUNNING, version, RolloutHistory.proven(version), progress);
  }

  private static StagePlan onTrial(boolean isSpecUnchanged) {
    var trial =
        new RolloutHistory.Trial(
            "v2", false, false, false, Baseline.NONE, null, null, isSpecUnchanged, null);
    var history = RolloutHistory.proven("v1").in(VersionState.ON_TRIAL, trial);
    return plan(StagePhase.ROLLING_OUT, "v2", history, StageRollout.NONE);
  }

  private static StagePlan plan(
      StagePhase phase, String version, RolloutHistory history, StageRollout progress) {
    return new StagePlan(
        phase,
        "",
        phase,
        version,
        new Replicas(1, false, OptionalInt.empty()),
        Strategy.START_FIRST,
        true,
        0,
        history,
        RolloutState.accepting(history.proven()),
        progress);
  }

  private String condition(String type) {
    var observed = state.conditions().conditions().get(type).observed();
    return observed.status().text() + " " + observed.message();
  }
}
