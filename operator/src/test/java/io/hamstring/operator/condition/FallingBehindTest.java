package io.hamstring.operator.condition;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.symptom.StagePace;
import io.hamstring.operator.symptom.SymptomType;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FallingBehindTest {

  private final PolledStage stage = new PolledStage();

  FallingBehindTest() {
    stage.worker("w-0").report().owning(0).owning(1);
    stage.run(10);
    stage.receive(20, 10);
    stage.process(2, 1);
  }

  private String condition() {
    return stage.condition("FallingBehind");
  }

  @Test
  void aSlowStageIsReportedUntilItHasCaughtUp() {
    stage.run(330);
    assertThat(stage.raised()).isEmpty();

    stage.run(60);
    assertThat(condition())
        .startsWith("True TooFewWorkers")
        .contains("receives 30 records/s and processes 3.0", "maxReplicas to at least 2");
    assertThat(stage.condition("Ready")).startsWith("True");
    assertThat(stage.condition("Healthy")).startsWith("False FallingBehind");

    stage.process(22, 11);
    stage.run(140);
    assertThat(condition()).startsWith("True").contains("the backlog is draining");

    stage.process(200, 100);
    stage.run(120);
    assertThat(condition()).startsWith("False");
  }

  @Test
  void transactionMarkersCountNeitherInRatesNorTowardsTheRateLimit() {
    stage.receive(40, 40);
    stage.process(10, 10);
    stage.setPace(new StagePace(Duration.ZERO, 20, false, Optional.empty()));
    // Every other offset is a marker.
    for (int second = 5; second <= 500; second += 5) {
      stage.worker("w-0").report().recordsIn(10L * second);
      stage.run(5);
    }

    assertThat(condition())
        .startsWith("True TooFewWorkers")
        .contains("receives 40 records/s and processes 10");
  }

  @Test
  void theRemedyFitsTheCause() {
    stage.worker("w-1").report().owning(1);
    stage.run(400);
    assertThat(condition()).startsWith("True SlowProcessing").contains("parallelRecords");

    stage.receive(20, 1);
    stage.process(2, 100);
    stage.run(400);
    assertThat(condition()).startsWith("True HotPartition").contains("in-0", "alone receives 20");

    stage.setPace(new StagePace(Duration.ZERO, 3, false, Optional.empty()));
    stage.run(5);
    assertThat(condition()).startsWith("True RateLimited");

    stage.process(0, 0);
    stage.run(200);
    assertThat(condition()).startsWith("True NothingProcessed");
    assertThat(stage.condition("Healthy")).startsWith("False InputWithoutOutput");
  }

  @ParameterizedTest
  @EnumSource(
      names = {"POISON_RECORDS", "PARTITION_STALLED", "DEAD_LETTER_UNAVAILABLE", "STATE_DEGRADED"})
  void aPartitionThatStandsStillExplainsOnlyItsOwnLag(SymptomType cause) {
    var report = stage.worker("w-0").report();
    switch (cause) {
      case POISON_RECORDS -> report.waiting(0, WaitReason.POISON_RECORD);
      case DEAD_LETTER_UNAVAILABLE -> report.waiting(0, WaitReason.DEAD_LETTER_TOPIC);
      case STATE_DEGRADED -> report.blocked(0, ProblemCode.STATE_MISMATCH, "no match");
      default -> {}
    }
    stage.process(0, 100);
    stage.run(400);
    assertThat(condition()).startsWith("True NothingProcessed").contains("in-0");
    assertThat(stage.causes()).containsExactly(cause);

    stage.process(0, 1);
    stage.run(400);
    assertThat(condition()).startsWith("True TooFewWorkers").contains("in-1");
    assertThat(stage.causes()).containsExactlyInAnyOrder(cause, SymptomType.FALLING_BEHIND);

    stage.process(0, 12);
    stage.run(120);
    assertThat(condition()).as("a slow drain").startsWith("True TooFewWorkers");

    stage.process(0, 100);
    stage.run(120);
    assertThat(condition()).startsWith("True NothingProcessed");
    assertThat(stage.causes()).containsExactly(cause);
  }

  @Test
  void aPartitionThatIsBlockedAgainAfterSomeRecordsIsNotOverloaded() {
    stage.worker("w-0").report().waiting(0, WaitReason.POISON_RECORD);
    for (int skips = 0; skips < 8; skips++) {
      stage.process(1, 100);
      stage.run(5);
      stage.process(0, 100);
      stage.run(60);
    }

    assertThat(condition()).startsWith("True NothingProcessed");
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 60, 200})
  void aBacklogThatDrainsIsSilent(int secondsOfArrival) {
    stage.receive(5000, 5000);
    stage.run(secondsOfArrival);
    stage.receive(1, 0);
    stage.run(1200);

    assertThat(stage.raised()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void burstsAndRestartsOfTheOperatorDoNotEndIt(int seed) {
    var random = new Random(seed);
    stage.run(400);
    stage.restartOperator();
    for (int burst = 0; burst < 20; burst++) {
      stage.receive(20, 10);
      stage.run(60);
      stage.receive(0, 0);
      stage.run(random.nextInt(180));
      assertThat(condition()).startsWith("True");
    }
  }

  @Test
  void aReplayAndAResumptionBeginANewWindow() {
    stage.run(290);
    stage.rewind();
    stage.run(290);
    stage.suspendAndResume();
    stage.run(290);
    assertThat(stage.raised()).isEmpty();

    stage.run(30);
    assertThat(condition()).startsWith("True");
  }

  @Test
  void theBatchTimeoutIsAdded() {
    stage.setPace(new StagePace(Duration.ofMinutes(10), 0, false, Optional.empty()));
    stage.run(990);
    assertThat(stage.raised()).isEmpty();

    stage.run(200);
    assertThat(condition()).startsWith("True");
  }

  @Test
  void withOldestFirstAPartitionMayWaitWhileTheWholeBacklogDrains() {
    stage.setPace(new StagePace(Duration.ZERO, 0, true, Optional.empty()));
    stage.receive(50_000, 10);
    stage.run(5);
    stage.receive(10, 10);
    stage.process(100, 1);
    stage.run(900);

    assertThat(stage.raised()).isEmpty();
  }

  @Test
  void abortsOfAnOutageAreOverWithinTheSilenceOfTheirAlert() {
    stage.process(0, 0);
    for (int aborts = 1; aborts <= 6; aborts++) {
      stage.worker("w-0").report().aborts(aborts);
      stage.run(20);
    }
    assertThat(stage.condition("AbortsWhileLagGrows")).startsWith("True");

    stage.process(22, 11);
    stage.run(150);
    assertThat(stage.condition("AbortsWhileLagGrows")).startsWith("False");
  }
}
