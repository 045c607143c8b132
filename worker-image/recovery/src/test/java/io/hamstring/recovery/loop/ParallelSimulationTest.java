package io.hamstring.recovery.loop;

import io.hamstring.recovery.simulation.RebalanceProtocol;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@link ParallelSimulation} with the seeds of {@link StageSimulationTest}. */
class ParallelSimulationTest {

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("io.hamstring.recovery.loop.StageSimulationTest#firstSeeds")
  void everyRecordIsProcessedOnceAndInTheOrderOfItsKey(RebalanceProtocol protocol, long seed) {
    ParallelSimulation.run(protocol, seed);
  }

  @Tag("nightly")
  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("io.hamstring.recovery.loop.StageSimulationTest#furtherSeeds")
  void furtherSeeds(RebalanceProtocol protocol, long seed) {
    ParallelSimulation.run(protocol, seed);
  }
}
