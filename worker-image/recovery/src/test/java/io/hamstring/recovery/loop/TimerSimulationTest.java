package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.hamstring.recovery.simulation.RebalanceProtocol;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs {@link TimerSimulation}, and checks that its seeds take every path. */
class TimerSimulationTest {

  private static final int QUICK_SEEDS = Integer.getInteger("hamstring.simulation.seeds", 2);
  private static final int NIGHTLY_SEEDS = 20;

  @ParameterizedTest
  @EnumSource
  void eachTimerFiresOnceAndInOrder(RebalanceProtocol protocol) {
    run(protocol, 0, QUICK_SEEDS);
  }

  @Tag("nightly")
  @Tag("simulations")
  @ParameterizedTest
  @EnumSource
  void eachTimerFiresOnceAndInOrderWithManySeeds(RebalanceProtocol protocol) {
    run(protocol, Integer.getInteger("hamstring.firstSeed", QUICK_SEEDS), NIGHTLY_SEEDS);
  }

  private static void run(RebalanceProtocol protocol, int firstSeed, int seeds) {
    var paths = new PathCounts();
    for (int seed = firstSeed; seed < firstSeed + seeds; seed++) {
      var simulation = new TimerSimulation(protocol, seed);
      assertThatCode(simulation::run).as("seed %d", seed).doesNotThrowAnyException();
      paths.add(simulation.paths);
    }
    assertThat(paths.paths()).contains(TimerSimulation.Path.values());
  }
}
