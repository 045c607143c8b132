package io.hamstring.recovery.context;

import io.hamstring.stage.Partition;

/**
 * Receives single measurements that the worker's report only sums up or leaves out. Called on the
 * loop thread, so it must not block.
 */
public interface LoopObserver {

  LoopObserver NONE = new LoopObserver() {};

  /** What is timed. */
  enum Latency {
    /** A call of the stage; of several quick ones in a turn, the last. */
    BATCH,
    /** A transaction, from its start until it is committed. */
    COMMIT,
    /** The time between two polls. */
    POLL_INTERVAL,
    /** From the timestamp of a batch's first record until its commit. */
    RECORD_AGE
  }

  /** Why a partition is not fetched. */
  enum PauseReason {
    /** The stage is slower than the input. */
    QUEUE_FULL,
    /** The worker's memory for records is used up. */
    MEMORY,
    /** The partition cannot continue, or cannot be read. */
    WAITING
  }

  /** Why the group has assigned partitions. */
  enum RebalanceReason {
    /** The worker has joined after its start, or because it is no longer a standby. */
    JOINED,
    /** The worker has joined again after a failure. */
    RECOVERY,
    /** The worker has asked for the partitions of a removed member. */
    TAKEOVER,
    /** Another member has joined or left, or the topics have changed. */
    GROUP_CHANGED
  }

  default void took(Latency latency, long nanos) {}

  /** The partition has been paused for this much more time. */
  default void paused(Partition partition, PauseReason reason, long nanos) {}

  default void rebalanced(RebalanceReason reason) {}
}
