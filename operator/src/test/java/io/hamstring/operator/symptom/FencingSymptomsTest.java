package io.hamstring.operator.symptom;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.ProcessorKind;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.spec.Pipeline.AlertSettings;
import io.hamstring.operator.symptom.SymptomEvaluator.MonitoredStage;
import io.hamstring.operator.telemetry.FencingStatus;
import io.hamstring.operator.telemetry.FencingStatus.GhostMember;
import io.hamstring.operator.telemetry.GroupMembers.GroupMember;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PersistedWindow;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageTransactions;
import io.hamstring.operator.telemetry.StageTransactions.BlockedPartition;
import io.hamstring.operator.telemetry.StageTransactions.OpenTransaction;
import io.hamstring.operator.telemetry.SymptomThresholds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Symptoms about fencing and open transactions. */
class FencingSymptomsTest {

  private static final MonitoredStage STAGE =
      new MonitoredStage(
          "dns", "detector", "p-detector", null, ProcessorKind.JAVA, StagePace.UNLIMITED);

  private static final SymptomThresholds THRESHOLDS =
      new SymptomThresholds(
          new AlertSettings(
              3,
              Duration.ofMinutes(10),
              Duration.ofMinutes(5),
              Duration.ofMinutes(5),
              Duration.ofMinutes(15),
              0),
          Duration.ofSeconds(95),
          Duration.ofMinutes(5),
          Duration.ofSeconds(30),
          Duration.ofMinutes(10));

  private static StageObservations healthy() {
    return StageObservations.at(0)
        .partition(0, 10, 10)
        .worker(StageObservations.Report.of("w-0", 1).report());
  }

  private static ObservedCondition verdict(
      StageObservation stageObservation, SymptomType type, long second) {
    var window =
        ObservationWindow.startingWith(
            THRESHOLDS.longestWindow(), PersistedWindow.EMPTY, stageObservation);
    return SymptomEvaluator.evaluate(STAGE, window, THRESHOLDS, T0.plusSeconds(second), Map.of())
        .get(type);
  }

  private static StageObservation blocked(OpenTransaction by) {
    var blockedPartition = new BlockedPartition(new Partition("in", 0), 7, T0, List.of(by), null);
    return healthy()
        .transactions(new StageTransactions(List.of(blockedPartition), List.of()))
        .build();
  }

  @Test
  void blockedPartitionIsReportedAfterTheThreshold() {
    var open = blocked(new OpenTransaction(41, "billing-3", null, false));

    assertThat(verdict(open, SymptomType.BLOCKED_BY_TRANSACTION, 899).status())
        .isNotEqualTo(ConditionStatus.TRUE);
    var alert = verdict(open, SymptomType.BLOCKED_BY_TRANSACTION, 900);
    assertThat(alert.reason()).isEqualTo("TransactionOpen");
    assertThat(alert.message())
        .contains(
            "in-0 have been blocked at offset 7 for 15m",
            "transactional id billing-3 (producer 41)");
  }

  @Test
  void startTimeOfTheTransactionCounts() {
    var open = blocked(new OpenTransaction(41, "billing-3", T0.minusSeconds(890), false));

    assertThat(verdict(open, SymptomType.BLOCKED_BY_TRANSACTION, 10).status())
        .isEqualTo(ConditionStatus.TRUE);
  }

  @Test
  void missingTransactionMarkerIsReportedWithTheValuesForItsRepair() {
    var hanging = blocked(new OpenTransaction(41, "", null, true));

    var alert = verdict(hanging, SymptomType.BLOCKED_BY_TRANSACTION, 900);

    assertThat(alert.reason()).isEqualTo("TransactionMarkerMissing");
    assertThat(alert.message()).contains("in-0 have been blocked at offset 7", "(producer 41)");
  }

  /** Kafka does not list transactions that the operator may not describe. */
  @Test
  void missingPermissionIsNamedBeforeTheRepair() {
    var hanging = blocked(new OpenTransaction(41, "", null, true));

    assertThat(verdict(hanging, SymptomType.BLOCKED_BY_TRANSACTION, 900).message())
        .containsSubsequence(
            "has Describe on this transactional id",
            "marker is missing",
            "a manual abort can lose or repeat records");
  }

  @Test
  void openTransactionThatKeepsAWorkerFromStartingIsReportedWithTheAdviceToWait() {
    var window =
        ObservationWindow.startingWith(
            THRESHOLDS.longestWindow(), PersistedWindow.EMPTY, waitingForOffset(0));
    window = window.plus(THRESHOLDS.longestWindow(), waitingForOffset(299));
    assertThat(blockedByTransaction(window, 299).status()).isEqualTo(ConditionStatus.FALSE);

    window = window.plus(THRESHOLDS.longestWindow(), waitingForOffset(300));
    assertThat(blockedByTransaction(window, 300).reason()).isEqualTo("OffsetsNotStable");
    assertThat(blockedByTransaction(window, 300).message())
        .contains("for 5m to start in in-0", "; wait until spec.timeouts.transaction");
    assertThat(
            SymptomEvaluator.evaluate(STAGE, window, THRESHOLDS, T0.plusSeconds(300), Map.of())
                .get(SymptomType.INPUT_WITHOUT_OUTPUT)
                .message())
        .contains("A transaction blocks in-0", "BlockedByTransaction");
  }

