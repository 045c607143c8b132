package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what the dashboards display, using promtool and a scrape interval of 30 seconds. */
@Tag("slow")
class DashboardsTest {

  @TempDir private Path folder;

  private static JsonNode dashboard(String name) throws IOException {
    return Chart.YAML.readTree(Chart.FOLDER.resolve("files/dashboards/" + name + ".json").toFile());
  }

  @Test
  void fileNamesDoNotCollideWithOtherCharts() {
    assertThat(Chart.findAll(Chart.render(Chart.WITH_MONITORING + Chart.WITHOUT_CRD), "ConfigMap"))
        .extracting(map -> map.path("data").fieldNames().next())
        .containsExactlyInAnyOrder(
            "hamstring-operator.json",
            "hamstring-pipelines.json",
            "hamstring-sink.json",
            "hamstring-workers.json");
  }

  /** By default, Grafana displays values of 80 and above in red. */
  @ParameterizedTest
  @ValueSource(strings = {"pipelines", "workers", "sink"})
  void statPanelsSetTheirColors(String name) throws IOException {
    assertThat(dashboard(name).path("panels"))
        .filteredOn(panel -> panel.path("type").asText().equals("stat"))
        .extracting(panel -> panel.at("/fieldConfig/defaults"))
        .isNotEmpty()
        .allMatch(field -> field.has("thresholds") || field.path("color").has("fixedColor"));
  }

  @Test
  void theProblemsTableShowsStatusStageAndReason() throws Exception {
    var table =
        dashboard("pipelines")
            .path("panels")
            .valueStream()
            .filter(panel -> panel.path("type").asText().equals("table"))
            .findFirst()
            .orElseThrow();

    evaluate(
        table,
        """
        input_series:
          - {series: 'hamstring_pipeline_problem{condition="DataLoss",stage="a",reason="OffsetsLost"}', values: 1}
          - {series: 'hamstring_pipeline_condition{condition="DataLoss",status="true"}', values: 1}
          - {series: 'hamstring_pipeline_condition{condition="Ready",status="false"}', values: 1}
          - {series: 'hamstring_pipeline_condition{condition="Stalled",status="true"}', values: 1}
          - {series: 'hamstring_pipeline_condition{condition="SpecValid",status="true"}', values: 1}
          - {series: 'hamstring_pipeline_condition{condition="SpecValid",status="false"}', values: 0}
        promql_expr_test:
          - expr: 'QUERY'
            exp_samples:
              - {labels: '{condition="DataLoss",status="true",stage="a",reason="OffsetsLost"}', value: 1}
              - {labels: '{condition="Ready",status="false"}', value: 1}
              - {labels: '{condition="Stalled",status="true"}', value: 1}
        """);
  }

  /** Steps fall between scrapes. The series contains a failed scrape and a process restart. */
  @ParameterizedTest
  @CsvSource({
    "pipelines, 0, hamstring_worker_recoveries_total",
    "workers, 0, hamstring_worker_recoveries_total",
    "pipelines, 1, hamstring_fencing_seconds_count",
    "workers, 1, hamstring_fencing_seconds_count"
  })
  void annotationsMarkEachEventOnce(String name, int index, String metric) throws Exception {
    var test =
        new StringBuilder(
            """
            input_series: [{series: '%s{result="removed"}', values: 0 1 1 1 2 2 stale 2 2 3 3 0 0 1 1}]
            promql_expr_test:
            """
                .formatted(metric));
    var marks = ".##..#.#";
    for (int minute = 0; minute < marks.length(); minute++) {
      test.append(
          "  - {expr: 'count(QUERY)', eval_time: %dm10s, exp_samples: [%s]}%n"
              .formatted(minute, marks.charAt(minute) == '#' ? "{labels: '{}', value: 1}" : ""));
    }

    evaluate(dashboard(name).at("/annotations/list/" + index), test.toString());
  }

  private void evaluate(JsonNode element, String test) throws Exception {
    MonitoringTest.assumeInstalled("promtool");
    var query =
        element.findValue("expr").asText().replace("$__interval", "1m").replaceAll("\\$\\w+", ".*");
    var tests = "tests:\n- interval: 30s\n" + test.replace("QUERY", query).indent(2);
    MonitoringTest.promtool(
        "test", "rules", Files.writeString(folder.resolve("tests.yaml"), tests));
  }
}
