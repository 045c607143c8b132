package io.hamstring.dns.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.support.Timestamps;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogTimeTest {

  private static final long NOW = micros("2026-03-05T00:00:00Z");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1772366400.25",
        "1772366400,25",
        "1.77236640025E9",
        "1772366400250",
        "1772366400250000",
        "1772366400250000000",
        "2026-03-01T12:00:00.25",
        "2026-03-01t12:00:00.250z",
        "2026-03-01 12:00:00,250",
        "2026-03-01 12:00:00.25 UTC",
        "2026-03-01 13:00:00.25+01",
        "2026-03-01 13:00:00.25 +0100 CET",
        "2026/03/01 7:00:00.25 -05:00",
        "Sun, 01 Mar 2026 12:00:00.25 GMT",
        "01/Mar/2026:13:00:00.25 +0100",
        "01-Mar-2026 12:00:00.250",
        "March 1, 2026 @ 12:00:00.250",
        "Sun Mar  1 12:00:00.25 UTC 2026",
        "Mar  1 12:00:00.25"
      })
  void theUsualFormsAreRead(String text) {
    assertThat(LogTime.of(text, NOW)).hasValue(micros("2026-03-01T12:00:00.25Z"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "-1",
        "01/03/2026 12:00:00",
        "2026-03-01 12:00:00 CST",
        "2026-03-01 01:00:00 PM",
        "2026-02-30T12:00:00",
        "2026-03-01T12:00:00+99:00",
        "20260301120000",
        "1e99"
      })
  void ambiguousAndImpossibleTimesAreNotGuessed(String text) {
    assertThat(LogTime.of(text, NOW)).isEmpty();
  }

  @Test
  void aTimeWithoutYearIsTheLatestThatIsNotFarAhead() {
    assertThat(LogTime.of("Dec 31 23:59:59", micros("2026-01-01T00:00:01Z")))
        .hasValue(micros("2025-12-31T23:59:59Z"));
    assertThat(LogTime.of("Jan  1 00:00:01", micros("2025-12-31T23:59:59Z")))
        .hasValue(micros("2026-01-01T00:00:01Z"));
  }

  private static long micros(String time) {
    return Timestamps.of(Instant.parse(time));
  }
}
