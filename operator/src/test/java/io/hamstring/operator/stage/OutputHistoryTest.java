package io.hamstring.operator.stage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Decides whether a new version without outputs deserves a warning. */
class OutputHistoryTest {

  @ParameterizedTest
  @CsvSource({
    "1000, 100, 1000, 0, MISSING",
    "1000, 100,  999, 0, AWAITED",
    "1000, 100, 5000, 1,",
    "1000,  99, 5000, 0,",
    "  99,  99, 5000, 0,",
    "   0,   0, 5000, 0,"
  })
  void warningNeedsAKnownShareAndThenManyInputsWithoutOutput(
      long inputsBefore, long outputsBefore, long inputs, long outputs, OutputHistory expected) {
    var before = OutputHistory.next(null, inputsBefore, outputsBefore);

    assertThat(OutputHistory.next(OutputHistory.ofNextVersion(before), inputs, outputs))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"USUAL", "AWAITED", "MISSING"})
  void historyOutlastsTheWorkers(OutputHistory known) {
    assertThat(OutputHistory.next(known, 0, 0)).isEqualTo(known);
  }

  @ParameterizedTest
  @CsvSource({"AWAITED", "MISSING"})
  void versionAfterOneWithoutOutputGetsNoWarning(OutputHistory known) {
    assertThat(OutputHistory.next(OutputHistory.ofNextVersion(known), 5000, 0)).isNull();
  }
}
