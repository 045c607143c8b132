package io.hamstring.dns.detector;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the log time of one stored value while a record is processed. It decides which queries are
 * late, and which evidence must be kept for queries that are still on time. Each value has its own
 * clock, because the log times of a partition's clients can be far apart. Times are in microseconds
 * since 1970.
 */
final class EvidenceClock {

  /** The window over which the detectors evaluate each client. */
  static final long WINDOW = TimeUnit.MINUTES.toMicros(5);

  /** The time of a value that has no evidence yet. */
  static final long UNSET = 0;

  /**
   * A query that lags by more than this resets the clock, because the sensor's clock must have been
   * wrong.
   */
  private static final long CLOCK_CORRECTION = TimeUnit.DAYS.toMicros(1);

  private final long lateness;
  private final long stored;
  private long newest;
  private long earliestAdded = Long.MAX_VALUE;
  private long latestAdded = Long.MIN_VALUE;

  EvidenceClock(long newest, Duration allowedLateness) {
    this.lateness = TimeUnit.MICROSECONDS.convert(allowedLateness);
    this.stored = newest;
    this.newest = newest;
  }

  long newest() {
    return newest;
  }

  boolean isLate(long time) {
    return time < newest - lateness;
  }

  void add(long time) {
    if (time > newest || time < newest - CLOCK_CORRECTION) {
      newest = time;
    }
    earliestAdded = Math.min(earliestAdded, time);
    latestAdded = Math.max(latestAdded, time);
  }

  /**
   * Whether evidence from {@code first} to {@code last} must be kept. Besides the newest time, it
   * considers the previously stored time, so that one line with a wrong timestamp erases nothing,
   * and the times of all lines in this record, because the collector repeats them.
   */
  boolean needs(long first, long last, long window) {
    long from = first - lateness - window;
    long to = last + lateness + window;
    return from <= newest && newest <= to
        || from <= stored && stored <= to
        || from <= latestAdded && earliestAdded <= to;
  }

  /**
   * Whether a late line could put {@code time} into one window with the evidence from {@code first}
   * to {@code last}.
   */
  boolean isWithinReach(long time, long first, long last) {
    return first - lateness - WINDOW <= time && time <= last + lateness + WINDOW;
  }

  /** How long evidence must be kept: the window plus the allowed lateness. */
  Duration retention(long window) {
    return Duration.ofNanos(TimeUnit.MICROSECONDS.toNanos(lateness + window));
  }
}
