package io.hamstring.stage.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.stage.Partition;
import io.hamstring.stage.StateLimitException;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateValueTooLargeException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class DueQueueTest {

  private static final byte[] ID = {1};

  private static DueCall call(long before, int maxEntries, long maxBytes) {
    return new DueCall(new Partition("in", 0), before, maxEntries, maxBytes, () -> false);
  }

  private static StateSnapshot withEntriesAt(long... times) {
    var queue = new DueQueue(StateSnapshot.EMPTY);
    for (long time : times) {
      queue.add(time, ID, new byte[10]);
    }
    return queue.snapshot();
  }

  @Test
  void entriesLeaveInOrderAndSurviveARestore() {
    record Key(long time, int id) {}
    var random = new Random(1);
    var model = new TreeSet<>(Comparator.comparingLong(Key::time).thenComparingInt(Key::id));
    var changelog = new ArrayList<StateSnapshot.Change>();
    var state = StateSnapshot.EMPTY;
    for (int round = 0; round < 200; round++) {
      var queue = new DueQueue(state);
      for (int i = random.nextInt(60); i > 0; i--) {
        var key = new Key(random.nextInt(-100, 100), random.nextInt(256));
        model.add(key);
        queue.add(key.time, new byte[] {(byte) key.id}, new byte[random.nextInt(300)]);
      }
      var call = call(random.nextInt(-100, 120), 1 + random.nextInt(80), Long.MAX_VALUE);
      var due = model.headSet(new Key(call.before(), 0)).stream().limit(call.maxEntries()).toList();

      assertThat(queue.take(call))
          .map(entry -> new Key(entry.time(), Byte.toUnsignedInt(entry.id()[0])))
          .isEqualTo(due);

      due.forEach(model::remove);
      queue.snapshot().changesSince(state, changelog::add);
      state = round % 20 == 0 ? StateSnapshot.fromChangelog(changelog) : queue.snapshot();
      assertThat(state.totals().checksum()).isEqualTo(queue.snapshot().totals().checksum());
      assertThat(state.totals().entries()).isEqualTo(model.size());
    }
  }

  @Test
  void aCallEndsWithTheEntryThatReachesItsBytes() {
    assertThat(new DueQueue(withEntriesAt(1, 2, 3)).take(call(9, 9, 11))).hasSize(2);
  }

  @Test
  void theFirstEntryHoldsTheTime() {
    var state = withEntriesAt(20, 30);

    assertThat(DueQueue.heldTime(DueQueue.at(state, 10))).isEqualTo(10);
    assertThat(DueQueue.heldTime(DueQueue.at(state, 40))).isEqualTo(20);
    assertThat(DueQueue.heldTime(DueQueue.at(StateSnapshot.EMPTY, 40))).isEqualTo(40);
  }

  @Test
  void theClockDoesNotFallBelowTheReachedTime() {
    var queue = new DueQueue(StateSnapshot.EMPTY);
    queue.reach(50);

    assertThat(new DueQueue(DueQueue.at(queue.snapshot(), 10)).clock()).isEqualTo(50);
    assertThat(new DueQueue(DueQueue.at(queue.snapshot(), 60)).clock()).isEqualTo(60);
  }

  @Test
  void theStoreHidesTheEntries() {
    var keys = new ArrayList<byte[]>();

    withEntriesAt(1).open().forEach(new byte[0], (key, _) -> keys.add(key));

    assertThat(keys).isEmpty();
  }

  @Test
  void theLimitsApplyToAdditionsButNotToRemovals() {
    var full = withEntriesAt(1, 2).limitedTo(1).withRecordLimit(200);
    var growing = new DueQueue(full);
    growing.add(3, ID, ID);
    var shrinking = new DueQueue(full);
    shrinking.take(call(2, 1, 1));

    assertThatThrownBy(() -> growing.add(4, ID, new byte[200]))
        .isInstanceOf(StateValueTooLargeException.class);
    assertThatThrownBy(growing::snapshot).isInstanceOf(StateLimitException.class);
    assertThat(DueQueue.earliest(shrinking.snapshot())).isEqualTo(2);
  }
}
