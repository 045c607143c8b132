package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.e2e.compatibility.Release;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Values and alerts of released charts keep working. */
class ReleasedValuesTest {

  @ParameterizedTest
  @EnumSource
  void copyOfTheReleasedValuesGivesTheDefaultSettings(Release release) {
    assertThat(variables(release.text("values.yaml"))).isEqualTo(variables(""));
  }

  /** With --reuse-values, Helm replaces the chart's defaults by those of the installed release. */
  @ParameterizedTest
  @EnumSource(from = "SECOND")
  void upgradeWithReusedValuesNeedsNoNewDefault(Release release) {
    var chart = Chart.copy((file, text) -> file.equals("values.yaml") ? release.text(file) : text);

    assertThat(Chart.variables(Chart.render(chart, Chart.WITH_MONITORING)))
        .isEqualTo(variables(""));
  }

  @Test
  void sweepIntervalWinsOnlyOverTheDefault() throws IOException {
    assertThat(variables("sweepInterval: 9s")).containsEntry("HAMSTRING_POLL_INTERVAL", "9s");
    assertThat(variables("{sweepInterval: 9s, pollInterval: 2s}"))
        .containsEntry("HAMSTRING_POLL_INTERVAL", "2s");
    assertThat(Chart.notes("sweepInterval: 9s")).contains("sweepInterval is deprecated");
  }

  @Test
  void deprecatedVariablesAreSetOnceAndAsText() {
    var values =
        """
        env: {LIMIT: 1800000, FLAG: false, TEXT: 'no: "{{ a }}"', BOTH: old, HAMSTRING_LOG_LEVEL: DEBUG}
        envValueFrom: {KEY: {secretKeyRef: {name: a, key: b}}}
        extraEnv: [{name: BOTH, value: new}]
        """;

    assertThat(variables(values))
        .containsEntry("LIMIT", "1800000")
        .containsEntry("FLAG", "false")
        .containsEntry("TEXT", "no: \"{{ a }}\"")
        .containsEntry("BOTH", "new")
        .containsEntry("HAMSTRING_LOG_LEVEL", "DEBUG")
        .containsEntry("KEY", "{\"secretKeyRef\":{\"key\":\"b\",\"name\":\"a\"}}");
  }

  @ParameterizedTest
  @EnumSource(from = "SECOND")
  void releasedAlertsStillExist(Release release) {
    var alerts =
        Chart.findOnly(Chart.render(Chart.WITH_MONITORING), "PrometheusRule").findValues("alert");

    assertThat(release.tree("names.yaml").required("alerts")).isSubsetOf(alerts);
  }

  private static Map<String, String> variables(String values) {
    return Chart.variables(Chart.render(values));
  }
}
