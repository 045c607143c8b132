package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.simulation.RebalanceProtocol;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StageProcessor;
import java.util.List;

/**
 * Lets other modules run their stage on the workers of {@link StageSimulation}, with its kills,
 * aborts and rebalances. The run depends only on protocol and seed.
 */
public final class StateSimulation {

  private static final int STEPS_WITH_FAULTS = 4_000;

  private StateSimulation() {}

  /**
   * Returns the committed records of {@code outputTopic}, in order. The input topic is {@code in};
   * its offsets have no gaps and are also the timestamps.
   *
   * @param processor an initialised stage that writes only {@code outputTopic}
   * @param input the values of each input partition
   */
  public static List<OutputRecord> run(
      RebalanceProtocol protocol,
      long seed,
      StageProcessor<?> processor,
      List<List<String>> input,
      String outputTopic) {
    var kafka = SimulatedKafka.faulty(seed, protocol, new SimulatedKafka.Faults(300, 40, 600, 100));
    kafka.create(SimulatedKafka.TOPIC, input.size(), Integer.MAX_VALUE);
    kafka.create(
        ChangelogTopics.name("group", SimulatedKafka.TOPIC), input.size(), Integer.MAX_VALUE);
    kafka.create(outputTopic, 1, Integer.MAX_VALUE);
    kafka.create(SimulatedKafka.DEAD_LETTERS, 1, Integer.MAX_VALUE);
    var stage =
        new SimulatedStage(
            kafka,
            new SimulatedStage.Setup(
                new MemoryBudget(256 << 20),
                RecordLimits.NONE,
                seed % 4 == 3,
                SimulatedStage.BATCH_SIZE),
            () -> processor);
    for (int step = 0; step < STEPS_WITH_FAULTS; step++) {
      for (int number = 0; number < input.size(); number++) {
        var values = input.get(number);
        kafka.write(
            new Partition(SimulatedKafka.TOPIC, number),
            values.subList(
                values.size() * step / STEPS_WITH_FAULTS,
                values.size() * (step + 1) / STEPS_WITH_FAULTS));
      }
      stage.step();
      stage.spareGoodRecords(input.size(), (partition, offset) -> true);
    }
    stage.stopFaults();
    stage.runUntilNoLag(200_000);

    assertThat(kafka.lag()).as(() -> "remaining lag; workers: " + stage.states()).isZero();
    return kafka.outputs(outputTopic);
  }
}
