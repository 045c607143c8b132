package io.hamstring.dns.detector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.hamstring.dns.detector.TunnelScorer.StringSimilarity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StringSimilarityTest {

  /** The expected values were computed by another program. */
  @ParameterizedTest(name = "{0} and {1}")
  @CsvSource({
    "martha, marhta, 0.833333, 0.944444, 0.944444, 0.977778, 0.955556, 0.833333, 0.5",
    "dwayne, duane, 0.727273, 0.822222, 0.822222, 0.857778, 0.893333, 0.727273, 0.363636",
    "abc, abc, 1, 1, 1, 1, 1, 1, 1",
    "abc, xyz, 0, 0, 0, 0, 0, 0, 0",
    "a, ab, 0.666667, 0.833333, 0, 0.866667, 0, 0.666667, 0.666667"
  })
  void theSevenMeasuresMatchHamstring(
      String one,
      String other,
      double ratio,
      double jaro,
      double jaroReversed,
      double winkler,
      double winklerReversed,
      double subsequence,
      double substring) {
    double[] expected = {
      ratio, jaro, jaroReversed, winkler, winklerReversed, subsequence, substring
    };

    assertThat(StringSimilarity.of(one, other)).containsExactly(expected, within(1e-5));
    assertThat(StringSimilarity.of(other, one)).containsExactly(expected, within(1e-5));
  }

  @Test
  void emptyTextsAreSimilarButShareNoSubstring() {
    assertThat(StringSimilarity.of("", "")).containsExactly(1, 1, 1, 1, 1, 0, 0);
    assertThat(StringSimilarity.of("", "a")).containsExactly(0, 0, 0, 0, 0, 0, 0);
  }
}
