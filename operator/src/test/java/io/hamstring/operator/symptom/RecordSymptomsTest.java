package io.hamstring.operator.symptom;

import static io.hamstring.operator.symptom.ConditionStatus.FALSE;
import static io.hamstring.operator.symptom.ConditionStatus.TRUE;
import static io.hamstring.operator.symptom.ObservedStage.caughtUp;
import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.ProcessorKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Symptoms of records that a stage cannot process. */
class RecordSymptomsTest {

  private ObservedStage stage = new ObservedStage();

  @Test
  void anUndecidedRecordIsNamedWithoutTheAdviceToAddADeadLetterTopic() {
    stage.see(0, caughtUp(0, Report.of("w-0", 1).blocked(4, ProblemCode.UNDECIDED, "no response")));

    var verdict = stage.verdict(SymptomType.POISON_RECORDS);
    assertThat(verdict.reason()).isEqualTo("PartitionBlocked");
    assertThat(verdict.message())
        .contains("in-4", "no response", "the record may be valid", "spec.replays")
        .doesNotContain("deadLetterTopic");
  }

  @Test
  void aProtectedRecordGetsTheRemedyOfItsWorkerAndTheSkipCommand() {
    stage = new ObservedStage("dead");
    var wait = PartitionWait.of(ProblemCode.CORRUPT_BATCH, 5, "corrupt; repair it", T0).upTo(9);
    stage.see(0, caughtUp(0, Report.of("w-0", 1).blocked(4, wait)));

    assertThat(stage.verdict(SymptomType.POISON_RECORDS).message())
        .contains("corrupt; repair it. As a last resort", "the whole batch", "--offset 5")
        .doesNotContain("trial", "deadLetterTopic");
  }

  @Test
  void blockedPartitionsAndSkippedRecordsArePoisonSymptoms() {
    stage.see(0, caughtUp(0, Report.of("w-0", 1).waiting(4, WaitReason.POISON_RECORD)));
    assertThat(stage.verdict(SymptomType.POISON_RECORDS).message())
        .contains(
            "stopped in in-4 at the record with offset 5",
            "IllegalArgumentException: bad",
            "revert it. Otherwise set the stage's onPoison.deadLetterTopic");

    stage.see(10, caughtUp(10, Report.of("w-0", 1).deadLettered(2)));
    assertThat(stage.verdict(SymptomType.POISON_RECORDS).reason()).isEqualTo("RecordsSkipped");
    assertThat(stage.verdict(SymptomType.POISON_RECORDS).message())
        .isEqualTo(
            "stage detector has skipped 2 records in the last 10m, such as offset 17 of"
                + " in-4: IllegalArgumentException: bad. Skipped records"
                + " produce no output; fix the stage or the producer (see RecordsSkipped in the"
                + " runbook)");

    for (long at = 20; at < 640; at += 10) {
      stage.see(at, caughtUp(at, Report.of("w-0", 1).deadLettered(2)));
    }
    assertThat(stage.verdict(SymptomType.POISON_RECORDS).status()).isEqualTo(FALSE);
  }

  @Test
  void deadLetterTopicOfPoisonRecordsIsNamed() {
    var withTopic = new ObservedStage("dead");
    withTopic.see(0, caughtUp(0, Report.of("w-0", 1)));
    withTopic.see(10, caughtUp(10, Report.of("w-0", 1).deadLettered(2)));

    assertThat(withTopic.verdict(SymptomType.POISON_RECORDS).message())
        .endsWith(
            "bad. The topic dead contains them; find the cause with hamstring dead-letters"
                + " and then fix the stage or the producer (see RecordsSkipped in the runbook)");
  }

  @ParameterizedTest
  @CsvSource({
    "dead, 0, 2898, 3, TRUE",
    "dead, 1, 2898, 3, FALSE",
    "dead, 1, 2900, 29, FALSE",
    "dead, 1, 2900, 30, TRUE",
    "dead, 1, 10, 1, FALSE",
    "dead, 1, 10, 2, TRUE",
    ", 1, 2898, 3, TRUE"
  })
  void deadLettersHaveAThresholdButSkippedRecordsHaveNone(
      String topic, int percent, long records, long givenUp, ConditionStatus expected) {
    var tolerant = new ObservedStage(topic, percent);
    tolerant.see(0, caughtUp(0, Report.of("w-0", 1).idle()));
    tolerant.see(10, caughtUp(10, Report.of("w-0", 1).recordsIn(records).deadLettered(givenUp)));

    assertThat(tolerant.verdict(SymptomType.POISON_RECORDS).status()).isEqualTo(expected);
  }

  @Test
  void silenceDuringAnOutageLeadsWithItsCauseAndAdvisesNoRestart() {
    var report =
        Report.of("w-0", 1)
            .recovering(FailureKind.PROCESSOR_UNAVAILABLE, 0, "the database is down");
    for (int at = 0; at <= 60; at += 10) {
      stage.see(at, StageObservations.at(at).partition(0, 5, 10).worker(report.report()));
    }

    assertThat(stage.verdict(SymptomType.INPUT_WITHOUT_OUTPUT).message())
        .startsWith("stage detector: w-0 reports: the database is down")
        .contains("committed nothing for 1m", "see the ProcessorUnavailable condition")
        .doesNotContain("restart");
  }

