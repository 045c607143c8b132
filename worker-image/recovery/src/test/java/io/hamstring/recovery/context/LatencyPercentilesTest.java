package io.hamstring.recovery.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.context.LoopMetrics.LatencyPercentiles;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LatencyPercentilesTest {

  private final LatencyPercentiles latencyPercentiles =
      new LatencyPercentiles(Duration.ofSeconds(60));

  @Test
  void calculatesPercentiles() {
    for (int millis = 1; millis <= 100; millis++) {
      latencyPercentiles.add(nanos(millis), 0);
    }

    assertThat(latencyPercentiles.percentile(0.5, 0)).isEqualTo(Duration.ofMillis(51));
    assertThat(latencyPercentiles.percentile(0.99, 0)).isEqualTo(Duration.ofMillis(100));
  }

  @Test
  void oldValuesDoNotCount() {
    latencyPercentiles.add(nanos(5_000), nanos(0));
    latencyPercentiles.add(nanos(10), nanos(30_000));

    assertThat(latencyPercentiles.percentile(0.99, nanos(60_000))).isEqualTo(Duration.ofSeconds(5));
    assertThat(latencyPercentiles.percentile(0.99, nanos(60_001))).isEqualTo(Duration.ofMillis(10));
    assertThat(latencyPercentiles.percentile(0.99, nanos(90_001))).isZero();
  }

  @Test
  void onlyTheLatestValuesCount() {
    latencyPercentiles.add(nanos(5_000), 0);
    for (int i = 0; i < 512; i++) {
      latencyPercentiles.add(nanos(1), 0);
    }

    assertThat(latencyPercentiles.percentile(1, 0)).isEqualTo(Duration.ofMillis(1));
  }

  private static long nanos(long millis) {
    return Duration.ofMillis(millis).toNanos();
  }
}
