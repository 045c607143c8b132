package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.simulation.RebalanceProtocol;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.recovery.simulation.SimulatedKafka.Faults;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Simulates a stage with random failures and then without, and checks that no record is lost or
 * duplicated. The run depends only on protocol and seed. With odd seeds the processor runs on the
 * loop thread; with every other pair of seeds the workers can be standbys.
 */
public final class StageSimulation {

  private static final int PARTITIONS = 6;
  private static final int RECORDS_EACH = 120;
  private static final long CRASHING_OFFSET = 50;
  private static final int STEPS_WITH_FAULTS = 3_000;

  private StageSimulation() {}

  /**
   * Runs the simulation.
   *
   * @throws AssertionError if a record is lost or duplicated, or another invariant is violated
   */
  public static void run(RebalanceProtocol rebalanceProtocol, long seed) {
    var kafka =
        SimulatedKafka.filled(
            seed, rebalanceProtocol, PARTITIONS, RECORDS_EACH, new Faults(150, 40, 300, 100));
    kafka.rejectOutputs(StageSimulation::isTooLarge);
    var processor = new FaultyProcessor(kafka, seed % 2 == 1);
    kafka.checkOutputs(processor::checkState);
    var simulatedStage = new SimulatedStage(kafka, 3, processor, seed % 4 >= 2);

    for (int i = 0; i < STEPS_WITH_FAULTS; i++) {
      simulatedStage.step();
    }
    simulatedStage.stopFaults();
    simulatedStage.runUntilNoLag(60_000);
    simulatedStage.runUntilMemoryIsFree(10_000);

    assertThat(kafka.lag()).as(() -> "remaining lag; workers: " + simulatedStage.states()).isZero();
    assertThat(kafka.missingRecords()).isZero();
    assertThat(simulatedStage.usedMemory()).isZero();
  }

  /** Whether the output of this record is too large for its topic. */
  private static boolean isTooLarge(long offset) {
    return offset % 41 == 7;
  }

  // For some records the dead letter is too large too.
  private static boolean isTooLarge(OutputRecord record) {
    var source = record.source();
    boolean large = isTooLarge(source.offset()) && record.value() != null;
    return large
        && (!record.topic().equals(SimulatedKafka.DEAD_LETTERS)
            || source.partition().number() == 3);
  }

  /**
   * Copies records. Some batches fail once, some records always fail, and some crash the process.
   * The state is the offset of the previous record, so that a wrong state is detected at once.
   */
  private static final class FaultyProcessor implements StageProcessor<Long> {
    private static final int LOOK_BACK = 25;
    private static final String NONE = "none";
    private final SimulatedKafka kafka;
    private final boolean nonBlocking;
    private final Set<String> failedOnce = new HashSet<>();

    FaultyProcessor(SimulatedKafka kafka, boolean bounded) {
      this.kafka = kafka;
      this.nonBlocking = bounded;
    }

    @Override
    public boolean isNonBlocking() {
      return nonBlocking;
    }

    @Override
    public int lookBack() {
      return LOOK_BACK;
    }

    @Override
    public Result<Long> process(Batch batch, Long state) {
      if (nonBlocking) {
        // Lets time pass, so that an iteration sometimes ends between two batches.
        kafka.advanceTime(Duration.ofMillis(kafka.random().nextInt(5)));
      }
      var result = new Result.Builder();
      var before = state;
      for (var record : batch.records()) {
        if (isPoison(record.offset())) {
          throw new IllegalArgumentException("poison: " + record.id());
        }
        if (crashesProcess(record)) {
          throw new SimulatedWorker.ProcessCrash();
        }
        if (kafka.random().nextInt(100) == 0 && failedOnce.add(record.id())) {
          throw new IllegalStateException("random failure of " + record.id());
        }
        var key = before == null ? NONE : before.toString();
        result.output("out", key.getBytes(StandardCharsets.UTF_8), record.value(), record);
        before = record.offset();
      }
      return result.build(before);
    }

    /** Checks that the output was computed from the state of the previous record. */
    void checkState(OutputRecord output) {
      var record = output.source();
      long previous = record.offset() - 1;

      while (previous >= 0 && !isGood(record, previous)) {

        previous--;
      }
      var state = new String(output.key(), StandardCharsets.UTF_8);
      if (!state.equals(previous < 0 ? NONE : String.valueOf(previous))) {
        throw new SimulationError("state " + state + " at " + record.id());
      }
    }

    // A good record also counts as a poison record if its worker is killed at each attempt.
    private boolean isGood(InputRecord record, long offset) {
      return !isPoison(offset)
          && !isTooLarge(offset)
          && !kafka.isGap(record.partition(), offset)
          && !kafka.isDeadLettered(record.partition(), offset);
    }

    private static boolean isPoison(long offset) {
      return offset % 37 == 5;
    }

    private static boolean crashesProcess(InputRecord record) {
      return record.offset() == CRASHING_OFFSET && record.partition().number() < 2;
    }
  }
}
