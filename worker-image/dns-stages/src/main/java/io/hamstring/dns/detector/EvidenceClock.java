package io.hamstring.dns.detector;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the newest log timestamp of the queries (the evidence) that a detector keeps under one key
 * of its state store. While a record is processed, the clock decides which new queries are late,
 * and which stored queries are still needed to evaluate queries that arrive on time. Each key has
 * its own clock, because the timestamps of different clients in a partition can be far apart. Times
 * are in microseconds since 1970.
 */
final class EvidenceClock {

  /** The window over which the detectors evaluate each client. */
  static final long WINDOW = TimeUnit.MINUTES.toMicros(5);

  /** The time of a value that has no evidence yet. */
  static final long UNSET = 0;

  /**
   * If a query is older than the clock by more than this, the clock is set back to the query's
   * time. Such a jump means that the sensor's clock was wrong.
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
   * Whether evidence with timestamps from {@code first} to {@code last} must be kept. That range is
   * first widened at both ends by {@code window} plus the allowed lateness. The evidence is kept if
   * the widened range contains one of these times:
   *
   * <ul>
   *   <li>the clock's newest time
   *   <li>the clock's newest time before the current record, so that one line with a wrong
   *       timestamp erases nothing
   *   <li>any time between the earliest and the latest line added from the current record, because
   *       the collector stage repeats lines in later batches
   * </ul>
   */
  boolean needs(long first, long last, long window) {
    long from = first - lateness - window;
    long to = last + lateness + window;
    return from <= newest && newest <= to
        || from <= stored && stored <= to
        || from <= latestAdded && earliestAdded <= to;
  }

  /**
   * Whether {@code time} is close to the evidence from {@code first} to {@code last}: no further
   * away than {@link #WINDOW} plus the allowed lateness. A late line could then put that time and
   * the evidence into the same window.
   */
  boolean isWithinReach(long time, long first, long last) {
    return first - lateness - WINDOW <= time && time <= last + lateness + WINDOW;
  }

  /** How long evidence must be kept: the window plus the allowed lateness. */
  Duration retention(long window) {
    return Duration.ofNanos(TimeUnit.MICROSECONDS.toNanos(lateness + window));
  }
}
