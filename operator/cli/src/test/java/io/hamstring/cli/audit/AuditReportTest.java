package io.hamstring.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.cli.audit.AuditReport.DetectionQuality;
import io.hamstring.cli.audit.AuditReport.StageResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditReportTest {

  @Test
  void reportFileHasTheDocumentedKeys(@TempDir Path folder) throws IOException {
    var file = folder.resolve("new/folder/report.json");

    report(2, 1, 0).writeTo(file);

    var json = new ObjectMapper().readTree(file.toFile());
    assertThat(json.get("records").asLong()).isEqualTo(100);
    assertThat(json.get("seconds").asDouble()).isEqualTo(1.5);
    assertThat(json.get("lost").asLong()).isEqualTo(2);
    assertThat(json.get("doubled").asLong()).isEqualTo(1);
    assertThat(json.get("alerts").asLong()).isEqualTo(7);
    assertThat(json.get("detection").get("precision").asDouble()).isEqualTo(0.5);
    assertThat(json.get("detection").get("recall").asDouble()).isEqualTo(0.5);
    assertThat(json.get("detection").get("missed").get(0).asText()).isEqualTo("10.0.0.2 (pairs)");
    assertThat(json.get("planted").get("10.0.0.1").asText()).isEqualTo("hex");
    var stage = json.get("stages").get(0);
    assertThat(stage.get("name").asText()).isEqualTo("filter");
    assertThat(stage.get("type").asText()).isEqualTo("prefilter");
    assertThat(stage.get("in").asLong()).isEqualTo(100);
    assertThat(stage.get("out").asLong()).isEqualTo(90);
    assertThat(stage.get("rejected").get("ts: Timestamp").asLong()).isEqualTo(3);
    assertThat(stage.get("lost").asLong()).isEqualTo(2);
    assertThat(stage.get("doubled").asLong()).isEqualTo(1);
  }

  @Test
  void acknowledgedRecordsMissingFromTheInputTopicAreLost() {
    assertThat(report(0, 0, 4).lost()).isEqualTo(4);
    assertThat(report(0, 0, 4).exactlyOnce()).isFalse();
    assertThat(report(0, 0, 0).exactlyOnce()).isTrue();
    assertThat(report(0, 0, 0).failure()).isEmpty();
    assertThat(report(0, 0, 1).failure()).isPresent();
  }

  @Test
  void tableEndsWithTheTotalsOfTheRun() {
    var lines = report(2, 1, 0).lines();

    assertThat(lines.get(lines.size() - 1))
        .isEqualTo("100 records in 1.5 s, 7 alerts: 2 lost, 1 duplicated");
    assertThat(lines)
        .contains(
            "  filter rejected: 3 (ts: Timestamp)",
            "    in topic dead: 3 (no destination reveiw)",
            "  filter lost: in-0-8",
            "detection: precision=0.500 recall=0.500",
            "  not found: 10.0.0.2 (pairs)",
            "  false positive: 10.0.0.9");
  }

  @Test
  void precisionAndRecallAreOneWithoutClients() {
    assertThat(DetectionQuality.of(Map.of(), Set.of()).precision()).isEqualTo(1);
    assertThat(DetectionQuality.of(Map.of(), Set.of()).recall()).isEqualTo(1);
    assertThat(DetectionQuality.of(Map.of("10.0.0.1", "hex"), Set.of()).recall()).isZero();
  }

  @Test
  void theLastLineNamesDeadLetters() {
    var rejected =
        Map.of("dead-lettered: a", 2L, "dead-lettered: b", 3L, "skipped: c", 1L, "a rule", 4L);

    assertThat(report(0, 0, 0, rejected).lines())
        .last()
        .asString()
        .endsWith("duplicated; 5 went to a dead-letter topic; 1 failed and got skipped");
  }

  @Test
  void onlyTheMostFrequentOfManyReasonsArePrinted() {
    var rejected = new TreeMap<>(Map.of("usual", 7L));
    IntStream.range(0, 20_000).forEach(order -> rejected.put("order " + order, 1L));

    assertThat(report(0, 0, 0, rejected).lines())
        .filteredOn(line -> line.startsWith("  filter rejected"))
        .hasSize(21)
        .endsWith("  filter rejected: 7 (usual)", "  filter rejected: 19981 (other rules)");
  }

  @Test
  void aReasonThatQuotesARecordStaysOneLine() {
    assertThat(report(0, 0, 0, Map.of("bad \u001b[31m\nforged", 3L)).lines())
        .contains("  filter rejected: 3 (bad \\x1b[31m\\nforged)");
  }

  @Test
  void theOutputsOfACollectorAreExplainedAsBatches() {
    var none = Map.<String, Long>of();
    var collector =
        new StageResult(
            "dns",
            "collector",
            20_000,
            47,
            none,
            none,
            none,
            0,
            0,
            0,
            0,
            0,
            List.of(),
            null,
            null,
            null);
    var report =
        new AuditReport(20_000, 1, 0, 0, null, List.of(), null, null, List.of(collector), null);

    assertThat(report.details())
        .contains("  dns groups the lines into batches: each of its 47 outputs is one batch");
    assertThat(report(0, 0, 0).details()).noneMatch(line -> line.contains("batch"));
  }

  private static AuditReport report(long lost, long doubled, long missing) {
    return report(lost, doubled, missing, Map.of("ts: Timestamp", 3L));
  }

  private static AuditReport report(
      long lost, long doubled, long missing, Map<String, Long> rejected) {
    var stage =
        new StageResult(
            "filter",
            "prefilter",
            100,
            90,
            rejected,
            Map.of(),
            Map.of(),
            0,
            lost,
            doubled,
            0,
            0,
            List.of("lost: in-0-8"),
            new AuditReport.DeadLetters("dead", Map.of("no destination reveiw", 3L)),
            null,
            null);
    return new AuditReport(
        100,
        1.5,
        missing,
        7,
        1L,
        List.of(),
        DetectionQuality.of(
            Map.of("10.0.0.1", "hex", "10.0.0.2", "pairs"), Set.of("10.0.0.1", "10.0.0.9")),
        Map.of("10.0.0.1", "hex", "10.0.0.2", "pairs"),
        List.of(stage),
        null);
  }
}
