package io.hamstring.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The alerts that an incident must fire, each once, and no others.
 *
 * @param after about when they begin, by the chart's rules and the default thresholds
 */
record ExpectedAlerts(Duration after, List<String> names) {

  static final ExpectedAlerts NONE = new ExpectedAlerts(Duration.ZERO, List.of());

  /** The times are rounded, and one node plays several incidents at once. */
  static final int TOLERANCE_SECONDS = 90;

  /**
   * What Prometheus has recorded of one alert.
   *
   * @param after the time from the incident to its first sample
   * @param changes how often it began or ended
   */
  record Fired(String name, Duration after, int changes) {}

  /** Takes the names without the prefix {@code Hamstring}. */
  static ExpectedAlerts afterMinutes(int minutes, String... names) {
    return new ExpectedAlerts(
        Duration.ofMinutes(minutes), Stream.of(names).map(name -> "Hamstring" + name).toList());
  }

  void assertAreExactly(List<Fired> history) {
    assertThat(history).extracting(Fired::name).containsExactlyInAnyOrderElementsOf(names);
    var latest = after.plusSeconds((long) TOLERANCE_SECONDS * Waits.PATIENCE);
    assertThat(history)
        .allMatch(alert -> alert.changes == 2, "began once and ended")
        .allMatch(alert -> alert.after.compareTo(latest) <= 0, "began within " + latest);
  }
}
