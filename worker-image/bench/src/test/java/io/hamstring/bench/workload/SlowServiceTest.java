package io.hamstring.bench.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.hamstring.bench.workload.Input.Position;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SlowServiceTest {

  @Test
  void theLimitFollowsFromTheDurationsOfTheCalls() {
    var service = SlowService.skewed();
    var millis =
        IntStream.range(0, 10_000)
            .mapToLong(number -> service.duration(Position.of(number)).toMillis())
            .summaryStatistics();

    assertThat(millis.getMax()).isEqualTo(500);
    assertThat(service.limit()).isCloseTo(256_000 / millis.getAverage(), within(0.01));
    assertThat(SlowService.even().limit()).isEqualTo(12_800);
  }

  @Test
  void theCallsAreForAllKeysAndEachKeyStaysInItsPartition() {
    var input = new Input(100, 10_000);
    var positions = IntStream.range(0, 200_000).mapToObj(Position::of).toList();

    assertThat(positions.stream().mapToInt(input::keyNumber).distinct().count()).isEqualTo(10_000);
    assertThat(positions.stream().filter(at -> input.keyNumber(at) % 6 != at.partition()))
        .isEmpty();
  }
}
