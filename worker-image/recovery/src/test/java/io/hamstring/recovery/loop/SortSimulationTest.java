package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.hamstring.recovery.simulation.RebalanceProtocol;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs {@link SortSimulation}, and checks that its seeds take every path. */
class SortSimulationTest {

  /** Fewer than four seeds do not take every path. */
  private static final int QUICK_SEEDS =
      Math.max(4, Integer.getInteger("hamstring.simulation.seeds", 0));

  private static final int NIGHTLY_SEEDS = 100;

  @ParameterizedTest
  @EnumSource
  void eachRecordIsWrittenOnceAndInOrder(RebalanceProtocol protocol) {
    run(protocol, 0, QUICK_SEEDS);
  }

  @Tag("nightly")
  @Tag("simulations")
  @ParameterizedTest
  @EnumSource
  void eachRecordIsWrittenOnceAndInOrderWithManySeeds(RebalanceProtocol protocol) {
    run(protocol, Integer.getInteger("hamstring.firstSeed", QUICK_SEEDS), NIGHTLY_SEEDS);
  }

  private static void run(RebalanceProtocol protocol, int firstSeed, int seeds) {
    var paths = new PathCounts();
    for (int seed = firstSeed; seed < firstSeed + seeds; seed++) {
      var simulation = new SortSimulation(protocol, seed);
      assertThatCode(simulation::run).as("seed %d", seed).doesNotThrowAnyException();
      paths.add(simulation.paths);
    }
    assertThat(paths.paths()).contains(SortSimulation.Path.values());
  }
}
