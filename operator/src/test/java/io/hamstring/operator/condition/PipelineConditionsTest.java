package io.hamstring.operator.condition;

import static io.hamstring.operator.symptom.ConditionStatus.FALSE;
import static io.hamstring.operator.symptom.ConditionStatus.TRUE;
import static io.hamstring.operator.symptom.ConditionStatus.UNKNOWN;
import static io.hamstring.operator.symptom.SymptomType.INPUT_WITHOUT_OUTPUT;
import static io.hamstring.operator.symptom.SymptomType.POISON_RECORDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.SymptomEvaluator;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.StageRollout;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PipelineConditionsTest {

  private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
  private static final ObservedCondition SILENT =
      ObservedCondition.alert("NothingCommitted", 7, "stage b committed nothing")
          .stoppingStage(true);

  private final TreeMap<String, Map<SymptomType, ObservedCondition>> verdicts = new TreeMap<>();
  private List<StageWorkerStatus> workers = List.of(up("a"), up("b"));
  private List<String> problems = List.of();
  private List<String> refused = List.of();
  private ReconcileBlocker reconcileBlocker = ReconcileBlocker.NONE;
  private long generation = 1;
  private boolean isApplyPending;
  private PipelineObservation.Activity activity = PipelineObservation.Activity.ACTIVE;

  PipelineConditionsTest() {
    for (var stage : List.of("a", "b")) {
      var healthy = new EnumMap<SymptomType, ObservedCondition>(SymptomType.class);
      for (var type : SymptomType.values()) {
        healthy.put(type, type.healthy());
      }
      verdicts.put(stage, healthy);
    }
  }

  private static StageWorkerStatus up(String stage) {
    return new StageWorkerStatus(stage, 2, 2, 0, StagePhase.RUNNING, null, "");
  }

  private PipelineObservation look() {
    return new PipelineObservation(
        generation,
        activity,
        problems,
        List.of(),
        refused,
        reconcileBlocker,
        workers,
        verdicts,
        isApplyPending,
        false,
        List.of());
  }

  private void say(String stage, SymptomType type, ObservedCondition observedCondition) {
    verdicts.get(stage).put(type, observedCondition);
  }

  private static ConditionStatus status(PipelineConditions pipelineConditions, String type) {
    return pipelineConditions.conditions().get(type).observed().status();
  }

  @Test
  void stageThatWaitsForADecisionIsNotReadyFromTheFirstPoll() {
    var before = PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);
    say(
        "a",
        SymptomType.STATE_DEGRADED,
        ObservedCondition.alert("StateMismatch", 1, "decide").stoppingStage(true));

    var after = before.afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(5));

    assertThat(status(after, "Ready")).isEqualTo(FALSE);
  }

  @Test
  void workersThatAreStillMissingAreNotCalledReady() {
    workers = List.of(new StageWorkerStatus("a", 1, 0, 0, StagePhase.ROLLING_OUT, T0, ""));
    say("a", SymptomType.WORKERS_NOT_READY, WorkersSymptom.of(workers.get(0), List.of(), T0));

    var conditions =
        PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);

    assertThat(status(conditions, "WorkersNotReady")).isEqualTo(FALSE);
    assertThat(conditions.conditions().get("WorkersNotReady").observed().message())
        .isEqualTo("the operator is waiting for the workers of stage a");
  }

  @Test
  void nameConflictIsReportedAtOnceAndEndsWithTheConflict() {
    verdicts.clear();
    reconcileBlocker =
        new ReconcileBlocker(ReconcileBlocker.Kind.CONFLICT, "group g belongs to security/other");

    var clash = PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);
    assertThat(status(clash, "IdentityConflict")).isEqualTo(TRUE);
    assertThat(clash.conditions().get("Ready").observed().reason()).isEqualTo("IdentityConflict");
    assertThat(clash.conditions().get("Progressing").observed().message())
        .contains("group g belongs to security/other");
    assertThat(List.of("IdentityConflict", "Ready", "Healthy"))
        .map(type -> clash.conditions().get(type).observed().message())
        .containsOnly(
            "group g belongs to security/other (see UsedByAnotherPipeline in the runbook)");

    reconcileBlocker = ReconcileBlocker.NONE;
    assertThat(status(clash.afterObservation(look(), TimeScale.REAL_TIME, T0), "IdentityConflict"))
        .isEqualTo(UNKNOWN);
  }

  @Test
  void restartedOperatorKnowsNoSymptomsOfAConflictingPipeline() {
    say("b", SymptomType.INPUT_WITHOUT_OUTPUT, SILENT);
    var before = PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);
    assertThat(status(before, "InputWithoutOutput")).isEqualTo(TRUE);

    verdicts.clear();
    reconcileBlocker =
        new ReconcileBlocker(ReconcileBlocker.Kind.CONFLICT, "group g belongs to security/other");
    var after =
        PipelineConditions.restored(before.conditions(), 1, List.of(), before.activeSymptoms())
            .afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(60));

    assertThat(status(after, "InputWithoutOutput")).isEqualTo(UNKNOWN);
    assertThat(status(after, "IdentityConflict")).isEqualTo(TRUE);
  }

  @Test
  void pausedPipelineKeepsItsSymptoms() {
    reconcileBlocker = new ReconcileBlocker(ReconcileBlocker.Kind.PAUSED, "paused");

    var pipelineConditions =
        PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);

    assertThat(status(pipelineConditions, "Ready")).isEqualTo(TRUE);
    assertThat(pipelineConditions.conditions().get("Progressing").observed().reason())
        .isEqualTo("Paused");
    assertThat(pipelineConditions.notableReason()).contains("Paused");
  }

  @Test
  void everyConditionIsAlwaysPresent() {
    var pipelineConditions =
        PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);

    assertThat(pipelineConditions.conditions().keySet())
        .startsWith("Ready", "Healthy", "Progressing", "Stalled", "SpecValid")
        .hasSize(5 + SymptomType.values().length);
    assertThat(status(pipelineConditions, "Ready")).isEqualTo(TRUE);
  }

  @Test
  void activeBeatsUnknownAndUnknownBeatsHealthyAcrossStages() {
    say("a", POISON_RECORDS, ObservedCondition.unknown("WorkersNotReporting", "a is silent"));
    var doubtful =
        PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);
    say("b", POISON_RECORDS, ObservedCondition.alert("PartitionBlocked", 1, "b holds in-3"));
    var sick = doubtful.afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(5));

    assertThat(status(doubtful, "PoisonRecords")).isEqualTo(UNKNOWN);
    assertThat(status(doubtful, "Healthy")).isEqualTo(UNKNOWN);
    assertThat(status(sick, "PoisonRecords")).isEqualTo(TRUE);
    assertThat(sick.conditions().get("Healthy").observed().reason()).isEqualTo("PoisonRecords");
    assertThat(sick.conditions().get("Healthy").observed().message()).isEqualTo("b holds in-3");
    assertThat(status(sick, "Ready")).isEqualTo(TRUE);
  }

  @ParameterizedTest
  @CsvSource({
    "POISON_RECORDS, RecordsSkipped, PartitionBlocked",
    "KAFKA_UNREACHABLE, OperatorDisconnected, WorkersDisconnected",
    "NOT_AUTHORIZED, OperatorNotAuthorized, WorkersNotAuthorized"
  })
  void theStageWhoseRecordsWaitLeadsTheCondition(SymptomType type, String mild, String severe) {
    say("a", type, ObservedCondition.alert(mild, 1, "a continues"));
    say("b", type, ObservedCondition.alert(severe, 1, "b waits"));

    var condition =
        PipelineConditions.notObserved()
            .afterObservation(look(), TimeScale.REAL_TIME, T0)
            .afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(600))
            .conditions()
            .get(type.id())
            .observed();

    assertThat(condition.reason()).isEqualTo(severe);
    assertThat(condition.message()).isEqualTo("b waits; and 1 other stage: a (" + mild + ")");
  }

  @Test
  void healthyNamesTheWorstSymptomAndTheOthers() {
    say("b", INPUT_WITHOUT_OUTPUT, SILENT);
    say("a", POISON_RECORDS, ObservedCondition.alert("PartitionBlocked", 1, "a holds in-3"));

    var conditions =
        PipelineConditions.notObserved()
            .afterObservation(look(), TimeScale.REAL_TIME, T0)
            .conditions();

    var healthy = conditions.get("Healthy").observed();
    assertThat(healthy.status()).isEqualTo(FALSE);
    assertThat(healthy.reason()).isEqualTo("InputWithoutOutput");
    assertThat(healthy.message())
        .isEqualTo("stage b committed nothing. Other problems: PoisonRecords");
    var ready = conditions.get("Ready").observed();
    assertThat(ready.status()).isEqualTo(FALSE);
    assertThat(ready.message()).isEqualTo("stage b committed nothing");
  }

  @Test
  void transitionTimeChangesOnlyWithTheStatus() {
    say("b", INPUT_WITHOUT_OUTPUT, SILENT);
    var first = PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);
    say("b", INPUT_WITHOUT_OUTPUT, ObservedCondition.alert("NothingCommitted", 700, "700 wait"));
    var later = first.afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(50));

    assertThat(later.conditions().get("InputWithoutOutput").since()).isEqualTo(T0);
    assertThat(later.conditions().get("InputWithoutOutput").observed().message())
        .isEqualTo("700 wait");
  }

  @Test
  void restartedOperatorContinuesWithTheStoredConditions() {
    say("b", INPUT_WITHOUT_OUTPUT, SILENT);
    var before = PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);
    var resumed =
        PipelineConditions.restored(
            before.conditions(), 1, List.of("a", "b"), before.activeSymptoms());

    verdicts.keySet().forEach(this::noEvidence);
    var after = resumed.afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(20));

    assertThat(status(after, "InputWithoutOutput")).isEqualTo(TRUE);
    assertThat(after.conditions().get("InputWithoutOutput").since()).isEqualTo(T0);
    assertThat(status(after, "PoisonRecords")).isEqualTo(FALSE);
  }

  private void noEvidence(String stage) {
    verdicts
        .get(stage)
        .replaceAll(
            (type, observedCondition) ->
                ObservedCondition.unknown("NotObservedYet", "not polled yet"));
  }

  @Test
  void invalidSpecIsNotReady() {
    problems = List.of("spec.stages[0].replicas: must be at least 0, was -1; correct it");

    var pipelineConditions =
        PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);

    assertThat(status(pipelineConditions, "SpecValid")).isEqualTo(FALSE);
    assertThat(pipelineConditions.conditions().get("SpecValid").observed().message())
        .contains("spec.stages[0].replicas", "running workers continue");
    assertThat(status(pipelineConditions, "Ready")).isEqualTo(FALSE);
    assertThat(status(pipelineConditions, "Healthy")).isEqualTo(FALSE);
    assertThat(pipelineConditions.notableReason()).contains("SpecInvalid");
  }

  @Test
  void oneMissingWorkerOfSeveralDoesNotChangeReady() {
    var all = PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);
    workers = List.of(missing("a", 3, 2), up("b"));
    var one = all.afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(5));
    workers = List.of(missing("a", 3, 1), up("b"));
    var two = one.afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(10));

    assertThat(status(one, "Ready")).isEqualTo(TRUE);
    assertThat(one.conditions().get("Ready").observed().message())
        .contains("a: 2/3 workers ready (no node fits)");
    assertThat(two.conditions().get("Ready").observed().reason()).isEqualTo("WorkersNotReady");
    assertThat(two.conditions().get("Ready").observed().message())
        .isEqualTo("a: 1/3 workers ready (no node fits)");
  }

  private static StageWorkerStatus missing(String stage, int wanted, int ready) {
    return new StageWorkerStatus(stage, wanted, ready, 0, StagePhase.RUNNING, null, "no node fits");
  }

  @Test
  void newGenerationIsNotReadyBeforeAllItsWorkersRan() {
    var first = PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);
    generation = 2;
    workers = List.of(new StageWorkerStatus("a", 3, 2, 0, StagePhase.ROLLING_OUT, T0, ""), up("b"));
    var rolling = first.afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(5));
    workers = List.of(up("a"), up("b"));
    var done = rolling.afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(10));
    workers = List.of(new StageWorkerStatus("a", 4, 3, 0, StagePhase.ROLLING_OUT, T0, ""), up("b"));
    var scaled = done.afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(15));

    assertThat(status(first, "Ready")).isEqualTo(TRUE);
    assertThat(rolling.conditions().get("Ready").observed().reason())
        .isEqualTo("RolloutInProgress");
    assertThat(rolling.notableReason())
        .as("a rollout is no problem")
        .isNotEqualTo(Optional.of("RolloutInProgress"));
    assertThat(status(done, "Ready")).isEqualTo(TRUE);
    assertThat(status(scaled, "Ready")).as("the autoscaler added a worker").isEqualTo(TRUE);
    assertThat(
            PipelineConditions.restored(done.conditions(), 2, List.of("a", "b"), Map.of())
                .afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(20))
                .conditions()
                .get("Ready")
                .observed()
                .status())
        .as("after a restart of the operator")
        .isEqualTo(TRUE);
  }

  @Test
  void readySaysHowManyWorkersAnUpgradeHasYetToReplace() {
    var first = PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);
    var rolling = new StageWorkerStatus("a", 2, 2, 0, StagePhase.ROLLING_OUT, T0, "");
    workers =
        List.of(rolling.withRollout(new StageRollout(Set.of("new"), 1, Optional.empty())), up("b"));

    var ready = first.afterObservation(look(), TimeScale.REAL_TIME, T0).conditions().get("Ready");

    assertThat(ready.observed().message())
        .isEqualTo(
            "all running stages are processing their input; stage a: 2/2 workers ready, 1 outdated");
  }

  @Test
  void workerMayTakeMinutesToStartButNotWithAnError() {
    var starting = new StageWorkerStatus("a", 2, 1, 0, StagePhase.ROLLING_OUT, T0, "");

    assertThat(WorkersSymptom.of(starting, List.of(), T0.plusSeconds(179)).status())
        .isEqualTo(FALSE);
    assertThat(WorkersSymptom.of(starting, List.of(), T0.plusSeconds(180)).message())
        .isEqualTo(
            "stage a: 1/2 workers ready; inspect its pods with kubectl describe pod (see"
                + " PodsNotReady in the runbook)");
    assertThat(WorkersSymptom.of(missing("a", 2, 1), List.of(), T0).reason())
        .isEqualTo("PodsNotReady");
    assertThat(WorkersSymptom.of(missing("a", 2, 1), List.of(), T0).stopsStage()).isFalse();
    assertThat(WorkersSymptom.of(missing("a", 2, 0), List.of(), T0).stopsStage()).isTrue();
    assertThat(
            WorkersSymptom.of(up("a").withRolloutHalted("w-1 is not in the group"), List.of(), T0)
                .reason())
        .isEqualTo("RolloutHalted");
  }

  /** Flux and kubectl wait for Ready, and give up if Stalled is True. */
  @Test
  void invalidSpecIsStalledAndARolloutIsNot() {
    var valid = PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);
    problems = List.of("spec.stages[0].replicas: must be at least 0, was -1; correct it");
    var invalid = valid.afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(5));

    assertThat(status(valid, "Stalled")).isEqualTo(FALSE);
    assertThat(invalid.conditions().get("Stalled").observed().reason()).isEqualTo("SpecInvalid");
    assertThat(status(invalid, "Stalled")).isEqualTo(TRUE);
  }

  @Test
  void invalidSpecIsExplainedInEachConditionThatItChanges() {
    problems = List.of("spec.stages[0].replicas: is -2; set an integer from 0 to 1000");
    assertThat(List.of(message("Healthy"), message("Stalled"))).containsOnly(problems.get(0));

    problems = List.of(problems.get(0), "spec.stages[0].type: is missing; set it", "c", "d");
    assertThat(List.of(message("Healthy"), message("Stalled")))
        .containsOnly(problems.get(0) + "; the SpecValid condition lists 3 more");
  }

  private String message(String type) {
    return PipelineConditions.notObserved()
        .afterObservation(look(), TimeScale.REAL_TIME, T0)
        .conditions()
        .get(type)
        .observed()
        .message();
  }

  @Test
  void failedApplyIsNotReady() {
    refused = List.of("Deployment/a: exceeded quota");

    var ready =
        PipelineConditions.notObserved()
            .afterObservation(look(), TimeScale.REAL_TIME, T0)
            .conditions()
            .get("Ready")
            .observed();

    assertThat(ready.status()).isEqualTo(FALSE);
    assertThat(ready.reason()).isEqualTo("ApplyFailed");
    assertThat(ready.message())
        .isEqualTo(
            "Deployment/a: exceeded quota; fix the cause, and the operator will retry. Until"
                + " then, workers may still run the previous spec (see Stalled in the runbook)");
    assertThat(List.of(message("Healthy"), message("Stalled"))).containsOnly(ready.message());
  }

  @Test
  void restartedOperatorKnowsNoSymptomsOfAnInvalidSpec() {
    var before = PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);
    verdicts.clear();
    problems = List.of("spec.stages: must not be empty; name one");

    var after =
        PipelineConditions.restored(before.conditions(), 1, List.of(), before.activeSymptoms())
            .afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(60));

    assertThat(after.conditions().get("PoisonRecords").observed().status()).isEqualTo(UNKNOWN);
    assertThat(after.conditions().get("PoisonRecords").observed().reason())
        .isEqualTo("SpecInvalid");
  }

  private static StageWorkerStatus rolling(Instant progressedAt) {
    return new StageWorkerStatus("a", 20, 19, 0, StagePhase.ROLLING_OUT, progressedAt, "");
  }

  @Test
  void haltedRolloutNamesItsReason() {
    workers = List.of(rolling(T0).withRolloutHalted("the new worker w-1 is not in the group"));

    var progressing =
        PipelineConditions.notObserved()
            .afterObservation(look(), TimeScale.REAL_TIME, T0)
            .conditions()
            .get("Progressing")
            .observed();

    assertThat(progressing.reason()).isEqualTo("RolloutHalted");
    assertThat(progressing.message())
        .isEqualTo(
            "a: 19/20 workers ready (rollout halted: the new worker w-1 is not in the group. For now, the old"
                + " workers continue; fix the change)");
  }

  @Test
  void newGenerationIsNotReadyWhileItsWritesFail() {
    var first = PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);
    generation = 2;
    isApplyPending = true;
    var failing = first.afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(5));
    isApplyPending = false;
    var applied = failing.afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(10));

    assertThat(status(failing, "Ready")).isEqualTo(FALSE);
    assertThat(status(failing, "Progressing")).isEqualTo(TRUE);
    assertThat(status(failing, "Stalled")).isEqualTo(FALSE);
    assertThat(status(applied, "Ready")).isEqualTo(TRUE);
  }

  @Test
  void suspendedPipelineReportsTheLossOfItsOffsets() {
    activity = PipelineObservation.Activity.SUSPENDED;
    verdicts.replaceAll((stage, all) -> SymptomEvaluator.notObservedWithoutWorkers());
    say("b", SymptomType.DATA_LOSS, ObservedCondition.alert("OffsetsMissing", 1, "b has none"));

    assertThat(message("Healthy")).isEqualTo("b has none");
    assertThat(List.of(message("Ready"), message("PoisonRecords"), message("RetentionRisk")))
        .containsOnly("spec.suspend is true, so there are no workers");
  }

  @Test
  void lostDeliveriesEndWithTheirGapAndALingeringLossHidesNoStage() {
    say("a", SymptomType.DATA_LOSS, ObservedCondition.alert("OffsetsLost", 1, "a lost some"));
    say("b", SymptomType.DATA_LOSS, ObservedCondition.alert("DeliveriesLost", 1, "b is behind"));
    var both = PipelineConditions.notObserved().afterObservation(look(), TimeScale.REAL_TIME, T0);
    verdicts
        .keySet()
        .forEach(stage -> say(stage, SymptomType.DATA_LOSS, SymptomType.DATA_LOSS.healthy()));

    var later =
        both.afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(5))
            .afterObservation(look(), TimeScale.REAL_TIME, T0.plusSeconds(25));

    assertThat(both.conditions().get("DataLoss").observed().message())
        .isEqualTo("a lost some; and 1 other stage: b (DeliveriesLost)");
    assertThat(later.conditions().get("DataLoss").observed().message()).isEqualTo("a lost some");
  }
}
