package io.hamstring.operator.status;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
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
import io.hamstring.operator.status.PipelineState.ReconcileOutcome;
import io.hamstring.operator.symptom.SymptomCauses;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.ReportParts;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageRollout;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the conditions of stopped stages and stages with maxWait, in simulated time. */
class WaitingRecordsTest {

  private static final String STAGE =
      "{name: %s, type: alerter, inputs: {topics: [in]}, batch: {timeout: 20s}, %s}";
  private static final String EXTERNAL = "True ScaledToZeroExternally";
  private static final String BLOCKED = "True PartitionBlocked";
  private static final String LATE = "True MaxWaitExceeded";

  private final TelemetryStore store = new TelemetryStore();
  private final StateEvaluator evaluator =
      new StateEvaluator(store, new TelemetryConfig(Duration.ofSeconds(5), TimeScale.REAL_TIME));
  private Report report = Report.of("w-0", 1).owning(0).owning(1);
  private PipelineConditions conditions = PipelineConditions.notObserved();
  private StagePhase phase = StagePhase.RUNNING;
  private String fields = "";
  private boolean hasOtherStage = true;
  private boolean isKafkaDown;
  private boolean isSilent;
  private int replicas;
  private int arriving;
  private int capacity;
  private long logStart;
  private long committed = 10;
  private long end = 1290;
  private long second;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anExternalStopIsReportedUntilTheStageHasCaughtUp(boolean withOtherStage) {
    hasOtherStage = withOtherStage;
    expectFor(295, "Healthy", "True");
    run(20);
    assertThat(condition("FallingBehind"))
        .startsWith(EXTERNAL)
        .contains("1280", "stages[].suspend");
    assertThat(condition("Healthy")).startsWith("False FallingBehind");
    assertThat(condition("Ready")).startsWith("True").endsWith("scaled to zero: a");

    restartOperator();
    expectFor(100, "FallingBehind", EXTERNAL);
    isKafkaDown = true;
    expectFor(200, "FallingBehind", EXTERNAL);
    isKafkaDown = false;
    expectFor(100, "FallingBehind", EXTERNAL);
    assertThat(conditions.activeIn("a")).containsOnlyKeys(SymptomType.FALLING_BEHIND);

    replicas = 1;
    capacity = 1000;
    run(80);
    assertThat(condition("Healthy")).startsWith("True");
  }

  @Test
  void anExternalAutoscalerThatWakesTheStageRaisesNothing() {
    committed = end;
    expectFor(900, "Healthy", "True");
    arriving = 1;
    expectFor(120, "Healthy", "True");
    replicas = 1;
    run(20);
    assertThat(conditions.activeIn("a")).isEmpty();
    capacity = 100;
    expectFor(400, "Healthy", "True");
  }

  @ParameterizedTest
  @CsvSource({"'suspend: true', SUSPENDED", "'replicas: 0', RUNNING", "'', STOPPED_FOR_REPLAY"})
  void aDeliberateStopClearsTheConditionAndDoesNotCountAsWaiting(String stop, StagePhase during) {
    fields = "maxWait: 1m";
    run(100);
    assertThat(condition("FallingBehind")).startsWith(EXTERNAL);

    fields = "maxWait: 1m, " + stop;
    phase = during;
    expectFor(900, "FallingBehind", "False");

    fields = "maxWait: 1m";
    phase = StagePhase.RUNNING;
    replicas = 1;
    capacity = 30;
    expectFor(120, "FallingBehind", "False");
  }

  @ParameterizedTest
  @CsvSource({"true, AllStagesReady", "false, Suspended"})
  void aSuspendedStageIsNamedAndStillReportsDataLoss(boolean withOtherStage, String reason) {
    hasOtherStage = withOtherStage;
    fields = "suspend: true";
    phase = StagePhase.SUSPENDED;
    run(20);
    assertThat(condition("Ready"))
        .startsWith("True " + reason)
        .endsWith("suspended: a")
        .doesNotContain("spec.suspend");

    logStart = 500;
    run(60);
    assertThat(condition("DataLoss")).startsWith("True RecordsDeleted");
  }

