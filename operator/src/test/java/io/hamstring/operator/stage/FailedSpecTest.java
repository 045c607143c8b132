package io.hamstring.operator.stage;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.stage.SimulatedInput.BadRecords;
import io.hamstring.operator.stage.SimulatedInput.Traffic;
import io.hamstring.operator.stage.SimulatedPod.Behaviour;
import io.hamstring.operator.stage.StageRequest.Source;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Secret changes, upgrades and restarts of a stage whose spec has failed on valid records. */
class FailedSpecTest {

  private final SimulatedStage stage = new SimulatedStage(OptionalInt.of(2), BadRecords.NONE);

  @BeforeEach
  void failFinally() {
    stage.run(60).edit(Behaviour.SOMETIMES_THROWING);
    assertThat(stage.run(600).plan.history().hasFinalFailureOf(stage.version)).isTrue();
    stage.source = Source.SAME_SPEC;
  }

  @ParameterizedTest
  @CsvSource({"NONE, false", "NONE, true", "ALL_PARTITIONS, false", "ALL_PARTITIONS, true"})
  void stageSurvivesARotationAndTheSpecFailsAgain(Traffic traffic, boolean hasState) {
    stage.hasState = hasState;
    stage.traffic = traffic;
    stage.rotateSecret();
    runSafely(120);
    stage.revokeOldSecrets();
    stage.traffic = Traffic.ALL_PARTITIONS;
    runSafely(600);

    assertThat(stage.plan.history().hasFinalFailureOf(stage.version)).isTrue();
    assertThat(stage.pods()).hasSize(2).allMatch(pod -> pod.works() && pod.isReady());
    assertThat(stage.hasLag()).isFalse();
  }

  @Test
  void stageRecoversIfTheOldCredentialIsRevokedAtOnce() {
    stage.rotateSecret();
    stage.revokeOldSecrets();
    runSafely(600);

    assertThat(stage.pods()).hasSize(2).allMatch(pod -> pod.works() && pod.isReady());
    assertThat(stage.hasLag()).isFalse();
  }

  @Test
  void statusShowsTheFailureWhileTheProvenVersionGetsTheNewValues() {
    stage.traffic = Traffic.NONE;
    stage.rotateSecret();

    assertThat(stage.run(3600).plan.phase()).isEqualTo(StagePhase.ROLLOUT_FAILED);
    assertThat(stage.plan.message())
        .containsSubsequence("fails at offset", "new Secret values", "; revert or fix the change")
        .containsOnlyOnce(";");
  }

  @Test
  void specPassesAfterFiveMinutesIfTheSecretWasTheFix() {
    stage.rotateSecret();
    stage.edit(Behaviour.GOOD);

    assertThat(stage.run(300).plan.history().proven()).isNotEqualTo(stage.version);
    assertThat(stage.run(200).readyPodsOf(stage.version)).isEqualTo(2);
    assertThat(stage.plan.phase()).isEqualTo(StagePhase.RUNNING);
  }

  @Test
  void wrongSecretIsBlamedAndItsCorrectionIsRolledOut() {
    stage.changeSecret();
    assertThat(stage.run(120).plan.message())
        .containsSubsequence("; fix the Secret", PipelineAnnotations.RESTART + "=work@");

    stage.changeSecret();
    runSafely(600);
    assertThat(stage.plan.history().hasFinalFailureOf(stage.version)).isTrue();
  }

  @Test
  void restartTriesTheSpecIfTheProvenVersionFailsWithTheNewValues() {
    stage.changeSecret();
    stage.run(120).edit(Behaviour.SOMETIMES_THROWING);

    assertThat(stage.run(10).deployment.version()).isEqualTo(stage.version);
  }

  @Test
  void fixIsRolledOutImmediatelyAndGetsAnOrdinaryTrial() {
    stage.traffic = Traffic.NONE;
    stage.rotateSecret();
    stage.run(120).source = Source.EDIT;
    stage.edit(Behaviour.GOOD);
    stage.traffic = Traffic.ALL_PARTITIONS;

    assertThat(stage.run(40).plan.history().proven()).isEqualTo(stage.version);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void upgradesDoNotReplaceTheWorkersOfAnIdleStage(int upgrades) {
    var proven = stage.pods();
    stage.traffic = Traffic.NONE;
    for (int i = 0; i < upgrades; i++) {
      stage.edit(Behaviour.SOMETIMES_THROWING);
      runSafely(600);
    }

    assertThat(stage.pods()).containsAll(proven);
    assertThat(stage.plan.message()).contains("five-minute trial, which requires input records");
  }

  @Test
  void restartRetriesTheSpecAlsoWithStopFirst() {
    stage.annotations.put(PipelineAnnotations.STOP_FIRST, "*");
    stage.edit(Behaviour.GOOD);

    assertThat(stage.run(400).readyPodsOf(stage.version)).isEqualTo(2);
  }

  private void runSafely(int seconds) {
    for (int i = 0; i < seconds; i += SimulatedStage.STEP_SECONDS) {
      stage.step();
      assertThat(stage.pods())
          .as("broken workers that are ready")
          .noneMatch(pod -> !pod.works() && pod.isReady());
    }
  }
}
