package io.hamstring.recovery.loop;

import io.hamstring.contract.offsets.CopyMark;
import io.hamstring.contract.offsets.FoundState;
import io.hamstring.recovery.context.CopyLimits;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.partition.StateCheckpoint;
import io.hamstring.recovery.partition.TestPartitions;
import io.hamstring.recovery.simulation.SimulatedChangelog;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.stage.Partition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Lets the workers of a simulation copy their stores often, in many slices, and beside workers that
 * know no copies. A full read of the changelog must equal each copy and each restored store.
 */
final class SimulatedCopies {

  enum Path {
    COPY_COMPLETED,
    COPY_LOSES_ITS_OWNER,
    RESTORE_BEGINS_AT_A_COPY,
    OLD_WORKER_RESTORES_A_COPY
  }

  private static final int SLICE_BYTES = 400;

  private final Map<Partition, CopyMark> checkedMarks = new HashMap<>();
  private final Set<PartitionState> checkedStores = new HashSet<>();
  private final Set<PartitionState> copying = new HashSet<>();
  private final Set<Partition> ignored = new HashSet<>();

  static void setUp(SimulatedWorker worker, Random random) {
    worker.client.knowsChangelogIds = random.nextInt(5) > 0;
    worker.copyLimits =
        random.nextBoolean()
            ? new CopyLimits(2_000, 0, SLICE_BYTES)
            : new CopyLimits(1, 1, SLICE_BYTES);
  }

  static Optional<CopyMark> markOf(SimulatedKafka kafka, Partition input) {
    return kafka.offset(input).map(TestPartitions::foundIn).map(FoundState::copy);
  }

  /** Ends the checks of a partition whose changelog was damaged. */
  void ignore(Partition input) {
    ignored.add(input);
  }

  void check(StageSimulation simulation) {
    var lost = new HashSet<>(copying);
    copying.clear();
    for (var worker : simulation.stage.workers()) {
      for (var partition : worker.processingLoop.partitions().all()) {
        if (!ignored.contains(partition.partition)) {
          checkMark(simulation, partition.partition);
          checkStore(simulation, worker, partition);
        }
        lost.remove(partition);
        if (TestPartitions.isCopying(partition)) {
          copying.add(partition);
        }
      }
    }
    simulation.paths.countIf(!lost.isEmpty(), Path.COPY_LOSES_ITS_OWNER);
  }

  /** A restore would hide a wrong mark, because it then reads everything. */
  private void checkMark(StageSimulation simulation, Partition input) {
    var mark = markOf(simulation.kafka, input).orElse(null);
    if (mark != null && !mark.equals(checkedMarks.put(input, mark))) {
      var log = simulation.kafka.changelogPartition(PlantedMismatch.changelogOf(input));
      if (mark.offset() > log.end() || !log.contentFrom(mark.offset()).equals(log.contentFrom(0))) {
        throw new SimulationError(input + " has no complete copy at " + mark);
      }
      simulation.paths.count(Path.COPY_COMPLETED);
    }
  }

  /** It waits until the store is the committed one, which a former owner's store need not be. */
  private void checkStore(
      StageSimulation simulation, SimulatedWorker worker, PartitionState partition) {
    var store = partition.checkpoint.logged().orElse(null);
    if (store == null || store.hasPackedEntries() || checkedStores.contains(partition)) {
      return;
    }
    var kafka = simulation.kafka;
    var committed =
        kafka.offset(partition.partition).map(TestPartitions::foundIn).flatMap(FoundState::mark);
    if (committed.filter(mark -> StateCheckpoint.matches(mark, store)).isEmpty()) {
      return;
    }
    checkedStores.add(partition);
    var log = kafka.changelogPartition(PlantedMismatch.changelogOf(partition.partition));
    if (!SimulatedChangelog.contentOf(store).equals(log.contentFrom(0))) {
      throw new SimulationError(partition.partition + " differs from its whole changelog");
    }
    if (partition.checkpoint.foundState().copy() != null) {
      simulation.paths.countIf(
          partition.checkpoint.tail().orElseThrow().start() > 0, Path.RESTORE_BEGINS_AT_A_COPY);
      simulation.paths.countIf(!worker.client.knowsChangelogIds, Path.OLD_WORKER_RESTORES_A_COPY);
    }
  }
}
