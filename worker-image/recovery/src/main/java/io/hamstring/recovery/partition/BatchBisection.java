package io.hamstring.recovery.partition;

import java.time.Duration;

/**
 * Limits the batch size of a partition and finds the record that fails. After an assignment batches
 * start small, so that the first output does not wait for a full batch. A failing batch is tried
 * again, after a delay, with half its size, until a single record fails; only then its attempts are
 * counted. The size doubles with each success. Used by the loop thread only.
 */
public final class BatchBisection {

  /** Size of the first batch if batches do not have to be full; the seventh can have 64 records. */
  static final int FIRST_BATCH_SIZE = 1;

  private static final Duration FIRST_BACK_OFF = Duration.ofMillis(100);
  private static final Duration MAX_BACK_OFF = Duration.ofSeconds(5);

  private final int maxAttempts;
  private int maxSize;
  private int failures;
  private int singleRecordAttempts;
  private long backOffUntil;
  private boolean backingOff;
  private boolean awaitsEachCommit;

  public BatchBisection(int maxAttempts, int firstSize) {
    this.maxAttempts = maxAttempts;
    this.maxSize = firstSize;
  }

  public int limit(int size) {
    return Math.min(size, maxSize);
  }

  boolean isBackingOff(long now) {
    if (backingOff && now - backOffUntil >= 0) {
      backingOff = false;
    }
    return backingOff;
  }

  /** Whether the latest batch failed or was postponed. */
  boolean isRetrying() {
    return failures > 0;
  }

  /** How often the first record has failed on its own. */
  public int attempts() {
    return singleRecordAttempts;
  }

  /** Reports a failed batch. Returns whether its only record is now known to be a poison record. */
  public boolean failed(int size, long now) {
    postponed(now);
    if (size == 1) {
      singleRecordAttempts++;
      return singleRecordAttempts >= maxAttempts;
    }
    maxSize = size / 2;
    return false;
  }

  /** Something that the stage depends on is unavailable, so the same batch is tried again later. */
  public void postponed(long now) {
    failures++;
    var delay = FIRST_BACK_OFF.multipliedBy(1L << Math.min(failures - 1, 10));
    backOffUntil = now + (delay.compareTo(MAX_BACK_OFF) < 0 ? delay : MAX_BACK_OFF).toNanos();
    backingOff = true;
  }

  /** One record of the batch is a poison record, so the records are processed one by one. */
  public void processSingleRecords() {
    maxSize = 1;
  }

  /**
   * Kafka rejected an output record, which is only known at the commit. Until the poison record is
   * found, each batch waits for the commit of the previous one.
   */
  public void outputRefused() {
    maxSize = 1;
    awaitsEachCommit = true;
  }

  boolean awaitsEachCommit() {
    return awaitsEachCommit;
  }

  public void poisonRecordFound() {
    awaitsEachCommit = false;
  }

  /** Reports a batch that succeeded or whose poison record was removed. */
  public void succeeded(int size) {
    failures = 0;
    singleRecordAttempts = 0;
    backingOff = false;
    if (maxSize != Integer.MAX_VALUE && size >= maxSize) {
      maxSize = maxSize > Integer.MAX_VALUE / 2 ? Integer.MAX_VALUE : maxSize * 2;
    }
  }
}
