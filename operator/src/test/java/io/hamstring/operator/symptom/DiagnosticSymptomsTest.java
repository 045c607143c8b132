package io.hamstring.operator.symptom;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.operator.telemetry.ClusterConnectivity;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.ReportParts;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each cause that a worker or the operator's client can name has exactly one condition. */
class DiagnosticSymptomsTest {

  private static final String DETAIL = "100 %s of its own words";

  private static List<String> alertsOf(StageObservations look) {
    var stage = new ObservedStage();
    stage.see(0, look);
    return stage.verdicts(0).values().stream()
        .filter(one -> one.status() == ConditionStatus.TRUE)
        .map(one -> one.reason() + ": " + one.message())
        .toList();
  }

  @ParameterizedTest
  // The first three are reported with their rollout or replay. The others have their own tests.
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {
        "TRIAL_FAILED",
        "DEAD_LETTERS_REFUSED",
        "DEAD_LETTERS_WITHOUT_BODY",
        "LONG_CALL",
        "LOOKUP_TABLE",
        "NO_BROKER_ANSWERS",
        "TRANSACTION_NOT_ENDED",
        "TRANSACTION_REFUSED"
      })
  void problemOfWorkerIsReported(WorkerProblem.Kind kind) {
    assertThat(alertsOf(withProblem(kind)))
        .singleElement()
        .asString()
        .contains("stage detector", "w-0", DETAIL);
  }

  @Test
  void waitForAFailingRecordNamesItsSetting() {
    assertThat(alertsOf(withProblem(WorkerProblem.Kind.NO_RECORD_SUCCEEDS)))
        .singleElement()
        .asString()
        .contains("onPoison.outageTolerance");
  }

  @Test
  void missingAnswersAloneRaiseNoAlertBecauseARebalanceCausesThemToo() {
    assertThat(alertsOf(withProblem(WorkerProblem.Kind.NO_BROKER_ANSWERS))).isEmpty();
  }

  private static StageObservations withProblem(WorkerProblem.Kind kind) {
    var problems = List.of(new WorkerProblem(kind, DETAIL, T0));
    return ObservedStage.caughtUp(
        0, Report.of("w-0", 1).diagnostics(ReportParts.problems(problems)));
  }

  @ParameterizedTest
  // LookupTableSymptomsTest covers the waits for tables, because a report also has them per table.
  @EnumSource(from = "UNREADABLE_RECORDS", to = "STATE_MISMATCH")
  void waitingPartitionIsNotBlamedOnItsRecord(ProblemCode cause) {
    assertThat(alertsOf(ObservedStage.caughtUp(0, Report.of("w-0", 1).blocked(0, cause, DETAIL))))
        .singleElement()
        .asString()
        .contains("in-0", DETAIL)
        .doesNotContain("deadLetterTopic");
  }

  @ParameterizedTest
  @CsvSource({
    "EXPECTS_TLS, ListenerExpectsTls, set spec.kafka.tls",
    "NOT_KAFKA, NotAKafkaListener, correct the host"
  })
  void wrongListenerIsReportedWithItsRemedy(
      ClusterConnectivity.State state, String reason, String remedy) {
    assertThat(alertsOf(StageObservations.at(0).cluster(new ClusterConnectivity(state, DETAIL))))
        .singleElement()
        .asString()
        .contains(reason, DETAIL, remedy);
  }

  @Test
  void inputIsNamedUntilItsFirstRecord() {
    var typo = new ObservedStage();
    typo.see(0, StageObservations.at(0).partition(0, 0, 0).partition(1, 0, 0));
    assertThat(typo.verdict(SymptomType.INPUT_WITHOUT_OUTPUT))
        .returns(ConditionStatus.FALSE, ObservedCondition::status)
        .extracting(ObservedCondition::message)
        .asString()
        .startsWith("no records have ever been written to in, which stage detector reads");

    typo.see(5, StageObservations.at(5).partition(0, 0, 0).partition(1, 1, 1));
    assertThat(typo.verdict(SymptomType.INPUT_WITHOUT_OUTPUT).reason()).isEqualTo("InputCommitted");
  }

  @Test
  void sharedTopicIsAConflictThatNamesOnlyPipelinesOfTheSameNamespace() {
    var sharing = new ObservedStage();
    sharing.see(0, ObservedStage.caughtUp(0).sharing("topic t", new PipelineKey("dns", "twin")));
    assertThat(sharing.verdict(SymptomType.IDENTITY_CONFLICT).message())
        .startsWith("stage detector: topic t is also used by dns/twin");
    assertThat(sharing.verdict(SymptomType.IDENTITY_CONFLICT).stopsStage()).isFalse();

    sharing.see(5, ObservedStage.caughtUp(5).sharing("topic t", new PipelineKey("bank", "twin")));
    assertThat(sharing.verdict(SymptomType.IDENTITY_CONFLICT).message())
        .contains("a pipeline in another namespace")
        .doesNotContain("bank", "twin");
  }
}
