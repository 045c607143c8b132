package io.hamstring.recovery.loop;

import io.hamstring.recovery.membership.RunningBatches;
import io.hamstring.recovery.partition.PartitionState;

/** Passes queued records to the stage and handles the results. Used by the loop thread only. */
interface StageExecutor extends RunningBatches {

  /** Passes on results that wait. Also called while nothing new may start. */
  default void collectResults(long now) {}

  /** Starts work while there are free threads and records that are ready. */
  void startBatches(long now);

  /** Whether more work can start at once. */
  default boolean hasMoreWork() {
    return false;
  }

  /** Interrupts calls that are over the deadline or whose partition was taken away. */
  void interruptOverdue(long now);

  /** The memory of results that wait for earlier records. */
  default long heldBytes() {
    return 0;
  }

  /** How many of the partition's queued records have started. */
  default int startedInQueue(PartitionState partitionState) {
    return 0;
  }
}