  private static StageObservation waitingForOffset(long second) {
    return StageObservations.at(second)
        .partition(0, 5, 90)
        .worker(
            StageObservations.Report.of("w-0", 1).waiting(0, WaitReason.UNSTABLE_OFFSET).report())
        .build();
  }

  private static ObservedCondition blockedByTransaction(ObservationWindow window, long second) {
    return SymptomEvaluator.evaluate(STAGE, window, THRESHOLDS, T0.plusSeconds(second), Map.of())
        .get(SymptomType.BLOCKED_BY_TRANSACTION);
  }

  @Test
  void missingPermissionForFencingIsReported() {
    var refused =
        healthy().fencing(new FencingStatus(List.of(), List.of("Read on group g"))).build();

    var alert = verdict(refused, SymptomType.NOT_AUTHORIZED, 0);

    assertThat(alert.status()).isEqualTo(ConditionStatus.TRUE);
    assertThat(alert.reason()).isEqualTo("FencingNotAuthorized");
    assertThat(alert.message()).contains("the operator needs Read on group g");
  }

  @Test
  void ghostMemberIsReportedWithItsPartitions() {
    var member =
        new GroupMember(
            "x-1", "hamstring_security_w-9_3", "c", "/10.0.0.7", Set.of(new Partition("in", 2)));
    var ghostMember =
        new GhostMember(FencingStatus.GhostKind.DEAD_WORKER, member, T0.minusSeconds(50));
    var stageObservation =
        healthy().fencing(new FencingStatus(List.of(ghostMember), List.of())).build();

    var alert = verdict(stageObservation, SymptomType.GHOST_MEMBER, 0);

    assertThat(alert.reason()).isEqualTo("DeadWorkerInGroup");
    assertThat(alert.message()).contains("hamstring_security_w-9_3", "for 50s", "has in-2");
  }

  @Test
  void foreignMemberIsReportedWithClientAndHost() {
    var member = new GroupMember("x-1", "", "console", "/10.0.0.8", Set.of(new Partition("in", 2)));
    var ghostMember = new GhostMember(FencingStatus.GhostKind.FOREIGN, member, T0.minusSeconds(50));
    var stageObservation =
        healthy().fencing(new FencingStatus(List.of(ghostMember), List.of())).build();

    var alert = verdict(stageObservation, SymptomType.GHOST_MEMBER, 0);

    assertThat(alert.reason()).isEqualTo("ForeignMember");
    assertThat(alert.message())
        .contains(
            "x-1, which is not a worker of this stage, for 50s",
            "client console at /10.0.0.8",
            "in-2",
            "unless the stage and HAMSTRING share the group",
            "If it has exited, wait until its session times out");
    assertThat(alert.stopsStage()).as("the workers process the other partitions").isFalse();
  }

  @Test
  void stallAndItsEndNeedEnoughHistory() {
    var window =
        ObservationWindow.startingWith(
            THRESHOLDS.longestWindow(),
            PersistedWindow.EMPTY,
            StageObservations.at(0).partition(0, 5, 90).partition(1, 5, 90).build());
    assertThat(stalled(window, 0).status()).isEqualTo(ConditionStatus.FALSE);
    assertThat(stalled(window, 0).keepsEarlier()).isTrue();

    for (long second = 5; second <= 100; second += 5) {
      window =
          window.plus(
              THRESHOLDS.longestWindow(),
              StageObservations.at(second)
                  .partition(0, 5, 90)
                  .partition(1, 5 + second, 900)
                  .build());
    }

    assertThat(stalled(window, 100).status()).isEqualTo(ConditionStatus.TRUE);
    assertThat(stalled(window, 100).message()).contains("in-0 for 1m40s", "85 records are waiting");
    var moved =
        window.plus(
            THRESHOLDS.longestWindow(),
            StageObservations.at(105).partition(0, 6, 90).partition(1, 200, 900).build());
    assertThat(stalled(moved, 105).status()).isEqualTo(ConditionStatus.FALSE);
    assertThat(stalled(moved, 105).keepsEarlier()).isFalse();
  }

  @Test
  void noPartitionIsReportedIfAllAreStalled() {
    var window =
        ObservationWindow.startingWith(
            THRESHOLDS.longestWindow(),
            PersistedWindow.EMPTY,
            StageObservations.at(0).partition(0, 5, 90).partition(1, 5, 90).build());
    window =
        window.plus(
            THRESHOLDS.longestWindow(),
            StageObservations.at(200).partition(0, 5, 90).partition(1, 5, 90).build());

    assertThat(stalled(window, 200).status()).isEqualTo(ConditionStatus.FALSE);
  }

  private static ObservedCondition stalled(ObservationWindow window, long second) {
    return SymptomEvaluator.evaluate(STAGE, window, THRESHOLDS, T0.plusSeconds(second), Map.of())
        .get(SymptomType.PARTITION_STALLED);
  }
}
