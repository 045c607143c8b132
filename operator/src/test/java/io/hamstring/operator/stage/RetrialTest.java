package io.hamstring.operator.stage;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.Verdict;
import io.hamstring.operator.stage.SimulatedInput.BadRecords;
import io.hamstring.operator.stage.SimulatedInput.Traffic;
import io.hamstring.operator.stage.SimulatedPod.Behaviour;
import io.hamstring.operator.stage.StageRequest.Source;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the proven workers' outcome for a failed record decides the retrial. */
class RetrialTest {

  /** One of the partitions that the third of three workers gets. */
  private static final int CANARY_PARTITION = 4;

  private SimulatedStage stage = stageWith(BadRecords.NONE);

  private static SimulatedStage stageWith(BadRecords badRecords) {
    return new SimulatedStage(OptionalInt.of(2), badRecords).run(600);
  }

  @ParameterizedTest
  @CsvSource({"NONE, 0", "ONE_LONG_AGO, 0", "NONE, 90", "ONE_LONG_AGO, 90"})
  void earlierDeadLetterDoesNotChangeTheOutcome(BadRecords badRecords, int configMapDelay) {
    stage = stageWith(badRecords);
    stage.configMapDelay = Duration.ofSeconds(configMapDelay);
    var broken = stage.edit(Behaviour.SOMETIMES_THROWING);

    assertThat(stage.run(150).plan.history().hasFinalFailureOf(broken)).isTrue();
    assertThat(stage.input.provenDiscards).isEqualTo(badRecords == BadRecords.NONE ? 0 : 1);
  }

  @Test
  void retrialHasNoToleranceWhileTheOperatorIsDown() {
    stage = stageWith(BadRecords.ONE_LONG_AGO);
    stage.edit(Behaviour.SOMETIMES_THROWING);
    stage.run(5).hasOperator = false;

    assertThat(stage.run(3600).pods()).noneMatch(SimulatedPod::givesUpGoodRecords);
  }

  @Test
  void releasedWorkersGetTheLongRetrialThroughTheEntriesThatTheyKnow() {
    stage = stageWith(BadRecords.ONE_LONG_AGO);
    var broken = stage.edit(Behaviour.SOMETIMES_THROWING);
    assertThat(stage.run(5).plan.forWorkers().entries())
        .containsEntry("records-per-failure", "10000");

    assertThat(stage.run(40).plan.forWorkers().entries())
        .containsEntry("retrial", broken)
        .doesNotContainKey("records-per-failure");
  }

  @ParameterizedTest
  @CsvSource({"ALL_PARTITIONS, true", "ALL_PARTITIONS, false", "ONE_PARTITION, true"})
  void timeoutsThatHitOldAndNewWorkersDoNotCount(Traffic traffic, boolean canGiveUpRecords) {
    stage.traffic = traffic;
    stage.canGiveUpRecords = canGiveUpRecords;
    stage.source = Source.SAME_SPEC;
    var canary = startHealthyCanary();

    for (int fault = 0; fault < 2; fault++) {
      stage.timeOutFor(20);
      assertThat(stage.run(15).workers())
          .filteredOn(SimulatedWorker::hasWithdrawn)
          .contains(canary);
      stage.run(70);
    }

    assertThat(confirmedFailures()).isZero();
    assertThat(stage.run(500).plan.history().proven()).isEqualTo(stage.version);
  }

  @Test
  void overlappingFailuresCountOnce() {
    stage.traffic = Traffic.NONE;
    stage.edit(Behaviour.THROWING);
    stage.run(200).traffic = Traffic.ALL_PARTITIONS;

    assertThat(stage.run(60).plan.history().trial().recordFailures().offsets()).hasSize(2);
    assertThat(confirmedFailures()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"nothing, 1", "discard, 0", "exit, 0"})
  void failureIsConfirmedOnlyIfTheProvenWorkersDemonstrablyDiscardedNothing(
      String whileUnobserved, int confirmed) {
    var canary = startHealthyCanary();
    stage.hasOperator = false;
    canary.timeOutUntil(stage.now.plusSeconds(10));
    if (whileUnobserved.equals("discard")) {
      stage.input.logs.get(0).makeNextBad();
    } else if (whileUnobserved.equals("exit")) {
      stage.deployment.pods.remove(0);
    }
    stage.run(30).hasOperator = true;
    stage.run(10);

    assertThat(confirmedFailures()).isEqualTo(confirmed);
  }

