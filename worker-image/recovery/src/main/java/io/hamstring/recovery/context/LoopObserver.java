package io.hamstring.recovery.context;

import io.hamstring.stage.Partition;

/**
 * Receives individual measurements that the worker's report aggregates or omits. Called on the loop
 * thread, so implementations must not block.
 */
public interface LoopObserver {

  LoopObserver NONE = new LoopObserver() {};

  /** The measured durations. */
  enum Latency {
    /**
     * The stage's processing time for a batch. If a call covers several batches, only the last is
     * measured.
     */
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
    /** The worker's memory budget for records is exhausted. */
    MEMORY,
    /** The partition is blocked, or cannot be read. */
    WAITING
  }

  /** The cause of a rebalance. */
  enum RebalanceReason {
    /** The worker has joined after its start, or because it is no longer a standby. */
    JOINED,
    /** The worker has joined again after a failure. */
    RECOVERY,
    /** The worker rejoined to take over the partitions of a removed member. */
    TAKEOVER,
    /** Another member has joined or left, or the topics have changed. */
    GROUP_CHANGED
  }

  default void took(Latency latency, long nanos) {}

  /** Reports additional time for which a partition was paused. */
  default void paused(Partition partition, PauseReason reason, long nanos) {}

  default void rebalanced(RebalanceReason reason) {}
}
