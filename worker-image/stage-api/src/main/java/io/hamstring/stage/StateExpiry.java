package io.hamstring.stage;

import io.hamstring.stage.internal.storage.ExpiredEntries;
import io.hamstring.stage.internal.storage.PendingTombstones;
import io.hamstring.stage.internal.storage.StateClock;
import io.hamstring.stage.internal.storage.StateEntry;
import io.hamstring.stage.internal.storage.StateTimestamps;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * Removes expired entries from a store. During a backlog, records can be hours out of order, and an
 * entry that has expired for a newer record is still visible to an older one. An entry is therefore
 * retained until the worker has held it for its TTL, or until its memory is required.
 *
 * <p>Records are grouped into blocks of {@link #BLOCK} consecutive records. An entry can be removed
 * when three quarters of a block's records have timestamps past the entry's expiry time. Under
 * memory pressure, three of the last five records suffice. A blocked partition retains its expired
 * entries.
 *
 * <p>A record is reported as too late if its timestamp is before the expiry time of a removed
 * entry. If a block is more than a year too late, the removal is attributed to records with wrong,
 * future timestamps. Only that block is then reported, and subsequent blocks are not.
 *
 * <p>A value without a TTL has no timestamp, so even a late record can assign it a TTL.
 *
 * <p>{@code recordTime}, {@code recentTime} and {@code removedUntil} are persisted in the store for
 * the partition's next owner.
 *
 * @param recordTime a timestamp reached by most records in the latest block, or -1
 * @param recentTime a timestamp reached by most of the last few records, or -1
 * @param removedUntil the latest expiry time of a removed entry; an older record may miss that
 *     entry
 * @param block the timestamps of the records seen since {@code recordTime} was determined
 * @param tooLateRecords the number of records older than {@code removedUntil} since the restore
 */
record StateExpiry(
    long recordTime,
    long recentTime,
    long removedUntil,
    StateTimestamps block,
    StateClock clock,
    long tooLateRecords) {

  static final int BLOCK = 13 * StateTimestamps.RECENT_RECORDS;

  static final byte[] TIMES_KEY = {'t'};

  /** The key under which earlier releases counted the records of the current block. */
  private static final byte[] FORMER_KEY = {'e'};

  /**
   * The maximum number of entries that one scan removes, plus one per {@link
   * #SKIPPED_PER_ADDED_REMOVAL} entries that it skips. The limit spreads the tombstones over
   * several transactions.
   */
  private static final int REMOVALS_PER_BLOCK = 8 * BLOCK;

  /**
   * Spaces out expensive scans for expired entries. A scan skips the entries that the worker has
   * not yet held for their TTL. Every 100 skipped entries delay the next scan by one millisecond.
   * To make up for the delay, a scan that skips entries is allowed to remove more; see {@link
   * #REMOVALS_PER_BLOCK}.
   */
  private static final int SKIPPED_PER_MILLISECOND_OF_PAUSE = 100;

  private static final int SKIPPED_PER_ADDED_REMOVAL = 8;

  private static final long YEAR = Duration.ofDays(365).toMillis();

  /** Restores the timestamps from their store entry; {@code stored} is null if there is none. */
  static StateExpiry restored(StateEntry stored) {
    var times =
        stored != null && stored.hasKnownFormat() ? ByteBuffer.wrap(stored.content()) : null;
    boolean isKnown = times != null && times.remaining() >= 3 * Long.BYTES;
    return new StateExpiry(
        isKnown ? times.getLong() : -1,
        isKnown ? times.getLong() : -1,
        isKnown ? times.getLong() : 0,
        StateTimestamps.NONE,
        StateClock.UNUSED,
        0);
  }

  StateExpiry with(StateClock other) {
    return new StateExpiry(recordTime, recentTime, removedUntil, block, other, tooLateRecords);
  }

  StateExpiry plusTooLateRecord() {
    return new StateExpiry(recordTime, recentTime, removedUntil, block, clock, tooLateRecords + 1);
  }

  boolean isTooLate(long timestamp) {
    return removedUntil > 0 && timestamp < removedUntil;
  }

  /** Tracks a record's timestamp, and removes eligible entries after each block of records. */
  static StateSnapshot advance(StateSnapshot store, long timestamp) {
    if (!store.hasExpiringEntries() || timestamp < 0) {
      return store;
    }
    var before = store.expiry();
    var block = before.block.plus(timestamp);
    if (block.count() % StateTimestamps.RECENT_RECORDS != 0) {
      return store.with(before.withTimes(before.recordTime, before.recentTime, block));
    }
    if (block.count() < BLOCK) {
      return before.withTimes(before.recordTime, block.recentMedian(), block).storeIn(store);
    }
    var after =
        before
            .withTimes(block.lowerQuartile(), block.recentMedian(), StateTimestamps.NONE)
            .withoutFutureRemovals();
    var rest = store.without(FORMER_KEY);
    return after.clock.maySearch() ? after.removeHeldEntries(rest) : after.storeIn(rest);
  }

  /**
   * Lowers {@code removedUntil} to {@code recordTime} if it is more than a year ahead, which
   * happens after a burst of records with far-future timestamps. Otherwise, all later records would
   * be reported as too late. A {@code recordTime} in 1970 is ignored, because such timestamps are
   * themselves wrong.
   */
  private StateExpiry withoutFutureRemovals() {
    return recordTime > YEAR && removedUntil - recordTime > YEAR
        ? new StateExpiry(recordTime, recentTime, recordTime, block, clock, tooLateRecords)
        : this;
  }

  private StateExpiry withTimes(long ofBlock, long recent, StateTimestamps records) {
    return new StateExpiry(ofBlock, recent, removedUntil, records, clock, tooLateRecords);
  }

  private StateSnapshot removeHeldEntries(StateSnapshot store) {
    var search = new Search(recordTime, Long.MIN_VALUE);
    search
        .candidatesIn(store)
        .visit(
            entry ->
                search.offer(entry).found.size()
                    < REMOVALS_PER_BLOCK + search.skipped / SKIPPED_PER_ADDED_REMOVAL);
    return with(clock.pausingSearch(search.skipped / SKIPPED_PER_MILLISECOND_OF_PAUSE))
        .remove(store, search.found);
  }

  /** Frees up to approximately {@code bytes} by removing expired entries, oldest first. */
  StateSnapshot free(StateSnapshot store, long bytes) {
    return free(store, bytes, new Search(recordTime, recordTime));
  }

  /**
   * Removes expired entries to free {@code bytes} for a record that cannot otherwise be processed.
   * The record cannot wait for a full block of timestamps, so an entry is also removed in these
   * cases:
   *
   * <ul>
   *   <li>Most of the last five records are past the entry's expiry time.
   *   <li>This record is past the expiry time, and the worker has held the entry for its TTL.
   * </ul>
   *
   * @param timestamp the record's timestamp, or -1 if the record belongs to another store
   */
  StateSnapshot freeForRecord(StateSnapshot store, long bytes, long timestamp) {
    long agreed = Math.max(recordTime, recentTime);
    return free(store, bytes, new Search(Math.max(agreed, timestamp), agreed));
  }

  /** The memory of the expired entries, which the store can release for a blocked partition. */
  long expiredMemory(StateSnapshot store) {
    var sum = new LongSummaryStatistics();
    new ExpiredEntries(store.tree(), Math.max(recordTime, recentTime))
        .visit(
            entry -> {
              sum.accept(entry.memory());
              return true;
            });
    return sum.getSum();
  }

  /**
   * Returns the oldest expired entries that a restore must drop to free {@code bytes}. Expiry is
   * decided by the same rule as when a partition is blocked on memory. The entries' keys do not
   * count as freed, because they stay in memory until their tombstones are written.
   */
  List<StateEntry> oldestExpired(StateSnapshot store, long bytes) {
    long agreed = Math.max(recordTime, recentTime);
    var search = new Search(agreed, agreed);
    if (bytes > 0) {
      search
          .candidatesIn(store)
          .visitOldestFirst(entry -> search.offer(entry).bytes - search.packedBytes < bytes);
    }
    return search.found;
  }

  /**
   * Removes the entries that have expired at {@code time}, regardless of how long they were held.
   */
  StateSnapshot removeExpiredAt(StateSnapshot store, long time) {
    return free(store, Long.MAX_VALUE / 2, new Search(time, time));
  }

  private StateSnapshot free(StateSnapshot store, long bytes, Search search) {
    long needed = bytes + (store.find(TIMES_KEY) == null ? timesEntry().memory() : 0);
    search.candidatesIn(store).visitOldestFirst(entry -> search.offer(entry).bytes < needed);
    return search.found.isEmpty() ? store : remove(store, search.found);
  }

  /** Removes entries, and stores the updated timestamps. */
  private StateSnapshot remove(StateSnapshot store, List<StateEntry> entries) {
    var rest = store;
    for (var entry : entries) {
      rest = rest.without(entry.key());
    }
    return afterRemoving(entries).storeIn(rest);
  }

  StateExpiry afterRemoving(List<StateEntry> entries) {
    long until = entries.stream().mapToLong(StateEntry::expiresAt).reduce(removedUntil, Math::max);
    return new StateExpiry(recordTime, recentTime, until, block, clock, tooLateRecords);
  }

  StateSnapshot storeIn(StateSnapshot store) {
    return store.with(timesEntry()).with(this);
  }

  private StateEntry timesEntry() {
    var times =
        ByteBuffer.allocate(3 * Long.BYTES)
            .putLong(recordTime)
            .putLong(recentTime)
            .putLong(removedUntil);
    return StateEntry.lasting(TIMES_KEY, times.array());
  }

  /** Collects the entries that may be removed. */
  private final class Search {

    private final long until;
    private final long regardlessOfClockUntil;
    private final List<StateEntry> found = new ArrayList<>();
    private long bytes;
    private long packedBytes;
    private int skipped;

    Search(long until, long regardlessOfClockUntil) {
      this.until = until;
      this.regardlessOfClockUntil = regardlessOfClockUntil;
    }

    ExpiredEntries candidatesIn(StateSnapshot store) {
      return new ExpiredEntries(store.tree(), until);
    }

    /** Collects the expired entry if it can be removed. */
    Search offer(StateEntry entry) {
      if (entry.expiresAt() <= regardlessOfClockUntil || clock.hasHeld(entry)) {
        found.add(entry);
        bytes += entry.memory();
        packedBytes += PendingTombstones.bytesOf(entry);
      } else {
        skipped++;
      }
      return this;
    }
  }
}
