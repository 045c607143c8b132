package io.hamstring.operator.stage;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.stage.SimulatedInput.BadRecords;
import io.hamstring.operator.stage.SimulatedInput.Traffic;
import io.hamstring.operator.stage.SimulatedPod.Behaviour;
import io.hamstring.operator.stage.StageRequest.Source;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An upgrade arrives while an idle stage runs an unproven version, and no rollout slot is free. */
class QueuedRolloutTest {

  @ParameterizedTest
  @EnumSource(names = {"GOOD", "SOMETIMES_THROWING"})
  void queuedUpgradeDelaysNoRecordOfATrialWithinItsTolerance(Behaviour unproven) {
    var plain = idleOnTrial(unproven).run(40);
    var queued = withQueuedUpgrade(idleOnTrial(unproven));
    plain.traffic = Traffic.ALL_PARTITIONS;
    queued.traffic = Traffic.ALL_PARTITIONS;

    for (int minute = 0; minute < 7; minute++) {
      assertThat(offsetsOf(queued.run(60))).isNotEmpty().isEqualTo(offsetsOf(plain.run(60)));
    }

    assertThat(queued.plan.phase()).isEqualTo(StagePhase.QUEUED);
    assertThat(queued.plan.history().proven()).isEqualTo(plain.version);
  }

  @Test
  void upgradeLeavesTheQueueWhenTheTrialFails() {
    var stage = withQueuedUpgrade(idleOnTrial(Behaviour.THROWING));

    stage.traffic = Traffic.ALL_PARTITIONS;

    assertThat(stage.run(90).deployment.version()).isEqualTo(stage.version);
  }

  private static SimulatedStage idleOnTrial(Behaviour unproven) {
    var stage = new SimulatedStage(OptionalInt.of(1), BadRecords.REGULAR);
    stage.trialDuration = Duration.ofMinutes(5);
    stage.run(60).traffic = Traffic.NONE;
    stage.run(60).changeAddress(unproven);
    return stage.run(120);
  }

  private static SimulatedStage withQueuedUpgrade(SimulatedStage stage) {
    stage.edit(Behaviour.GOOD);
    stage.source = Source.SAME_SPEC;
    stage.hasTurn = false;
    assertThat(stage.run(40).plan.phase()).isEqualTo(StagePhase.QUEUED);
    return stage;
  }

  private static List<Long> offsetsOf(SimulatedStage stage) {
    return stage.pods().stream()
        .flatMap(pod -> pod.worker().stream())
        .flatMap(worker -> worker.report(false).partitions().stream())
        .map(PartitionReport::committed)
        .toList();
  }
}
