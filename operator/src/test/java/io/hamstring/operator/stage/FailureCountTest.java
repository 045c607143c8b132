package io.hamstring.operator.stage;

import static io.hamstring.operator.stage.TrialErrorRatesTest.isProvenWithin;
import static io.hamstring.operator.stage.TrialErrorRatesTest.stageWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.stage.SimulatedPod.Behaviour;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A canary's failed records add up across its retrials, which must not strand a good version. */
class FailureCountTest {

  private static final int SEEDS = 2;
  private static final int THREE_HOURS = 3 * 3600;

  @ParameterizedTest
  @CsvSource({"6, 150", "6, 1500", "1, 150"})
  void goodVersionPassesAfterAnOutageOfHours(int partitions, int oneBadIn) {
    for (int seed = 0; seed < SEEDS; seed++) {
      var stage = inOutage(new RandomRecords(seed, partitions, oneBadIn, 0));
      assertThat(stage.run(THREE_HOURS).plan.history().state()).isEqualTo(VersionState.FAILED);

      assertThat(isProvenWithin(Duration.ofMinutes(35), stage)).as("seed %d", seed).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 6})
  void goodVersionPassesIfTheOldWorkersAreLostAfterAnOutageOfHours(int partitions) {
    for (int seed = 0; seed < SEEDS; seed++) {
      var stage = inOutage(new RandomRecords(seed, partitions, 150, 0)).run(THREE_HOURS - 5);
      loseOldWorkers(stage);

      assertThat(isProvenWithin(Duration.ofMinutes(5), stage)).as("seed %d", seed).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 6})
  void goodVersionPassesAfterAnHourOfBadRecords(int partitions) {
    for (int seed = 0; seed < SEEDS; seed++) {
      var stage = withCanary(new RandomRecords(seed, partitions, 150, 0), Behaviour.GOOD);
      stage.input.isInBurst = true;
      assertThat(stage.run(3600).plan.history().state()).isEqualTo(VersionState.FAILED);
      stage.input.isInBurst = false;

      assertThat(isProvenWithin(Duration.ofMinutes(35), stage)).as("seed %d", seed).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void goodRecordsOfFailedTrialsDoNotProveAVersionThatIsLeftAlone(int seed) {
    var stage = withCanary(new RandomRecords(seed, 6, 150, 20), Behaviour.SOMETIMES_THROWING);
    loseOldWorkers(stage.run(3600));

    assertThat(isProvenWithin(Duration.ofMinutes(10), stage)).isFalse();
  }

  /** The shares are on the steps to which a rate is rounded, or so small that counts vary most. */
  @ParameterizedTest
  @ValueSource(ints = {32, 100, 316, 1000, 3162, 10_000})
  void steadyTrafficDoesNotRewriteTheRates(int oneBadIn) {
    var stage = withCanary(new RandomRecords(0, 6, oneBadIn, 0), Behaviour.WITHOUT_IMAGE);
    stage.run(600);

    var rates =
        Stream.generate(() -> stage.run(5).plan.history())
            .limit(3600 / 5)
            .map(history -> history.tolerance() + " " + history.trial().baseline().tolerance())
            .toList();

    assertThat(Stream.iterate(1, i -> i + 1).limit(rates.size() - 1))
        .filteredOn(i -> !rates.get(i).equals(rates.get(i - 1)))
        .as("changes in an hour")
        .hasSizeLessThanOrEqualTo(1);
  }

  /** A stage whose canary starts with the next step. Other outputs rule out a rollback. */
  private static SimulatedStage withCanary(RandomRecords records, Behaviour behaviour) {
    var stage = stageWith(records);
    stage.changeOutputs(behaviour);
    return stage.run(15);
  }

  private static SimulatedStage inOutage(RandomRecords records) {
    var stage = withCanary(records, Behaviour.GOOD);
    stage.timeOutFor(THREE_HOURS);
    return stage;
  }

  private static void loseOldWorkers(SimulatedStage stage) {
    stage.quota = 1;
    stage.deployment.pods.removeIf(pod -> !pod.version().equals(stage.version));
  }
}
