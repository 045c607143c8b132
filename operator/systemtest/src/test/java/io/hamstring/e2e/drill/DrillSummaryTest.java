package io.hamstring.e2e.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.e2e.drill.DrillRun.Result;
import java.util.List;
import org.junit.jupiter.api.Test;

class DrillSummaryTest {

  private static Result run(Double takeover, double interruption, Double byReturn) {
    return new Result("a", takeover, interruption, byReturn, 0, 0, true, 0.5, List.of());
  }

  @Test
  void showsMedianAndWorstValueOfEachFigure() {
    var runs =
        List.of(run(5.0, 0.4, 0.4), run(0.1, 0.9, 0.8), run(0.4, 0.3, 0.1), run(0.2, 0.6, 0.3));

    assertThat(DrillSummary.of(runs).lines())
        .containsExactly(
            "takeover: median 0.30 s, worst 5.00 s",
            "interruption: median 0.50 s, worst 0.90 s",
            "interruption by the return: median 0.35 s, worst 0.80 s");
  }

  @Test
  void runWithoutTakeoverIsTheWorst() {
    var runs = List.of(run(null, 0.1, null), run(0.2, 0.1, null), run(0.4, 0.1, null));

    assertThat(DrillSummary.of(runs).lines())
        .containsExactly(
            "takeover: median 0.40 s, worst never", "interruption: median 0.10 s, worst 0.10 s");
  }
}
