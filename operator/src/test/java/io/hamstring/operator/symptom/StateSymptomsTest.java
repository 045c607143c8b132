package io.hamstring.operator.symptom;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.WaitCause;
import io.hamstring.operator.telemetry.StageChangelogs;
import io.hamstring.operator.telemetry.StageObservations.Report;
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
    changelogs = new StageChangelogs(List.of("allow the operator Create"), List.of());
    worker.state(null, null);
    assertThat(verdictAt(0)).as("the workers can use it").isEqualTo(HEALTHY);

    worker.state("it does not exist", null);
    assertThat(verdictAt(0).message()).endsWith("it does not exist; allow the operator Create");
    assertThat(verdictAt(0).stopsStage()).isFalse();
  }

  @Test
  void fullMemoryStopsTheStageOnlyIfAllPartitionsWait() {
    worker.blocked(0, WaitCause.STATE_MEMORY, "63 MB are used");
    assertThat(verdictAt(0).message()).contains("in-0", "63 MB", "add memory");
    assertThat(verdictAt(0).stopsStage()).isTrue();

    worker.owning(1);
    assertThat(verdictAt(0).stopsStage()).isFalse();
  }

  @Test
  void changelogThatDeletesRecordsIsReported() {
    changelogs = new StageChangelogs(List.of(), List.of("g-changelog-in"));

    assertThat(verdictAt(0).message()).contains("g-changelog-in", "cleanup.policy to compact");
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