  @Test
  void manyInvalidRecordsAreASymptomWithTheBrokenRule() {
    stage.see(0, caughtUp(0, Report.of("w-0", 1)));
    stage.see(10, caughtUp(10, Report.of("w-0", 1).recordsIn(1_000).invalid(20)));
    assertThat(stage.verdict(SymptomType.RECORDS_REJECTED).status()).isEqualTo(FALSE);

    stage.see(20, caughtUp(20, Report.of("w-0", 1).recordsIn(2_000).invalid(200)));
    assertThat(stage.verdict(SymptomType.RECORDS_REJECTED).message())
        .contains("dropped 10 % of its records", "violated the rule 'domain_name: missing'");
  }

  @Test
  void partitionWaitingForItsDeadLetterTopicHasItsOwnSymptom() {
    stage.see(
        0,
        caughtUp(
            0,
            Report.of("w-0", 1).waiting(4, WaitReason.DEAD_LETTER_TOPIC),
            Report.of("w-1", 1).waiting(5, WaitReason.POISON_RECORD),
            Report.of("w-2", 1).waiting(6, WaitReason.POISON_RECORD)));

    assertThat(stage.verdict(SymptomType.DEAD_LETTER_UNAVAILABLE).message())
        .contains("detector cannot continue in in-4 because", "onPoison.deadLetterTopic");
    assertThat(stage.verdict(SymptomType.POISON_RECORDS).message())
        .contains("in in-5 at", "and in 1 more");
  }

  @ParameterizedTest
  @CsvSource({
    "CLICKHOUSE_UNREACHABLE,   ClickHouseUnreachable,   spec.monitoring.clickhouse.url",
    "CLICKHOUSE_REFUSED,       ClickHouseNotAuthorized, correct the Secret",
    "CLICKHOUSE_MISCONFIGURED, ClickHouseMisconfigured, correct spec.monitoring.clickhouse",
    "CLICKHOUSE_OVERLOADED,    ClickHouseOverloaded,    increase batchSize",
  })
  void unavailableSinkIsReportedWithReasonAndRemedy(
      ProblemCode trouble, String reason, String remedy) {
    stage = ObservedStage.of(ProcessorKind.CLICKHOUSE_SINK);
    var detail = "in its own words";
    stage.see(
        0, caughtUp(0, Report.of("w-0", 1), Report.of("w-1", 1).unavailable(trouble, detail)));

    var observedCondition = stage.verdict(SymptomType.SINK_UNAVAILABLE);
    assertThat(observedCondition.status()).isEqualTo(TRUE);
    assertThat(observedCondition.reason()).isEqualTo(reason);
    assertThat(observedCondition.message())
        .contains("w-1 cannot write monitoring rows", detail, remedy);

    stage.see(10, caughtUp(10, Report.of("w-0", 1), Report.of("w-1", 1)));
    assertThat(stage.verdict(SymptomType.SINK_UNAVAILABLE).status()).isEqualTo(FALSE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SIDECAR_UNAVAILABLE | the sidecar on port 8090 returned status 500: boom | fix the sidecar, starting with its log: kubectl logs -n dns w-0 --all-containers
          SIDECAR_SETTING     | the stage has no state; set config.sidecar.state   | then apply the pipeline again
          MISSING_MODULE      | ModuleNotFoundError('rules')                       | install the module
          WEBHOOK_UNAVAILABLE | the webhook at example.org returned status 503     | fix the webhook
          SERVICE_UNAVAILABLE | java.net.UnknownHostException: webhook-gateway     | fix the reported cause
          """)
  void unavailableProcessorIsReportedWithItsErrorAndARemedy(
      ProblemCode code, String detail, String remedy) {
    stage.see(0, caughtUp(0, Report.of("w-0", 1).unavailable(code, detail)));

    var processor = stage.verdict(SymptomType.PROCESSOR_UNAVAILABLE);
    assertThat(processor.status()).isEqualTo(TRUE);
    assertThat(processor.message()).contains("stage detector: w-0 cannot", detail, remedy);
    assertThat(processor.stopsStage()).isTrue();
    assertThat(stage.verdict(SymptomType.SINK_UNAVAILABLE).status()).isEqualTo(FALSE);
  }

  @Test
  void oneWorkerOfSeveralDoesNotStopTheStage() {
    stage.see(
        0,
        caughtUp(
            0,
            Report.of("w-0", 1),
            Report.of("w-1", 1).recovering(FailureKind.PROCESSOR_UNAVAILABLE, 0)));

    assertThat(stage.verdict(SymptomType.PROCESSOR_UNAVAILABLE).status()).isEqualTo(TRUE);
    assertThat(stage.verdict(SymptomType.PROCESSOR_UNAVAILABLE).stopsStage()).isFalse();
  }

  @Test
  void aBlockEndsWithItsSkipCommandHoweverLongTheErrorIs() {
    stage.see(
        0, caughtUp(0, Report.of("w-0", 1).blocked(4, ProblemCode.UNDECIDED, "x".repeat(9000))));

    assertThat(stage.verdict(SymptomType.POISON_RECORDS).message())
        .endsWith(
            "hamstring replay -n dns dns detector --action skip --topic in --partition 4 --offset 5"
                + " (see PartitionBlocked in the runbook)");
  }

  @Test
  void aWorkerThatWaitedForItsNodeHasTimeToJoin() {
    var report = Report.of("w-0", 1).startedAt(170).report();
    for (int at = 0; at <= 220; at += 10) {
      var poll = StageObservations.at(at).partition(0, 5, 10);
      stage.see(at, at < 170 ? poll : poll.worker(report));

      assertThat(stage.verdict(SymptomType.INPUT_WITHOUT_OUTPUT).status() == TRUE)
          .as("active at %s", at)
          .isEqualTo(at == 220);
    }
  }
}
