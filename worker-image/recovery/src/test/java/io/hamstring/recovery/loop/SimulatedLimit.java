package io.hamstring.recovery.loop;

import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.partition.OffsetMetadata;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.util.HashMap;
import java.util.Map;

/** A model of {@code onPoison.maxConsecutive}, and a user who raises it some time after a block. */
final class SimulatedLimit {

  private static final int STEP = 3;

  private final StageSimulation simulation;
  private final Map<SimulatedWorker, Integer> limits = new HashMap<>();
  private final Map<Partition, Long> countedFrom = new HashMap<>();
  private int limit;

  SimulatedLimit(StageSimulation simulation, boolean isSet) {
    this.simulation = simulation;
    this.limit = isSet ? STEP : 0;
  }

  /** The limit of workers that start now; 0 for none. */
  int current() {
    return limit;
  }

  void started(SimulatedWorker worker) {
    limits.put(worker, limit);
  }

  /** A rewind or a tool has committed this offset without a count. */
  void resetAt(Partition partition, long offset) {
    countedFrom.put(partition, offset);
  }

  static boolean isCauseOf(PartitionWait wait) {
    return wait != null && String.valueOf(wait.detail()).startsWith("onPoison.maxConsecutive");
  }

  boolean allowsDeadLetter(InputRecord record) {
    return limit == 0 || countAt(record.partition(), record.offset()) < limit;
  }

  boolean isReached(SimulatedWorker worker, Partition partition, long offset) {
    return limit > 0 && countAt(partition, offset) >= limits.get(worker);
  }

  boolean hasRightCount(Partition partition, CommittedOffset offset) {
    return limit == 0
        ? !offset.metadata().contains("consecutive")
        : OffsetMetadata.parse(offset.metadata()).consecutive()
            == countAt(partition, offset.position().offset());
  }

  /** Sometimes replaces a blocked worker by one with a higher limit. */
  void blocks(SimulatedWorker worker) {
    if (simulation.kafka.random().nextInt(200) == 0) {
      limit = Math.max(limit, limits.get(worker) + STEP);
      worker.processingLoop.stop();
    }
  }

  private int countAt(Partition partition, long offset) {
    int count = 0;
    for (long earlier = offset - 1; earlier >= countedFrom.getOrDefault(partition, 0L); earlier--) {
      if (simulation.input.plant(partition, earlier) != null) {
        count++;
      } else if (simulation.input.record(partition, earlier) != null) {
        break;
      }
    }
    return count;
  }
}
