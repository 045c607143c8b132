package io.hamstring.recovery.commit;

import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;

/**
 * Limits transactions to a size that the brokers can commit before the timeout. The limit shrinks
 * after a timeout, and after a transaction that a quota made slow. Slow commits alone do not shrink
 * it, because busy or distant brokers need large transactions most. Used by the loop thread only.
 */
public final class TransactionSizeLimit {

  private static final long FIRST_BYTES = 1 << 20;
  private static final long MIN_BYTES = 1 << 10;

  /**
   * Under a quota, a transaction should take at most the timeout divided by this value. The timeout
   * is the shorter of {@code Timeouts.message} and {@code Timeouts.transactionApi}.
   */
  private static final int TIMEOUT_DIVISOR = 5;

  private static final int DIVISOR_AFTER_TIMEOUT = 16;
  private static final double GROWTH = 2;

  /**
   * The limit grows slowly under a quota, because quotas allow bursts and one fast transaction
   * proves little.
   */
  private static final double GROWTH_UNDER_QUOTA = 1.1;

  /**
   * Under a quota, the limit shrinks again only if the previous reduction helped: the transaction
   * must have taken less than this fraction of the earlier duration.
   */
  private static final double REQUIRED_GAIN = 0.9;

  private final GroupCommit configured;
  private long maxBytes = FIRST_BYTES;

  /** Output bytes per input record; zero until the limit has shrunk. */
  private long bytesPerRecord;

  /**
   * The duration of the slow transaction that last shrank the limit. Reset by a fast transaction.
   */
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

  /**
   * The maximum number of records per batch. Batches must shrink with the transaction size limit,
   * because a transaction contains at least one whole batch.
   */
  public int batchRecords() {
    return bytesPerRecord == 0
        ? Integer.MAX_VALUE
        : Math.clamp(maxBytes / bytesPerRecord, 1, Integer.MAX_VALUE);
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

  /**
   * Lowers the limit to {@code bytes}, but at most by a factor of {@link #DIVISOR_AFTER_TIMEOUT}
   * per call. A small transaction can be slow for other reasons, such as an outage, and then says
   * little about large ones.
   */
  private void shrinkTo(long bytes) {
    maxBytes = Math.max(Math.max(MIN_BYTES, maxBytes / DIVISOR_AFTER_TIMEOUT), bytes);
  }
}
