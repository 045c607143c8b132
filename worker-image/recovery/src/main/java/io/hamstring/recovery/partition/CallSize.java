package io.hamstring.recovery.partition;

import java.time.Duration;

/**
 * Chooses how many records of a partition are passed to the stage at once. The size starts small
 * after an assignment, so that the first output is written early. It doubles with each success up
 * to the configured batch size, and grows further while the stage stays below its target time. A
 * failure halves the size, which then does not grow until the failing record is isolated or all
 * records of the failed call have succeeded. Used by the loop thread only.
 *
 * <p>Each partition has its own size, because only some partitions may have slow records. An
 * enlarged batch that fails, even as unavailable, is retried at the default size, because a
 * sidecar's HTTP server may limit the request size. A size that timed out is avoided for twenty
 * times the call's duration, unless calls become fast.
 */
public final class CallSize {

  /**
   * After a batch above the configured size fails, batches stay below its size for at least this
   * time.
   */
  private static final long GROWN_CEILING_NANOS = Duration.ofMinutes(1).toNanos();

  /** A size that was too slow is avoided for this multiple of the failed call's duration. */
  private static final int SLOW_CEILING_FACTOR = 20;

  /**
   * The ceiling is lifted early if a call at the ceiling is this many times faster than the call
   * that failed.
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
   * The duration of the failed call that set the ceiling, or 0 if slowness was not a possible
   * cause.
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

  /** Resets the size, the ceiling and the search for a failing record. */
  void reset() {
    size = firstSize;
    ceiling = maxSize;
    searchEnd = NO_SEARCH;
  }

  /**
   * Handles the loss of the partition. A search for a failing record continues if the partition is
   * reassigned to this worker, for example after a sidecar crash.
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
   * The size at which a batch like this one would reach the target time or the memory for its
   * outputs. The size at most doubles, so that it never far exceeds what the stage has already
   * handled.
   */
  private int sizeAtTarget(int records, long nanos, double memoryShare) {
    double load = Math.max((double) nanos / targetNanos, memoryShare);
    int fitting = (int) (records / Math.max(0.5, load));
    // A small, fast batch is no reason to reduce the size.
    return load > 0.5 ? fitting : Math.max(size, fitting);
  }

  /**
   * Halves the size after a call failed. If all its records then succeed in smaller calls, the size
   * may have been the cause, so a temporary ceiling applies.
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
   * Halves the size after a call failed because of an outage. No record is suspected, but a
   * rate-limited service may never accept that many records at once.
   */
  void refused(int records) {
    size = records > 1 ? Math.min(size, records / 2) : size;
  }

  /**
   * Ends the search and lifts the ceiling, because a single record caused the failure, not the
   * size.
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
