package io.hamstring.operator.resources;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WatchGapsTest {

  private Duration now = Duration.ZERO;
  private final WatchGaps gaps = new WatchGaps(() -> now.toNanos());

  private boolean isWorking(int second, String namespace, boolean isOpen) {
    now = Duration.ofSeconds(second);
    return gaps.isWorking(namespace, isOpen);
  }

  @Test
  void renewalsAreNoFailure() {
    assertThat(isWorking(0, "a", false)).isTrue();
    assertThat(isWorking(2, "a", false)).isTrue();
    assertThat(isWorking(5, "a", true)).isTrue();
    assertThat(isWorking(300, "a", false)).isTrue();
  }

  @Test
  void watchThatStaysClosedFailsInItsNamespaceUntilItOpens() {
    isWorking(0, "a", false);

    assertThat(isWorking(5, "b", true)).isTrue();
    assertThat(isWorking(5, "a", false)).isFalse();
    assertThat(isWorking(10, "a", true)).isTrue();
  }
}
