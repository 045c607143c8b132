package io.hamstring.operator.symptom;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.StateReport.Warning.Kind;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.operator.telemetry.ReportParts;
import io.hamstring.operator.telemetry.StageChangelogs;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class StateSymptomsTest {

  private static final ObservedCondition HEALTHY = SymptomType.STATE_DEGRADED.healthy();

  private final Report worker = Report.of("w-0", 1);
  private StageChangelogs changelogs = StageChangelogs.NOTHING_FOUND;

  private ObservedCondition verdictAt(long second) {
    var stage = new ObservedStage();
    stage.see(second, ObservedStage.caughtUp(second, worker).changelogs(changelogs));
    return stage.verdict(SymptomType.STATE_DEGRADED);
  }

  @Test
  void forbiddenChangelogSaysWhatToAllowAndDoesNotStopTheStage() {
    changelogs = new StageChangelogs(List.of("allow the operator Create"), List.of(), List.of());
    worker.state(null, null);
    assertThat(verdictAt(0)).as("the workers can use it").isEqualTo(HEALTHY);

    worker.state("it does not exist", null);
    assertThat(verdictAt(0).message())
        .endsWith(
            "it does not exist; allow the operator Create (see ChangelogUnavailable in the runbook)");
    assertThat(verdictAt(0).stopsStage()).isFalse();
  }

  @Test
  void fullMemoryStopsTheStageOnlyIfAllPartitionsWait() {
    worker.blocked(0, ProblemCode.STATE_MEMORY, "63 MB are used");
    assertThat(verdictAt(0).message()).contains("in-0", "63 MB", "limits.memory");
    assertThat(verdictAt(0).stopsStage()).isTrue();

    worker.owning(1);
    assertThat(verdictAt(0).stopsStage()).isFalse();
  }

  @Test
  void changelogThatDeletesRecordsIsReported() {
    changelogs = new StageChangelogs(List.of(), List.of("g-changelog-in"), List.of());

    assertThat(verdictAt(0).message()).contains("g-changelog-in", "cleanup.policy to compact");
  }

  @Test
  void slowRestoreNamesItsCause() {
    worker.blocked(0, ProblemCode.STATE_RESTORE, "because of a quota");

    assertThat(verdictAt(0).reason()).isEqualTo("SlowRestore");
    assertThat(verdictAt(0).message()).contains("in-0", "because of a quota");
  }

  @Test
  void mismatchComesFirstAndNamesThePartition() {
    worker.blocked(0, ProblemCode.STATE_MISMATCH, "add a request with keepState");
    worker.blocked(1, ProblemCode.STATE_MEMORY, "63 MB are used");

    assertThat(verdictAt(0).reason()).isEqualTo("StateMismatch");
    assertThat(verdictAt(0).message()).contains("in-0", "your decision", "keepState");
  }

  @Test
  void unprovenStateRecommendsTheWayOutThatLosesNothing() {
    worker.blocked(0, ProblemCode.UNPROVEN_STATE, "version v2 has written state here");

    assertThat(verdictAt(0).reason()).isEqualTo("UnprovenState");
    assertThat(verdictAt(0).message())
        .contains("in-0", "version v2", "; apply a version that can read this state");
  }

  @Test
  void unsafeSettingsAreReportedByTheOperatorOrAWorker() {
    warn(Kind.CHANGELOG_SETTINGS);
    assertThat(verdictAt(3_600).reason()).isEqualTo("UnsafeChangelogSettings");
    assertThat(verdictAt(3_600).message())
        .endsWith("the remedy (see UnsafeChangelogSettings in the runbook)");

    changelogs = new StageChangelogs(List.of(), List.of(), List.of("allow AlterConfigs"));
    assertThat(verdictAt(0).message()).contains("allow AlterConfigs (see");
  }

  @Test
  void addedPartitionsHaveTheirOwnReasonButDoNotHideAMismatch() {
    var grown = PartitionWait.of(ProblemCode.STATE_MISMATCH, 5, "it has grown", T0);
    worker.blocked(0, grown.withCode(ProblemCode.PARTITIONS_ADDED));
    assertThat(verdictAt(0).reason()).isEqualTo("StatePartitionsAdded");
    assertThat(verdictAt(0).message()).contains("in-0", "your decision", "it has grown");

    worker.blocked(1, ProblemCode.STATE_MISMATCH, "the changelog differs");
    assertThat(verdictAt(0).reason()).isEqualTo("StateMismatch");
    assertThat(verdictAt(0).message()).contains("in-1", "the changelog differs");
  }

  @Test
  void lateRecordsAreReportedForAWhile() {
    warn(Kind.RECORDS_TOO_LATE);

    assertThat(verdictAt(599).reason()).isEqualTo("RecordsTooLate");
    assertThat(verdictAt(599).message()).endsWith("the remedy (see RecordsTooLate in the runbook)");
    assertThat(verdictAt(599).stopsStage()).isFalse();
    assertThat(verdictAt(600)).isEqualTo(HEALTHY);
  }

  private void warn(Kind kind) {
    var warnings = List.of(new StateReport.Warning(kind, "the remedy", T0));
    var state = new StateReport(1, 100, 1, 0, 0, Duration.ZERO, null, 0, null, warnings);
    worker.diagnostics(ReportParts.state(state));
  }

  @Test
  void onlyRecentLossOfStoredStateIsReported() {
    worker.state(null, new StateReport.Loss("in", 3, false, "an upgrade", T0));
    assertThat(verdictAt(0)).isEqualTo(HEALTHY);

    worker.state(null, new StateReport.Loss("in", 3, true, "it was deleted", T0));
    assertThat(verdictAt(599).message()).contains("in-3 started empty", "it was deleted");
    assertThat(verdictAt(600)).isEqualTo(HEALTHY);
  }
}
