package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the chart's alerts and dashboards against the metrics that operator and worker export. */
@Tag("slow")
class MonitoringTest {

  private static final Pattern METRIC =
      Pattern.compile("\\b((?:hamstring|operator_sdk|jvm|process)_[a-z0-9_]+)(?=[{\\[)\\s,]|$)");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");
  private static final Pattern SHOWN_LABEL = Pattern.compile("\\{\\{(\\w+)}}");
  private static final Pattern LABEL_VALUES = Pattern.compile("label_values\\((.*), (\\w+)\\)");
  private static final Path RUNBOOK = Path.of("../../operator/docs/runbook.md");
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A healthy pipeline has no series of these; PipelineMetricsTest checks them. */
  private static final Set<String> ONLY_WITH_PROBLEMS =
      Set.of("hamstring_pipeline_problem", "hamstring_pipeline_unjudged");

  /** The pipeline has no lookup table; StateUsageStatusTest and LookupWorkerTest check these. */
  private static final String OF_TABLES = "_lookup_";

  /** The pipeline has no sorted chain; EventTimeStatusTest and ReportMetersTest check these. */
  private static final Predicate<String> OF_CHAINS =
      Pattern.compile(
              "_event_time_|_stage_late_records|_timers|_partition_(paced|buffered_records)")
          .asPredicate();

  @TempDir static Path folder;
  private static ExportedMetrics exportedMetrics;
  private static String rendered;

  @BeforeAll
  static void start() throws Exception {
    exportedMetrics = ExportedMetrics.start(folder);
    rendered = Chart.render(Chart.WITH_MONITORING + Chart.WITHOUT_CRD);
  }

  @AfterAll
  static void end() throws Exception {
    if (exportedMetrics != null) {
      exportedMetrics.close();
    }
  }

  private static List<JsonNode> rules() {
    return Chart.findOnly(rendered, "PrometheusRule")
        .at("/spec/groups")
        .findValues("rules")
        .stream()
        .flatMap(rules -> StreamSupport.stream(rules.spliterator(), false))
        .filter(rule -> rule.has("alert"))
        .toList();
  }

  /** A query of a dashboard, and the labels that the dashboard uses from its result. */
  private record Query(String expression, List<String> labels) {
    Query {
      expression =
          expression
              .replace("$__rate_interval", "5m")
              .replace("$__interval", "1h")
              .replace("$namespace", "default")
              .replaceAll("\\$\\w+", ".*");
    }

    /** Returns a query that also has a result if nothing is wrong. */
    Query withoutComparison() {
      // The pipeline of this test has no stages for monitoring rows.
      var changed = expression.replaceAll(" (== 1|> 0)$", "").replace("monitoring.*", ".*");
      return new Query(changed, labels);
    }

    boolean hasResult(PrometheusProcess prometheus) {
      var result = prometheus.query(expression);
      return !result.isEmpty()
          && result.stream().allMatch(series -> labels.stream().allMatch(series::has));
    }
  }

  private static List<Query> queries() throws IOException {
    var queries = new ArrayList<Query>();
    for (var dashboard : dashboards()) {
      for (var target : dashboard.findParents("expr")) {
        var labels = SHOWN_LABEL.matcher(target.toString()).results().map(found -> found.group(1));
        queries.add(new Query(target.path("expr").asText(), labels.toList()));
      }
      for (var variable : dashboard.at("/templating").findValuesAsText("definition")) {
        var found = LABEL_VALUES.matcher(variable);
        assertThat(found.matches()).as(variable).isTrue();
        queries.add(new Query(found.group(1), List.of(found.group(2))));
      }
    }
    return queries;
  }

  private static List<JsonNode> dashboards() throws IOException {
    var dashboards = new ArrayList<JsonNode>();
    for (var map : Chart.findAll(rendered, "ConfigMap").toList()) {
      dashboards.add(JSON.readTree(map.path("data").elements().next().asText()));
    }
    return dashboards;
  }

