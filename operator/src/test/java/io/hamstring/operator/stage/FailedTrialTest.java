package io.hamstring.operator.stage;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.Tolerance;
import io.hamstring.contract.report.TrialPolicy.Flag;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.stage.SimulatedInput.Traffic;
import io.hamstring.operator.stage.SimulatedPod.Behaviour;
import io.hamstring.operator.stage.StageRequest.Source;
import io.hamstring.operator.stage.runtime.HistoryJson;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What follows a failed canary trial: retrials, final failures, reverts and the advised action. */
class FailedTrialTest {

  private final SimulatedStage stage = new SimulatedStage(OptionalInt.of(2)).run(60);
  private final String first = stage.version;

  @ParameterizedTest
  @CsvSource({"ALL_PARTITIONS, false", "ALL_PARTITIONS, true", "NONE, false"})
  void secondConfirmedFailureIsFinal(Traffic duringRollout, boolean hasState) {
    stage.hasState = hasState;
    stage.traffic = duringRollout;
    var broken = stage.edit(Behaviour.SOMETIMES_THROWING);
    stage.run(200).traffic = Traffic.ALL_PARTITIONS;
    var pods = stage.run(600).pods();

    assertThat(stage.run(3600).pods()).isEqualTo(pods).allMatch(SimulatedPod::works);
    assertThat(stage.deployment.version()).isEqualTo(first);
    assertThat(stage.plan.message())
        .startsWith("the new worker")
        .containsSubsequence(
            "fails at offset",
            "failed twice",
            "; revert or fix",
            "hamstring.io/restart=work@",
            "hamstring.io/trust-version=" + broken);
  }

  @Test
  void finalFailureOutlastsAnOutageOfTheProvenWorkersButNotTrust() {
    stage.edit(Behaviour.SOMETIMES_THROWING);
    stage.run(600).areWorkersCutOff = true;
    assertThat(stage.run(600).deployment.version()).isEqualTo(first);

    stage.areWorkersCutOff = false;
    stage.annotations.put(PipelineAnnotations.TRUST_VERSION, stage.version);
    assertThat(stage.run(120).readyPodsOf(stage.version)).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"EDIT, PROVEN", "SAME_SPEC, ON_TRIAL"})
  void onlyAnEditGetsAShortTrialAfterAFinalFailure(Source source, VersionState afterAMinute) {
    stage.edit(Behaviour.SOMETIMES_THROWING);
    stage.run(600).source = source;
    stage.edit(Behaviour.GOOD);

    assertThat(stage.run(60).plan.history().state()).isEqualTo(afterAMinute);
    assertThat(stage.run(300).plan.history().proven()).isEqualTo(stage.version);
  }

  @Test
  void versionThatCannotBeRolledBackKeepsBeingRetried() {
    stage.changeOutputs(Behaviour.SOMETIMES_THROWING);

    assertThat(stage.run(3600).plan.history().state()).isEqualTo(VersionState.FAILED);
    assertThat(stage.plan.message()).doesNotContain("not retried");
  }

  @Test
  void historySurvivesSerializationAtEveryStep() {
    stage.edit(Behaviour.GOOD);
    stage.run(120).edit(Behaviour.SOMETIMES_THROWING);
    for (int step = 0; step < 40; step++) {
      var history = stage.run(5).plan.history();
      assertThat(HistoryJson.read(HistoryJson.write(history))).hasValue(history);
    }
    assertThat(stage.plan.history().hasFinalFailureOf(stage.version)).isTrue();
  }

  @Test
  void recordFailureDoesNotRestoreARevertedVersion() {
    stage.edit(Behaviour.GOOD);
    stage.run(200).traffic = Traffic.NONE;
    stage.revertTo(first);
    stage.run(200).timeOutFor(3600);
    stage.traffic = Traffic.ALL_PARTITIONS;

    assertThat(stage.run(600).deployment.describePods()).isEqualTo(first + "=2");
    assertThat(stage.plan.message())
        .contains("this rollout reverts it", "hamstring.io/trust-version=" + first);
    assertThat(stage.plan.forWorkers().baseline().tolerance()).isEqualTo(new Tolerance.Assumed());
  }

  @Test
  void revertThatCannotStartIsRolledBack() {
    var second = stage.edit(Behaviour.GOOD);
    stage.run(200).annotations.put(PipelineAnnotations.STOP_FIRST, "*");
    stage.unstartable.add(first);
    stage.revertTo(first);

    assertThat(stage.run(400).readyPodsOf(second)).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"true, true, ProvenCode", "true, false, None", "false, true, None"})
  void onlyAnOnPoisonEditOfABlockedStageToleratesFurtherBadRecords(
      boolean isOnPoisonOnly, boolean isBlocked, String tolerance) {
    stage.canGiveUpRecords = false;
    if (isBlocked) {
      stage.input.logs.get(0).makeNextBad();
    }
    stage.isOnPoisonOnly = isOnPoisonOnly;
    stage.edit(Behaviour.GOOD);
    var rollout = stage.run(5).plan.forWorkers();

    assertThat(rollout.baseline().tolerance().getClass().getSimpleName()).isEqualTo(tolerance);
    assertThat(rollout.policy().is(Flag.ON_POISON_ONLY, stage.version)).isEqualTo(isOnPoisonOnly);
  }

  @Test
  void startFailureWarnsAboutStateThatAnUnprovenVersionWrote() {
    stage.hasState = true;
    stage.traffic = Traffic.NONE;
    stage.edit(Behaviour.HANGING);
    stage.run(200).traffic = Traffic.ALL_PARTITIONS;
    stage.run(60).edit(Behaviour.WITHOUT_IMAGE);

    assertThat(stage.run(400).plan.message())
        .containsSubsequence("ErrImagePull", "do not revert", "state");
  }

  @Test
  void failedUpgradeDoesNotBlameTheSpec() {
    stage.source = Source.SAME_SPEC;
    stage.edit(Behaviour.WITHOUT_IMAGE);

    assertThat(stage.run(60).plan.message()).isEqualTo("the rollout is waiting: ErrImagePull");
    assertThat(stage.run(300).plan.message())
        .startsWith("ErrImagePull")
        .contains("helm rollback")
        .containsOnlyOnce(";")
        .doesNotContain("spec");
  }
}
