package io.hamstring.stage.internal.storage;

/**
 * Tracks how long a worker has held a store's entries. Times are monotonic milliseconds since the
 * store was first used after a restore.
 *
 * @param origin the monotonic time of the first use in nanoseconds, or null before the first use
 * @param longestTimeToLive the longest TTL written since the first use, or 0
 * @param nextSearchAt the earliest time of the next scan for expired entries
 */
public record StateClock(Long origin, long now, long longestTimeToLive, long nextSearchAt) {

  public static final StateClock UNUSED = new StateClock(null, 0, 0, 0);

  private static final long NANOS_PER_MILLI = 1_000_000;

  public StateClock at(long nanos) {
    long start = origin == null ? nanos : origin;
    return new StateClock(
        start, (nanos - start) / NANOS_PER_MILLI, longestTimeToLive, nextSearchAt);
  }

  public StateClock afterWriting(long timeToLive) {
    return timeToLive <= longestTimeToLive
        ? this
        : new StateClock(origin, now, timeToLive, nextSearchAt);
  }

  public StateClock pausingSearch(long millis) {
    return new StateClock(origin, now, longestTimeToLive, now + millis);
  }

  public boolean maySearch() {
    return now >= nextSearchAt;
  }

  /**
   * Whether this worker has kept the entry in memory for at least the entry's TTL. Entries from
   * earlier releases have no write time from which to derive the TTL, so they are assumed to have
   * the longest TTL seen so far.
   */
  public boolean hasHeld(StateEntry entry) {
    var written = entry.written();
    return written == null
        ? longestTimeToLive > 0 && now >= longestTimeToLive
        : now - written.heldSince() >= entry.expiresAt() - written.at();
  }
}
