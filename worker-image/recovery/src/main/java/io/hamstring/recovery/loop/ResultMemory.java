package io.hamstring.recovery.loop;

import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.commit.ProcessedBatch;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.CallOutcome;
import io.hamstring.recovery.partition.PartitionState;

/**
 * Limits the memory for the results of calls. Those of parallel records wait for earlier records,
 * so each running call reserves what recent results needed. Used by the loop thread only.
 */
final class ResultMemory {

  /** This part of the memory for records is for results that wait for earlier records. */
  private static final int WAITING_DIVISOR = 4;

  /** About this many calls run until the first result shows how much memory one needs. */
  private static final int FIRST_CALLS = 32;

  /** With each result, the size expected from an earlier, larger one falls by this part. */
  private static final int DECAY_DIVISOR = 8;

  /** Approximate size of the objects that hold a result, besides its output records' content. */
  private static final int RESULT_OVERHEAD = 300;

  /** The same for each output record. */
  private static final int OUTPUT_OVERHEAD = 100;

  /** Approximate size of an exception with its stack trace. */
  private static final int FAILURE_BYTES = 2 << 10;

  /**
   * A call starts no further batch when its outputs have this size, or a part of a smaller limit.
   */
  private static final long MAX_CALL_BYTES = 1 << 20;

  private final AssignedPartitions partitions;
  private final long limit;

  /** Zero before the first result. */
  private long expectedBytes;

  ResultMemory(AssignedPartitions partitions, MemoryBudget budget) {
    this.partitions = partitions;
    this.limit = budget.records();
  }

  long maxOutputBytesOfCall(GroupCommit groupCommit) {
    return Math.min(
        MAX_CALL_BYTES,
        Math.min(groupCommit.maxBytes() / 2, limit / partitions.settings.threads() / 16));
  }

  /** How many calls from the front of a partition may start. The first always may. */
  int reach(PartitionState partition) {
    long forWaiting = limit / WAITING_DIVISOR;
    long reserved =
        partition.load().runningCalls()
            * (expectedBytes > 0 ? expectedBytes : forWaiting / FIRST_CALLS);
    boolean hasMemory =
        partition.load().outcomeBytes() + reserved < forWaiting / partitions.all().size();
    return hasMemory ? Integer.MAX_VALUE : 1;
  }

  /** Returns the memory that an outcome uses while it waits for earlier records. */
  long measure(CallOutcome outcome) {

    if (outcome.failure() != null) {
      return FAILURE_BYTES;
    }
    var result = outcome.parts().get(0).result();
    long bytes =
        RESULT_OVERHEAD
            + (long) OUTPUT_OVERHEAD * result.outputs().size()
            + ProcessedBatch.outputBytesOf(result);
    expectedBytes = Math.max(bytes, expectedBytes - expectedBytes / DECAY_DIVISOR);
    return bytes;
  }
}
