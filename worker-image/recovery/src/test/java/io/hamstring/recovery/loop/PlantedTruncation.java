package io.hamstring.recovery.loop;

import io.hamstring.contract.offsets.FoundState;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.partition.StateCheckpoint;
import io.hamstring.recovery.partition.TestPartitions;
import io.hamstring.recovery.simulation.SimulatedChangelog;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.stage.Partition;
import java.util.stream.Stream;

/**
 * A changelog that has lost more than half of its records. A worker that has the store must write
 * it again; any other has to wait for a decision.
 */
final class PlantedTruncation {

  enum Path {
    TRUNCATED_CHANGELOG_WRITTEN_AGAIN,
    TRUNCATED_CHANGELOG_DISCARDED
  }

  private final StageSimulation simulation;
  private final SimulatedKafka kafka;
  private final Partition partition;
  private final SimulatedChangelog log;
  private long formerEnd;
  private boolean isDamaged;
  private boolean wasRewritten;
  private boolean isRepeated;

  PlantedTruncation(StageSimulation simulation, Partition partition) {
    this.simulation = simulation;
    this.kafka = simulation.kafka;
    this.partition = partition;
    this.log = kafka.changelogPartition(PlantedMismatch.changelogOf(partition));
    long offset = kafka.random().nextLong(log.end() / 2 + 1);
    // Without their tombstones, the planted keys are a state that no simulated worker can hold.
    while (!simulation.traits.hasBacklog()
        && log.hasLiveKeyBefore(offset, StoreWorkload.PLANTED_KEY_PREFIX)) {
      offset--;
    }
    truncate(offset);
  }

  private void truncate(long offset) {
    isDamaged = true;
    wasRewritten = false;
    formerEnd = log.end();
    kafka.truncateChangelog(PlantedMismatch.changelogOf(partition), offset);
  }

  /** Discards the state if a worker asks for a decision, and returns whether it has. */
  boolean discardIfInDoubt() {
    boolean isInDoubt =
        owners()
            .map(owner -> owner.report().waiting())
            .anyMatch(wait -> wait != null && wait.cause() == ProblemCode.STATE_MISMATCH);
    if (isInDoubt) {
      simulation.stage.restartAround(
          () -> PlantedMismatch.found(kafka, partition).decide(StateDecision.DISCARD));
      simulation.paths.count(Path.TRUNCATED_CHANGELOG_DISCARDED);
      isDamaged = false;
    } else if (isDamaged && owners().anyMatch(this::hasWrittenItsStore)) {
      simulation.paths.count(Path.TRUNCATED_CHANGELOG_WRITTEN_AGAIN);
      isDamaged = false;
      wasRewritten = !isRepeated;
    } else if (wasRewritten && !simulation.hasFaults() && kafka.lag() == 0) {
      // All outputs are checked, so repeat it while no worker has the store.
      isRepeated = true;
      simulation.stage.restartAround(() -> truncate(0));
    } else if (!isDamaged && !isRepeated && !simulation.hasFaults() && kafka.lag() == 0) {
      // A fault has taken the store from its owner, so repeat it without faults.
      isRepeated = true;
      truncate(0);
    }
    return isInDoubt;
  }

  /** Aborted records that no owner has seen can make the log as long as it was. */
  boolean awaitsRepair() {
    return isDamaged && log.end() < formerEnd;
  }

  private boolean hasWrittenItsStore(PartitionState owner) {
    var mark = kafka.offset(partition).map(TestPartitions::foundIn).flatMap(FoundState::mark);
    return owner
        .checkpoint
        .logged()
        .filter(
            store ->
                mark.filter(committed -> StateCheckpoint.matches(committed, store)).isPresent())
        .filter(store -> SimulatedChangelog.contentOf(store).equals(log.contentFrom(0)))
        .isPresent();
  }

  private Stream<PartitionState> owners() {
    return simulation.stage.workers().stream()
        .flatMap(worker -> worker.processingLoop.partitions().find(partition).stream());
  }
}
