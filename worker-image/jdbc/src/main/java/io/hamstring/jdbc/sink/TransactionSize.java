package io.hamstring.jdbc.sink;

import java.time.Duration;

/**
 * Chooses how many records of a partition share a transaction, so that the transaction takes about
 * a second. The size starts at one record, because the time spent in transaction listeners is known
 * only after the commit.
 *
 * <p>If a transaction with a single record takes more than half a second, the class aims for twice
 * that duration instead of one second. Without this rule, a writer with a high fixed cost per batch
 * would get single records forever.
 *
 * @param records the maximum number of records in the next transaction
 * @param leastNanos the estimated minimum duration of a transaction
 */
public record TransactionSize(int records, long leastNanos) {

  public static final int DEFAULT_RECORDS = 2_000;

  public static final long TARGET_NANOS = Duration.ofSeconds(1).toNanos();
  static final TransactionSize FIRST = new TransactionSize(1, 0);

  private static final int MAX_GROWTH = 8;

  /**
   * The size of the next transaction, after one that wrote {@code written} records in {@code
   * nanos}.
   */
  TransactionSize after(int written, long nanos) {
    if (written == 0) {
      return this;
    }
    long least = written == 1 ? nanos : Math.min(leastNanos, nanos);
    double fitting = (double) written * Math.max(TARGET_NANOS, 2 * least) / Math.max(1, nanos);
    double next = fitting > written ? Math.ceil(fitting) : Math.max(1, fitting);
    return new TransactionSize(
        (int) Math.min(next, Math.max(records, (long) MAX_GROWTH * written)), least);
  }
}
