package io.hamstring.operator.stage;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.stage.SimulatedPod.Behaviour;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures how often the real planner and trial err in a stage with two workers and {@linkplain
 * RandomRecords random bad records}, and prints the figures that the manual publishes. {@code
 * -Dhamstring.runs=1000} runs 100 seeds per row. The seeds always start at 0, because a limit on a
 * share would fail by chance with changing ones.
 */
@Tag("simulations")
class TrialErrorRatesTest {

  private static final int SEEDS = Math.max(1, Integer.getInteger("hamstring.runs", 30) / 10);

  @ParameterizedTest
  @CsvSource({
    // partitions, one bad record in, percent on which the version throws, most percent proven
    "6, 0, 20, 0",
    "6, 1500, 5, 10",
    "6, 150, 20, 10",
    "6, 150, 50, 2",
    "6, 50, 50, 10",
    "1, 0, 20, 0",
    "1, 1500, 5, 10",
    "1, 150, 20, 10",
    "1, 150, 50, 2",
    "1, 50, 50, 20"
  })
  void versionWithABugIsRarelyProven(int partitions, int oneBadIn, int throwsOn, int mostPercent) {
    long proven =
        IntStream.range(0, SEEDS)
            .mapToObj(seed -> withBug(new RandomRecords(seed, partitions, oneBadIn, throwsOn)))
            .filter(stage -> isProvenWithin(Duration.ofHours(2), stage))
            .count();

    System.out.printf(
        "%d partitions, 1 bad in %d, throws on %d%%: %d of %d proven within two hours%n",
        partitions, oneBadIn, throwsOn, proven, SEEDS);
    assertThat(proven).isLessThanOrEqualTo((long) Math.ceil(mostPercent * SEEDS / 100.0));
  }

  @ParameterizedTest
  @CsvSource({"6, 150, 20", "6, 50, 50", "1, 150, 20"})
  void dayOfRetrialsDoesNotWearDownTheTolerance(int partitions, int oneBadIn, int throwsOn) {
    var afterAnHour =
        IntStream.range(0, 100)
            .mapToObj(seed -> withBug(new RandomRecords(seed, partitions, oneBadIn, throwsOn)))
            .filter(stage -> !isProvenWithin(Duration.ofHours(1), stage))
            .limit(1 + SEEDS / 50)
            .toList();

    assertThat(afterAnHour)
        .isNotEmpty()
        .noneMatch(stage -> isProvenWithin(Duration.ofDays(1), stage));
  }

  @ParameterizedTest
  @CsvSource({
    // partitions, one bad record in, records per output, least percent that pass the first trial
    "6, 0, 1, 100", "6, 0, 10000, 100",
    "6, 1500, 1, 90", "6, 1500, 10000, 90",
    "6, 150, 1, 90", "6, 150, 10000, 90",
    "6, 50, 1, 90", "6, 50, 10000, 90",
    "1, 1500, 1, 85", "1, 1500, 10000, 85",
    "1, 150, 1, 85", "1, 150, 10000, 85",
    "1, 50, 1, 85", "1, 50, 10000, 85"
  })
  void harmlessEditPasses(int partitions, int oneBadIn, int recordsPerOutput, int leastPercent) {
    int atOnce = 0;
    var longest = Duration.ZERO;
    for (int seed = 0; seed < SEEDS; seed++) {
      var stage = stageWith(new RandomRecords(seed, partitions, oneBadIn, 0));
      stage.input.recordsPerOutput = recordsPerOutput;
      stage.edit(Behaviour.GOOD);
      var start = stage.now;
      while (stage.run(5).plan.history().state() == VersionState.ON_TRIAL) {
        assertThat(stage.now).as("seed %d", seed).isBefore(start.plusSeconds(300));
      }
      atOnce += stage.plan.history().state() == VersionState.PROVEN ? 1 : 0;

      var left = Duration.between(stage.now, start.plus(Duration.ofMinutes(30)));
      assertThat(isProvenWithin(left, stage)).as("seed %d", seed).isTrue();
      var time = Duration.between(start, stage.now);
      longest = time.compareTo(longest) > 0 ? time : longest;
    }

    System.out.printf(
        "%d partitions, 1 bad in %d, an output per %d: %d of %d pass the first trial, all in %d s%n",
        partitions, oneBadIn, recordsPerOutput, atOnce, SEEDS, longest.toSeconds());
    assertThat(atOnce).isGreaterThanOrEqualTo(leastPercent * SEEDS / 100);
  }

  private static SimulatedStage withBug(RandomRecords records) {
    var stage = stageWith(records);
    stage.edit(Behaviour.SOMETIMES_THROWING);
    return stage;
  }

  /** A stage that has run for long enough to show its share of bad records. */
  static SimulatedStage stageWith(RandomRecords records) {
    return new SimulatedStage(OptionalInt.of(2), new SimulatedInput(records)).run(360);
  }

  static boolean isProvenWithin(Duration limit, SimulatedStage stage) {
    var end = stage.now.plus(limit);
    while (stage.now.isBefore(end)
        && !stage.plan.history().proven().equals(stage.version)
        && !stage.plan.history().hasFinalFailureOf(stage.version)) {
      stage.step();
    }
    return stage.plan.history().proven().equals(stage.version);
  }
}
