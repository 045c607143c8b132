package io.hamstring.operator.stage;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.desired.Strategy;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.stage.SimulatedInput.BadRecords;
import io.hamstring.operator.stage.SimulatedInput.Traffic;
import io.hamstring.operator.stage.SimulatedPod.Behaviour;
import io.hamstring.operator.stage.StageRequest.Source;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays single situations in a simulated cluster. */
class StagePlannerTest {

  private final SimulatedStage stage = new SimulatedStage(OptionalInt.of(3)).run(60);
  private final String good = stage.version;

  @ParameterizedTest
  @EnumSource(names = {"THROWING", "HANGING"})
  void provenVersionReturnsIfTheNextFailsAfterAQuietRollout(Behaviour bad) {
    rollOutWithoutTraffic(bad);

    stage.traffic = Traffic.ALL_PARTITIONS;
    stage.run(60);

    assertThat(stage.readyPodsOf(good)).isEqualTo(3);
    assertThat(stage.plan.phase()).isEqualTo(StagePhase.ROLLOUT_FAILED);
    assertThat(stage.plan.message()).contains("has rolled back to the last proven version");
  }

  @ParameterizedTest
  @EnumSource(names = {"EDIT", "SAME_SPEC"})
  void sleepingStageKeepsItsTrialAndItsFallback(StageRequest.Source source) {
    stage.maySleep = true;
    stage.traffic = Traffic.NONE;
    assertThat(stage.run(320).pods()).isEmpty();

    var bad = stage.edit(Behaviour.THROWING);
    stage.source = source;
    assertThat(stage.run(60).readyPodsOf(bad))
        .as("an edit wakes the stage, and an upgrade does not")
        .isEqualTo(source == StageRequest.Source.EDIT ? 3 : 0);
    assertThat(stage.run(3600).plan.phase()).isEqualTo(StagePhase.SLEEPING);
    assertThat(stage.plan.history().state()).isEqualTo(VersionState.ON_TRIAL);

    stage.traffic = Traffic.ALL_PARTITIONS;
    assertThat(stage.run(60).readyPodsOf(good)).isEqualTo(3);
    stage.traffic = Traffic.NONE;
    assertThat(stage.run(3600).plan.phase()).isEqualTo(StagePhase.ROLLOUT_FAILED);
  }

