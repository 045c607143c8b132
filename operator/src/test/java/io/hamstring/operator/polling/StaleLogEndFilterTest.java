package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The log has reached offset 100 in leader epoch 2. */
class StaleLogEndFilterTest {

  private static final TopicPartition INPUT = new TopicPartition("in", 0);
  private static final long UNKNOWN = -1;

  private LeaderOffsets current;
  private int lookups;
  private final StaleLogEndFilter filter =
      new StaleLogEndFilter(
          (partitions, brokers) -> {
            lookups++;
            return CompletableFuture.completedFuture(
                current == null ? Map.of() : Map.of(INPUT, current));
          });

  @Test
  void growingLogNeedsNoLookup() {
    assertThat(List.of(poll(100, 2, 100), poll(120, 3, 110), poll(120, 3, 5)))
        .containsExactly(100L, 120L, 120L);
    assertThat(lookups).isZero();
  }

  @Test
  void staleEndIsNeverShown() {
    assertThat(List.of(poll(40, 1, 100), poll(40, 1, 100))).containsOnly(UNKNOWN);
    current = new LeaderOffsets(100, 100, 2);
    assertThat(List.of(poll(40, 1, 100), poll(40, 1, 30), poll(100, 2, 100))).containsOnly(100L);
  }

  @ParameterizedTest(name = "committed offset {0}")
  @ValueSource(longs = {40, 100})
  void restoreWithALowerEpochIsVerifiedOnce(long committed) {
    poll(100, 2, 100);
    current = new LeaderOffsets(45, 45, 1);

    assertThat(List.of(poll(40, 1, committed), poll(50, 1, committed))).containsExactly(40L, 50L);
    assertThat(lookups).isOne();
  }

  @Test
  void growthDuringTheVerificationDoesNotHideARestore() {
    poll(100, 2, 100);
    assertThat(List.of(poll(40, 1, 40), poll(50, 1, 40), poll(120, 1, 40))).containsOnly(UNKNOWN);
    current = new LeaderOffsets(130, 130, 1);

    assertThat(List.of(poll(130, 1, 40), poll(130, 1, 40), poll(130, 1, 40)))
        .containsExactly(40L, 40L, 130L);
  }

  private long poll(long end, int epoch, long committed) {
    var reported = new LeaderOffsets(end, end, epoch);
    return filter
        .verify(Map.of(INPUT, reported), Map.of(INPUT, committed), List.of())
        .join()
        .getOrDefault(INPUT, Optional.of(reported))
        .map(LeaderOffsets::logEnd)
        .orElse(UNKNOWN);
  }
}
