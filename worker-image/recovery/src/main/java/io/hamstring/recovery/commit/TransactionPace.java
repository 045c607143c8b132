package io.hamstring.recovery.commit;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * How long a transaction takes records under steady input. The time of a commit is measured, so a
 * slower machine does not lengthen the interval, and slow brokers get a rest. Used by the loop
 * thread only.
 */
final class TransactionPace {

  /** Limits the load that one worker puts on the brokers. */
  private static final long MIN_INTERVAL_NANOS = Duration.ofMillis(12).toNanos();

  /** When the open transaction stops taking records; empty if it is not paced. */
  private OptionalLong deadline = OptionalLong.empty();

  private long lastCommitNanos;

  /** The shorter of the last two commits, because one pause says nothing about the next commit. */
  private long commitNanos;

  /** Counted from the end of the previous transaction. */
  long waitNanos() {
    return Math.max(MIN_INTERVAL_NANOS - commitNanos, commitNanos / 2);
  }

  void transactionWaitsUntil(long time) {
    deadline = OptionalLong.of(time);
  }

  void transactionEnded(long now) {
    if (deadline.isPresent()) {
      long measured = Math.max(0, now - deadline.getAsLong());
      commitNanos = Math.min(measured, lastCommitNanos);
      lastCommitNanos = measured;
      deadline = OptionalLong.empty();
    }
  }
}
