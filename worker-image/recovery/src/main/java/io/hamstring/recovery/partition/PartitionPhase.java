package io.hamstring.recovery.partition;

import java.util.Set;

/** The phases in the life of an assigned partition, and the transitions between them. */
public enum PartitionPhase {
  /** The worker looks up the committed offset. */
  LOCATING,
  /** The offset is known, but the stage's state at that offset has not been restored yet. */
  RESTORING,
  /** Records before the committed offset are processed without output, to rebuild the state. */
  REPLAYING,
  /** The partition's records are being processed. */
  RUNNING,
  /** The partition is blocked by a {@link WaitSource}. */
  WAITING,
  /**
   * No new call starts, because the partition is being released or its running calls were dropped.
   */
  DRAINING,
  /** The partition is no longer assigned to the worker, and all its calls have returned. */
  RELEASED;

  /** The phases that can follow this one. */
  Set<PartitionPhase> successors() {
    return switch (this) {
      case LOCATING -> Set.of(RESTORING, DRAINING);
      case RESTORING -> Set.of(REPLAYING, RUNNING, WAITING, DRAINING);
      case REPLAYING -> Set.of(RUNNING, WAITING, DRAINING);
      case RUNNING -> Set.of(WAITING, DRAINING);
      case WAITING -> Set.of(RESTORING, REPLAYING, RUNNING, DRAINING);
      case DRAINING -> Set.of(LOCATING, RESTORING, REPLAYING, RUNNING, WAITING, RELEASED);
      case RELEASED -> Set.of();
    };
  }
}