  @Test
  void eachSymptomHasAnAlertAndARunbook() throws IOException {
    var symptoms = new TreeSet<String>();
    for (var series : exportedMetrics.series()) {
      if (series.startsWith("hamstring_pipeline_condition{")) {
        symptoms.add(labels(series).get("condition"));
      }
    }
    var exported = List.copyOf(symptoms);
    symptoms.removeAll(List.of("Ready", "Healthy", "Progressing", "Stalled", "SpecValid"));
    var alerts = rules().stream().map(rule -> rule.path("alert").asText()).toList();
    var runbook = Files.readString(RUNBOOK).toLowerCase(Locale.ROOT);

    assertThat(alerts)
        .as("files/alerts.yaml has one row for each symptom that the operator exports")
        .containsAll(symptoms.stream().map(symptom -> "Hamstring" + symptom).toList());
    var rows =
        alerts.stream()
            .filter(alert -> findRule(alert).path("expr").asText().contains("status=\"true\""))
            .map(alert -> alert.replace("Hamstring", ""))
            .toList();
    assertThat(rows).as("alerts use only exported conditions").isSubsetOf(exported);
    for (var alert : alerts) {
      var section = findRule(alert).at("/annotations/runbook_url").asText().split("#")[1];
      assertThat(runbook).as("a section in %s", RUNBOOK).contains("\n### " + section + "\n");
    }
  }

  private static JsonNode findRule(String alert) {
    return rules().stream()
        .filter(rule -> rule.path("alert").asText().equals(alert))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void queriedMetricsAreExported() throws IOException {
    var asked = new TreeSet<String>();
    var expressions = new ArrayList<String>();
    queries().forEach(query -> expressions.add(query.expression()));
    rules().forEach(rule -> expressions.add(rule.path("expr").asText()));
    for (var expression : expressions) {
      METRIC.matcher(expression).results().forEach(found -> asked.add(found.group(1)));
    }

    asked.removeAll(ONLY_WITH_PROBLEMS);
    asked.removeIf(OF_CHAINS);
    assertThat(asked).hasSizeGreaterThan(25);
    assertThat(exportedMetrics.names()).containsAll(asked);
  }

  @Test
  void exactlyTheDocumentedMetricsAreExported() throws IOException {
    var page = Files.readString(Path.of("../../operator/docs/metrics.md"));
    var documented =
        Pattern.compile("`(hamstring_\\w+)")
            .matcher(page)
            .results()
            .map(found -> found.group(1))
            .toList();

    // A timer has no metric of its own name, but one with the suffix "_count".
    assertThat(documented)
        .filteredOn(name -> !ONLY_WITH_PROBLEMS.contains(name) && !name.contains(OF_TABLES))
        .filteredOn(OF_CHAINS.negate())
        .allSatisfy(
            name -> assertThat(exportedMetrics.names()).containsAnyOf(name, name + "_count"));
    assertThat(exportedMetrics.names())
        .filteredOn(name -> name.startsWith("hamstring_"))
        .map(name -> name.replaceAll("_(count|sum|max|bucket)$", ""))
        .isSubsetOf(documented);
  }

  @Test
  void noQueryAddsUpStagesOfDifferentPipelines() throws IOException {
    assertThat(queries())
        .extracting(Query::expression)
        .filteredOn(query -> query.matches(".* by \\([^)]*stage.*"))
        .isNotEmpty()
        .allMatch(query -> query.contains("by (namespace, pipeline, stage"));
  }

  @Test
  void dashboardsAreValid() throws IOException {
    var titles = new TreeSet<String>();
    for (var dashboard : dashboards()) {
      titles.add(dashboard.path("title").asText());
      assertThat(dashboard.path("uid").asText()).matches("[a-z-]{1,40}");
      assertThat(dashboard.path("schemaVersion").asInt()).isGreaterThanOrEqualTo(36);
      var ids = dashboard.path("panels").findValuesAsText("id");
      assertThat(ids).doesNotHaveDuplicates().isNotEmpty();
      for (var panel : dashboard.path("panels")) {
        assertThat(panel.path("type").asText()).isIn("stat", "table", "timeseries");
        assertThat(panel.at("/gridPos/x").asInt() + panel.at("/gridPos/w").asInt())
            .isLessThanOrEqualTo(24);
        assertThat(panel.path("targets")).isNotEmpty();
        assertThat(panel.at("/datasource/uid").asText()).isIn("${datasource}", "${clickhouse}");
      }
    }
    assertThat(titles)
        .containsExactly(
            "Hamstring / Operator",
            "Hamstring / Pipelines",
            "Hamstring / Sink",
            "Hamstring / Workers");
  }

  @Test
  void queriesHaveResultsInPrometheus() throws Exception {
    assumeInstalled("prometheus");
    var afterADeath = new ArrayList<Query>();
    var always = new ArrayList<Query>();
    for (var query : queries()) {
      if (query.expression().contains("hamstring_fencing")) {
        afterADeath.add(query);
      } else if (!OF_CHAINS.test(query.expression())) {
        always.add(query.withoutComparison());
      }
    }
    assertThat(afterADeath).isNotEmpty();
    assertThat(always).hasSizeGreaterThan(50);

    try (var prometheus = exportedMetrics.startPrometheus(folder.resolve("prometheus"), rendered)) {
      eventually(() -> assertThat(always).allMatch(query -> query.hasResult(prometheus)));
      eventually(
          () ->
              assertThat(rules())
                  .extracting(rule -> rule.path("expr").asText())
                  .as("no alert while nothing is wrong")
                  .allMatch(expression -> prometheus.query(expression).isEmpty()));

      exportedMetrics.killWorker();

      eventually(() -> assertThat(afterADeath).allMatch(query -> query.hasResult(prometheus)));
    }
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofMinutes(1)).untilAsserted(assertion);
  }

