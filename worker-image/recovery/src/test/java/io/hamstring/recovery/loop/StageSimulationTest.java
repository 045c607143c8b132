package io.hamstring.recovery.loop;

import io.hamstring.recovery.simulation.RebalanceProtocol;
import io.hamstring.recovery.simulation.SimulatedKafka;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simulates a stage with {@link SimulatedKafka}, which checks its invariants at every commit. The
 * result depends only on protocol and seed. To debug a failure, run {@link
 * #everyRecordIsProcessedExactlyOnce} with the protocol and seed of the report.
 */
class StageSimulationTest {

  private static final int SEEDS = Integer.getInteger("hamstring.simulation.seeds", 170);

  private static final int QUICK_SEEDS = 8;

  static Stream<Arguments> firstSeeds() {
    return seeds(0, QUICK_SEEDS);
  }

  static Stream<Arguments> furtherSeeds() {
    return seeds(QUICK_SEEDS, Math.max(SEEDS, QUICK_SEEDS + 1));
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
