package io.hamstring.recovery.loop;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.recovery.loop.SimulatedInput.Plant;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * A model of the records that must block their partition instead of being given up, and a user who
 * follows the reported remedy some time after each block.
 */
final class SimulatedRemedies {

  static final List<ProblemCode> CAUSES =
      List.of(
          ProblemCode.POSSIBLE_OUTAGE,
          ProblemCode.WORKER_CRASHES,
          ProblemCode.DEAD_LETTER_REFUSED,
          ProblemCode.CORRUPT_BATCH);

  private final StageSimulation simulation;
  private final Random random;

  /** The IDs of the bad records that the user has dealt with. */
  private final Set<String> remedied = new HashSet<>();

  /** When each record of a final series first failed, by ID. */
  private final Map<String, Long> failsSince = new HashMap<>();

  /** The offset of a final series that only the tolerance can have discarded. */
  private final Map<Partition, Long> unproven = new HashMap<>();

  private long succeededAt;

  SimulatedRemedies(StageSimulation simulation, Random random) {
    this.simulation = simulation;
    this.random = random;
  }

  /** Whether the stage's code has been changed to reject this record. */
  boolean isRejected(InputRecord record) {
    return isRemedied(record)
        && simulation.input.plant(record) != Plant.OUTPUT_AND_DEAD_LETTER_TOO_LARGE;
  }

  boolean isRemedied(InputRecord record) {
    return !remedied.isEmpty() && remedied.contains(record.id());
  }

  void succeeded() {
    succeededAt = simulation.kafka.now();
  }

  void failedInFinalSeries(InputRecord record) {
    failsSince.putIfAbsent(record.id(), simulation.kafka.now());
  }

  /** Notes a committed dead letter of a bad record, and returns whether the rules allow it. */
  boolean allowsDeadLetter(InputRecord record, Plant plant) {
    return isRemedied(record)
        || switch (plant) {
          case CRASHES, CORRUPT -> false;
          case THROWS_IN_FINAL_SERIES -> isFirstUnproven(record);
          default -> true;
        };
  }

  private boolean isFirstUnproven(InputRecord record) {
    boolean mayBeProven =
        failsSince.get(record.id()) - succeededAt < SimulatedStage.TOLERANCE.toNanos();
    return mayBeProven
        || unproven.computeIfAbsent(record.partition(), first -> record.offset())
            == record.offset();
  }

  /** Whether a wait with one of the {@link #CAUSES} is true. A kill counts as a crash. */
  boolean isTrue(Partition partition, PartitionWait wait) {
    var plant = simulation.input.plant(partition, wait.offset());
    return switch (wait.cause()) {
      case POSSIBLE_OUTAGE ->
          simulation.limit.countAt(partition, wait.offset()) > 0 || simulation.wasInputTruncated();
      case DEAD_LETTER_REFUSED -> plant == Plant.OUTPUT_AND_DEAD_LETTER_TOO_LARGE;
      case CORRUPT_BATCH -> plant == Plant.CORRUPT && wait.endOffset() == wait.offset() + 1;
      default -> true;
    };
  }

  /** Sometimes raises the limit of the dead-letter topic, repairs the log or deploys a fix. */
  void blocks(SimulatedWorker worker, Partition partition, PartitionWait wait) {
    if (random.nextInt(10) != 0) {
      return;
    }
    if (simulation.input.plant(partition, wait.offset()) != null) {
      remedied.add(simulation.input.record(partition, wait.offset()).id());
    }
    if (wait.cause() == ProblemCode.CORRUPT_BATCH) {
      // An empty range replaces the corrupt one.
      simulation.kafka.corrupt(partition, wait.offset(), wait.offset());
    } else if (wait.cause() == ProblemCode.WORKER_CRASHES) {
      simulation.stage.releaseNewVersion();
      worker.processingLoop.stop();
    }
  }
}