  @Test
  void sleepingStageMayWakeWithItsOldTemplateAfterAnUpgrade() {
    stage.maySleep = true;
    stage.traffic = Traffic.NONE;
    assertThat(stage.run(320).pods()).isEmpty();
    stage.edit(Behaviour.GOOD);
    stage.scaling = stage.scaling.afterEdit(stage.now);

    var plan = stage.plan(Optional.of(stage.plan.history()));

    assertThat(plan.replicas().count()).isPositive();
    assertThat(plan.mayRunOldTemplate()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"address", "group", "outputs", "replay"})
  void oldTemplateMayNotRunForASpecWithAnotherWiringOrAReplay(String change) {
    switch (change) {
      case "address" -> stage.changeAddress(Behaviour.GOOD);
      case "group" -> stage.changeGroup();
      case "outputs" -> stage.changeOutputs(Behaviour.GOOD);
      default -> stage.isStoppedForReplay = true;
    }

    assertThat(stage.plan(Optional.of(stage.plan.history())).mayRunOldTemplate()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void returnThatDoesNotStartStopsNoWorkerThatCommits(boolean isRenamed) {
    stage.traffic = Traffic.NONE;
    if (isRenamed) {
      stage.rename(Behaviour.PARTLY_HANGING);
    } else {
      stage.edit(Behaviour.PARTLY_HANGING);
    }
    stage.run(200).unstartable.add(good);
    var working = stage.pods();
    stage.traffic = Traffic.ALL_PARTITIONS;

    assertThat(stage.run(3600).pods()).containsAll(working);
    assertThat(stage.plan.message())
        .contains("is not ready yet (ContainerCreating)", "the new workers continue");
    assertThat(stage.plan.forWorkers().entries()).containsEntry("alone", stage.version);

    stage.unstartable.clear();
    assertThat(stage.run(60).pods()).doesNotContainAnyElementsOf(working);
    assertThat(stage.readyPodsOf(good)).isEqualTo(3);
  }

  @Test
  void returnUnderAFullQuotaStopsAWorkerThatCommitsAfterFiveMinutes() {
    rollOutWithoutTraffic(Behaviour.PARTLY_HANGING);
    stage.quota = 3;
    stage.traffic = Traffic.ALL_PARTITIONS;

    assertThat(stage.run(300).readyPodsOf(good)).isZero();
    assertThat(stage.plan.message()).contains("exceeded quota");
    assertThat(stage.run(150).readyPodsOf(good)).isEqualTo(3);
  }

  @Test
  void outageOfKafkaDoesNotShortenTheWaitOfAReturnForRoom() {
    rollOutWithoutTraffic(Behaviour.PARTLY_HANGING);
    var working = stage.pods();
    stage.quota = 3;
    stage.traffic = Traffic.ALL_PARTITIONS;

    stage.run(60).hasKafka = false;

    assertThat(stage.run(240).pods()).isEqualTo(working);
    assertThat(stage.run(60).pods()).anyMatch(SimulatedPod::works);
  }

  @Test
  void podsThatCommitNothingMakeRoomAtOnce() {
    rollOutWithoutTraffic(Behaviour.THROWING);
    stage.quota = 3;
    stage.traffic = Traffic.ALL_PARTITIONS;

    assertThat(stage.run(40).readyPodsOf(good)).isEqualTo(3);
  }

  @Test
  void provenVersionReturnsUnderAQuotaBelowTheReplicas() {
    rollOutWithoutTraffic(Behaviour.HANGING);
    stage.quota = 3;
    stage.replicas = OptionalInt.of(5);

    stage.traffic = Traffic.ALL_PARTITIONS;

    assertThat(stage.run(200).readyPodsOf(good)).isEqualTo(3);
  }

  @Test
  void undoReplacesFailedWorkersUnderAQuotaBelowTheReplicas() {
    failWithoutRollbackUnderAQuotaBelowTheReplicas();

    stage.run(60).revertTo(good);

    assertThat(stage.run(60).readyPodsOf(good)).isEqualTo(3);
  }

  @Test
  void stopFirstReplacesFailedWorkersUnderAQuotaBelowTheReplicas() {
    failWithoutRollbackUnderAQuotaBelowTheReplicas();
    var corrected = stage.run(60).edit(Behaviour.GOOD);
    assertThat(stage.run(400).plan.message()).contains(PipelineAnnotations.STOP_FIRST);

    stage.annotations.put(PipelineAnnotations.STOP_FIRST, "work");

    assertThat(stage.run(60).readyPodsOf(corrected)).isEqualTo(3);
  }

  @Test
  void correctedSecretReplacesBrokenWorkersUnderAQuotaBelowTheReplicas() {
    stage.quota = 1;
    stage.deployment.pods.clear();
    stage.run(5).changeSecret();
    assertThat(stage.run(60).pods()).hasSize(1).noneMatch(SimulatedPod::works);

    stage.changeSecret();

    assertThat(stage.run(120).readyPodsOf(stage.version)).isEqualTo(1);
  }

  @Test
  void outageOfKafkaStopsNoOldWorkerWhileANewOneWaitsForRoom() {
    stage.annotations.put(PipelineAnnotations.STOP_FIRST, "*");
    stage.edit(Behaviour.GOOD);
    stage.run(15).waitForNode = Duration.ofHours(1);
    assertThat(stage.run(60).plan.history().proven()).isEqualTo(stage.version);
    assertThat(stage.readyPodsOf(good)).isEqualTo(1);

    stage.hasKafka = false;
    stage.run(200).hasKafka = true;

    assertThat(stage.run(30).readyPodsOf(good)).as("after the outage").isEqualTo(1);
  }

  @Test
  void provenWorkersMayReconnectLateWhileATrialWaitsForRoom() {
    stage.annotations.put(PipelineAnnotations.STOP_FIRST, "*");
    stage.waitForNode = Duration.ofHours(1);
    stage.edit(Behaviour.GOOD);
    assertThat(stage.run(30).readyPodsOf(good)).isEqualTo(2);

    stage.hasKafka = false;
    stage.run(200).hasKafka = true;
    stage.areWorkersCutOff = true;
    stage.run(30).areWorkersCutOff = false;

    assertThat(stage.run(15).readyPodsOf(good)).as("after the outage").isEqualTo(2);
  }

  @Test
  void oldWorkerThatStartsWithAnOverwrittenSecretIsOnTrial() {
    stage.changeSecret();
    stage.run(30).deployment.pods.remove(0);

    assertThat(stage.run(60).pods()).noneMatch(SimulatedPod::givesUpGoodRecords);
    assertThat(stage.readyPodsOf(good)).isEqualTo(2);

    stage.changeSecret();
    assertThat(stage.run(200).pods()).hasSize(3).allMatch(SimulatedPod::works);
    assertThat(stage.plan.phase()).isEqualTo(StagePhase.RUNNING);
  }

  @Test
  void messageSaysThatAnOldWorkerNoLongerWorksWithAnOverwrittenSecret() {
    stage.changeSecret();
    assertThat(stage.run(30).plan.message()).contains("the old workers continue");

    stage.deployment.pods.remove(0);

    assertThat(stage.run(60).plan.message())
        .contains("only some old workers are left", "the values of its Secrets have changed");
  }

  @Test
  void versionAtAnotherAddressDoesNotReturn() {
    stage.traffic = Traffic.NONE;
    stage.changeAddress(Behaviour.THROWING);
    stage.run(200).traffic = Traffic.ALL_PARTITIONS;

    assertThat(stage.run(60).plan.version()).isEqualTo(stage.version);
    assertThat(stage.plan.message()).contains("cannot be restored", "different bootstrap servers");
  }

  @Test
  void editThatAddsAStandbyWorkerAddsItsPod() {
    var single = new SimulatedStage(OptionalInt.empty()).run(60);
    single.standby = 1;
    single.edit(Behaviour.GOOD);

    assertThat(single.run(200).readyPodsOf(single.version)).isEqualTo(2);
  }

  @Test
  void failureOutlastsAPauseOfTheTrafficAndTheFailedPod() {
    stage.edit(Behaviour.THROWING);
    stage.run(30);

    stage.traffic = Traffic.NONE;
    stage.deployment.pods.removeIf(pod -> !pod.works());
    stage.run(3600);

    assertThat(stage.readyPodsOf(good)).isEqualTo(3);
    assertThat(stage.plan.phase()).isEqualTo(StagePhase.ROLLOUT_FAILED);
  }

  @Test
  void failedVersionDoesNotStartAfterZeroReplicas() {
    stage.replicas = OptionalInt.empty();
    stage.edit(Behaviour.THROWING);
    stage.run(30).deployment.scale(0);

    stage.run(30).deployment.scale(2);
    stage.run(20);

    assertThat(stage.deployment.describePods()).isEqualTo(good + "=2");
  }

  @Test
  void rewindWaitsForTheEndOfARolloutButNotForProof() {
    stage.traffic = Traffic.NONE;
    stage.edit(Behaviour.GOOD);
    assertThat(stage.run(5).plan.unfinishedRollout()).isPresent();

    assertThat(stage.run(200).plan.unfinishedRollout()).isEmpty();
    assertThat(stage.plan.phase()).isEqualTo(StagePhase.ON_TRIAL);
  }

  @Test
  void predecessorReturnsIfARenamedStageFailsLater() {
    stage.traffic = Traffic.NONE;
    stage.rename(Behaviour.THROWING);
    assertThat(stage.run(60).readyPodsOf(good)).isZero();

    stage.traffic = Traffic.ALL_PARTITIONS;

    assertThat(stage.run(30).readyPodsOf(good)).isEqualTo(3);
  }

  @Test
  void versionWithOtherOutputsIsNotReplaced() {
    stage.traffic = Traffic.NONE;
    stage.changeOutputs(Behaviour.THROWING);
    stage.run(200).traffic = Traffic.ALL_PARTITIONS;

    assertThat(stage.run(60).plan.version()).isEqualTo(stage.version);
    assertThat(stage.plan.message())
        .contains(
            "the records remain unprocessed",
            "a different group, inputs or outputs",
            "trust the version " + stage.version + " ");
  }

  @Test
  void versionThatHasCommittedStateIsNotReplaced() {
    stage.hasState = true;
    rollOutWithoutTraffic(Behaviour.HANGING);
    stage.traffic = Traffic.ALL_PARTITIONS;

    assertThat(stage.run(60).plan.version()).isEqualTo(stage.version);
    assertThat(stage.plan.message())
        .contains("the records remain unprocessed", "has committed state");
  }

  @Test
  void undoIsNotAdvisedOnceTheNewVersionHasCommittedState() {
    stage.hasState = true;
    rollOutWithoutTraffic(Behaviour.HANGING);
    stage.traffic = Traffic.ALL_PARTITIONS;

    assertThat(stage.run(60).plan.message())
        .containsSubsequence(
            "fix the change", "UnprovenState", "trust the version " + stage.version + " ")
        .doesNotContain("revert or fix");
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void usualBadRecordsDoNotFailAChangeAfterAQuietHour(boolean maySleep, boolean isRenamed) {
    var quiet = new SimulatedStage(OptionalInt.of(1), BadRecords.REGULAR);
    quiet.maySleep = maySleep;
    quiet.run(60).traffic = Traffic.NONE;
    quiet.run(3600).source = Source.EDIT;
    if (isRenamed) {
      quiet.rename(Behaviour.GOOD);
    } else {
      quiet.edit(Behaviour.GOOD);
    }
    assertThat(quiet.run(5).plan.forWorkers().baseline().tolerance().recordsPerFailure())
        .isEqualTo(100);

    quiet.run(3600).traffic = Traffic.ALL_PARTITIONS;

    assertThat(quiet.run(60).plan.history().proven()).isEqualTo(quiet.version);
  }

  @Test
  void loneVersionMayFailAtNoRecordIfTheProvenOneHasGivenUpNone() {
    rollOutWithoutTraffic(Behaviour.GOOD);

    assertThat(stage.run(3600).plan.forWorkers().entries()).containsEntry("alone", stage.version);
    assertThat(stage.plan.forWorkers().baseline().tolerance().recordsPerFailure()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"true, 100", "false, 0"})
  void unknownRateIsAssumedOnlyForALoneVersion(boolean canGiveUpRecords, long assumed) {
    var unused = new SimulatedStage(OptionalInt.of(1));
    unused.canGiveUpRecords = canGiveUpRecords;
    unused.traffic = Traffic.NONE;
    unused.run(60).edit(Behaviour.GOOD);

    assertThat(unused.run(10).plan.forWorkers().baseline().tolerance().recordsPerFailure())
        .isZero();
    assertThat(unused.run(60).plan.forWorkers().baseline().tolerance().recordsPerFailure())
        .isEqualTo(assumed);
  }

  @Test
  void personCanTrustAVersion() {
    stage.edit(Behaviour.THROWING);
    stage.run(30).annotations.put(PipelineAnnotations.TRUST_VERSION, stage.version);

    assertThat(stage.run(120).readyPodsOf(stage.version)).isEqualTo(3);
    assertThat(stage.plan.phase()).isEqualTo(StagePhase.RUNNING);
  }

  @Test
  void outageOfKafkaDoesNotCountAgainstAVersionThatHasStarted() {
    rollOutWithoutTraffic(Behaviour.GOOD);

    stage.hasKafka = false;

    assertThat(stage.run(600).plan.phase()).isEqualTo(StagePhase.ON_TRIAL);
  }

  @ParameterizedTest
  @EnumSource(names = {"WITHOUT_NODE", "WITHOUT_IMAGE"})
  void podThatCannotStartFailsLateAndStopsNoWorker(Behaviour bad) {
    stage.edit(bad);
    assertThat(stage.run(280).plan.phase()).isEqualTo(StagePhase.ROLLING_OUT);
    assertThat(stage.plan.message()).startsWith("the rollout is waiting");

    assertThat(stage.run(40).plan.phase()).isEqualTo(StagePhase.ROLLOUT_FAILED);
    assertThat(stage.plan.strategy()).isEqualTo(Strategy.START_FIRST);
    assertThat(stage.readyPodsOf(good)).isEqualTo(3);
  }

  @Test
  void wakeAfterAnUpgradeWaitsFiveMinutesForAnEmptyNodePool() {
    stage.maySleep = true;
    stage.traffic = Traffic.NONE;
    stage.run(320).edit(Behaviour.WITHOUT_NODE);
    stage.run(60).traffic = Traffic.ALL_PARTITIONS;

    assertThat(stage.run(295).plan.phase()).isEqualTo(StagePhase.ON_TRIAL);
    assertThat(stage.run(40).readyPodsOf(good)).isEqualTo(3);
  }

  @Test
  void goodChangeWaitsForANewNode() {
    stage.replicas = OptionalInt.of(1);
    stage.run(10).waitForNode = Duration.ofMinutes(4);
    stage.edit(Behaviour.GOOD);

    for (int minute = 0; minute < 5; minute++) {
      assertThat(stage.run(60).plan.phase()).isNotEqualTo(StagePhase.ROLLOUT_FAILED);
    }
    assertThat(stage.plan.history().proven()).isEqualTo(stage.version);
  }

  @Test
  void workerThatMadeRoomInVainReturns() {
    stage.quota = 3;
    stage.edit(Behaviour.WITHOUT_IMAGE);
    assertThat(stage.run(330).readyPodsOf(good)).isEqualTo(2);

    assertThat(stage.run(330).readyPodsOf(good)).isEqualTo(3);
    assertThat(stage.run(3600).readyPodsOf(good)).isEqualTo(3);
    assertThat(stage.plan.message())
        .contains("retry it with the annotation hamstring.io/restart=work@");
  }

  @Test
  void upgradeWaitsForItsTurnButAnEditDoesNot() {
    stage.hasTurn = false;
    stage.source = Source.SAME_SPEC;
    stage.edit(Behaviour.GOOD);
    assertThat(stage.run(60).plan.phase()).isEqualTo(StagePhase.QUEUED);
    assertThat(stage.deployment.version()).isEqualTo(good);

    stage.source = Source.EDIT;

    assertThat(stage.run(5).deployment.version()).isEqualTo(stage.version);
  }

  @Test
  void correctionOfAVersionThatNeverRanIsAFirstVersionToo() {
    var fresh = new SimulatedStage(OptionalInt.of(1));
    fresh.edit(Behaviour.WITHOUT_IMAGE);
    fresh.traffic = Traffic.NONE;

    fresh.run(60).edit(Behaviour.GOOD);

    assertThat(fresh.run(60).plan.history()).isEqualTo(RolloutHistory.proven(fresh.version));
  }

  @Test
  void stageThatIsCreatedSuspendedStartsWithOneWorker() {
    var fresh = new SimulatedStage(OptionalInt.empty());
    fresh.isSuspended = true;
    assertThat(fresh.run(60).pods()).isEmpty();

    fresh.isSuspended = false;

    assertThat(fresh.run(60).readyPodsOf(fresh.version)).isEqualTo(1);
  }

  @Test
  void otherGroupStartsOnlyWhenAllOldWorkersAreGone() {
    stage.changeGroup();

    assertThat(stage.run(5).plan.strategy()).isEqualTo(Strategy.RECREATE);
    assertThat(stage.run(60).plan.strategy()).isEqualTo(Strategy.START_FIRST);
  }

  private void failWithoutRollbackUnderAQuotaBelowTheReplicas() {
    stage.traffic = Traffic.NONE;
    stage.changeOutputs(Behaviour.THROWING);
    stage.run(200).traffic = Traffic.ALL_PARTITIONS;
    stage.quota = 3;
    stage.replicas = OptionalInt.of(5);
  }

  private void rollOutWithoutTraffic(Behaviour behaviour) {
    stage.traffic = Traffic.NONE;
    stage.edit(behaviour);
    assertThat(stage.run(200).readyPodsOf(stage.version)).isEqualTo(3);
    assertThat(stage.plan.history().proven()).isEqualTo(good);
  }
}
