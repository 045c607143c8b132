package io.hamstring.recovery.partition;

import java.time.Duration;

/**
 * Chooses how many records of a partition the stage gets at once. After an assignment it starts
 * small, so that the first output comes early. It doubles with each success up to the batch size,
 * and beyond that while the stage stays below its target time. A failure halves it, and it does not
 * grow until the failing record is found or all records of the failed call have passed. Used by the
 * loop thread only.
 *
 * <p>Each partition has its own size, because another one may have slow records. A grown batch that
 * fails, even as unavailable, is repeated at the default size, because a sidecar's HTTP server may
 * limit requests. A size that has timed out is not tried again for twenty times that duration,
 * unless calls become quick.
 */
public final class CallSize {

  /** After a grown batch has failed, batches stay below its size for at least this time. */
  private static final long GROWN_CEILING_NANOS = Duration.ofMinutes(1).toNanos();

  /** The size of a call that was too slow is tried again after this many times its duration. */
  private static final int SLOW_CEILING_FACTOR = 20;

  /** A call is quick if this many of its kind would still be faster than the one that failed. */
  private static final int QUICK_FACTOR = 4;

  private static final long NO_SEARCH = -1;

  private final int firstSize;
  private final int batchSize;
  private final int maxSize;
  private final long targetNanos;
  private int size;
  private int ceiling;
  private long ceilingEndsAt;

  /** The duration of the call that has set the ceiling, if it may have been too slow. */
  private long slowNanos;

  /** The last offset of the failed call whose records are being passed again. */
  private long searchEnd = NO_SEARCH;

  public CallSize(PartitionSettings settings, int firstSize) {
    this.firstSize = firstSize;
    this.batchSize = settings.batchSize();
    this.targetNanos = settings.targetBatchTime().toNanos();
    this.maxSize =
        settings.growsBatches() ? Math.max(batchSize, CallAdmission.MAX_CALL_RECORDS) : batchSize;
    reset();
  }

  int records() {
    return size;
  }

  /** Starts from the beginning, with nothing known about the records. */
  void reset() {
    size = firstSize;
    ceiling = maxSize;
    searchEnd = NO_SEARCH;
  }

  /** The partition is taken away. A search goes on if it returns, as after a sidecar's crash. */
  void suspend() {
    size = searchEnd == NO_SEARCH ? Math.min(size, firstSize) : size;
  }

  /**
   * Notes that records up to {@code lastOffset} have passed.
   *
   * @param memoryShare the part of their memory that the outputs have used
   */
  void succeeded(int records, long lastOffset, long nanos, double memoryShare, long now) {
    if (lastOffset < searchEnd) {
      return;
    }
    searchEnd = NO_SEARCH;
    boolean isQuick = records >= ceiling && nanos * QUICK_FACTOR < slowNanos;
    if (isQuick || now - ceilingEndsAt >= 0) {
      ceiling = maxSize;
    }
    if (size < batchSize) {
      size = records < size ? size : (int) Math.min(2L * size, batchSize);
    } else if (targetNanos > 0) {
      size = Math.max(batchSize, sizeAtTarget(records, nanos, memoryShare));
    }
    size = Math.min(size, ceiling);
  }

  /**
   * The size at which a batch like this one would reach the target time or the memory for its
   * outputs. It at most doubles, so that a stage is never far beyond what it has shown.
   */
  private int sizeAtTarget(int records, long nanos, double memoryShare) {
    double load = Math.max((double) nanos / targetNanos, memoryShare);
    int fitting = (int) (records / Math.max(0.5, load));
    // A short batch does not show that a full one would be too much.
    return load > 0.5 ? fitting : Math.max(size, fitting);
  }

  /**
   * One of these records has failed. If all of them then pass in smaller calls, the size may have
   * been the cause, so it is not reached again for a while.
   *
   * @param slowNanos how long the call took if it may have been too slow, otherwise 0
   */
  void failed(int records, long lastOffset, long slowNanos, long now) {
    if (records == 1) {
      size = 1;
      endSearch();
      return;
    }
    size = Math.min(records / 2, batchSize);
    searchEnd = lastOffset;
    ceiling = records / 2;
    this.slowNanos = slowNanos;
    ceilingEndsAt =
        now
            + Math.max(
                SLOW_CEILING_FACTOR * slowNanos, records > batchSize ? GROWN_CEILING_NANOS : 0);
  }

  /**
   * A call with this many records has met an outage. No record is searched, but a service with a
   * quota may never take them all at once.
   */
  void refused(int records) {
    size = records > 1 ? Math.min(size, records / 2) : size;
  }

  /** A single record is the cause, and not the size. */
  void endSearch() {
    ceiling = maxSize;
    searchEnd = NO_SEARCH;
  }

  /** Passes single records, at least up to this offset or one that fails. */
  void singleRecordsUpTo(long lastOffset) {
    size = 1;
    searchEnd = lastOffset;
  }
}
