package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The alerts of one pipeline in Prometheus. */
final class AlertHistory {

  private final Prometheus prometheus;
  private final TestPipeline pipeline;
  private final ExpectedAlerts expected;
  private String pipelinePattern;
  private Instant began = Instant.now();

  AlertHistory(Prometheus prometheus, TestPipeline pipeline, ExpectedAlerts expected) {
    this.prometheus = prometheus;
    this.pipeline = pipeline;
    this.expected = expected;
    pipelinePattern = pipeline.name();
  }

  /** Also counts the alerts about the operator, which have no pipeline. */
  void includeOperator() {
    pipelinePattern += "|";
  }

  /** The expected time counts from now. */
  void startClock() {
    began = Instant.now();
  }

  private String firing(String name) {
    return "ALERTS{pipeline=~'%s',alertstate='firing',alertname=~'%s'}"
        .formatted(pipelinePattern, name);
  }

  List<String> present() {
    return prometheus.alertNames(firing(".+"));
  }

  private List<String> fired() {
    return prometheus.alertNames("max_over_time(" + firing(".+") + "[1h])");
  }

  void awaitExpected() {
    int seconds = (int) expected.after().toSeconds() + ExpectedAlerts.TOLERANCE_SECONDS;
    for (var name : expected.names()) {
      within(seconds, () -> assertThat(fired()).contains(name));
    }
    pipeline.report("Healthy");
  }

  /** Waits for an alert that names this reason, and the command that shows the rest. */
  void awaitDescription(String reason, int seconds) {
    var start = "Stage work: %s. kubectl -n default get hpl %s ".formatted(reason, pipeline.name());
    within(
        seconds,
        () -> assertThat(prometheus.descriptions()).anyMatch(text -> text.startsWith(start)));
  }

  /** Waits until no alert can follow, because the pipeline is healthy. */
  void awaitQuiet(int seconds) {
    var query =
        "hamstring_pipeline_condition{pipeline='%s',condition='Healthy',status='true'} unless on () ALERTS{pipeline=~'%s'}"
            .formatted(pipeline.name(), pipelinePattern);
    within(seconds, () -> assertThat(prometheus.values(query)).as(query).containsExactly(1.0));
  }

  void assertAsExpected() {
    var history = fired().stream().map(this::historyOf).toList();
    TestCluster.report(pipeline.name(), "fired " + history);
    expected.assertAreExactly(history);
  }

  private ExpectedAlerts.Fired historyOf(String name) {
    double first = value("min(min_over_time(timestamp(" + firing(name) + ")[1h:5s]))");
    double changes = value("changes((max(" + firing(name) + ") or vector(0))[1h:1s])");
    return new ExpectedAlerts.Fired(
        name, Duration.ofSeconds((long) first - began.getEpochSecond()), (int) changes);
  }

  private double value(String query) {
    var values = prometheus.values(query);
    assertThat(values).as(query).hasSize(1);
    return values.get(0);
  }
}
