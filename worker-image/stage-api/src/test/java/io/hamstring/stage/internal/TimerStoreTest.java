package io.hamstring.stage.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TimerStoreTest {

  private static final Partition INPUT = new Partition("input", 0);
  private static final byte[] KEY = {'k'};
  private static final Comparator<PendingTimer> FIRING_ORDER =
      Comparator.comparingLong(PendingTimer::time)
          .thenComparing(PendingTimer::key, Arrays::compareUnsigned)
          .thenComparing(PendingTimer::name);

  private final StateStore store = StateSnapshot.EMPTY.open();
  private final TimerStore timers = new TimerStore(store);

  private void advanceTo(long offset, long time) {
    store.advanceTo(new DueRecord(INPUT, offset, time, null, null, List.of()));
  }

  private static DueCall until(long time, int maxEntries) {
    return new DueCall(INPUT, time, maxEntries, Long.MAX_VALUE, () -> false);
  }

  private static List<StateSnapshot.Change> changelogOf(StateSnapshot state) {
    var changes = new ArrayList<StateSnapshot.Change>();
    state.changesSince(StateSnapshot.EMPTY, changes::add);
    return changes;
  }

  /** The keys are prefixes of each other, and contain the bytes that the encoding uses. */
  @Test
  void randomChangesMatchASortedList() {
    var random = new Random(1);
    byte[] alphabet = {0, 1, 'a', -1};
    var model = new ArrayList<PendingTimer>();
    for (int step = 0; step < 2_000; step++) {
      long now = step / 20;
      advanceTo(step, now);
      var key = new byte[random.nextInt(4)];
      for (int i = 0; i < key.length; i++) {
        key[i] = alphabet[random.nextInt(alphabet.length)];
      }
      var name = List.of("\0", "a", "aa", "é").get(random.nextInt(4));
      var old = TimerStore.find(store.snapshot(), key, name);
      old.ifPresent(timer -> assertThat(model.remove(timer)).isTrue());
      if (random.nextInt(4) == 0) {
        timers.cancel(key, name);
      } else {
        long time = now + random.nextInt(-2, 12);
        timers.set(key, name, time);
        var set = new PendingTimer(key, name, Math.max(now, time), step);
        model.add(old.filter(timer -> timer.time() == set.time()).orElse(set));
      }
      model.sort(FIRING_ORDER);

      var restored = StateSnapshot.fromChangelog(changelogOf(store.snapshot()));
      var listed = new ArrayList<PendingTimer>();
      TimerStore.visit(restored, listed::add);
      assertThat(listed).isEqualTo(model);
      assertThat(TimerStore.count(restored)).isEqualTo(model.size());
      var due = model.stream().filter(timer -> timer.time() <= now).toList();
      assertThat(TimerStore.countDue(restored, now, 3)).isEqualTo(Math.min(3, due.size()));
      var fired = TimerStore.due(restored, until(now, 1));
      assertThat(fired.stream().map(TimerRecord::timer)).isEqualTo(due.stream().limit(1).toList());
      for (var timer : fired) {
        assertThat(timers.take(timer)).isTrue();
        model.remove(timer.timer());
      }
    }
  }

  @Test
  void aTimerThatWasReplacedIsNotTaken() {
    advanceTo(0, 0);
    timers.set(KEY, "t", 10);
    var due = TimerStore.due(store.snapshot(), until(10, 5)).getFirst();
    timers.set(KEY, "t", 20);

    assertThat(timers.take(due)).isFalse();
    assertThat(TimerStore.first(store.snapshot())).contains(new PendingTimer(KEY, "t", 20, 0));
  }

  @Test
  void theBufferOfASortHasNoTimers() {
    var queue = new DueQueue(StateSnapshot.EMPTY);
    queue.add(1, KEY, KEY);

    assertThat(TimerStore.first(queue.snapshot())).isEmpty();
    assertThat(TimerStore.countDue(queue.snapshot(), 10, 10)).isZero();
  }

  /** Changelogs and other services keep these, so they must be the same in each release. */
  @Test
  void theStoredFormAndTheIdAreStable() {
    advanceTo(7, 0);
    timers.set(new byte[] {'k', 0}, "t", 16);

    var hex = HexFormat.of();
    assertThat(changelogOf(store.snapshot()))
        .map(change -> hex.formatHex(change.key()) + "=" + hex.formatHex(change.value()))
        .containsExactly(
            "64800000000000000f6b0001000074=017fffffffffffffff0000000000000007",
            "6e6b0001000074=017fffffffffffffff0000000000000010");
    var timer = TimerStore.due(store.snapshot(), until(16, 1)).getFirst();
    assertThat(timer.uniqueId()).isEqualTo("input-0-7-16-d95b2a43e86bda1f");
    assertThat(timer).hasToString("timer 't' of key 0x6b00 at 1970-01-01T00:00:00.016Z");
  }
}
