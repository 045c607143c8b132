package io.hamstring.stage.internal;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.Timers;
import io.hamstring.stage.internal.storage.StateEntry;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The timers in a state store. An instance modifies them on behalf of the store's {@linkplain
 * StateStore#advanceTo current record}, and the static methods read a snapshot.
 *
 * <p>Each timer has two entries. The one in the {@link DueQueue} contains its {@linkplain
 * PendingTimer#offset offset}, and the one under its {@linkplain TimerIds ID} contains its time. A
 * timer for time T is queued at T - 1, because it is due as soon as the clock <em>reaches</em> T.
 */
public final class TimerStore implements Timers {

  private final StateStore store;
  private final WritableState entries;

  /** Opens the timers of a store. Their changes are part of the store's snapshots and rollbacks. */
  public TimerStore(StateStore store) {
    this.store = store;
    this.entries = store;
  }

  @Override
  public void set(byte[] key, String name, long time) {
    var id = TimerIds.of(key, name);
    var cause = entries.current();
    RestorableState content = entries.content();
    if (cause instanceof TimerRecord firing && time <= firing.time()) {
      throw new IllegalArgumentException(
          "the %s set the timer '%s' for %s, which could fire endlessly; set a time later than that of the firing timer"
              .formatted(firing, name, Instant.ofEpochMilli(time)));
    }
    // Only a record that no sort has written can be behind the clock. Its timers must not write
    // outputs behind the time that the stage has published.
    long now = cause instanceof TimerRecord ? 0 : Math.max(cause.timestamp(), content.clock());
    long due = Math.max(time, Math.max(0, now));
    var old = content.tree().find(indexKey(id));
    if (old != null && number(old) == due) {
      return;
    }
    var queueKey = queueKey(due, id);
    content.requireFits((long) queueKey.length + Long.BYTES);
    if (old != null) {
      entries.remove(queueKey(number(old), id));
    }
    entries.write(entry(queueKey, cause.offset()));
    entries.write(entry(indexKey(id), due));
  }

  @Override
  public void cancel(byte[] key, String name) {
    var id = TimerIds.of(key, name);
    RestorableState content = entries.content();
    var old = content.tree().find(indexKey(id));
    if (old != null) {
      entries.remove(queueKey(number(old), id));
      entries.remove(indexKey(id));
    }
  }

  /**
   * Removes a timer that is about to fire, and makes it the store's current record. Returns false,
   * and changes nothing, if the timer has been cancelled or replaced.
   */
  public boolean take(TimerRecord timer) {
    if (!find(entries.content(), timer.key(), timer.name()).equals(Optional.of(timer.timer()))) {
      return false;
    }
    cancel(timer.key(), timer.name());
    store.advanceTo(timer);
    return true;
  }

  /** Whether a timer has to fire before this record. */
  public boolean isDueBefore(InputRecord next) {
    return isDueBefore(entries.content(), next);
  }

  /** Whether a timer has to fire before this record. */
  public static boolean isDueBefore(StateSnapshot state, InputRecord next) {
    return count(state) > 0 && DueQueue.earliest(state) < next.timestamp();
  }

  /** The number of pending timers, in constant time. It is 0 for the buffer of a sort. */
  public static int count(StateSnapshot state) {
    return state.totals().timers();
  }

  /** Counts the timers up to and including {@code clock} one by one, and stops at the limit. */
  public static int countDue(StateSnapshot state, long clock, int limit) {
    int[] due = {0};
    visitQueue(state, entry -> DueQueue.timeOf(entry.key()) < clock && ++due[0] < limit);
    return due[0];
  }

  /** The timer that fires next. */
  public static Optional<PendingTimer> first(StateSnapshot state) {
    var first = new PendingTimer[1];
    visit(
        state,
        timer -> {
          first[0] = timer;
          return false;
        });
    return Optional.ofNullable(first[0]);
  }

  /** The first due timers, at least one if any is due, within the limits of the call. */
  public static List<TimerRecord> due(StateSnapshot state, DueCall call) {
    var due = new ArrayList<TimerRecord>();
    long[] bytes = {0};
    visit(
        state,
        timer -> {
          if (timer.time() > call.before()) {
            return false;
          }
          due.add(call.recordOf(timer));
          bytes[0] += timer.key().length + timer.name().length();
          return due.size() < call.maxEntries() && bytes[0] < call.maxBytes();
        });
    return due;
  }

  /** Visits the timers in the order in which they fire, until the visitor returns false. */
  public static void visit(StateSnapshot state, Predicate<PendingTimer> visitor) {
    visitQueue(state, entry -> visitor.test(timerOf(entry)));
  }

  /** The pending timer with this key and name. */
  public static Optional<PendingTimer> find(StateSnapshot state, byte[] key, String name) {
    var id = TimerIds.of(key, name);
    var tree = ((RestorableState) state).tree();
    return Optional.ofNullable(tree.find(indexKey(id)))
        .map(indexed -> timerOf(tree.find(queueKey(number(indexed), id))));
  }

  /** Returns the state without the timer that has this key and name, which skips that timer. */
  public static StateSnapshot without(StateSnapshot state, byte[] key, String name) {
    var store = state.open();
    new TimerStore(store).cancel(key, name);
    return store.snapshot();
  }

  private static void visitQueue(StateSnapshot state, Predicate<StateEntry> visitor) {
    if (count(state) > 0) {
      ((RestorableState) state)
          .tree()
          .visitFrom(
              DueQueue.PREFIX, entry -> entry.startsWith(DueQueue.PREFIX) && visitor.test(entry));
    }
  }

  private static PendingTimer timerOf(StateEntry queued) {
    var key = queued.key();
    return TimerIds.decode(DueQueue.idOf(key), DueQueue.timeOf(key) + 1, number(queued));
  }

  private static byte[] queueKey(long time, byte[] id) {
    return DueQueue.keyOf(time - 1, id);
  }

  private static byte[] indexKey(byte[] id) {
    return ByteBuffer.allocate(1 + id.length).put(StateEntry.TIMER).put(id).array();
  }

  private static StateEntry entry(byte[] key, long number) {
    return StateEntry.lasting(key, ByteBuffer.allocate(Long.BYTES).putLong(number).array());
  }

  private static long number(StateEntry entry) {
    return ByteBuffer.wrap(entry.content()).getLong();
  }
}
