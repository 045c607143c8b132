package io.hamstring.e2e.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chart's monitors, rules and dashboards in a Prometheus that serves many teams. */
class MonitorsTest {

  private static final Path MANUAL = Path.of("../../operator/docs");

  @TempDir private Path folder;

  @Test
  void theManualsCommandLabelsRulesAndMonitors() throws IOException {
    var block = blockWith("quick-start.md", "prometheusRule.enabled");

    assertLabelsRulesAndMonitors(block.substring(block.indexOf("helm upgrade")));
  }

  @Test
  void theOptionsInTheNotesLabelRulesAndMonitors() throws IOException {
    assertLabelsRulesAndMonitors(Chart.notes(""));
  }

  private static void assertLabelsRulesAndMonitors(String options) {
    var values = new HashMap<String, String>();
    Pattern.compile("([\\w.]+)=\\$?(\\w+)")
        .matcher(options)
        .results()
        .forEach(found -> values.put(found.group(1), found.group(2)));

    var rendered = Chart.render("hamstring", "ops", values);

    for (var kind : List.of("PrometheusRule", "ServiceMonitor", "PodMonitor")) {
      assertThat(Chart.findOnly(rendered, kind).at("/metadata/labels/release").asText())
          .as(kind)
          .isEqualTo("PROMETHEUS");
    }
  }

  /** Without a value of its own, Grafana's "All" means the jobs that the variable has found. */
  @Test
  void theOperatorsDashboardShowsOnlyJobsOfTheOperator() throws IOException {
    var dashboard =
        Chart.YAML.readTree(Chart.FOLDER.resolve("files/dashboards/operator.json").toFile());

    assertThat(dashboard.findValues("allValue")).isEmpty();
    assertThat(dashboard.findValuesAsText("expr"))
        .isNotEmpty()
        .allMatch(query -> query.contains("job=~\"$job\""));
  }

  @Test
  void theServiceMonitorTakesRelabelings() throws IOException {
    var rules = "[{action: labeldrop, regex: commit}]";

    var rendered =
        Chart.render(
            "metrics: {serviceMonitor: {enabled: true, metricRelabelings: " + rules + "}}");

    assertThat(Chart.findOnly(rendered, "ServiceMonitor").findValue("metricRelabelings"))
        .isEqualTo(Chart.YAML.readTree(rules));
  }

  @Test
  @Tag("slow")
  void aPodExportsNothingForTheOperatorOrForAnotherNamespace() throws IOException {
    var exported =
        new StringBuilder(
            """
            hamstring_worker_ready{namespace="other",pipeline="dns"} 1
            hamstring:stage_cause{namespace="other"} 1
            ALERTS{namespace="other",alertstate="firing"} 1
            operator_sdk_reconciliations_failed_total 1
            jvm_memory_used_bytes{job="hamstring-operator",namespace="ops"} 1
            """);
    Pattern.compile("(?m)^\\| `(hamstring_(?!worker_)\\w+)")
        .matcher(Files.readString(MANUAL.resolve("metrics.md")))
        .results()
        .forEach(ofOperator -> exported.append(ofOperator.group(1)).append(" 1\n"));
    assertThat(exported).contains("hamstring_pipeline_condition");

    assertThat(stored(Chart.WITH_MONITORING, exported.toString()))
        .containsExactly(
            Chart.YAML.readTree(
                "{__name__: hamstring_worker_ready, job: workers, instance: w, namespace: own, pipeline: dns}"));
  }

  @Test
  @Tag("nightly")
  void theManualsRelabelingDropsTheMetricsOfKafkaClients() throws IOException {
    var kept =
        List.of(
            "hamstring_worker_ready",
            "kafka_consumer_fetch_manager_records_lag",
            "kafka_consumer_coordinator_rebalance_latency_max");
    var exported = String.join(" 1\n", kept) + " 1\nkafka_consumer_io 1\nkafka_producer_io 1\n";

    assertThat(stored(blockWith("monitoring.md", "metricRelabelings:"), exported))
        .extracting(series -> series.get("__name__").asText())
        .containsExactlyInAnyOrderElementsOf(kept);
  }

  /** What Prometheus stores of a pod in the namespace {@code own}. */
  private List<JsonNode> stored(String values, String exported) throws IOException {
    MonitoringTest.assumeInstalled("prometheus");
    var monitor = Chart.findOnly(Chart.render(values), "PodMonitor");
    var pod = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    pod.createContext(
        "/metrics",
        exchange -> {
          try (exchange) {
            exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(exported.getBytes(UTF_8));
          }
        });
    pod.start();
    var job =
        ExportedMetrics.scrapeConfig(
            monitor,
            "workers",
            "127.0.0.1:" + pod.getAddress().getPort(),
            Map.of("namespace", "own", "instance", "w"));
    try (var prometheus = PrometheusProcess.start(folder, List.of(job))) {
      CrdContract.eventually(() -> assertThat(prometheus.query("up == 1")).isNotEmpty());
      return prometheus.query("{instance='w', __name__!~'up|scrape_.*'}");
    } finally {
      pod.stop(0);
    }
  }

  private static String blockWith(String page, String text) throws IOException {
    return Pattern.compile("(?s)```\\w+\n(.*?)```")
        .matcher(Files.readString(MANUAL.resolve(page)))
        .results()
        .map(block -> block.group(1))
        .filter(block -> block.contains(text))
        .findFirst()
        .orElseThrow();
  }
}
