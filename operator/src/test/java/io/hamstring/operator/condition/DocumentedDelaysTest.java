package io.hamstring.operator.condition;

import static io.hamstring.operator.condition.SimulatedOperator.POLL_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.controller.OperatorSettings;
import io.hamstring.operator.status.SimulatedChain;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TimeScale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Measures the manual's times from a fault to its condition on the simulated clock. */
class DocumentedDelaysTest {

  private static final Path PAGE =
      Path.of(System.getProperty("basedir", "."), "docs/monitoring.md");

  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| \\[`(\\w+)`][^|]+\\|[^|]+\\|([^|]+)");
  private static final Pattern ENTRY = Pattern.compile("(\\d+) (s|min)( \\([^)]+\\)|)");

  /**
   * An entry of the table.
   *
   * @param fault the condition, followed by the parenthesized text after the time
   */
  record Delay(String condition, String fault, long time, String unit) {}

  static List<Delay> delays() throws IOException {
    return ROW.matcher(Files.readString(PAGE))
        .results()
        .flatMap(DocumentedDelaysTest::delaysIn)
        .toList();
  }

  private static Stream<Delay> delaysIn(MatchResult row) {
    var condition = row.group(1);
    return ENTRY
        .matcher(row.group(2))
        .results()
        .map(
            one ->
                new Delay(
                    condition,
                    condition + one.group(3),
                    Long.parseLong(one.group(1)),
                    one.group(2)));
  }

  @Test
  void theTableHasEachCondition() throws IOException {
    assertThat(delays())
        .extracting(Delay::condition)
        .hasSameElementsAs(Stream.of(SymptomType.values()).map(SymptomType::id).toList());
  }

  @Test
  void theSimulationHasTheDefaultSettings() {
    var config = new TelemetryConfig(OperatorSettings.DEFAULT_POLL_INTERVAL, TimeScale.REAL_TIME);

    assertThat(config.pollInterval()).hasSeconds(POLL_SECONDS);
    assertThat(config.thresholds(TimedFault.PIPELINE)).isEqualTo(SimulatedOperator.THRESHOLDS);
  }

  @ParameterizedTest
  @MethodSource("delays")
  void theConditionAppearsAfterItsDocumentedTime(Delay delay) {
    long seconds =
        switch (delay.fault()) {
          case "EventTimeStalled" -> inChain(delay, chain -> chain.first.input(0).holdsTime = true);
          case "LateRecords" -> inChain(delay, chain -> chain.sort.lateRecords++);
          default -> new TimedFault(delay.fault()).secondsUntil(delay.condition());
        };

    assertThat(delay.unit().equals("min") ? Math.round(seconds / 60.0) : seconds)
        .as("%s, measured as %s s", delay, seconds)
        .isEqualTo(delay.time());
  }

  private static long inChain(Delay delay, Consumer<SimulatedChain> fault) {
    var chain = SimulatedChain.running();
    fault.accept(chain);
    return chain.secondsUntil(SymptomType.ofId(delay.condition()).orElseThrow());
  }
}
