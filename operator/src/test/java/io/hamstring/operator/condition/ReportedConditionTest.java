package io.hamstring.operator.condition;

import static io.hamstring.operator.symptom.ConditionStatus.FALSE;
import static io.hamstring.operator.symptom.ConditionStatus.TRUE;
import static io.hamstring.operator.symptom.ConditionStatus.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.ObservedCondition;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportedConditionTest {

  private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
  private static final DebounceTimes HYSTERESIS =
      new DebounceTimes(Duration.ofSeconds(15), Duration.ofSeconds(60), Duration.ofSeconds(30));

  private ReportedCondition condition =
      new ReportedCondition(ObservedCondition.of(FALSE, "Fine", ""), T0);

  private void observe(ConditionStatus status, long second) {
    condition =
        condition.afterObservation(
            ObservedCondition.of(status, "Reason" + status, ""),
            HYSTERESIS,
            T0.plusSeconds(second));
  }

  @ParameterizedTest(name = "{0} then {1}: believed after {2} s")
  @CsvSource(
      textBlock =
          """
          FALSE,   TRUE,    15
          UNKNOWN, TRUE,    15
          TRUE,    FALSE,   60
          UNKNOWN, FALSE,   0
          FALSE,   UNKNOWN, 30
          """)
  void oppositeObservationMustLast(ConditionStatus from, ConditionStatus to, long hold) {
    condition = new ReportedCondition(ObservedCondition.of(from, "Before", ""), T0);

    observe(to, 100);
    if (hold > 0) {
      observe(to, 100 + hold - 1);
      assertThat(condition.observed().status()).isEqualTo(from);
      observe(to, 100 + hold);
    }

    assertThat(condition.observed().status()).isEqualTo(to);
    assertThat(condition.since()).isEqualTo(T0.plusSeconds(100 + hold));
  }

  @Test
  void oneHealthyObservationRestartsTheDelay() {
    observe(TRUE, 10);
    observe(FALSE, 20);
    observe(TRUE, 22);
    observe(TRUE, 36);
    assertThat(condition.observed().status()).isEqualTo(FALSE);

    observe(TRUE, 37);
    assertThat(condition.observed().status()).isEqualTo(TRUE);
  }

  @Test
  void activeSymptomStaysWithoutNewInformation() {
    observe(TRUE, 0);
    observe(TRUE, 15);
    observe(UNKNOWN, 20);
    observe(UNKNOWN, 20_000);

    assertThat(condition.observed().status()).isEqualTo(TRUE);
  }

  @Test
  void messageChangesWithItsNumber() {
    condition = new ReportedCondition(ObservedCondition.alert("Lag", 100, "100 wait"), T0);

    for (var weight : new int[] {150, 199, 60}) {
      condition =
          condition.afterObservation(
              ObservedCondition.alert("Lag", weight, weight + " wait"), HYSTERESIS, T0);
      assertThat(condition.observed().message()).isEqualTo(weight + " wait");
    }
    condition =
        condition.afterObservation(ObservedCondition.alert("Lag", 200, "200 wait"), HYSTERESIS, T0);

    assertThat(condition.observed().message()).isEqualTo("200 wait");
    assertThat(condition.since()).isEqualTo(T0);
  }
}
