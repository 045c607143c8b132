package io.hamstring.stage.internal;

import io.hamstring.stage.StateLimitException;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateValueTooLargeException;
import io.hamstring.stage.internal.storage.StateEntry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * The entries of a store that fall due with event time, ordered by time and then by the unsigned
 * bytes of their IDs. An entry is due once its time is before the {@link #clock}. The entries are
 * committed, rolled back and restored with the store, and are hidden from {@code StateStore}.
 *
 * <p>An instance collects the changes of one call, and applies them together, so that each leaf of
 * the store is copied once. Not thread-safe.
 */
public final class DueQueue {

  /** The clock of a partition that has no progress yet. It is before every time. */
  public static final long NO_TIME = Long.MIN_VALUE;

  static final byte[] PREFIX = {StateEntry.DUE};
  private static final int ID_START = 1 + Long.BYTES;

  /** The key of the time that was passed to {@link #reach}. */
  private static final byte[] REACHED_KEY = {'r'};

  private final TreeMap<byte[], StateEntry> added = new TreeMap<>(Arrays::compareUnsigned);
  private RestorableState content;
  private int lateRecords;

  /**
   * An entry of the queue.
   *
   * @param time milliseconds since 1970
   */
  @SuppressWarnings("ArrayRecordComponent")
  public record Entry(long time, byte[] id, byte[] value) {}

  /** Opens the queue in the state that a call has received. */
  public DueQueue(StateSnapshot state) {
    content = state;
  }

  /**
   * Returns the state for a call whose clock is {@code clock}, or the time that was passed to
   * {@link #reach} if that is later. For the worker and for tests.
   */
  public static StateSnapshot at(StateSnapshot state, long clock) {
    RestorableState store = state;
    var reached = store.tree().find(REACHED_KEY);
    return store.withClock(
        reached == null ? clock : Math.max(clock, ByteBuffer.wrap(reached.content()).getLong()));
  }

  /** The time of the first entry, or {@code Long.MAX_VALUE} if there is none. */
  public static long earliest(StateSnapshot state) {
    long[] time = {Long.MAX_VALUE};
    ((RestorableState) state)
        .tree()
        .visitFrom(
            PREFIX,
            first -> {
              time[0] = first.startsWith(PREFIX) ? timeOf(first.key()) : Long.MAX_VALUE;
              return false;
            });
    return time[0];
  }

  /**
   * The time that a commit of this state can publish: the clock of the call that returned it, or
   * the time of its first entry if that is lower. No later output has an earlier timestamp.
   */
  public static long heldTime(StateSnapshot state) {
    return Math.min(((RestorableState) state).clock(), earliest(state));
  }

  /**
   * The partition's progress before the call's first record, minus the lateness, or {@link
   * #NO_TIME}. A record with a lower timestamp is late.
   */
  public long clock() {
    return content.clock();
  }

  /**
   * Adds an entry, or replaces the one with the same time and ID.
   *
   * @throws StateValueTooLargeException if the entry does not fit in one changelog record
   */
  public void add(long time, byte[] id, byte[] value) {
    var key = keyOf(time, id);
    content.requireFits(key.length + (long) value.length);
    added.put(key, StateEntry.lasting(key, value));
  }

  /** Adds to the metric for late records, whether they were rejected or forwarded. */
  public void countLate(int records) {
    lateRecords += records;
  }

  /** Removes and returns the first due entries, within the limits of the call. */
  public List<Entry> take(DueCall call) {
    applyAdditions();
    var taken = new ArrayList<Entry>();
    var changes = new ArrayList<StateEntry>();
    long[] bytes = {0};
    content
        .tree()
        .visitFrom(
            PREFIX,
            entry -> {
              var key = entry.key();
              if (!entry.startsWith(PREFIX) || timeOf(key) >= call.before()) {
                return false;
              }
              taken.add(new Entry(timeOf(key), idOf(key), entry.content()));
              changes.add(StateEntry.tombstone(key));
              bytes[0] += taken.getLast().value().length;
              return taken.size() < call.maxEntries() && bytes[0] < call.maxBytes();
            });
    // The entries are adjacent, so their own size covers all but two of the replaced leaves.
    content = content.changed(changes, 2);
    return taken;
  }

  /**
   * Stores the timestamp of the latest output. No later call gets a lower clock, even if the stage
   * has emptied its queue ahead of the clock, or the committed time is lost.
   */
  public void reach(long time) {
    var value = ByteBuffer.allocate(Long.BYTES).putLong(time).array();
    content = content.changed(List.of(StateEntry.lasting(REACHED_KEY, value)), 1);
  }

  /**
   * The state with all changes.
   *
   * @throws StateLimitException if the added entries exceed the worker's state memory
   */
  public StateSnapshot snapshot() {
    applyAdditions();
    var state = content.withLate(lateRecords);
    content = state;
    lateRecords = 0;
    return state;
  }

  private void applyAdditions() {
    if (!added.isEmpty()) {
      RestorableState grown = content.changed(List.copyOf(added.values()), added.size());
      grown.requireRoom();
      content = grown;
      added.clear();
    }
  }

  static byte[] keyOf(long time, byte[] id) {
    return ByteBuffer.allocate(ID_START + id.length)
        .put(PREFIX)
        .putLong(time ^ Long.MIN_VALUE)
        .put(id)
        .array();
  }

  static byte[] idOf(byte[] key) {
    return Arrays.copyOfRange(key, ID_START, key.length);
  }

  static long timeOf(byte[] key) {
    return ByteBuffer.wrap(key).getLong(1) ^ Long.MIN_VALUE;
  }
}
