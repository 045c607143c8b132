package io.hamstring.recovery.commit;

import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;

/**
 * Keeps transactions as small as the brokers can take in time, for example under a quota. The limit
 * shrinks after a slow or timed-out transaction, and grows after a full one that was quick. Used by
 * the loop thread only.
 */
public final class TransactionSizeLimit {

  private static final long FIRST_BYTES = 1 << 20;
  private static final long MIN_BYTES = 1 << 10;

  /** A transaction should take this part of the shortest timeout. */
  private static final int TIMEOUT_DIVISOR = 5;

  private static final int DIVISOR_AFTER_TIMEOUT = 16;
  private static final double FIRST_GROWTH = 2;

  /** A quota allows bursts, so one quick transaction says little. */
  private static final double GROWTH_AFTER_SHRINKING = 1.1;

  private final GroupCommit configured;
  private long maxBytes = FIRST_BYTES;

  /** Output bytes per input record; zero until the limit has shrunk. */
  private long bytesPerRecord;

  TransactionSizeLimit(GroupCommit configured) {
    this.configured = configured;
  }

  /** The limits of the next transaction. */
  GroupCommit groupCommit() {
    return maxBytes >= configured.maxBytes()
        ? configured
        : new GroupCommit(
            configured.enabled(), configured.maxRecords(), maxBytes, configured.maxDelay());
  }

  /** The largest batch, because a transaction cannot be smaller than one batch. */
  public int batchRecords() {
    return bytesPerRecord == 0
        ? Integer.MAX_VALUE
        : (int) Math.max(1, Math.min(Integer.MAX_VALUE, maxBytes / bytesPerRecord));
  }

  void transactionEnded(Transaction ended, boolean isCommitted, Timeouts timeouts, long now) {
    long bytes = ended.outputBytes();
    if (bytes == 0) {
      return;
    }
    long took = now - ended.startedAt();
    long target =
        Math.min(timeouts.message().toNanos(), timeouts.transactionApi().toNanos())
            / TIMEOUT_DIVISOR;
    if (took > target) {
      double fitting = isCommitted ? (double) bytes * target / took : bytes / DIVISOR_AFTER_TIMEOUT;
      // A small transaction that was slow, as during an outage, says little about large ones.
      maxBytes = Math.max(Math.max(MIN_BYTES, maxBytes / DIVISOR_AFTER_TIMEOUT), (long) fitting);
    } else if (isCommitted && bytes >= maxBytes / 2) {
      maxBytes = (long) (maxBytes * (bytesPerRecord == 0 ? FIRST_GROWTH : GROWTH_AFTER_SHRINKING));
    }
    if (took > target || bytesPerRecord > 0) {
      bytesPerRecord = Math.max(1, bytes / ended.records());
    }
  }
}
