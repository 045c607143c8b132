package io.hamstring.operator.telemetry;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ObservationWindowTest {

  private static final Duration SPAN = Duration.ofMinutes(10);

  private static ObservationWindow window(StageObservation first, StageObservation... more) {
    var window = ObservationWindow.startingWith(SPAN, PersistedWindow.EMPTY, first);
    for (var stageObservation : more) {
      window = window.plus(SPAN, stageObservation);
    }
    return window;
  }

  @Test
  void timeWithoutCommitStartsWithTheFirstWaitingRecord() {
    var window =
        window(
            StageObservations.at(0).partition(0, 10, 10).build(),
            StageObservations.at(3600).partition(0, 10, 10).build(),
            StageObservations.at(3605).partition(0, 10, 12).build());

    assertThat(window.noCommitSince()).contains(T0.plusSeconds(3605));
  }

  @Test
  void commitRestartsTheTimeWithoutCommitAndZeroLagEndsIt() {
    var behind = StageObservations.at(0).partition(0, 0, 10).partition(1, 0, 10).build();
    var moved = StageObservations.at(5).partition(0, 0, 10).partition(1, 3, 10).build();
    var done = StageObservations.at(10).partition(0, 10, 10).partition(1, 10, 10).build();

    assertThat(window(behind, moved).noCommitSince()).contains(T0.plusSeconds(5));
    assertThat(window(behind, moved, done).noCommitSince()).isEmpty();
  }

  @Test
  void timeWithoutCommitContinuesWhileLagIsUnknownAndAfterARestart() {
    var window =
        window(
            StageObservations.at(0).partition(0, 0, 10).build(),
            StageObservations.at(5).unknown(0).unreachable().build());
    var reopened =
        ObservationWindow.startingWith(
            SPAN, window.toPersistedWindow(), StageObservations.at(60).partition(0, 0, 10).build());

    assertThat(window.noCommitSince()).contains(T0);
    assertThat(reopened.noCommitSince()).contains(T0);
  }

  @Test
  void commitWhileTheOperatorWasDownRestartsTheTimeWithoutCommit() {
    var memory = window(StageObservations.at(0).partition(0, 3, 10).build()).toPersistedWindow();

    var blind =
        ObservationWindow.startingWith(SPAN, memory, StageObservations.at(600).unknown(0).build());
    var seen = blind.plus(SPAN, StageObservations.at(605).partition(0, 8, 20).build());

    assertThat(blind.noCommitSince()).contains(T0);
    assertThat(blind.toPersistedWindow().committedSum()).isEqualTo(3);
    assertThat(seen.noCommitSince()).contains(T0.plusSeconds(605));
    assertThat(
            seen.plus(SPAN, StageObservations.at(700).partition(0, 8, 30).build()).noCommitSince())
        .contains(T0.plusSeconds(605));
  }

  @Test
  void timeWithoutCommitRestartsWhenWorkersAreWantedAgain() {
    var telemetryStore = new TelemetryStore();
    var stage = new PipelineKey("security", "dns").stage("detector");
    telemetryStore.record(stage, SPAN, StageObservations.at(0).partition(0, 3, 10).build());

    telemetryStore.markWithoutWorkers(stage);
    var resting = telemetryStore.of(stage).orElseThrow();
    telemetryStore.record(stage, SPAN, StageObservations.at(3600).partition(0, 3, 500).build());

    assertThat(resting.noCommitSince()).isEmpty();
    assertThat(telemetryStore.of(stage).orElseThrow().noCommitSince())
        .contains(T0.plusSeconds(3600));
  }

  @Test
  void persistedHistoryIsKeptUntilTheFirstPoll() {
    var telemetryStore = new TelemetryStore();
    var stage = new PipelineKey("security", "dns").stage("detector");
    var memory = new PersistedWindow(T0, List.of(), 3L);

    telemetryStore.restoreWindow(stage, memory);

    assertThat(telemetryStore.persistedWindowOf(stage)).contains(memory);
  }

  @Test
  void firstPollContinuesThePersistedHistory() {
    var telemetryStore = new TelemetryStore();
    var stage = new PipelineKey("security", "dns").stage("detector");
    telemetryStore.restoreWindow(stage, new PersistedWindow(T0, List.of(), 3L));

    telemetryStore.record(stage, SPAN, StageObservations.at(60).partition(0, 3, 10).build());

    assertThat(telemetryStore.of(stage).orElseThrow().noCommitSince()).contains(T0);
  }

  @Test
  void commitDuringAnOutageRestartsTheTimeWithoutCommit() {
    var window =
        window(
            StageObservations.at(0).partition(0, 0, 10).build(),
            StageObservations.at(5).unreachable().build(),
            StageObservations.at(600).partition(0, 4, 20).build());

    assertThat(window.noCommitSince()).contains(T0.plusSeconds(600));
  }

  @Test
  void newPartitionOfAGroupWithCommitsIsReadFromTheBeginning() {
    var stageObservation =
        new StageObservation(
            T0,
            ClusterConnectivity.REACHABLE,
            OffsetReset.LATEST,
            StageObservations.at(0).partition(0, 5, 5).partition(1, -1, 50).build().partitions(),
            OffsetOrigins.UNKNOWN,
            new TreeMap<>(),
            false,
            List.of(),
            GroupMembers.of(List.of()),
            List.of(),
            StageTransactions.NONE,
            FencingStatus.NOTHING_FOUND,
            StageRetention.UNKNOWN,
            StageChangelogs.NOTHING_FOUND,
            List.of(),
            List.of());

    assertThat(stageObservation.lag().total()).isEqualTo(MaybeUnknownLong.of(50));
  }

  @Test
  void partlyUnknownLagNamesTheUnknownPartitions() {
    var lag = StageObservations.at(0).partition(0, 3, 10).unknown(1).build().lag();

    assertThat(lag.total()).isEqualTo(MaybeUnknownLong.of(7));
    assertThat(lag.unknownPartitions()).containsExactly("in-1");
    assertThat(lag.isComplete()).isFalse();
  }

  @Test
  void missingInputTopicMakesTheLagPartlyUnknown() {
    var lag = StageObservations.at(0).partition(0, 3, 10).missingTopic("gone").build().lag();

    assertThat(lag.total()).isEqualTo(MaybeUnknownLong.of(7));
    assertThat(lag.unknownPartitions()).containsExactly("gone");
  }

  @Test
  void countersContinueOverWorkerRestartsAndStartWithTheFirstPoll() {
    var window =
        window(
            StageObservations.at(0).worker(Report.of("w-0", 1).aborts(100).report()).build(),
            StageObservations.at(5).worker(Report.of("w-0", 1).aborts(104).report()).build(),
            StageObservations.at(10)
                .worker(Report.of("w-0", 2).startedAt(7).aborts(2).report())
                .build());

    assertThat(window.counters().aborts()).isEqualTo(6);
  }

  @Test
  void unresponsiveWorkerKeepsItsLastReport() {
    var window =
        window(
            StageObservations.at(0).worker(Report.of("w-0", 1).report()).build(),
            StageObservations.at(20).unresponsiveWorker("w-0").build());
    var worker = window.latest().workers().get(0);

    assertThat(worker.hasFreshReport(T0.plusSeconds(20), Duration.ofSeconds(30))).isTrue();
    assertThat(worker.hasFreshReport(T0.plusSeconds(31), Duration.ofSeconds(30))).isFalse();
    assertThat(worker.noReportReason()).isEqualTo("timed out");
  }

  @Test
  void ongoingAndFinishedRecoveryCountsOnce() {
    var window =
        window(
            StageObservations.at(0)
                .worker(Report.of("w-0", 1).recovering(FailureKind.COMMIT_REFUSED, 0).report())
                .build(),
            StageObservations.at(5)
                .worker(Report.of("w-0", 1).recovered(FailureKind.MEMBERSHIP_LOST, 0).report())
                .build(),
            StageObservations.at(10)
                .worker(
                    Report.of("w-0", 2)
                        .startedAt(7)
                        .recovered(FailureKind.MEMBERSHIP_LOST, 9)
                        .report())
                .build());

    assertThat(window.recoveriesAfter(T0.minusSeconds(1)))
        .extracting(WorkerRecovery::cause)
        .containsExactly(ProblemCode.MEMBERSHIP_LOST, ProblemCode.MEMBERSHIP_LOST);
  }

  @Test
  void aLostMembershipCountsAlthoughAWorseFailureFollows() {
    var report =
        Report.of("w-0", 1)
            .recovered(FailureKind.MEMBERSHIP_LOST, 0)
            .recovering(FailureKind.TRANSPORT_LOST, 0)
            .report();

    var window = window(StageObservations.at(5).worker(report).build());

    assertThat(window.recoveries())
        .singleElement()
        .returns(ProblemCode.TRANSPORT_LOST, WorkerRecovery::cause)
        .returns(true, WorkerRecovery::lostMembership);
    assertThat(window.toPersistedWindow().losses()).hasSize(1);
  }

  @Test
  void historyIsLimited() {
    var window = window(StageObservations.at(0).partition(0, 0, 0).build());
    for (int second = 1; second < 20_000; second++) {
      window = window.plus(SPAN, StageObservations.at(second).partition(0, second, second).build());
    }

    assertThat(window.samples().size()).isLessThanOrEqualTo(ObservationWindow.MAX_SAMPLES);
    assertThat(window.sampleAt(T0.plusSeconds(20_000 - 300)).at())
        .isBetween(T0.plusSeconds(20_000 - 311), T0.plusSeconds(20_000 - 300));
  }

  @Test
  void reportOutlastsAPollWithoutAnAnswerButNotItsProcess() {
    var span = Duration.ofMinutes(10);
    var report = StageObservations.Report.of("w-0", 2).report();
    var window =
        ObservationWindow.startingWith(
            span, PersistedWindow.EMPTY, StageObservations.at(0).worker(report).build());

    for (long dead = 1; dead <= 2; dead++) {
      var silent =
          new WorkerObservation(
              "w-0",
              "Running",
              false,
              1,
              dead,
              null,
              null,
              "refused",
              false,
              ContainerEnd.NONE,
              OptionalLong.empty());
      window = window.plus(span, StageObservations.at(5 * dead).worker(silent).build());
      assertThat(window.latest().reports()).hasSize(dead < report.restart() ? 1 : 0);
    }
  }
}
