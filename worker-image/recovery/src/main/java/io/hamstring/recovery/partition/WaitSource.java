package io.hamstring.recovery.partition;

/** What a partition can wait for. If several apply, the first in declaration order is reported. */
enum WaitSource {
  /** The partition's start offset is not known yet. */
  OFFSET(true),
  /**
   * The offset that the stage has stored in its database may be beyond the log end, and the log end
   * has not been verified yet.
   */
  STORED_OFFSET(true),
  DEAD_LETTER_TOPIC(true),
  /** The partition's state cannot be read, written or enlarged, or requires a user's decision. */
  STATE(true),
  /** Partitions were added to the input topic, or the worker is checking whether they were. */
  PARTITION_COUNT(true),
  /** The stage has timers and its input is out of order, or it cannot fire its stored timers. */
  TIMERS(true),
  /** A due entry of the store fails, or Kafka refuses its output. */
  DUE_WORK(false),

  /** A record fails, and the worker is not allowed to give it up. */
  RECORD(false),
  /** Something that the stage calls is unavailable. The worker reports it for all partitions. */
  SERVICE(false);

  /**
   * Whether this kind of wait stops all calls of the partition. If false, one call at a time is
   * retried after a delay.
   */
  final boolean stopsCalls;

  WaitSource(boolean stopsCalls) {
    this.stopsCalls = stopsCalls;
  }
}
