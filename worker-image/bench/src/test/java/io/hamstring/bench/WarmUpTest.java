package io.hamstring.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WarmUpTest {

  @ParameterizedTest
  @CsvSource({
    "2, 6, '100 101 300', 2",
    "2, 6, '100 200 300 310 500', 4",
    "2, 3, '100 200 300 400', 3",
    "4, 6, '100 100 50 100 100', 4",
    "0, 0, '100', 0"
  })
  void lastsWhileOneCandidateGetsFaster(int min, int max, String speeds, int expected) {
    var warmUp = new WarmUp(new WarmUp.Length(min, max));
    var next = Stream.of(speeds.split(" ")).map(Double::valueOf).iterator();

    int rounds = 0;
    for (; !warmUp.isOver(); rounds++) {
      warmUp.roundEnded(Map.of("steady", 100.0, "other", next.next()), 0);
    }

    assertThat(rounds).isEqualTo(expected);
  }

  @Test
  void lastsWhileTheJvmCompiles() {
    var warmUp = new WarmUp(new WarmUp.Length(1, 6));
    var speeds = Map.of("steady", 100.0);

    warmUp.roundEnded(speeds, 0.5);
    warmUp.roundEnded(speeds, 0.2);
    assertThat(warmUp.isOver()).isFalse();

    warmUp.roundEnded(speeds, 0.05);
    assertThat(warmUp.isOver()).isTrue();
  }
}
