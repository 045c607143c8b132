package io.hamstring.recovery.partition;

/** What a partition can wait for. If it waits for several of these, it reports the first. */
enum WaitSource {
  /** The brokers cannot say yet where it starts. */
  OFFSET(true),
  /** A stage's own stored offset may be beyond the log end, which is not verified yet. */
  STORED_OFFSET(true),
  DEAD_LETTER_TOPIC(true),
  /** Its state cannot be read, written or enlarged, or needs a decision. */
  STATE(true),
  /** A record fails and may not be given up. */
  RECORD(false),
  /** Something that the stage calls is unavailable. The worker reports it for all partitions. */
  SERVICE(false);

  /** Whether nothing runs meanwhile. Otherwise one call at a time tries again, after a delay. */
  final boolean stopsCalls;

  WaitSource(boolean stopsCalls) {
    this.stopsCalls = stopsCalls;
  }
}
