package io.hamstring.operator.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StagePodLabels;
import io.hamstring.operator.telemetry.WorkerPod;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which version counts as known to work. */
class VersionAcceptanceTest {

  private static final RolloutState OLD = RolloutState.accepting("old");

  @Test
  void newVersionIsNotAcceptedWhileItsWorkerIsOnlyReady() {
    var stage =
        stage(List.of(pod("old", true), pod("new", true)), Report.of("new", 1).recordsIn(0));

    assertThat(stage.after(OLD, false)).isEqualTo(OLD);
  }

  @Test
  void newVersionIsAcceptedAfterACommitOrWhenItRunsAlone() {
    var committed = stage(List.of(pod("old", true), pod("new", false)), Report.of("new", 1));
    var alone = stage(List.of(pod("new", true)));

    assertThat(committed.after(OLD, false).accepted()).isEqualTo("new");
    assertThat(alone.after(OLD, false).accepted()).isEqualTo("new");
  }

  @Test
  void deletionOfTheOldPodDoesNotEndTheTrialButALongOutageDoes() {
    var stage = stage(List.of(pod("new", false)));

    assertThat(stage.after(OLD, false)).isEqualTo(OLD);
    assertThat(stage.after(OLD, true).accepted()).isEqualTo("new");
  }

  @Test
  void workersOfAnEarlierOperatorAreProtected() {
    var stage = stage(List.of(pod("failed", false), pod("old", true)));

    assertThat(stage.after(RolloutState.accepting(""), false)).isEqualTo(OLD);
  }

  @Test
  void recordThatBlocksAnOldWorkerIsRememberedAfterItsPartitionHasMoved() {
    var pods = List.of(pod("old", true), pod("new", false));
    var blocked = Report.of("old", 1).waiting(2, WaitReason.POISON_RECORD);
    var failing = Report.of("new", 1).recordsIn(0).waiting(3, WaitReason.POISON_RECORD);

    var state = stage(pods, failing).after(stage(pods, blocked).after(OLD, false), false);

    assertThat(state.blocked()).containsExactly("in-2@5");
  }

  private static VersionAcceptance stage(List<WorkerPod> pods, Report... reports) {
    return new VersionAcceptance(
        "new",
        pods,
        Stream.of(reports)
            .map(Report::report)
            .collect(Collectors.toMap(WorkerReport::pod, one -> one)));
  }

  /** A pod that has the name of its template. */
  private static WorkerPod pod(String template, boolean isReady) {
    return new WorkerPod(
        new StagePodLabels("n", "p", "s"),
        template,
        template,
        "Running",
        WorkerPod.ContainerPhase.RUNNING,
        0,
        0,
        isReady,
        isReady,
        false,
        template,
        0,
        false,
        null);
  }
}