  /** Uses the scraped series, with the labels that Prometheus adds. */
  @Test
  void alertsFireAndResolve() throws Exception {
    assumeInstalled("promtool");
    for (var rule : rules()) {
      file("rules.yaml", groups(List.of(rule)));
      promtool(
          "test",
          "rules",
          file(
              "tests.yaml",
              Map.of(
                  "rule_files",
                  List.of("rules.yaml"),
                  "evaluation_interval",
                  "30s",
                  "tests",
                  List.of(alertTest(rule)))));
    }
  }

  private Map<String, Object> alertTest(JsonNode rule) {
    var alert = rule.path("alert").asText();
    var inputs = new ArrayList<Map<String, String>>();
    var labels = new LinkedHashMap<String, String>();
    labels.put("severity", rule.at("/labels/severity").asText());
    // An AlertmanagerConfig routes only the alerts of its own namespace.
    labels.put("namespace", "ops");
    inputs.add(input("hamstring_operator_leading", "1x200"));
    var stages = "";
    // The problem starts after 20 minutes and ends 40 minutes later.
    switch (alert) {
      case "HamstringOperatorDown" -> {
        inputs.set(0, input("hamstring_operator_leading", "1x40 _x80 1x80"));
        labels.put("job", "hamstring-operator");
      }
      case "HamstringOperatorCannotWatch" -> {
        var series = input("hamstring_operator_unwatched_namespace", "0x40 1x80 0x80");
        inputs.add(series);
        labels.put("watched_namespace", "*");
      }
      case "HamstringOperatorCrdOutdated" ->
          inputs.add(input("hamstring_operator_crd_missing_fields", "0x40 3x80 0x80"));
      case "HamstringOperatorReconcileFails" -> {
        inputs.add(input("operator_sdk_reconciliations_failed_total", "0x40 0+1x80 80x80"));
        labels.put("exception", "IllegalStateException");
      }
      case "HamstringStatusWritesFail" -> {
        inputs.add(input("hamstring_pipeline_status_write_failing", "0x40 1x80 0x80"));
        labels.put("namespace", "default");
        labels.put("pipeline", "minimal");
      }
      case "HamstringStateNearlyFull" -> {
        inputs.add(input("hamstring_stage_state_nearly_full", "0x40 1x80 0x80"));
        labels.put("namespace", "default");
        labels.put("pipeline", "minimal");
      }
      case "HamstringPartitionBlocked" -> {
        inputs.add(problem("PoisonRecords", "PartitionBlocked"));
        labels.put("namespace", "default");
        labels.put("pipeline", "minimal");
        stages = "Stage a: PartitionBlocked. ";
      }
      case "HamstringOperatorQueueStuck" -> {
        var series = input("operator_sdk_reconciliations_queue_size", "0x40 50x80 0x80");
        inputs.add(series);
        labels.putAll(labels(series.get("series")));
      }
      case "HamstringOperatorMemory" -> {
        inputs.add(
            input("jvm_memory_used_bytes{area=\"heap\",id=\"Tenured Gen\"", "10x40 95x80 10x80"));
        inputs.add(input("jvm_memory_max_bytes{area=\"heap\",id=\"Tenured Gen\"", "100x200"));
        labels.put("pod", "operator-0");
      }
      default -> {
        var expression = rule.path("expr").asText();
        var condition = labels(expression).get("condition");
        if (expression.contains("status=")) {
          inputs.add(
              input(
                  "hamstring_pipeline_condition{condition=\"" + condition + "\"",
                  "0x40 1x80 0x80",
                  "status=\"" + statusIn(rule) + "\""));
        } else {
          inputs.add(problem(condition, "Example"));
          stages = "Stage a: Example. ";
        }
        inputs.add(input("hamstring_stage_workers", "1x200", "state=\"wanted\""));
        labels.put("namespace", "default");
        labels.put("pipeline", "minimal");
      }
    }
    var fires = new LinkedHashMap<String, Object>();
    fires.put("exp_labels", labels);
    var annotations = new LinkedHashMap<String, String>();
    for (var annotation : rule.path("annotations").properties()) {
      var text = annotation.getValue().asText().replaceFirst("^\\{\\{ range .* end }}", stages);
      annotations.put(annotation.getKey(), expandLabels(text, labels));
    }
    fires.put("exp_annotations", annotations);
    return Map.of(
        "interval",
        "30s",
        "input_series",
        inputs,
        "alert_rule_test",
        List.of(
            expectAlerts("19m", alert, List.of()),
            expectAlerts("58m", alert, List.of(fires)),
            expectAlerts("95m", alert, List.of())));
  }

