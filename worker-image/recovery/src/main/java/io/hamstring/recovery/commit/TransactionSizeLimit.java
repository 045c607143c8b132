package io.hamstring.recovery.commit;

import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;

/**
 * Keeps transactions as small as the brokers can take in time. The limit shrinks after a timeout,
 * and after a transaction that a quota made slow. Slow commits alone do not shrink it, because busy
 * or distant brokers need large transactions most. Used by the loop thread only.
 */
public final class TransactionSizeLimit {

  private static final long FIRST_BYTES = 1 << 20;
  private static final long MIN_BYTES = 1 << 10;

  /** Under a quota, a transaction should take this part of the shortest timeout. */
  private static final int TIMEOUT_DIVISOR = 5;

  private static final int DIVISOR_AFTER_TIMEOUT = 16;
  private static final double GROWTH = 2;

  /** A quota allows bursts, so one quick transaction says little. */
  private static final double GROWTH_UNDER_QUOTA = 1.1;

  /** Shrinking continues only while it shortens transactions to this share. */
  private static final double REQUIRED_GAIN = 0.9;

  private final GroupCommit configured;
  private long maxBytes = FIRST_BYTES;

  /** Output bytes per input record; zero until the limit has shrunk. */
  private long bytesPerRecord;

  /** How long the slow transaction took after which the limit last shrank, until one is quick. */
  private long tookBeforeShrinking = Long.MAX_VALUE;

  TransactionSizeLimit(GroupCommit configured) {
    this.configured = configured;
  }

  /** The limits of the next transaction. */
  public GroupCommit groupCommit() {
    return maxBytes >= configured.maxBytes()
        ? configured
        : new GroupCommit(
            configured.enabled(),
            configured.maxRecords(),
            maxBytes,
            configured.maxDelay(),
            configured.interval());
  }

  /** The largest batch, because a transaction cannot be smaller than one batch. */
  public int batchRecords() {
    return bytesPerRecord == 0
        ? Integer.MAX_VALUE
        : (int) Math.max(1, Math.min(Integer.MAX_VALUE, maxBytes / bytesPerRecord));
  }

  void transactionEnded(
      Transaction ended, boolean isCommitted, boolean isThrottled, Timeouts timeouts, long now) {
    long bytes = ended.outputBytes();
    if (bytes == 0) {
      return;
    }
    long took = now - ended.startedAt();
    long timeout = Math.min(timeouts.message().toNanos(), timeouts.transactionApi().toNanos());
    long target = timeout / (isThrottled ? TIMEOUT_DIVISOR : 2);
    long before = maxBytes;
    boolean isFull = bytes >= maxBytes / 2;
    if (took <= target) {
      tookBeforeShrinking = Long.MAX_VALUE;
      if (isCommitted && isFull) {
        maxBytes = (long) (maxBytes * (isThrottled ? GROWTH_UNDER_QUOTA : GROWTH));
      }
    } else if (!isCommitted && took >= timeout) {
      shrinkTo(bytes / DIVISOR_AFTER_TIMEOUT);
    } else if (isThrottled && isFull && took < tookBeforeShrinking * REQUIRED_GAIN) {
      tookBeforeShrinking = took;
      shrinkTo((long) ((double) bytes * target / took));
    }
    if (maxBytes < before || bytesPerRecord > 0) {
      bytesPerRecord = Math.max(1, bytes / ended.records());
    }
  }

  /** A small transaction that was slow, as during an outage, says little about large ones. */
  private void shrinkTo(long bytes) {
    maxBytes = Math.max(Math.max(MIN_BYTES, maxBytes / DIVISOR_AFTER_TIMEOUT), bytes);
  }
}
