package io.hamstring.recovery.partition;

import java.time.Duration;

/**
 * Chooses how many records of a partition are passed to the stage at once. Used by the loop thread
 * only.
 *
 * <p>The size starts small after an assignment, so that the first output is written early. It
 * doubles with each success up to the configured batch size. If the stage has a target batch time,
 * the size grows further while batches stay below that time. Each partition has its own size,
 * because only some partitions may have slow records.
 *
 * <p>A failure halves the size. The size then does not grow until the failing record is isolated,
 * or all records of the failed call have succeeded. If a batch above the configured size fails, it
 * is retried at no more than the configured size. This applies even if the failure looks like an
 * outage, because a sidecar's HTTP server may limit the request size.
 *
 * <p>After a timeout, the size is capped at half the size of the failed call. This cap, the
 * ceiling, lasts for twenty times the duration of that call, or until calls become fast.
 */
public final class CallSize {

  /**
   * How long the size stays capped at half of a failed batch, if that batch had grown beyond the
   * configured size. A timeout can extend this time.
   */
  private static final long GROWN_CEILING_NANOS = Duration.ofMinutes(1).toNanos();

  /**
   * After a call timed out, the size stays capped at half of that call's size for this multiple of
   * the call's duration.
   */
  private static final int SLOW_CEILING_FACTOR = 20;

  /**
   * The size cap after a timeout is lifted early if a call of the capped size is this many times
   * faster than the call that timed out.
   */
  private static final int QUICK_FACTOR = 4;

  private static final long NO_SEARCH = -1;

  private final int firstSize;
  private final int batchSize;
  private final int maxSize;
  private final long targetNanos;
  private int size;
  private int ceiling;
  private long ceilingEndsAt;

  /**
   * The duration of the failed call that last capped the size, if slowness may have caused that
   * failure. Otherwise 0.
   */
  private long slowNanos;

  /** The last offset of the failed call whose records are being retried in smaller calls. */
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

  /**
   * Returns to the initial size, removes the size cap, and ends any search for a failing record.
   */
  void reset() {
    size = firstSize;
    ceiling = maxSize;
    searchEnd = NO_SEARCH;
  }

  /**
   * Reduces the size to at most its initial value when the partition is unassigned. During a search
   * for a failing record, the size is kept instead. The search can then continue if the partition
   * is reassigned to this worker, for example after a sidecar crash.
   */
  void suspend() {
    size = searchEnd == NO_SEARCH ? Math.min(size, firstSize) : size;
  }

  /**
   * Records that the records up to {@code lastOffset} succeeded.
   *
   * @param memoryShare the fraction of the call's output memory limit that was used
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
   * Estimates the largest batch that stays within both the target time and the output memory limit,
   * by extrapolating from a batch of {@code records} records. The size at most doubles, so that it
   * never far exceeds what the stage has already handled.
   */
  private int sizeAtTarget(int records, long nanos, double memoryShare) {
    double load = Math.max((double) nanos / targetNanos, memoryShare);
    int fitting = (int) (records / Math.max(0.5, load));
    // A small, fast batch is no reason to reduce the size.
    return load > 0.5 ? fitting : Math.max(size, fitting);
  }

  /**
   * Halves the size after a call with {@code records} records failed. The size itself may have been
   * the cause, so it is also capped at half of {@code records}. The cap lasts for twenty times
   * {@code slowNanos}, and for at least one minute if the batch was above the configured size.
   *
   * @param lastOffset the offset of the call's last record. The size does not grow before this
   *     record has succeeded, unless a single record is found to fail.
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
   * Halves the size after a call failed because of an outage. No record is suspected, but a
   * rate-limited service may never accept that many records at once.
   */
  void refused(int records) {
    size = records > 1 ? Math.min(size, records / 2) : size;
  }

  /**
   * Ends the search for a failing record and removes the size cap, because a single record caused
   * the failure, not the size.
   */
  void endSearch() {
    ceiling = maxSize;
    searchEnd = NO_SEARCH;
  }

  /** Passes records one at a time, at least until this offset is reached or a record fails. */
  void singleRecordsUpTo(long lastOffset) {
    size = 1;
    searchEnd = lastOffset;
  }
}
