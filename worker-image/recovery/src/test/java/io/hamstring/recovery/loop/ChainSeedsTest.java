package io.hamstring.recovery.loop;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@link ChainSimulationTest} with further seeds. */
@Tag("nightly")
@Tag("simulations")
@ParameterizedClass(name = "seed {0}")
@MethodSource("seeds")
class ChainSeedsTest extends ChainSimulationTest {

  ChainSeedsTest(long seed) {
    this.seed = seed;
  }

  static LongStream seeds() {
    return LongStream.range(2, 2 + Integer.getInteger("hamstring.chain.seeds", 12));
  }
}
