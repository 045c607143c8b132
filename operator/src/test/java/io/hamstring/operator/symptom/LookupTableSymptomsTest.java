package io.hamstring.operator.symptom;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.TableWorkers;
import io.hamstring.operator.telemetry.WorkerObservation;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The conditions of a stage whose workers wait for a lookup table. */
class LookupTableSymptomsTest {

  private static final String DETAIL = "lookup table merchants has a problem; fix it";

  private final WorkerObservation working = TableWorkers.working(Report.of("old", 1).owning(0));

  @ParameterizedTest
  @CsvSource({
    "TABLE_MISSING, TOPIC_MISSING, LookupTableMissing",
    "TABLE_FORBIDDEN, NOT_AUTHORIZED, LookupTableNotAuthorized",
    "TABLE_UNAVAILABLE, KAFKA_UNREACHABLE, LookupTableUnavailable",
    "TABLE_TOO_LARGE, PROCESSOR_UNAVAILABLE, LookupTableTooLarge",
    "TABLE_OPEN_TRANSACTION, BLOCKED_BY_TRANSACTION, LookupTableBlocked",
    "TABLE_EMPTY, STATE_DEGRADED, LookupTableEmpty",
    "TABLE_INCOMPLETE, STATE_DEGRADED, LookupTableIncomplete",
    "TABLE_FEEDER, STATE_DEGRADED, LookupTableFeederBehind",
    "TABLE_LOADING, STATE_DEGRADED, LookupTableLoading"
  })
  void eachCauseRaisesOneConditionWithOrWithoutPartitions(
      ProblemCode cause, SymptomType type, String reason) {
    var starting = Report.of("w-0", 1).outsideTheGroup();
    var running = Report.of("w-0", 1).blocked(0, cause, DETAIL);

    for (var report : List.of(starting, running)) {
      assertThat(problemsAt(50, TableWorkers.waiting(report, cause, DETAIL)))
          .singleElement()
          .satisfies(
              problem -> {
                assertThat(problem.reason()).isEqualTo(reason);
                assertThat(problem.message()).contains("w-0", DETAIL);
                assertThat(problem.stopsStage()).isTrue();
              });
    }
    assertThat(SymptomCauses.keepsRecordsWaiting(type, reason)).isTrue();
  }

  @Test
  void aShortTransactionIsNoProblem() {
    var cause = ProblemCode.TABLE_OPEN_TRANSACTION;
    var held = TableWorkers.waiting(Report.of("w-0", 1).blocked(0, cause, DETAIL), cause, DETAIL);

    assertThat(problemsAt(40, held)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"ACTIVE", "STANDBY"})
  void anAdditionalWorkerMayLoadForThreeMinutes(WorkerRole role) {
    var added = Report.of("new", 1).role(role).outsideTheGroup();
    var loading = TableWorkers.waiting(added, ProblemCode.TABLE_LOADING, DETAIL);

    assertThat(problemsAt(170, working, loading)).isEmpty();
    assertThat(problemsAt(180, working, loading))
        .singleElement()
        .matches(problem -> problem.reason().equals("LookupTableLoading") && !problem.stopsStage());
  }

  @ParameterizedTest
  @CsvSource({
    "TABLE_MISSING, 0",
    "TABLE_FORBIDDEN, 0",
    "TABLE_TOO_LARGE, 0",
    "TABLE_UNAVAILABLE, 1"
  })
  void whatFailsACanaryIsLeftToItsRolloutWhileOldWorkersContinue(ProblemCode cause, int problems) {
    var canary = TableWorkers.waiting(Report.of("new", 1).onTrial(), cause, DETAIL);

    assertThat(problemsAt(60, working, canary)).hasSize(problems);
    assertThat(problemsAt(60, canary)).hasSize(1);
  }

  @Test
  void anOutageOfKafkaIsNotBlamedOnTheTable() {
    var cutOff = Report.of("w-0", 1).recovering(FailureKind.TRANSPORT_LOST, 0).at(60);

    for (var report : List.of(cutOff, Report.of("w-0", 1).outsideTheGroup())) {
      var stage = new ObservedStage();
      var worker = TableWorkers.waiting(report, ProblemCode.TABLE_UNAVAILABLE, DETAIL);
      stage.see(60, StageObservations.at(60).unreachable().worker(worker.at(T0.plusSeconds(60))));

      assertThat(stage.verdict(SymptomType.KAFKA_UNREACHABLE).reason()).endsWith("Disconnected");
    }
  }

  @Test
  void aCauseOfALaterReleaseRaisesNoTableCondition() {
    assertThat(problemsAt(60, TableWorkers.waiting(Report.of("w-0", 1), null, DETAIL))).isEmpty();
  }

  private static List<ObservedCondition> problemsAt(int second, WorkerObservation... workers) {
    var seen = ObservedStage.caughtUp(second);
    Stream.of(workers).forEach(worker -> seen.worker(worker.at(T0.plusSeconds(second))));
    var stage = new ObservedStage();
    stage.see(second, seen);
    return stage.verdicts(second).values().stream()
        .filter(one -> one.status() == ConditionStatus.TRUE)
        .toList();
  }
}
