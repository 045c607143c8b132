package io.hamstring.operator.symptom;

import static io.hamstring.contract.FailureKind.COMMIT_REFUSED;
import static io.hamstring.contract.FailureKind.MEMBERSHIP_LOST;
import static io.hamstring.contract.FailureKind.OFFSETS_LOST;
import static io.hamstring.operator.symptom.ConditionStatus.FALSE;
import static io.hamstring.operator.symptom.ConditionStatus.TRUE;
import static io.hamstring.operator.symptom.ConditionStatus.UNKNOWN;
import static io.hamstring.operator.symptom.ObservedStage.caughtUp;
import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.Diagnostics;
import io.hamstring.contract.report.TrialReport;
import io.hamstring.operator.condition.DebounceTimes;
import io.hamstring.operator.condition.ReportedCondition;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SymptomEvaluatorTest {

  private final ObservedStage stage = new ObservedStage();

  private static ReportedCondition tracked(ObservedCondition reported, Instant since) {
    return new ReportedCondition(reported, since);
  }

  @Test
  void healthyStageHasNoSymptom() {
    stage.see(0, caughtUp(0, Report.of("w-0", 1)));

    assertThat(stage.verdicts(0).values())
        .extracting(ObservedCondition::status)
        .containsOnly(FALSE);
    assertThat(stage.verdicts(0).keySet())
        .as("the symptoms with a rule in SymptomEvaluator; WORKERS_NOT_READY needs none")
        .isEqualTo(EnumSet.complementOf(EnumSet.of(SymptomType.WORKERS_NOT_READY)));
  }

  @Test
  void stageWithoutReportsIsUnknown() {
    stage.see(0, caughtUp(0).readyWorkerWithoutReport("w-0").worker(Report.of("w-1", 1).report()));

    // Only Kafka can report these, or only a stage in a sorted chain can have them.
    var withoutWorkers =
        EnumSet.of(
            SymptomType.INPUT_WITHOUT_OUTPUT,
            SymptomType.PARTITION_STALLED,
            SymptomType.GHOST_MEMBER,
            SymptomType.EVENT_TIME_STALLED,
            SymptomType.LATE_RECORDS,
            SymptomType.FALLING_BEHIND);
    assertThat(stage.verdicts(0))
        .allSatisfy(
            (type, observedCondition) ->
                assertThat(observedCondition.status())
                    .isEqualTo(withoutWorkers.contains(type) ? FALSE : UNKNOWN));
    assertThat(stage.verdict(SymptomType.POISON_RECORDS).message())
        .isEqualTo("stage detector: no recent report from w-0 (timed out)");
  }

  @Test
  void oldReportIsIgnored() {
    stage.see(0, caughtUp(0, Report.of("w-0", 1)));

    assertThat(stage.verdict(SymptomType.SLOW_BATCHES, 30).status()).isEqualTo(FALSE);
    assertThat(stage.verdict(SymptomType.SLOW_BATCHES, 31).status()).isEqualTo(UNKNOWN);
  }

  @ParameterizedTest(name = "{0} while {1}: {2} {3}")
  @CsvSource(
      textBlock =
          """
          KAFKA_UNREACHABLE, TRANSPORT_LOST,  TRUE,  WorkersDisconnected
          KAFKA_UNREACHABLE, COMMIT_IN_DOUBT, TRUE,  WorkersDisconnected
          KAFKA_UNREACHABLE, MEMBERSHIP_LOST, FALSE, KafkaReachable
          NOT_AUTHORIZED,    NOT_AUTHORIZED,  TRUE,  WorkersNotAuthorized
          NOT_AUTHORIZED,    TRANSPORT_LOST,  FALSE, Authorized
          MISCONFIGURED,     MISCONFIGURED,   TRUE,  WorkerSettingsRejected
          MISCONFIGURED,     ASSIGNOR_REFUSED, TRUE, WorkerSettingsRejected
          TOPIC_MISSING,     TOPIC_MISSING,   TRUE,  WorkersWaitForTopic
          IDENTITY_CONFLICT, INSTANCE_FENCED, TRUE,  InstanceFenced
          IDENTITY_CONFLICT, PRODUCER_LOST,   FALSE, NoIdentityConflict
          DATA_LOSS,         OFFSETS_LOST,    TRUE,  OffsetsLost
          """)
  void recoveryCauseOfAWorkerRaisesItsSymptom(
      SymptomType type, FailureKind cause, ConditionStatus status, String reason) {
    stage.see(0, caughtUp(0, Report.of("w-0", 1), Report.of("w-1", 1).recovering(cause, 0)));

    assertThat(stage.verdict(type).status()).isEqualTo(status);
    assertThat(stage.verdict(type).reason()).isEqualTo(reason);
    if (status == TRUE) {
      assertThat(stage.verdict(type).message()).contains("detector", "w-1", "as the client said");
    }
  }

  @Test
  void topicsAndPermissionsAreUnknownWithoutKafka() {
    stage.see(0, StageObservations.at(0).unreachable().worker(Report.of("w-0", 1).report()));

    assertThat(stage.verdict(SymptomType.KAFKA_UNREACHABLE).reason())
        .isEqualTo("OperatorDisconnected");
    assertThat(stage.verdict(SymptomType.TOPIC_MISSING).status()).isEqualTo(UNKNOWN);
    assertThat(stage.verdict(SymptomType.NOT_AUTHORIZED).status()).isEqualTo(UNKNOWN);
    assertThat(stage.verdict(SymptomType.INPUT_WITHOUT_OUTPUT).reason()).isEqualTo("LagUnknown");
    assertThat(stage.verdict(SymptomType.MAX_POLL_EXCEEDED).status()).isEqualTo(FALSE);
  }

  @ParameterizedTest
  @EnumSource(names = {"KAFKA_UNREACHABLE", "TOPIC_MISSING", "NOT_AUTHORIZED"})
  void symptomSeenInKafkaEndsWithoutReportsOfWorkers(SymptomType type) {
    var sick =
        switch (type) {
          case KAFKA_UNREACHABLE -> StageObservations.at(0).unreachable();
          case TOPIC_MISSING -> caughtUp(0).missingTopic("in");
          default -> caughtUp(0).missingPermission("Describe on group g");
        };
    stage.see(0, sick.readyWorkerWithoutReport("w-0"));
    var alert = tracked(stage.verdict(type), T0);
    stage.see(60, caughtUp(60).readyWorkerWithoutReport("w-0"));

    var challenged =
        alert.afterObservation(
            stage.verdict(type), DebounceTimes.of(type, TimeScale.REAL_TIME), T0.plusSeconds(60));
    var ended =
        challenged.afterObservation(
            stage.verdict(type), DebounceTimes.of(type, TimeScale.REAL_TIME), T0.plusSeconds(90));

    assertThat(alert.observed().status()).isEqualTo(TRUE);
    assertThat(challenged.observed().status()).isEqualTo(TRUE);
    assertThat(ended.observed().status()).isEqualTo(UNKNOWN);

    stage.see(90, caughtUp(90).unresponsiveWorker("w-1"));
    assertThat(
            alert
                .afterObservation(
                    stage.verdict(type),
                    DebounceTimes.of(type, TimeScale.REAL_TIME),
                    T0.plusSeconds(90))
                .pendingStatus())
        .as("it also ends while no worker has started")
        .isNotNull();
  }

  @Test
  void recoveriesOfAnUnresponsiveWorkerStayKnown() {
    stage.see(0, caughtUp(0, Report.of("w-0", 1).recovering(FailureKind.TRANSPORT_LOST, 0)));
    var alert = tracked(stage.verdict(SymptomType.KAFKA_UNREACHABLE), T0);
    stage.see(60, caughtUp(60).unresponsiveWorker("w-0"));

    var later = alert;
    for (int at = 60; at < 600; at += 5) {
      later =
          later.afterObservation(
              stage.verdict(SymptomType.KAFKA_UNREACHABLE),
              DebounceTimes.of(SymptomType.KAFKA_UNREACHABLE, TimeScale.REAL_TIME),
              T0.plusSeconds(at));
    }

    assertThat(later.observed().status()).isEqualTo(TRUE);
  }

  @Test
  void missingPermissionOfTheOperatorIsReported() {
    stage.see(0, caughtUp(0, Report.of("w-0", 1)).missingPermission("Describe on group g"));

    assertThat(stage.verdict(SymptomType.NOT_AUTHORIZED).reason())
        .isEqualTo("OperatorNotAuthorized");
    assertThat(stage.verdict(SymptomType.NOT_AUTHORIZED).message()).contains("Describe on group g");
  }

  @Test
  void missingTopicIsReported() {
    stage.see(0, caughtUp(0, Report.of("w-0", 1)).missingTopic("pipeline-x"));

    assertThat(stage.verdict(SymptomType.TOPIC_MISSING).reason()).isEqualTo("TopicDoesNotExist");
    assertThat(stage.verdict(SymptomType.TOPIC_MISSING).message()).contains("pipeline-x");
  }

  @Test
  void handoversToATrialAreNoLostMemberships() {
    var handovers = List.of(T0.plusSeconds(10), T0.plusSeconds(50), T0.plusSeconds(90));
    var trial = new TrialReport(false, true, handovers);
    var onTrial = Report.of("new", 1).diagnostics(Diagnostics.NONE.withTrial(trial, List.of()));
    var old = Report.of("old", 1);
    List.of(11, 51, 91).forEach(second -> old.recovered(MEMBERSHIP_LOST, second));
    stage.see(95, caughtUp(95, old, onTrial));
    stage.see(100, caughtUp(100, old));
    assertThat(stage.verdict(SymptomType.REPEATED_MEMBERSHIP_LOSS).status()).isEqualTo(FALSE);

    List.of(130, 140, 150).forEach(second -> old.recovered(MEMBERSHIP_LOST, second));
    stage.see(155, caughtUp(155, old, onTrial));

    assertThat(stage.verdict(SymptomType.REPEATED_MEMBERSHIP_LOSS).message()).contains("3 times");
  }

  @Test
  void lostMembershipsOfAllWorkersAreCountedTogether() {
    stage.see(0, caughtUp(0, Report.of("w-0", 1)));
    stage.see(5, caughtUp(5, Report.of("w-0", 1).recovered(MEMBERSHIP_LOST, 3)));
    var lostTwice =
        Report.of("w-0", 1).recovered(MEMBERSHIP_LOST, 3).recovered(MEMBERSHIP_LOST, 50);
    stage.see(60, caughtUp(60, lostTwice, Report.of("w-1", 1).recovered(COMMIT_REFUSED, 40)));
    assertThat(stage.verdict(SymptomType.REPEATED_MEMBERSHIP_LOSS).status()).isEqualTo(FALSE);

    stage.see(65, caughtUp(65, lostTwice, Report.of("w-1", 1).recovering(MEMBERSHIP_LOST, 62)));

    var repeated = stage.verdict(SymptomType.REPEATED_MEMBERSHIP_LOSS);
    assertThat(repeated.status()).isEqualTo(TRUE);
    assertThat(repeated.message()).contains("3 times within 10m", "w-0: 2, w-1: 1", "(5m)");
    assertThat(stage.verdict(SymptomType.REPEATED_MEMBERSHIP_LOSS, 604).status())
        .isEqualTo(UNKNOWN);
  }

  @Test
  void aRestartCountsTogetherWithTheLossesOfBothProcesses() {
    stage.see(0, caughtUp(0, Report.of("w-0", 1)));
    stage.see(5, caughtUp(5, Report.of("w-0", 1).recovered(MEMBERSHIP_LOST, 3)));
    stage.see(60, caughtUp(60, Report.of("w-0", 2).startedAt(20).recovered(MEMBERSHIP_LOST, 50)));

    assertThat(stage.verdict(SymptomType.REPEATED_MEMBERSHIP_LOSS).message())
        .contains("w-0: 3", "1 crashed", "2 dropped out");
  }

  @Test
  void inputWithoutOutputNeedsWaitingRecordsAndNoCommits() {
    stage.see(0, caughtUp(0, Report.of("w-0", 1)));
    stage.see(3600, caughtUp(3600, Report.of("w-0", 1)));
    assertThat(stage.verdict(SymptomType.INPUT_WITHOUT_OUTPUT).status()).isEqualTo(FALSE);

    stage.see(3605, StageObservations.at(3605).partition(0, 10, 1010).partition(1, 0, 5));
    assertThat(stage.verdict(SymptomType.INPUT_WITHOUT_OUTPUT, 3605 + 299).status())
        .isEqualTo(UNKNOWN);
    var silent = stage.verdict(SymptomType.INPUT_WITHOUT_OUTPUT, 3605 + 300);
    assertThat(silent.status()).isEqualTo(TRUE);
    assertThat(silent.message())
        .contains("for 5m while 1005 records are waiting", "1000 of them in in-0");

    stage.see(3910, StageObservations.at(3910).partition(0, 11, 1010).partition(1, 0, 5));
    assertThat(stage.verdict(SymptomType.INPUT_WITHOUT_OUTPUT).status()).isEqualTo(FALSE);
  }

  @Test
  void partlyUnknownLagIsNotHealthy() {
    stage.see(0, StageObservations.at(0).partition(0, 10, 10).unknown(1));

    assertThat(stage.verdict(SymptomType.INPUT_WITHOUT_OUTPUT).reason())
        .isEqualTo("LagPartlyUnknown");
    assertThat(stage.verdict(SymptomType.INPUT_WITHOUT_OUTPUT).message()).contains("in-1");
  }

  @ParameterizedTest(name = "{0} aborts, lag {1} to {2} over {3} s: {4}")
  @CsvSource(
      textBlock =
          """
          3, 10, 11, 300, TRUE
          2, 10, 99, 300, FALSE
          3, 10, 10, 300, FALSE
          9, 10,  0, 300, FALSE
          9, 10, 99, 200, TRUE
          9, 10, 99,  20, FALSE
          """)
  void abortsAreASymptomOnlyWhileTheLagGrows(
      long aborts, long lagThen, long lagNow, long seconds, ConditionStatus status) {
    stage.see(
        0,
        StageObservations.at(0)
            .partition(0, 0, lagThen)
            .worker(Report.of("w-0", 1).aborts(50).report()));
    stage.see(
        seconds,
        StageObservations.at(seconds)
            .partition(0, 5, 5 + lagNow)
            .worker(Report.of("w-0", 1).aborts(50 + aborts).report()));

    assertThat(stage.verdict(SymptomType.ABORTS_WHILE_LAG_GROWS).status()).isEqualTo(status);
  }

  @Test
  void workerThatHasNotStartedIsNoWitness() {
    stage.see(0, caughtUp(0).unresponsiveWorker("w-0").worker(Report.of("w-1", 1).report()));
    assertThat(stage.verdict(SymptomType.POISON_RECORDS).status()).isEqualTo(FALSE);

    stage.see(5, caughtUp(5).unresponsiveWorker("w-2"));
    assertThat(stage.verdict(SymptomType.POISON_RECORDS).reason()).isEqualTo("NoWorkers");
  }

  @Test
  void silentStageIsReportedWithinAMinuteWithItsCause() {
    stage.see(0, waiting(0, Report.of("w-0", 1).recovering(FailureKind.PRODUCER_LOST, 0)));
    stage.see(50, waiting(50, Report.of("w-0", 1).recovering(FailureKind.PRODUCER_LOST, 0)));

    var silent = stage.verdict(SymptomType.INPUT_WITHOUT_OUTPUT);
    assertThat(silent.status()).isEqualTo(TRUE);
    assertThat(silent.message())
        .contains("for 50s while 1000 records are waiting", "as the client said")
        .endsWith(
            "if this persists, run kubectl -n dns annotate --overwrite hpl dns"
                + " hamstring.io/restart=detector@$(date +%s) (see InputWithoutOutput in the"
                + " runbook)");
    assertThat(silent.stopsStage()).isTrue();
  }

  @Test
  void longBatchIsNoSilence() {
    stage.see(0, waiting(0, Report.of("w-0", 1).processing(0)));
    stage.see(299, waiting(299, Report.of("w-0", 1).processing(0)));
    assertThat(stage.verdict(SymptomType.INPUT_WITHOUT_OUTPUT).status()).isEqualTo(FALSE);

    stage.see(300, waiting(300, Report.of("w-0", 1).processing(0)));
    assertThat(stage.verdict(SymptomType.INPUT_WITHOUT_OUTPUT).status()).isEqualTo(TRUE);
  }

  private static StageObservations waiting(long at, Report report) {
    return StageObservations.at(at).partition(0, 10, 1010).worker(report.report());
  }

  @Test
  void lostRecordsStayReportedAfterTheRecovery() {
    stage.see(0, caughtUp(0, Report.of("w-0", 1)));
    stage.see(
        10,
        caughtUp(
            10,
            Report.of("w-0", 1)
                .recovered(OFFSETS_LOST, 3, "in-0: 17 to 40 are gone")
                .recovered(OFFSETS_LOST, 5, "in-0: 41 to 99 are gone")));

    assertThat(stage.verdict(SymptomType.DATA_LOSS).status()).isEqualTo(TRUE);
    assertThat(stage.verdict(SymptomType.DATA_LOSS).message())
        .contains("w-0", "(in-0: 41 to 99 are gone)", "2 times");

    stage.see(606, caughtUp(606, Report.of("w-0", 1)));
    assertThat(stage.verdict(SymptomType.DATA_LOSS).status()).isEqualTo(FALSE);
  }

  @Test
  void latePollsAndSlowBatchesAreReportedWithTheLimit() {
    stage.see(
        0,
        caughtUp(
            0,
            Report.of("w-0", 1).pollIntervalMax(Duration.ofSeconds(312)),
            Report.of("w-1", 1).batchP99(Duration.ofSeconds(151))));

    assertThat(stage.verdict(SymptomType.MAX_POLL_EXCEEDED).message())
        .contains("w-0 did not poll for 5m12s, although maxPollInterval is 5m");
    assertThat(stage.verdict(SymptomType.SLOW_BATCHES).message())
        .contains("w-1 takes 2m31s", "(5m)");
  }

  @Test
  void waitReasonOfANewerWorkerIsReportedWithItsDetail() {
    stage.see(0, waiting(0, Report.of("w-0", 1).waiting(0, null)));
    stage.see(50, waiting(50, Report.of("w-0", 1).waiting(0, null)));

    assertThat(stage.verdict(SymptomType.INPUT_WITHOUT_OUTPUT).message())
        .contains("IllegalArgumentException: bad; see the PartitionStalled condition");
  }

  @Test
  void hugeErrorOfAWorkerLeavesRoomForTheRemedy() {
    stage.see(
        0,
        caughtUp(
            0, Report.of("w-0", 1).recovering(FailureKind.MISCONFIGURED, 0, "x".repeat(500_000))));

    var message = stage.verdict(SymptomType.MISCONFIGURED).message();
    assertThat(message.length()).isLessThan(2_000);
    assertThat(message).endsWith("; correct the spec (see WorkerSettingsRejected in the runbook)");
  }
}
