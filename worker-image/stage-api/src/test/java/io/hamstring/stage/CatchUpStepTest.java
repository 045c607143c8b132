package io.hamstring.stage;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.hamstring.stage.StateSnapshot.Change;
import io.hamstring.stage.internal.storage.StateEntry;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatchUpStepTest {

  private static final int STEP_BYTES = 5_000;

  @ParameterizedTest
  @CsvSource({"3000, 0", "0, 3000", "3000, 3000", "40, 3000"})
  void smallStepsReachTheTargetEvenIfItChanges(int loggedKeys, int targetKeys) {
    var random = new Random(loggedKeys + targetKeys);
    var logged = store(random, loggedKeys);
    var target = store(random, targetKeys);
    for (int steps = 1; logged != target; steps++) {
      target = steps == 30 ? store(random, targetKeys) : target;
      var next = logged.towards(target, STEP_BYTES);
      var written = new ArrayList<Change>();
      next.changesSince(logged, written::add);

      // A skipped change would make the last step too large.
      assertThat(written).hasSizeBetween(1, STEP_BYTES / StateEntry.OVERHEAD);
      for (var change : written) {
        var stageKey =
            StateEntry.restored(change.key(), change.value(), change.writtenAt()).stageKey();
        assertThat(next.open().get(stageKey)).isEqualTo(target.open().get(stageKey));
      }
      logged = next;
    }
  }

  @Test
  void stepDoesNotListTheRemainingChanges() {
    var logged = store(new Random(1), 100_000);
    logged.towards(StateSnapshot.EMPTY, STEP_BYTES);
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    logged.towards(StateSnapshot.EMPTY, STEP_BYTES);

    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(500_000);
  }

  private static StateSnapshot store(Random random, int keys) {
    var store = StateSnapshot.EMPTY.open();
    for (int i = 0; i < keys; i++) {
      store.putText("key" + random.nextInt(2 * keys), "value" + i);
    }
    return store.snapshot();
  }
}
