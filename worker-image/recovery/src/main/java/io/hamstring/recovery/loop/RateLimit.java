package io.hamstring.recovery.loop;

/**
 * Limits how many records and timers start per second. The token bucket holds one record plus 50 ms
 * worth of records, so that a late loop iteration does not reduce the rate. Used by the loop thread
 * only.
 */
final class RateLimit {

  private static final double NANOS_PER_SECOND = 1e9;
  private static final double BURST_SECONDS = 0.05;

  private final double perNano;
  private final double capacity;
  private double tokens = 1;
  private long filledAt;

  /**
   * @param recordsPerSecond 0 for no limit
   */
  RateLimit(int recordsPerSecond, long now) {
    this.perNano = recordsPerSecond / NANOS_PER_SECOND;
    this.capacity = 1 + recordsPerSecond * BURST_SECONDS;
    this.filledAt = now;
  }

  boolean isEnabled() {
    return perNano != 0;
  }

  /** How many records may start now. */
  int available(long now) {
    if (!isEnabled()) {
      return Integer.MAX_VALUE;
    }
    if (now - filledAt > 0) {
      tokens = Math.min(capacity, tokens + (now - filledAt) * perNano);
      filledAt = now;
    }
    return (int) tokens;
  }

  void started(int records) {
    tokens -= records;
  }

  /** Returns the tokens of records that were counted but not passed to the stage. */
  void notStarted(int records) {
    tokens = Math.min(capacity, tokens + records);
  }

  long nanosUntilAvailable(long now) {
    return available(now) > 0 ? 0 : (long) Math.ceil((1 - tokens) / perNano);
  }
}
