package io.hamstring.operator.symptom;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import org.junit.jupiter.api.Test;

/** Blocked partitions during and after a canary trial. */
class TrialSymptomsTest {

  private final ObservedStage stage = new ObservedStage();
  private final Report blocked = Report.of("w-0", 1).waiting(0, WaitReason.POISON_RECORD);

  @Test
  void toleratedRecordRaisesNoAlertUntilTheLongestTrialIsOver() {
    blocked.onTrial();
    for (int second = 0; second <= 330; second += 5) {
      see(second);
      assertThat(stage.verdicts(second).values())
          .filteredOn(one -> one.status() == ConditionStatus.TRUE)
          .isEmpty();
    }

    see(360);
    assertThat(stage.verdict(SymptomType.POISON_RECORDS).reason()).isEqualTo("PartitionBlocked");
    assertThat(stage.verdict(SymptomType.INPUT_WITHOUT_OUTPUT).status())
        .isEqualTo(ConditionStatus.TRUE);
  }

  @Test
  void recordThatFailsATrialIsReportedWithoutASkipCommand() {
    blocked.onTrial("fails");
    see(5);

    assertThat(stage.verdict(SymptomType.POISON_RECORDS).message())
        .contains("offset 5", "may be valid")
        .doesNotContain("skip");
  }

  @Test
  void messageIsReplacedWhenATrialStartsOrEndsAtTheSameRecord() {
    see(5);
    var withSkip = stage.verdict(SymptomType.POISON_RECORDS);
    blocked.onTrial("fails");
    see(10);
    var withoutSkip = stage.verdict(SymptomType.POISON_RECORDS);

    assertThat(withSkip.isOutdatedBy(withoutSkip)).isTrue();
    assertThat(withoutSkip.isOutdatedBy(withSkip)).isTrue();
  }

  @Test
  void statefulStageIsWarnedAgainstReverting() {
    blocked.state(null, null);
    see(5);

    assertThat(stage.verdict(SymptomType.POISON_RECORDS).message())
        .contains("may misread state", "letter: hamstring replay")
        .doesNotContain("undo", "revert");
  }

  private void see(int second) {
    stage.see(
        second,
        StageObservations.at(second)
            .partition(0, 5, 10 + second)
            .worker(blocked.at(second).report()));
  }
}