  private static Map<String, String> problem(String condition, String reason) {
    return Map.of(
        "series",
        "hamstring_pipeline_problem{namespace='default',pipeline='minimal',stage='a',condition='%s',reason='%s'}"
            .formatted(condition, reason),
        "values",
        "_x40 1x80 stale");
  }

  private static String statusIn(JsonNode rule) {
    var expression = rule.path("expr").asText();
    return expression.replaceAll("(?s).*?status=\"(\\w+)\".*", "$1");
  }

  private static Map<String, Object> expectAlerts(String time, String alert, List<?> expected) {
    return Map.of("eval_time", time, "alertname", alert, "exp_alerts", expected);
  }

  private static String expandLabels(String text, Map<String, String> labels) {
    var filled = text;
    for (var label : labels.entrySet()) {
      filled = filled.replace("{{ $labels." + label.getKey() + " }}", label.getValue());
    }
    return filled;
  }

  /**
   * Returns an input series for promtool: the first scraped series that starts with {@code start}
   * and contains all {@code words}.
   */
  private static Map<String, String> input(String start, String values, String... words) {
    var found =
        exportedMetrics.series().stream()
            .filter(series -> series.startsWith(start))
            .filter(series -> List.of(words).stream().allMatch(series::contains))
            .findFirst()
            .orElseThrow(() -> new AssertionError("there is no exported series " + start));
    var target = "job=\"hamstring-operator\",pod=\"operator-0\"";
    if (!found.contains("namespace=")) {
      target += ",namespace=\"ops\"";
    }
    return Map.of(
        "series",
        found.endsWith("}")
            ? found.replaceAll("}$", "," + target + "}")
            : found + "{" + target + "}",
        "values",
        values);
  }

  private static Map<String, String> labels(String series) {
    return LABEL
        .matcher(series)
        .results()
        .collect(
            Collectors.toMap(
                found -> found.group(1), found -> found.group(2), (one, other) -> one));
  }

  private static Map<String, Object> groups(List<?> rules) {
    return Map.of("groups", List.of(Map.of("name", "all", "rules", rules)));
  }

  private static Path file(String name, Object content) throws IOException {
    return Files.writeString(folder.resolve(name), Chart.YAML.writeValueAsString(content));
  }

  static void assumeInstalled(String program) {
    var path = System.getenv("PATH").split(":");
    assumeTrue(
        List.of(path).stream().anyMatch(part -> Files.isExecutable(Path.of(part, program))),
        program + " is not on the PATH; it comes with Debian's package prometheus");
  }

  static void promtool(String command, String sub, Path file) throws Exception {
    var process =
        new ProcessBuilder("promtool", command, sub, file.getFileName().toString())
            .directory(file.getParent().toFile())
            .redirectErrorStream(true)
            .start();
    var output = new String(process.getInputStream().readAllBytes());
    assertThat(process.waitFor()).as(output).isZero();
  }

  @Test
  void helmTestRunsAPipeline() throws Exception {
    var tried = exportedMetrics.runHelmTest();

    assertThat(tried.getKey()).as(tried.getValue()).isZero();
    assertThat(tried.getValue()).contains("the pipeline is Ready");
  }
}
