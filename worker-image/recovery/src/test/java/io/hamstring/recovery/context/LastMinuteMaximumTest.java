package io.hamstring.recovery.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.context.LoopMetrics.LastMinuteMaximum;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LastMinuteMaximumTest {

  private final LastMinuteMaximum max = new LastMinuteMaximum();

  @Test
  void isZeroWithoutValues() {
    assertThat(max.get(seconds(1_000))).isZero();
  }

  // Monotonic time may be negative.
  @ParameterizedTest
  @ValueSource(longs = {-1_003, -1, 0, 7, 19, 1_000})
  void aValueCountsForAMinute(long began) {
    max.add(seconds(9), seconds(began));
    max.add(seconds(1), seconds(began + 20));

    assertThat(max.get(seconds(began + 59))).isEqualTo(Duration.ofSeconds(9));
    assertThat(max.get(seconds(began + 60))).isEqualTo(Duration.ofSeconds(1));
    assertThat(max.get(seconds(began + 80))).isZero();
  }

  @Test
  void aLaterValueReplacesAnOldOne() {
    max.add(seconds(9), seconds(0));
    max.add(seconds(1), seconds(60));

    assertThat(max.get(seconds(60))).isEqualTo(Duration.ofSeconds(1));
  }

  private static long seconds(long seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }
}
