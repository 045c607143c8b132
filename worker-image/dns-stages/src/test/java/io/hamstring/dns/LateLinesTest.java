package io.hamstring.dns;

import static io.hamstring.dns.DetectionChain.existing;
import static io.hamstring.dns.DetectionChain.hex;
import static io.hamstring.dns.DetectionChain.missing;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LateLinesTest {

  private static final int LATENESS = 900;
  private static final IntFunction<String> TUNNEL =
      second -> existing(second, hex(second, 60) + ".evil-tools.com");
  private static final IntFunction<String> GENERATED =
      second -> missing(second, hex(second, 16) + ".com");

  private record Delayed(int arrival, String line) {}

  /** Each client is near the threshold, and has more evidence than is kept in any case. */
  @Test
  void theOrderWithinTheAllowedLatenessDoesNotDecideAboutAnAlert() throws Exception {
    int reported = 0;
    for (int seed = 0; seed < 24; seed++) {
      var random = new Random(seed);
      boolean isTunnel = seed % 2 == 0;
      var sorted = new ArrayList<String>();
      var delayed = new ArrayList<Delayed>();
      int second = 0;
      while (second < 5_000) {
        second += isTunnel ? 1 + random.nextInt(70) : 100 + random.nextInt(3_000);
        sorted.add((isTunnel ? TUNNEL : GENERATED).apply(second));
        delayed.add(new Delayed(second + random.nextInt(LATENESS), sorted.get(sorted.size() - 1)));
      }
      delayed.sort(Comparator.comparingInt(Delayed::arrival));
      var chain = new DetectionChain();

      boolean expected = !new DetectionChain().send(sorted, 2_000).isEmpty();
      var alerts = chain.send(delayed.stream().map(Delayed::line).toList(), 1 + random.nextInt(5));

      assertThat(!alerts.isEmpty()).as("seed %d", seed).isEqualTo(expected);
      assertThat(chain.lateQueries()).as("seed %d", seed).isZero();
      reported += expected ? 1 : 0;
    }
    assertThat(reported).isBetween(3, 21);
  }

  /** These domains look chosen, so only their number is suspicious, and none is kept for longer. */
  @ParameterizedTest
  @ValueSource(ints = {600, -600})
  void aSecondSensorErasesNothing(int skew) throws Exception {
    var lines = new ArrayList<String>();
    for (int i = 0; i < 40; i++) {
      lines.add(
          missing(
              i, "gardenfurniture" + "s".repeat(i % 4) + "shop-" + (char) ('a' + i / 4) + ".com"));
      lines.add(existing(i + skew, "www.example.org"));
    }

    assertThat(new DetectionChain().send(lines, 1)).isNotEmpty();
  }

  @Test
  void queriesThatAreLaterThanAllowedAreCountedOnce() throws Exception {
    var lines = new ArrayList<String>();
    for (int second : List.of(3_000, 3_000 - LATENESS, 1_000, 1_001, 3_001)) {
      lines.addAll(List.of(TUNNEL.apply(second), GENERATED.apply(second)));
    }
    var strict = new DetectionChain();
    var patient = new DetectionChain(Map.of("allowedLateness", "1h"), Map.of());

    strict.send(lines, 2);
    patient.send(lines, 2);

    assertThat(strict.lateQueries()).isEqualTo(4);
    assertThat(patient.lateQueries()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 20})
  void theLinesThatTheCollectorRepeatsAreNotLate(int secondsApart) throws Exception {
    var chain = new DetectionChain();

    chain.send(
        IntStream.range(0, 5_000)
            .mapToObj(i -> (i % 2 == 0 ? TUNNEL : GENERATED).apply(i * secondsApart))
            .toList(),
        2_000);

    assertThat(chain.lateQueries()).isZero();
  }
}