  @Test
  void badRecordIsNotConfirmedIfTheCanaryMissesThePollsAroundItsFailure() {
    stage.edit(Behaviour.GOOD);
    stage.run(15).pods().get(2).missPollsUntil(stage.now.plusSeconds(20));
    stage.input.logs.get(CANARY_PARTITION).makeNextBad();

    var history = stage.run(30).plan.history();

    assertThat(history.state()).isEqualTo(VersionState.FAILED);
    assertThat(history.trial().recordFailures().verdict()).isEqualTo(Verdict.EXCUSED);
    assertThat(confirmedFailures()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"0, false, 1", "1, false, 1", "0, true, 0", "1, true, 0"})
  void confirmationWaitsForAProvenWorkerThatMissesPolls(
      int silent, boolean discardsMeanwhile, int confirmed) {
    var canary = startHealthyCanary();
    stage.hasOperator = false;
    stage.pods().get(silent).missPollsUntil(stage.now.plusSeconds(25));
    canary.timeOutUntil(stage.now.plusSeconds(10));
    if (discardsMeanwhile) {
      stage.input.ownedBy(stage.workers().get(silent)).get(0).makeNextBad();
    }
    stage.run(10).hasOperator = true;
    assertThat(stage.run(10).plan.history().state()).isEqualTo(VersionState.FAILED);
    assertThat(confirmedFailures()).isZero();
    stage.run(15);

    assertThat(confirmedFailures()).isEqualTo(confirmed);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void retrialAfterABriefFaultHasNoToleranceAlthoughAProvenWorkerMissesPolls(int silent) {
    stage = stageWith(BadRecords.ONE_LONG_AGO);
    stage.traffic = Traffic.ONE_PARTITION;
    startHealthyCanary();
    stage.pods().get(silent).missPollsUntil(stage.now.plusSeconds(200));
    stage.timeOutFor(20);

    assertThat(stage.run(150).plan.forWorkers().entries())
        .containsEntry("retrial", stage.version)
        .doesNotContainKey("records-per-failure");
  }

  @Test
  void missedPollsDoNotExcuseAFailureOnAValidRecord() {
    var canary = startHealthyCanary();
    stage.pods().get(2).missPollsUntil(stage.now.plusSeconds(20));
    canary.timeOutUntil(stage.now.plusSeconds(10));
    stage.run(30);

    assertThat(confirmedFailures()).isEqualTo(1);
  }

  @Test
  void brokenVersionFailsFinallyAlthoughADeadLetterDuringMissedPollsExcusesItOnce() {
    var broken = stage.edit(Behaviour.THROWING);
    stage.run(15).pods().get(2).missPollsUntil(stage.now.plusSeconds(20));
    stage.input.logs.get(0).makeNextBad();
    assertThat(stage.run(30).plan.history().trial().recordFailures().verdict())
        .isEqualTo(Verdict.EXCUSED);

    assertThat(stage.run(600).plan.history().hasFinalFailureOf(broken)).isTrue();
    assertThat(stage.input.provenDiscards).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"RARE, 0", "REGULAR, 0", "RARE, 90", "REGULAR, 90"})
  void goodVersionThatMeetsABadRecordFirstPassesAnOrdinaryRetrial(
      BadRecords badRecords, int configMapDelay) {
    stage = stageWith(badRecords);
    stage.configMapDelay = Duration.ofSeconds(configMapDelay);
    stage.edit(Behaviour.GOOD);
    stage.run(15).input.logs.forEach(SimulatedInput.Log::makeNextBad);
    assertThat(stage.run(10).plan.history().state()).isEqualTo(VersionState.FAILED);

    assertThat(stage.run(configMapDelay == 0 ? 60 : 240).plan.history().proven())
        .isEqualTo(stage.version);
  }

  @ParameterizedTest
  @EnumSource(BadRecords.class)
  void goodVersionPassesAfterAConfirmedFailure(BadRecords badRecords) {
    stage = stageWith(badRecords);
    stage.edit(Behaviour.GOOD);
    stage.run(15).workers().get(2).timeOutUntil(stage.now.plusSeconds(10));
    assertThat(stage.run(10).plan.history().state()).isEqualTo(VersionState.FAILED);

    assertThat(stage.run(600).plan.history().proven()).isEqualTo(stage.version);
  }

  @ParameterizedTest
  @EnumSource(names = {"RARE", "REGULAR"})
  void idleStatefulStageWithBadRecordsSurvivesAHarmlessEdit(BadRecords badRecords) {
    stage = stageWith(badRecords);
    stage.hasState = true;
    stage.traffic = Traffic.NONE;
    stage.run(3600).edit(Behaviour.GOOD);
    stage.run(200).traffic = Traffic.ALL_PARTITIONS;
    stage.run(5).input.logs.get(0).makeNextBad();

    assertThat(stage.run(120).plan.history().proven()).isEqualTo(stage.version);
  }

  /** The old workers will never process the failed record, so no verdict can come. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void fixPassesAmongBadRecordsAlthoughTheProvenWorkersAreBroken(boolean areReady) {
    stage = stageWith(BadRecords.REGULAR);
    if (areReady) {
      stage.timeOutFor(3600);
      stage.edit(Behaviour.GOOD);
    } else {
      stage.rotateSecret();
      stage.revokeOldSecrets();
    }
    stage.run(15).workers().get(2).timeOutUntil(stage.now.plusSeconds(10));

    assertThat(stage.run(600).plan.history().proven()).isEqualTo(stage.version);
  }

  @Test
  void regularDeadLettersDoNotChangeTheHistoryWithEachPoll() {
    stage = stageWith(BadRecords.REGULAR);
    stage.edit(Behaviour.THROWING);
    stage.run(1500);

    var histories =
        Stream.generate(() -> stage.run(SimulatedStage.STEP_SECONDS).plan.history())
            .limit(600 / SimulatedStage.STEP_SECONDS)
            .toList();

    assertThat(histories).allMatch(history -> history.state() == VersionState.FAILED);
    assertThat(histories.stream().distinct().count()).isLessThan(25);
  }

  @Test
  void singleDeadLetterShortlyBeforeAFailureDoesNotExcuseIt() {
    stage.edit(Behaviour.THROWING);
    stage.run(10).input.logs.get(0).makeNextBad();
    stage.run(25);

    assertThat(stage.input.provenDiscards).isEqualTo(1);
    assertThat(confirmedFailures()).isEqualTo(1);
  }

  private int confirmedFailures() {
    return stage.plan.history().trial().recordFailures().confirmed();
  }

  private SimulatedWorker startHealthyCanary() {
    stage.trialDuration = Duration.ofMinutes(2);
    stage.edit(Behaviour.GOOD);
    assertThat(stage.run(60).plan.history().state()).isEqualTo(VersionState.ON_TRIAL);
    return stage.workers().get(2);
  }
}
