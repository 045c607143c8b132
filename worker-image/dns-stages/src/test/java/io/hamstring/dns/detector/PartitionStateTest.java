package io.hamstring.dns.detector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class PartitionStateTest {

  @Test
  void theOldestEntriesAreDroppedIfThereAreTooManyNames() {
    var state = new PartitionState<Names>();
    for (int i = 0; i < 1_000; i++) {
      state = state.with(Map.of("client" + i, new Names(3, i)), 300);
    }

    assertThat(state.size()).isEqualTo(300);
    assertThat(state.count()).isEqualTo(100);
    assertThat(state.get("client899")).isNull();
    assertThat(state.get("client900")).isNotNull();
  }

  @Test
  void anUpdateDoesNotChangeTheStateBefore() {
    var before = new PartitionState<Names>().with(Map.of("a", new Names(1, 1)), 10);

    var after = before.with(Map.of("a", new Names(2, 2), "b", new Names(1, 2)), 10);

    assertThat(before.get("a")).isEqualTo(new Names(1, 1));
    assertThat(before.get("b")).isNull();
    assertThat(after.size()).isEqualTo(3);
  }

  @Test
  void anEmptyEntryIsRemoved() {
    var state = new PartitionState<Names>().with(Map.of("a", new Names(1, 1)), 10);

    assertThat(state.with(Map.of("a", new Names(0, 2)), 10).count()).isZero();
  }

  private record Names(int size, long latest) implements PartitionState.Entry {}
}
