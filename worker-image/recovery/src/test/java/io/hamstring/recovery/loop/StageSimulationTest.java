package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.simulation.RebalanceProtocol;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs {@link StageSimulation}, and checks that its first seeds take every path. The result depends
 * only on protocol and seed. To debug a failure, run {@link #everyRecordIsProcessedExactlyOnce}
 * with the protocol and seed of the report.
 */
class StageSimulationTest {

  private static final int SEEDS = Integer.getInteger("hamstring.simulation.seeds", 32);

  private static final int QUICK_SEEDS = 12;
  private static final int NIGHTLY_SEEDS = 130;

  private static final PathCounts FIRST_PATHS = new PathCounts();
  private static int firstRuns;

  @AfterAll
  static void everyPathHasRun() {
    if (firstRuns == QUICK_SEEDS * RebalanceProtocol.values().length) {
      assertThat(FIRST_PATHS.paths()).containsAll(StageSimulation.expectedPaths());
    }
  }

  static Stream<Arguments> firstSeeds() {
    return seeds(0, Math.min(SEEDS, QUICK_SEEDS));
  }

  static Stream<Arguments> furtherSeeds() {
    return seeds(QUICK_SEEDS, Math.max(SEEDS, QUICK_SEEDS + 1));
  }

  static Stream<Arguments> nightlySeeds() {
    int first = Integer.getInteger("hamstring.firstSeed", SEEDS);
    return seeds(first, first + NIGHTLY_SEEDS);
  }

  private static Stream<Arguments> seeds(int from, int to) {
    var protocol = System.getProperty("hamstring.simulation.protocol");
    var seed = Integer.getInteger("hamstring.simulation.seed");
    return Stream.of(RebalanceProtocol.values())
        .filter(each -> protocol == null || each.name().equals(protocol))
        .flatMap(
            each ->
                (seed == null ? IntStream.range(from, to) : IntStream.of(seed))
                    .mapToObj(number -> Arguments.of(each, number)));
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("firstSeeds")
  void everyRecordIsProcessedExactlyOnce(RebalanceProtocol rebalanceProtocol, long seed) {
    FIRST_PATHS.add(StageSimulation.run(rebalanceProtocol, seed));
    firstRuns++;
  }

  @Tag("nightly")
  @Tag("simulations")
  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("nightlySeeds")
  void everyRecordIsProcessedExactlyOnceWithManySeeds(
      RebalanceProtocol rebalanceProtocol, long seed) {
    StageSimulation.run(rebalanceProtocol, seed);
  }

  @Tag("slow")
  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("furtherSeeds")
  void everyRecordIsProcessedExactlyOnceWithFurtherSeeds(
      RebalanceProtocol rebalanceProtocol, long seed) {
    StageSimulation.run(rebalanceProtocol, seed);
  }
}
