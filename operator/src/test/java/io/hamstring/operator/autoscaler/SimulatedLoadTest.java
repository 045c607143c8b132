package io.hamstring.operator.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays hours and days of load against the autoscaler. A healthy worker processes 30 records/s. */
@Tag("simulations")
class SimulatedLoadTest {

  private static final long SEED = Long.getLong("hamstring.firstSeed", 1);
  private static final int DAY = 24 * 60;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWaitingPartitionAddsNoWorkerButABacklogInTheOthersDoes(boolean isReported) {
    var stage = new LoadedStage(6, 3, SEED);
    stage.reportsBlocks = isReported;
    stage.run(2);
    stage.blockFirstPartition(true);
    stage.run(10);
    stage.blockFirstPartition(false);
    stage.run(2);
    assertThat(stage.sizes).isEmpty();

    stage.blockFirstPartition(true);
    stage.arriving = 75;
    stage.run(6);
    assertThat(stage.decision().replicas()).isGreaterThanOrEqualTo(3);
    assertThat(stage.lag()).isLessThan(150);
  }

  @ParameterizedTest
  @CsvSource({"3, 20", "0.2, 20", "3, 120"})
  void aFillingBatchAddsNoWorker(double arriving, int timeout) {
    var stage = new LoadedStage(6, arriving, SEED);
    stage.batchSize = 500;
    stage.batchTimeout = timeout;
    stage.run(60);

    assertThat(stage.sizes).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"10, 0, 1", "500, 120, 3", "1800, 0, 8"})
  void aBacklogAddsWorkersWithBatchesOfAnySize(int batchSize, int timeout, int minutes) {
    var stage = new LoadedStage(6, 120, SEED);
    stage.batchSize = batchSize;
    stage.batchTimeout = timeout;
    stage.run(minutes);

    assertThat(stage.decision().replicas()).isEqualTo(6);
  }

  @ParameterizedTest(name = "{0} partitions, {1}/s, {3} times slower from minute {2} for {4}")
  @CsvSource({
    "6,   3,  1, 60, 1.5, 1",
    "6,   3, 10, 60,   3, 1",
    "48,  3, 10, 60,   3, 1",
    "6,   3, 10, 40, 120, 1",
    "12, 45, 40, 10,   3, 2",
    "12, 45, 40,  6,  90, 2"
  })
  void slowCallsAreForgottenWithinHalfAnHour(
      int partitions, double arriving, int start, int factor, double minutes, int need) {
    var stage = new LoadedStage(partitions, arriving, SEED);
    stage.batchSize = 1;
    stage.run(start);

    for (int incident = 0; incident < 2; incident++) {
      stage.runSlowly(factor, minutes);
      assertThat(stage.decision().replicas()).isGreaterThan(need);
      stage.run(2);
      assertThat(stage.decision().message()).doesNotContain("not enough");
      stage.restartOperator();
      stage.run(28);
      assertThat(stage.decision().replicas()).as("after %s", stage.sizes).isEqualTo(need);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4, 6, 8, 10, 12})
  void anIncidentThatReturnsIsForgottenToo(int pause) {
    var stage = new LoadedStage(6, 3, SEED);
    stage.batchSize = 1;
    stage.run(10);
    stage.runSlowly(60, 3);
    stage.run(pause);
    stage.runSlowly(60, 3);
    stage.run(30);

    assertThat(stage.decision().replicas()).as("after %s", stage.sizes).isOne();
  }

  @Tag("nightly")
  @ParameterizedTest(name = "{0} partitions, {1}/s, skew {2}")
  @CsvSource({
    "6, 29, 1",
    "6, 31, 1",
    "6, 45, 1",
    "6, 57, 1",
    "6, 61, 1",
    "6, 75, 1",
    "12, 105, 1",
    "6, 48, 5"
  })
  void aSteadyLoadChangesTheSizeAtMostFourTimesADay(int partitions, double arriving, int skew) {
    var stage = new LoadedStage(partitions, arriving, SEED);
    stage.skew = skew;
    stage.run(60);

    for (int day = 0; day < 2; day++) {
      stage.sizes.clear();
      stage.restartOperator();
      stage.run(DAY);
      assertThat(stage.sizes).hasSizeLessThanOrEqualTo(4);
      assertThat(stage.lag()).isLessThan((long) (60 * arriving));
    }
  }

  @Tag("nightly")
  @Test
  void aWeekCostsAtMostAQuarterMoreThanItNeeds() {
    var random = new Random(SEED);
    var stage = new LoadedStage(6, 0, SEED);
    for (int day = 0; day < 7; day++) {
      double peak = random.nextDouble(20, 120);
      for (int minute = 0; minute < DAY; ) {
        stage.arriving = Math.max(1, peak * Math.sin(Math.PI * (minute - 360) / 960));
        minute += playStep(stage, random);
      }
    }

    System.out.printf(
        "seed %d: %.1f worker hours for a need of %.1f, with %d changes%n",
        SEED, stage.workerHours(), stage.neededHours(), stage.sizes.size());
    assertThat(stage.workerHours() / stage.neededHours()).isBetween(0.95, 1.25);
  }

  /**
   * Plays one random step, and returns the minutes that have passed. Each kind of incident happens
   * about once a day.
   */
  private static int playStep(LoadedStage stage, Random random) {
    int minutes = 3;
    switch (random.nextInt(DAY / minutes)) {
      case 0 -> stage.runSlowly(random.nextInt(10, 60), minutes);
      case 1 -> {
        minutes = random.nextInt(10, 90);
        stage.runSlowly(random.nextInt(2, 6), minutes);
      }
      case 2 -> {
        minutes = random.nextInt(5, 60);
        stage.blockFirstPartition(true);
        stage.run(minutes);
        stage.blockFirstPartition(false);
      }
      case 3 -> {
        stage.arriving += 300;
        stage.run(minutes);
      }
      case 4 -> {
        stage.restartOperator();
        stage.run(minutes);
      }
      default -> stage.run(minutes);
    }
    return minutes;
  }
}
