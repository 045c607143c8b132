package io.hamstring.recovery.membership;

/** The batches that the stage is processing. A worker waits for them before it leaves its group. */
public interface RunningBatches {

  boolean isIdle();

  /** How far the longest running batch is over its deadline; negative if none is. */
  long nanosOverdue(long now);
}
