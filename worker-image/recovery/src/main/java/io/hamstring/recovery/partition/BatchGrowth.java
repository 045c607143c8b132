package io.hamstring.recovery.partition;

import io.hamstring.stage.InputRecord;
import java.time.Duration;
import java.util.List;

/**
 * Lets the batches of a partition grow beyond the default size while they are quick and small. Used
 * by the call that runs in the partition.
 */
public final class BatchGrowth {

  /** After a failure that smaller batches did not have, they stay smaller for this time. */
  private static final long CEILING_NANOS = Duration.ofMinutes(1).toNanos();

  private static final int NO_CEILING = CallAdmission.MAX_CALL_RECORDS;

  private final int defaultSize;
  private final long targetNanos;
  private int size;
  private int ceiling = NO_CEILING;
  private long ceilingEndsAt;

  /** How many records of a grown batch that has failed are still to be passed again. */
  private int recordsToRepeat;

  BatchGrowth(PartitionSettings settings) {
    this.defaultSize = settings.batchSize();
    this.targetNanos = settings.targetBatchTime().toNanos();
    this.size = defaultSize;
  }

  /**
   * The number of records in the next batch.
   *
   * @param from the index of its first record
   * @param maxBytes the most bytes of a grown batch
   */
  public int nextSize(List<? extends InputRecord> records, int from, long maxBytes) {
    int available = Math.min(size, records.size() - from);
    if (available <= defaultSize) {
      return available;
    }
    long bytes = 0;
    for (int fitting = 0; fitting < available; fitting++) {
      bytes += records.get(from + fitting).size();
      if (bytes > maxBytes) {
        return Math.max(defaultSize, fitting);
      }
    }
    return available;
  }

  /** Whether batches may grow. Only then are their results reported here. */
  public boolean isEnabled() {
    return targetNanos > 0;
  }

  /**
   * Chooses the size at which a batch like this one would reach the target time or the memory for
   * its outputs. It at most doubles, so that a stage is never far beyond what it has shown.
   *
   * @param memoryShare the part of their memory that the outputs have used
   */
  public void succeeded(int records, long nanos, double memoryShare, long now) {
    recordsToRepeat = Math.max(0, recordsToRepeat - records);
    if (recordsToRepeat > 0) {
      return;
    }
    ceiling = now - ceilingEndsAt >= 0 ? NO_CEILING : ceiling;
    double load = Math.max((double) nanos / targetNanos, memoryShare);
    int fitting = (int) (records / Math.max(0.5, load));
    // A short batch at the end of a call does not show that a full one would be too much.
    int next = load > 0.5 ? fitting : Math.max(size, fitting);
    size = Math.max(defaultSize, Math.min(next, ceiling));
  }

  /**
   * Goes back to the default size. If the records of a grown batch then pass, its size was the
   * cause, for example because the stage's HTTP server limits requests.
   */
  public void failed(int records, long now) {
    size = defaultSize;
    if (records > defaultSize) {
      recordsToRepeat = records;
      ceiling = records / 2;
      ceilingEndsAt = now + CEILING_NANOS;
    } else if (recordsToRepeat > 0) {
      ceiling = NO_CEILING;
    }
  }
}
