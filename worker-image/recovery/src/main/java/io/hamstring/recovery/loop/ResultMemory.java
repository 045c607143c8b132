package io.hamstring.recovery.loop;

import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.commit.ProcessedBatch;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.CallOutcome;
import io.hamstring.recovery.partition.PartitionState;

/**
 * Limits the memory used by the results of stage calls. With {@code parallelRecords}, a result
 * stays in memory until all earlier records have finished. Each running call therefore reserves
 * memory for its result, estimated from recent results. Used by the loop thread only.
 */
final class ResultMemory {

  /** Results waiting for earlier records can use the record memory budget divided by this value. */
  private static final int WAITING_DIVISOR = 4;

  /** The approximate number of concurrent calls allowed until the first result's size is known. */
  private static final int FIRST_CALLS = 32;

  /**
   * Controls how fast {@link #expectedBytes} falls after a large result. Each new result lowers the
   * estimate by at most the estimate divided by this value.
   */
  private static final int DECAY_DIVISOR = 8;

  /** Approximate size of the objects that hold a result, besides its output records' content. */
  private static final int RESULT_OVERHEAD = 300;

  /** Approximate size of the objects that hold one output record, excluding its content. */
  private static final int OUTPUT_OVERHEAD = 100;

  /** Approximate size of an exception with its stack trace. */
  private static final int FAILURE_BYTES = 2 << 10;

  /**
   * A call starts no further batch once its outputs reach this size. Small transaction or memory
   * limits lower it.
   */
  private static final long MAX_CALL_BYTES = 1 << 20;

  private final AssignedPartitions partitions;
  private final long limit;

  /** The expected size of a result; zero before the first result. */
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

  /**
   * How many of the partition's queued calls are eligible to start, counted from the oldest.
   * Unlimited while the partition has memory left for results. Otherwise 1, so that the oldest call
   * can always run.
   */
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
    var result = outcome.parts().getFirst().result();
    long bytes =
        RESULT_OVERHEAD
            + (long) OUTPUT_OVERHEAD * result.outputs().size()
            + ProcessedBatch.outputBytesOf(result);
    expectedBytes = Math.max(bytes, expectedBytes - expectedBytes / DECAY_DIVISOR);
    return bytes;
  }
}
