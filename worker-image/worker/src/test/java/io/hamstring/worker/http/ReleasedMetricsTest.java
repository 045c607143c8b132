package io.hamstring.worker.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.contract.report.WorkerReport;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A worker still exports each released metric with its labels. */
class ReleasedMetricsTest {

  private static final String REPORT =
      """
      {"namespace": "n", "pipeline": "p", "stage": "s", "pod": "w", "state": "RUNNING",
       "partitions": [{"topic": "t"}], "recoveries": [], "rebalances": {}, "memory": {},
       "counters": {"recoveries": {}},
       "latencies": {"pollIntervalMax": 0, "commitP50": 0, "commitP99": 0,
                     "batchP50": 0, "batchP99": 0, "batchMax": 0}}
      """;

  @Test
  void releasedSeriesAreStillExported() throws IOException {
    var released = Files.readAllLines(Path.of("src/test/resources/released/d19733a3b/metrics.txt"));

    assertThat(released).isNotEmpty().isSubsetOf(exportedSeries());
  }

  static List<String> exportedSeries() throws IOException {
    var report = new ObjectMapper().findAndRegisterModules().readValue(REPORT, WorkerReport.class);
    return new WorkerMetrics(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT), () -> report)
        .scrape()
        .lines()
        .filter(line -> line.startsWith("hamstring_"))
        .map(line -> line.substring(0, line.lastIndexOf(' ')))
        // The values of these two labels differ between builds.
        .map(series -> series.replaceAll("(commit|version)=\"[^\"]*\"", "$1=\"\""))
        .toList();
  }
}
