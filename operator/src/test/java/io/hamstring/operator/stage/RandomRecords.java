package io.hamstring.operator.stage;

import java.util.SplittableRandom;

/**
 * An input of 100 records per second whose bad records and refunds are placed at random. What a
 * record is depends only on the seed and its position, so every worker sees the same.
 *
 * @param oneBadIn every version fails on one of this many records, or on none for 0
 * @param refundPercent the share of records on which only a version with a bug fails
 */
record RandomRecords(int seed, int partitions, int oneBadIn, int refundPercent) {

  static final int PER_SECOND = 100;

  boolean isBad(int partition, long offset) {
    return oneBadIn > 0 && randomFor(partition, offset).nextInt(oneBadIn) == 0;
  }

  boolean isRefund(int partition, long offset) {
    return randomFor(partition, offset).split().nextInt(100) < refundPercent;
  }

  private SplittableRandom randomFor(int partition, long offset) {
    return new SplittableRandom(((long) seed << 40) + ((long) partition << 32) + offset);
  }
}