  @Test
  void maxWaitReportsAShrinkingBacklogAcrossAnOperatorRestart() {
    drainSlowly();
    expectFor(400, "FallingBehind", LATE);
    assertThat(condition("Ready")).startsWith("True");
    restartOperator();
    expectFor(200, "FallingBehind", LATE);

    capacity = 1000;
    run(80);
    assertThat(condition("Healthy")).startsWith("True");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "maxWait: 1h"})
  void removingOrRaisingMaxWaitClearsTheCondition(String edited) {
    drainSlowly();
    fields = edited;
    run(70);

    assertThat(condition("Healthy")).startsWith("True");
  }

  @Test
  void anOverloadTakesPrecedenceOverMaxWait() {
    drainSlowly();
    arriving = 2;
    run(400);

    assertThat(condition("FallingBehind")).startsWith("True HotPartition");
  }

  @Test
  void aBlockedPartitionExplainsItsLateRecords() {
    drainSlowly();
    report.waiting(0, WaitReason.POISON_RECORD, committed);
    capacity = 0;

    expectFor(400, "FallingBehind", "True NothingProcessed");
    assertThat(SymptomCauses.causeOf(SymptomType.FALLING_BEHIND, conditions.activeIn("a")))
        .contains(SymptomType.POISON_RECORDS);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void aSkipDoesNotClearTheBlockWhileTheNextRecordIsStuck(int goodRecords) {
    blockAndReplayTo(committed + 1);
    expectFor(20, "Healthy", "False");

    committed += goodRecords;
    var retrying = new WorkerProblem(WorkerProblem.Kind.NO_RECORD_SUCCEEDS, "HTTP 500", T0);
    report.diagnostics(ReportParts.problems(List.of(retrying)));
    expectFor(60, "PoisonRecords", BLOCKED);
    restartOperator();
    expectFor(60, "PoisonRecords", BLOCKED);
    assertThat(condition("PoisonRecords")).contains("in-0").doesNotContain("--offset 10");

    report = Report.of("w-0", 1).owning(0).owning(1);
    capacity = 1;
    run(20);
    assertThat(condition("PoisonRecords")).startsWith("False");
  }

  @Test
  void aSkipOfTheLastRecordClearsTheBlock() {
    end = committed + 1;
    blockAndReplayTo(end);
    run(15);

    assertThat(condition("PoisonRecords")).startsWith("False");
  }

  @Test
  void aSkipClearsTheBlockOfASlowStageWithItsFirstCommit() {
    blockAndReplayTo(committed + 1);
    expectFor(25, "PoisonRecords", BLOCKED);
    committed++;
    run(15);

    expectFor(10, "PoisonRecords", "False");
  }

  @Test
  void commitsClearTheBlockWithoutWorkerReports() {
    blockAndReplayTo(committed + 1);
    isSilent = true;
    expectFor(60, "PoisonRecords", BLOCKED);

    capacity = 1;
    run(30);
    assertThat(condition("PoisonRecords")).doesNotStartWith("True");
  }

  @Test
  void aRewindClearsTheBlock() {
    blockAndReplayTo(2);
    run(15);

    assertThat(condition("PoisonRecords")).startsWith("False");
  }

  @Test
  void aRetryKeepsTheBlockUntilTheRecordSucceeds() {
    blockAndReplayTo(committed);
    expectFor(120, "PoisonRecords", BLOCKED);
    assertThat(condition("PoisonRecords")).contains("--offset 10");

    capacity = 1;
    run(20);
    assertThat(condition("PoisonRecords")).startsWith("False");
  }

  /**
   * The worker that starts after the replay reports no wait, because it retries the record first.
   */
  private void blockAndReplayTo(long offset) {
    replicas = 1;
    var wait = PartitionWait.of(ProblemCode.UNDECIDED, committed, "HTTP 500", T0);
    var blocked = new PartitionReport("in", 0, 1, T0, committed, committed, 0, 0, true, T0, wait);
    report = Report.of("w-0", 1).partitions(List.of(blocked));
    run(10);

    replicas = 0;
    phase = StagePhase.STOPPED_FOR_REPLAY;
    expectFor(20, "PoisonRecords", BLOCKED);
    committed = offset;
    run(5);
    phase = StagePhase.RUNNING;
    run(5);
    replicas = 1;
    report = Report.of("w-0", 1).owning(0).owning(1);
  }

  private void drainSlowly() {
    fields = "maxWait: 1m";
    replicas = 1;
    capacity = 1;
    end = committed;
    run(5);
    end += 1280;
    expectFor(85, "FallingBehind", "False");
    expectFor(5, "FallingBehind", LATE);
  }

  private void expectFor(int seconds, String type, String start) {
    for (int passed = 0; passed < seconds; passed += 5) {
      run(5);
      assertThat(condition(type)).as("at second %s", second).startsWith(start);
    }
  }

  private void run(int seconds) {
    var pipeline = pipeline();
    var key = PipelineKey.of(pipeline);
    var span = Duration.ofMinutes(10);
    for (int passed = 0; passed < seconds; passed += 5) {
      second += 5;
      end += 5L * arriving;
      committed = Math.min(end, committed + 5L * capacity);
      var poll = StageObservations.at(second);
      if (isSilent) {
        poll.readyWorkerWithoutReport("w-1").member("w-1", 0, 1);
      } else if (replicas > 0) {
        poll.worker(report.report());
      }
      if (isKafkaDown) {
        poll.unreachable();
      } else {
        poll.partition(0, committed, logStart, end).partition(1, 1, 1);
      }
      store.record(key.stage("a"), span, poll.build());
      store.record(
          key.stage("b"),
          span,
          StageObservations.at(second)
              .partition(0, 1, 1)
              .worker(Report.of("b-0", 1).report())
              .build());
      evaluate(pipeline);
    }
  }

  private void restartOperator() {
    store.retainStages(PipelineKey.of(pipeline()), Set.of());
    conditions =
        PipelineConditions.restored(
            conditions.conditions(), 1, conditions.stages().keySet(), conditions.activeSymptoms());
    evaluate(pipeline());
  }

  private Pipeline pipeline() {
    var other = hasOtherStage ? STAGE.formatted("b", "") : "";
    return TestSpecs.with("/stages", "[" + STAGE.formatted("a", fields) + ", " + other + "]")
        .pipeline()
        .orElseThrow();
  }

  private void evaluate(Pipeline pipeline) {
    var outcome =
        new ReconcileOutcome(
            new HamstringPipeline(),
            SpecResolution.of(pipeline, List.of()),
            pipeline,
            null,
            ApplyResult.SUCCESS,
            null,
            ReconcileBlocker.NONE,
            SecretGracePeriod.NONE);
    var workers =
        List.of(
                new StageWorkerStatus("a", replicas, replicas, 0, StagePhase.RUNNING, T0, ""),
                new StageWorkerStatus("b", 1, 1, 0, StagePhase.RUNNING, T0, ""))
            .subList(0, pipeline.stages().size());
    var plans = Map.of("a", plan());
    var before =
        new PipelineState(
            outcome,
            workers,
            plans,
            ScalingPlan.NONE,
            conditions,
            null,
            RecentRollouts.NONE,
            ChainHistory.NONE);
    conditions =
        evaluator
            .afterPoll(before, workers, plans, ScalingPlan.NONE, T0.plusSeconds(second))
            .conditions();
  }

  private StagePlan plan() {
    boolean stops = phase != StagePhase.RUNNING || fields.contains("replicas: 0");
    return new StagePlan(
        phase,
        phase == StagePhase.STOPPED_FOR_REPLAY ? "a replay" : "",
        StagePhase.RUNNING,
        "v1",
        new Replicas(replicas, stops, stops ? OptionalInt.of(1) : OptionalInt.empty()),
        Strategy.START_FIRST,
        true,
        0,
        RolloutHistory.proven("v1"),
        RolloutState.accepting("v1"),
        StageRollout.NONE);
  }

  private String condition(String type) {
    var observed = conditions.conditions().get(type).observed();
    return observed.status().text() + " " + observed.reason() + ": " + observed.message();
  }
}
