package io.hamstring.operator.symptom;

import static io.hamstring.operator.symptom.ObservedStage.caughtUp;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.ProcessorKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A custom image pins its worker, which may send no codes, or codes of a later release. */
class ReportsWithoutCodesTest {

  private static final Path RELEASED =
      Path.of("../worker-image/worker/src/test/resources/released/3d4662199/reports.jsonl");

  @Test
  void releasedReportsRaiseTheirConditionsAndAreQuoted() throws IOException {
    var raised = new TreeSet<String>();
    for (var line : Files.readAllLines(RELEASED)) {
      var report = Mappers.REPORTS.readValue(line, WorkerReport.class);
      if (report.latencies() == null) {
        // These lines have only the fields that a canary trial reads.
        continue;
      }
      var stage = new ObservedStage();
      stage.see(0, StageObservations.at(0).partition(0, 10, 10).worker(report));

      for (var problem : ReportedProblem.in(report)) {
        assertThat(problem.code()).isEqualTo(problem.general());
        stage
            .verdicts(0)
            .forEach(
                (type, condition) -> {
                  if (condition.status() == ConditionStatus.TRUE
                      && condition.message().contains(problem.text())) {
                    raised.add(type.id() + "/" + condition.reason());
                  }
                });
      }
    }

    assertThat(raised)
        .contains(
            "DataLoss/DatabaseAhead",
            "DataLoss/DeliveriesLost",
            "IdentityConflict/InstanceFenced",
            "KafkaUnreachable/WorkersDisconnected",
            "Misconfigured/WorkerSettingsRejected",
            "NotAuthorized/WorkersNotAuthorized",
            "NotAuthorized/LookupTableNotAuthorized",
            "PoisonRecords/PartitionBlocked",
            "ProcessorUnavailable/BatchesPostponed",
            "ProcessorUnavailable/NoRecordSucceeds",
            "ProcessorUnavailable/StageCannotRun",
            "ProcessorUnavailable/LookupTableTooLarge",
            "StateDegraded/StateMismatch",
            "StateDegraded/StateMemoryFull",
            "StateDegraded/UnprovenState",
            "BlockedByTransaction/TransactionMarkerMissing",
            "TopicMissing/WorkersWaitForTopic",
            "TopicMissing/LookupTableMissing",
            "WritesDelayed/Throttled");
  }

  @ParameterizedTest
  @CsvSource({
    "CLICKHOUSE_SINK, ClickHouse cannot be reached: timeout,       SINK_UNAVAILABLE",
    "SQL,             The database is read-only: standby,          PROCESSOR_UNAVAILABLE",
    "SIDECAR,         the sidecar on port 8090 cannot be reached,  PROCESSOR_UNAVAILABLE",
    "OTHER_BUILT_IN,  the webhook at host returned status 503,     PROCESSOR_UNAVAILABLE",
  })
  void anOutageIsQuotedWithoutAdvice(ProcessorKind processor, String detail, SymptomType type) {
    var worker = Report.of("w-0", 1).unavailable(null, detail);

    assertQuotedWithoutAdvice(ObservedStage.of(processor), worker, type, detail);
  }

  @Test
  void aBlockedPartitionGetsNoAdviceThatCouldBeWrongAtTheLimit() {
    var detail = "onPoison.maxConsecutive (8) records in a row were given up";
    var worker = Report.of("w-0", 1).waiting(0, WaitReason.POISON_RECORD, 5, detail, null);

    assertQuotedWithoutAdvice(
        new ObservedStage("dead"), worker, SymptomType.POISON_RECORDS, detail);
  }

  @Test
  void lostOffsetsAreNotBlamedOnTheRetention() {
    var detail = "in-0 continues at offset 1 instead of 4: the log ends there";
    var worker = Report.of("w-0", 1).recovered(FailureKind.OFFSETS_LOST, 0, detail);

    assertQuotedWithoutAdvice(new ObservedStage(), worker, SymptomType.DATA_LOSS, detail);
  }

  @Test
  void anUnknownCodeCountsAsItsGeneralCode() throws IOException {
    var sent = Report.of("w-0", 1).unavailable(ProblemCode.DATABASE_BUSY, "busy").report();
    var json = Mappers.REPORTS.writeValueAsString(sent);

    var known = Mappers.REPORTS.readValue(json, WorkerReport.class);
    var unknown =
        Mappers.REPORTS.readValue(json.replace("DATABASE_BUSY", "LATER"), WorkerReport.class);

    assertThat(known.recovery().code()).isEqualTo(ProblemCode.DATABASE_BUSY);
    assertThat(unknown.recovery().code()).isEqualTo(ProblemCode.PROCESSOR_UNAVAILABLE);
  }

  @Test
  void eachWaitAndOutageRaisesACondition() {
    assertThat(ProblemCode.values())
        .filteredOn(code -> code.waitReason() != null || code.has(ProblemCode.Trait.OUTAGE))
        .allSatisfy(code -> assertThat(ProblemReason.of(code)).isPresent());
  }

  private static void assertQuotedWithoutAdvice(
      ObservedStage stage, Report worker, SymptomType type, String detail) {
    stage.see(0, caughtUp(0, worker));

    var condition = stage.verdict(type);

    assertThat(condition.status()).isEqualTo(ConditionStatus.TRUE);
    assertThat(condition.message()).contains(detail).doesNotContain("; ");
    assertThat(condition.explanation().remedyIndex()).isNull();
  }
}
