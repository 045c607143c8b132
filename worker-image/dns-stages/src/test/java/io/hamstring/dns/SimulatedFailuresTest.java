package io.hamstring.dns;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.loop.StateSimulation;
import io.hamstring.recovery.simulation.RebalanceProtocol;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the stages with state in the recovery core, with simulated kills, aborts and rebalances. */
@Tag("slow")
class SimulatedFailuresTest {

  private static final int FIRST_SEED = Integer.getInteger("hamstring.firstSeed", 1);
  private static final int SEEDS = Integer.getInteger("hamstring.dns.seeds", 3);

  @ParameterizedTest
  @EnumSource
  void eachPartitionHasTheResultsOfAnUndisturbedRun(StatefulStage stage) throws Exception {
    var protocols = RebalanceProtocol.values();
    for (int seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      var random = new Random(seed);
      var input =
          Stream.generate(
                  () -> stage.input(random).stream().map(StatefulStage.Input::value).toList())
              .limit(2)
              .toList();

      var outputs =
          StateSimulation.run(
              protocols[seed % protocols.length], seed, stage.processor("out"), input, "out");

      for (int number = 0; number < input.size(); number++) {
        var partition = new Partition("in", number);
        assertThat(outputs)
            .as("seed %d, %s", seed, partition)
            .filteredOn(output -> output.source().partition().equals(partition))
            .extracting(OutputRecord::text)
            .hasSizeGreaterThan(20)
            .isEqualTo(undisturbed(stage, partition, input.get(number)));
      }
    }
  }

  private static List<String> undisturbed(
      StatefulStage stage, Partition partition, List<String> values) throws Exception {
    var records =
        IntStream.range(0, values.size())
            .mapToObj(i -> new Input(partition, i, i, null, values.get(i).getBytes(UTF_8)))
            .toList();
    var processor = stage.processor("out");
    return processor
        .process(new Batch(partition, records), processor.initialState())
        .outputs()
        .stream()
        .map(OutputRecord::text)
        .toList();
  }

  private record Input(Partition partition, long offset, long timestamp, byte[] key, byte[] value)
      implements InputRecord {}
}
