package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.simulation.RebalanceProtocol;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.recovery.simulation.SimulatedKafka.Faults;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Simulates a stage with parallel records, whose calls end in random order. Besides the invariants
 * of each commit, it checks that no record overtakes one with the same key. Odd seeds have a rate
 * limit; every other pair of seeds has little memory.
 */
final class ParallelSimulation {

  private static final int PARTITIONS = 4;
  private static final int WITHOUT_KEY = 30;
  private static final int RECORDS_EACH = 130;
  private static final int KEYS = 6;
  private static final int STEPS_WITH_FAULTS = 4_000;

  private ParallelSimulation() {}

  static void run(RebalanceProtocol protocol, long seed) {
    var kafka =
        SimulatedKafka.filled(
            seed, protocol, PARTITIONS, WITHOUT_KEY, new Faults(150, 40, 300, 100));
    var keyed =
        IntStream.range(WITHOUT_KEY, RECORDS_EACH)
            .mapToObj(offset -> "key-" + offset % KEYS + "=" + offset)
            .toList();
    for (int number = 0; number < PARTITIONS; number++) {
      kafka.write(new Partition(SimulatedKafka.TOPIC, number), keyed);
    }
    kafka.rejectOutputs(
        output -> output.topic().equals(SimulatedKafka.OUT) && output.source().offset() % 41 == 7);
    kafka.checkOrderByTopic();
    var failedOnce = new HashSet<String>();
    var stage =
        new SimulatedStage(
            kafka,
            3,
            () -> new OrderCheckingProcessor(kafka, failedOnce),
            new MemoryBudget(seed % 4 < 2 ? 1 << 20 : 50_000),
            new RecordLimits(8, seed % 2 == 0 ? 0 : 20));

    for (int i = 0; i < STEPS_WITH_FAULTS; i++) {
      stage.step();
    }
    stage.stopFaults();
    stage.runUntilNoLag(100_000);
    stage.runUntilMemoryIsFree(10_000);

    assertThat(kafka.lag()).as(() -> "remaining lag; workers: " + stage.states()).isZero();
    assertThat(kafka.missingRecords()).isZero();
    assertThat(stage.usedMemory()).isZero();
  }

  /** Copies records for one worker. Some fail once, some always, and some crash the process. */
  private static final class OrderCheckingProcessor implements StageProcessor<Void> {
    private final SimulatedKafka kafka;
    private final Set<String> failedOnce;

    /** By partition and key, the offset up to which its records are done. */
    private final Map<String, Long> done = new HashMap<>();

    OrderCheckingProcessor(SimulatedKafka kafka, Set<String> failedOnce) {
      this.kafka = kafka;
      this.failedOnce = failedOnce;
    }

    @Override
    public Result<Void> process(Batch batch, Void state) throws ProcessorUnavailableException {
      if (batch.size() != 1) {
        throw new SimulationError("a batch has " + batch.size() + " records");
      }
      var record = batch.records().get(0);
      var key = record.partition() + " " + record.keyText();
      checkOrder(record, key);
      if (record.offset() == 50 && record.partition().number() == 0) {
        throw new SimulatedWorker.ProcessCrash();
      }
      if (kafka.random().nextInt(100) == 0) {
        throw new ProcessorUnavailableException("the service is busy", null);
      }
      if (kafka.random().nextInt(50) == 0 && failedOnce.add(record.id())) {
        throw new IllegalStateException("random failure of " + record.id());
      }
      done.put(key, record.offset());
      if (record.offset() % 37 == 5) {
        throw new IllegalArgumentException("poison: " + record.id());
      }
      var result = new Result.Builder();
      return record.offset() % 43 == 9
          ? result.reject(record, "invalid").build()
          : result.output(SimulatedKafka.OUT, null, record.value(), record).build();
    }

    private void checkOrder(InputRecord record, String key) {
      long previous = record.offset() - KEYS;
      if (previous >= Math.max(WITHOUT_KEY, kafka.committed(record.partition()))
          && done.getOrDefault(key, -1L) < previous) {
        throw new SimulationError(record.id() + " has overtaken offset " + previous);
      }
    }
  }
}
