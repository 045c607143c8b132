package io.hamstring.recovery.state;

import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.StateSnapshot;

/**
 * Memory that the stores of a worker should free by giving up expired entries.
 *
 * @param bytes not positive if there is enough
 * @param isUrgent whether a partition waits for it
 */
record MemoryShortage(long bytes, boolean isUrgent) {

  /** This part of the budget stays free if expired entries can make room, so that nothing waits. */
  private static final int RESERVE_PART = 16;

  /** The tombstones of one step must fit into one transaction. */
  private static final long BYTES_PER_STEP = 1 << 20;

  /**
   * @param awaited the free memory that a waiting partition needs, or 0
   */
  static MemoryShortage of(long budget, long used, long awaited) {
    return new MemoryShortage(
        Math.max(budget / RESERVE_PART, awaited) - (budget - used), awaited > 0);
  }

  boolean exists() {
    return bytes > 0;
  }

  /** A store with fewer expired entries, or the same one. */
  StateSnapshot shrink(StateSnapshot store) {
    return exists() ? store.withoutExpired(Math.min(bytes, BYTES_PER_STEP), isUrgent) : store;
  }

  /** Shrinks the store of a partition that has no batch, and returns the remaining shortage. */
  MemoryShortage shrinkIfAtRest(PartitionState partition) {
    return new MemoryShortage(bytes - partition.shrinkState(this::shrink), isUrgent);
  }
}
