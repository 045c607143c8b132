package io.hamstring.dns.detector;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the newest log timestamp of one value in the state store while a record is processed. The
 * clock decides which queries are late, and which stored queries (the evidence) are still needed to
 * evaluate queries that arrive on time. Each value has its own clock, because the timestamps of
 * different clients in a partition can be far apart. Times are in microseconds since 1970.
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
   * Whether evidence with timestamps from {@code first} to {@code last} must be kept. That is the
   * case if one of these times is within {@code window} plus the allowed lateness of the evidence:
   *
   * <ul>
   *   <li>the newest time
   *   <li>the newest time before the current record, so that one line with a wrong timestamp erases
   *       nothing
   *   <li>any time in the range of the lines added from the current record, because the collector
   *       repeats those lines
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
   * Whether {@code time} is within {@link #WINDOW} plus the allowed lateness of the evidence from
   * {@code first} to {@code last}. If so, a late line could cause both to be evaluated in the same
   * window.
   */
  boolean isWithinReach(long time, long first, long last) {
    return first - lateness - WINDOW <= time && time <= last + lateness + WINDOW;
  }

  /** How long evidence must be kept: the window plus the allowed lateness. */
  Duration retention(long window) {
    return Duration.ofNanos(TimeUnit.MICROSECONDS.toNanos(lateness + window));
  }
}
