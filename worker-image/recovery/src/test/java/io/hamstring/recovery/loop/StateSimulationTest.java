package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.simulation.RebalanceProtocol;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.StageTestDriver;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class StateSimulationTest {

  static Stream<Arguments> fewSeeds() {
    return seeds(0, 4);
  }

  static Stream<Arguments> moreSeeds() {
    return seeds(4, Integer.getInteger("hamstring.simulation.seeds", 30));
  }

  private static Stream<Arguments> seeds(int from, int to) {
    return Stream.of(RebalanceProtocol.values())
        .flatMap(
            protocol -> IntStream.range(from, to).mapToObj(seed -> Arguments.of(protocol, seed)));
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("fewSeeds")
  void failuresDoNotChangeTheResults(RebalanceProtocol protocol, long seed) throws Exception {
    var random = new Random(seed);
    var input =
        Stream.generate(() -> Stream.generate(() -> value(random)).limit(200).toList())
            .limit(4)
            .toList();
    var processor = new CountingProcessor(seed % 3 == 0 ? 2 : 0, seed % 2 == 1);

    var outputs = StateSimulation.run(protocol, seed, processor, input, Scenario.OUT);

    for (int number = 0; number < input.size(); number++) {
      var partition = Scenario.partition(number);
      var undisturbed =
          StageTestDriver.ofBatches(processor).process(input.get(number).toArray(String[]::new));
      assertThat(
              outputs.stream()
                  .filter(output -> output.source().partition().equals(partition))
                  .map(OutputRecord::text))
          .isNotEmpty()
          .containsExactlyElementsOf(
              undisturbed.outputs().stream().map(OutputRecord::text).toList());
    }
  }

  @Tag("slow")
  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("moreSeeds")
  void failuresDoNotChangeTheResultsWithMoreSeeds(RebalanceProtocol protocol, long seed)
      throws Exception {
    failuresDoNotChangeTheResults(protocol, seed);
  }

  private static String value(Random random) {
    var key = Character.toString('a' + random.nextInt(10));
    int kind = random.nextInt(300);
    if (kind < 6) {
      return kind == 0 ? "throw" : "reject";
    }
    return kind < 30 ? "-" + key : key;
  }
}
