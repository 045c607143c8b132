package io.hamstring.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TrendTest {

  private static Trend threads(LongUnaryOperator inMinute) {
    return new Trend(
        "worker", Quantity.THREADS, LongStream.range(0, 45).map(inMinute).boxed().toList());
  }

  @Test
  void aThreadThatIsLeftInEverySecondMinuteIsGrowth() {
    var trend = threads(minute -> 30 + minute / 2);

    assertThat(trend.grows()).isTrue();
    assertThat(trend).hasToString("worker, threads: 33, 41, 48");
  }

  @Test
  void theWarmUpIsNoGrowth() {
    assertThat(threads(minute -> 10 * Math.min(minute, 15)).grows()).isFalse();
  }

  @Test
  void singlePeaksAreNoGrowth() {
    assertThat(threads(minute -> minute > 30 && minute % 4 == 0 ? 90 : 30).grows()).isFalse();
  }
}
