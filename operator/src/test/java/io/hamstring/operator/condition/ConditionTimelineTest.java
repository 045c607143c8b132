package io.hamstring.operator.condition;

import static io.hamstring.operator.symptom.ConditionStatus.FALSE;
import static io.hamstring.operator.symptom.ConditionStatus.TRUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Conditions over seeded random histories of faults, slow batches and operator restarts. */
class ConditionTimelineTest {

  private static final int SEEDS = Integer.getInteger("hamstring.timeline.seeds", 12);

  private static void forEachSeed(BiConsumer<StageTimeline, Random> history) {
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      try {
        history.accept(new StageTimeline(random), random);
      } catch (AssertionError failed) {
        throw new AssertionError("seed " + seed + ": " + failed.getMessage(), failed);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PRODUCER_LOST", "TRANSPORT_LOST", "PROCESSOR_UNAVAILABLE"})
  void lastingFaultChangesEachConditionOnceAndBack(FailureKind cause) {
    forEachSeed(
        (stage, random) -> {
          stage.restartOperatorAtRandom();
          stage.work(random.nextInt(400));
          stage.failToProduce(180 + random.nextInt(600), cause);
          assertThat(stage.transitions())
              .containsEntry("InputWithoutOutput", List.of(TRUE))
              .containsEntry("Ready", List.of(FALSE));

          stage.work(90);
          assertThat(stage.transitions())
              .allSatisfy((type, changes) -> assertThat(changes).as(type).hasSize(2));
          stage.transitions().clear();
          stage.work(300);
          assertThat(stage.transitions()).isEmpty();
        });
  }

  @Test
  void stageThatCannotProduceIsReportedWithinOneMinute() {
    forEachSeed(
        (stage, random) -> {
          stage.failToProduce(1, FailureKind.PRODUCER_LOST);
          stage.processSlowly(45);

          assertThat(stage.message("InputWithoutOutput"))
              .contains("has committed nothing", "w-0 reports");
        });
  }

  @Test
  void abortsOfNewPipelineAreReportedBeforeTheWindowIsFull() {
    forEachSeed(
        (stage, random) -> {
          stage.failToProduce(180, FailureKind.PRODUCER_LOST);

          assertThat(stage.transitions()).containsEntry("AbortsWhileLagGrows", List.of(TRUE));
        });
  }

  @Test
  void healthyStageWithNoisyLagRaisesNothing() {
    forEachSeed(
        (stage, random) -> {
          stage.work(300);
          stage.restartOperatorAtRandom();
          for (int round = 0; round < 12; round++) {
            stage.abort();
            stage.work(30 + random.nextInt(40));
            if (random.nextInt(5) == 0) {
              stage.processSlowly(random.nextInt(240));
              stage.work(10);
            }
          }

          assertThat(stage.transitions()).isEmpty();
        });
  }

  @Test
  void lossesAndAbortsAreCountedOnceAlthoughClientIdsChange() {
    forEachSeed(
        (stage, random) -> {
          for (int losses = 1; losses <= 7; losses++) {
            stage.loseMembership();
            stage.work(5 + random.nextInt(60));

            assertThat(stage.countedAborts()).isEqualTo(losses);
            assertThat(stage.message("RepeatedMembershipLoss"))
                .contains(losses < 3 ? "no stage loses" : "membership " + losses + " times");
          }
        });
  }

  @Test
  void lossesAreCountedOnceAcrossOperatorRestarts() {
    forEachSeed(
        (stage, random) -> {
          stage.restartOperatorAtRandom();
          for (int losses = 0; losses < 5; losses++) {
            stage.loseMembership();
            stage.work(5 + random.nextInt(90));
          }
          assertThat(stage.message("RepeatedMembershipLoss")).contains("membership 5 times");

          stage.work(750);
          assertThat(stage.transitions())
              .containsEntry("RepeatedMembershipLoss", List.of(TRUE, FALSE));
        });
  }

  @Test
  void messageHasTheNumberOfFailedRecords() {
    forEachSeed(
        (stage, random) -> {
          int total = 0;
          for (int round = 0; round < 8; round++) {
            int records = 2 + random.nextInt(13);
            total += records;
            stage.deadLetter(records);
            stage.work(5 + random.nextInt(30));

            assertThat(stage.message("PoisonRecords")).contains("skipped " + total + " records");
          }
        });
  }

  @Test
  void operatorRestartDoesNotEndTheConditionOfFailingRecords() {
    forEachSeed(
        (stage, random) -> {
          stage.restartOperatorAtRandom();
          for (int round = 0; round < 6; round++) {
            stage.deadLetter(1);
            stage.work(60 + random.nextInt(120));
          }

          assertThat(stage.transitions()).containsEntry("PoisonRecords", List.of(TRUE));
        });
  }
}
