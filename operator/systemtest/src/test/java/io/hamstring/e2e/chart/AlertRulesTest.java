package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Evaluates the chart's rules with promtool. A timeline has one character for each 30 seconds:
 * {@code #} while a problem is active or an alert fires, and a space while the operator exports
 * nothing.
 */
@Tag("slow")
class AlertRulesTest {

  private static final String PIPELINE = "namespace='shop',pipeline='pay'";
  private static final String OPERATOR = "{job='hamstring-operator',namespace='ops'}";
  private static final String KAFKA_DOWN = "KafkaUnreachable/WorkersDisconnected";
  private static final String SILENCE = "InputWithoutOutput/NothingCommitted";
  private static final String BLOCKED = "PoisonRecords/PartitionBlocked";
  private static final String CONDITION =
      "hamstring_pipeline_condition{%s,condition='%s',status='true'}";
  private static final int STEPS = 16;

  private final Map<String, String> series = new HashMap<>();
  private String disabled = "";
  @TempDir private Path folder;

  AlertRulesTest() {
    operator("#".repeat(STEPS));
  }

  @Test
  void aConsequenceIsSilentUntilTwoMinutesAfterItsCause() throws Exception {
    problem("a", KAFKA_DOWN, "######..........");
    problem("a", "WorkersNotReady/PodsNotReady", ".#########......");
    problem("a", SILENCE, ".##############.");

    expect(
        Map.of("KafkaUnreachable", "..####..........", "InputWithoutOutput", "............###."));
  }

  @Test
  void aConsequenceWaitsForACauseThatIsNoticedLater() throws Exception {
    problem("a", SILENCE, "########........");
    problem("a", "NotAuthorized/WorkersNotAuthorized", ".#######........");

    expect(Map.of("NotAuthorized", "...#####........"));
  }

  @Test
  void aCauseThatNeverFiresHidesNothing() throws Exception {
    problem("a", KAFKA_DOWN, "##.##.##.##.##..");
    problem("a", SILENCE, "##############..");

    expect(Map.of("InputWithoutOutput", "....##########.."));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          b, KafkaUnreachable/WorkersDisconnected,  InputWithoutOutput
          a, KafkaUnreachable/OperatorDisconnected, InputWithoutOutput
          a, StateDegraded/StateMismatch,           InputWithoutOutput
          a, KafkaUnreachable/WorkersDisconnected,  RetentionRisk
          """)
  void anotherStageReasonSeverityOrPairHidesNothing(String stage, String cause, String other)
      throws Exception {
    problem(stage, cause, "######..........");
    problem("a", other + "/Any", "######..........");

    expect(Map.of(cause.split("/")[0], "..####..........", other, "..####.........."));
  }

  @ParameterizedTest
  @CsvSource({
    BLOCKED + ", PartitionBlocked",
    "PartitionStalled/PartitionNotProcessed, PartitionStalled"
  })
  void aPartitionThatStandsStillHidesOnlyItsOwnLag(String cause, String alert) throws Exception {
    problem("a", cause, "########........");
    problem("a", "FallingBehind/TooFewWorkers", "...#########....");
    expect(Map.of(alert, "..######........", "FallingBehind", ".....#######...."));

    // The reason changes when the partition continues, and its backlog drains.
    problem("a", "FallingBehind/TooFewWorkers", "........####....");
    problem("a", "FallingBehind/NothingProcessed", "...#####........");
    series.put(CONDITION.formatted(PIPELINE, "FallingBehind"), "...#########....");
    expect(Map.of(alert, "..######........"));
  }

  @Test
  void aCauseOfTheWholeStageHidesItsOverload() throws Exception {
    problem("a", KAFKA_DOWN, "########........");
    problem("a", "FallingBehind/TooFewWorkers", "...#########....");

    expect(Map.of("KafkaUnreachable", "..######........"));
  }

  @ParameterizedTest
  @CsvSource({
    BLOCKED + ", PartitionBlocked",
    "BlockedByTransaction/TransactionOpen, BlockedByTransaction",
    "ProcessorUnavailable/StageCannotRun, ProcessorUnavailable"
  })
  void onlyTheProblemOfAFeederAlerts(String cause, String alert) throws Exception {
    problem("feed", cause, "##########......");
    waitForFeeder();

    expect(Map.of(alert, "..########......"));
  }

  @Test
  void aSlowFeederHidesTheWarningsOfItsReader() throws Exception {
    problem("feed", "FallingBehind/TooFewWorkers", "##########......");
    waitForFeeder();
    problem("a", SILENCE, ".".repeat(STEPS));

    expect(Map.of("FallingBehind", "..########......"));
  }

  /** The feeder is suspended, for example. */
  @ParameterizedTest
  @CsvSource({
    "other, " + BLOCKED + ", PartitionBlocked",
    "feed, RetentionRisk/InputExpiresSoon, RetentionRisk"
  })
  void aReaderAlertsUnlessAnAlertOfItsFeederExplainsTheWait(
      String stage, String cause, String alert) throws Exception {
    problem(stage, cause, "##########......");
    waitForFeeder();

    expect(
        Map.of(
            alert,
            "..########......",
            "InputWithoutOutput",
            "...########.....",
            "StateDegraded",
            "....#######....."));
  }

  @Test
  void aFeederHidesNothingInAReaderThatIsNotWaitingForIt() throws Exception {
    problem("feed", BLOCKED, "######..........");
    problem("a", SILENCE, "######..........");

    expect(
        Map.of("PartitionBlocked", "..####..........", "InputWithoutOutput", "..####.........."));
  }

  @ParameterizedTest
  @CsvSource({
    BLOCKED + ", PartitionBlocked",
    "StateDegraded/StateMemoryFull, StateDegraded",
    "BlockedByTransaction/TransactionOpen, BlockedByTransaction",
    "FallingBehind/ScaledToZeroExternally, FallingBehind"
  })
  void onlyTheCauseOfStalledEventTimeAlerts(String cause, String alert) throws Exception {
    problem("a", cause, "##########......");
    problem("a", "EventTimeStalled/TimeHeldByPartition", "..#########.....");

    expect(Map.of(alert, "..########......"));
  }

  @Test
  void stalledEventTimeAlertsUnlessItsOwnStageHasACause() throws Exception {
    problem("b", BLOCKED, "######..........");
    problem("a", "EventTimeStalled/TimeHeldByStoppedStage", "######..........");

    expect(Map.of("PartitionBlocked", "..####..........", "EventTimeStalled", "..####.........."));
  }

  /** The problems of stage {@code a} while it waits for the {@code feed} stage. */
  private void waitForFeeder() {
    problem("a", SILENCE, ".##########.....");
    problem("a", "StateDegraded/LookupTableFeederBehind", "..#########.....");
    problem("a", "FallingBehind/NothingProcessed", ".....######.....");
    series.put(
        "hamstring_stage_lookup_table_feeder_behind{" + PIPELINE + ",stage='a',feeder='feed'}",
        "  #########     ");
  }

  @Test
  void nearlyFullStateOutlastsARestartAndYieldsToFullState() throws Exception {
    var nearlyFull = "hamstring_stage_state_nearly_full{" + PIPELINE + ",stage='a'}";
    series.put(nearlyFull, "####### .#######");
    problem("a", "StateDegraded/StateMemoryFull", "...........#####");
    expect(Map.of("StateNearlyFull", "......#####.....", "StateDegraded", ".............###"));

    series.put(nearlyFull, ".#..............");
    expect(Map.of("StateDegraded", ".............###"));
  }

  @Test
  void nearlyFullMemoryYieldsToATableThatIsTooLarge() throws Exception {
    series.put("hamstring_stage_state_nearly_full{" + PIPELINE + ",stage='a'}", "################");
    problem("a", "ProcessorUnavailable/LookupTableTooLarge", "################");

    expect(Map.of("ProcessorUnavailable", "..##############"));
  }

  @Test
  void aDisabledCauseHidesNothing() throws Exception {
    disabled = "HamstringPartitionBlocked";
    problem("a", BLOCKED, "######..........");

    expect(Map.of("PoisonRecords", "..####.........."));
  }

  @ParameterizedTest
  @ValueSource(strings = {PIPELINE, "namespace='shop'"})
  void anAlertIsHeldUntilItsPipelineIsJudgedAgain(String unjudged) throws Exception {
    operator("####      ######");
    problem("a", BLOCKED, "####        ##..");
    problem("a", "SlowBatches/NotFiringYet", "...#        ....");
    series.put("hamstring_pipeline_unjudged{" + unjudged + "}", "          ##    ");

    expect(Map.of("PartitionBlocked", "..############..", "OperatorDown", "........##......"));
  }

  @Test
  void anAlertEndsWhenALeaderFindsItsPipelineDeleted() throws Exception {
    operator("####  ..########");
    problem("a", BLOCKED, "####            ");

    expect(Map.of("PartitionBlocked", "..######........"));
  }

  @Test
  void anOperatorThatNeverLeadsIsDown() throws Exception {
    operator("##  ........####");

    expect(Map.of("OperatorDown", "......######...."));
  }

  @Test
  void pairsNameAlertsAndNeverHideALoss() throws IOException {
    var file = Chart.YAML.readTree(Chart.FOLDER.resolve("files/alerts.yaml").toFile());
    var names =
        file.path("conditions")
            .valueStream()
            .map(row -> row.path("alert").asText(row.path("condition").asText()))
            .toList();

    assertThat(file.path("causes").properties()).extracting(Map.Entry::getKey).isSubsetOf(names);
    assertThat(file.at("/feeders/otherCauses")).extracting(JsonNode::asText).isSubsetOf(names);
    assertThat(
            file.findValues("explains").stream()
                .flatMap(JsonNode::valueStream)
                .map(JsonNode::asText))
        .isSubsetOf(names)
        .doesNotContain("DataLoss", "RetentionRisk");
  }

  @Test
  void theManualsRuleFiresForAStoppedProducerButNotForAStoppedStage() throws Exception {
    expectProducerStopped(".###############", "..........######", "........#####...");
  }

  /** Each new worker has processed its record before Prometheus sees it. */
  @Test
  void theManualsRuleIsSilentForAStageThatWakesForItsRecords() throws Exception {
    expectProducerStopped("###   ###   ### ", "................", "................");
  }

  private void expectProducerStopped(String records, String lag, String firing) throws Exception {
    MonitoringTest.assumeInstalled("promtool");
    var page = Files.readString(Chart.FOLDER.resolve("../../operator/docs/monitoring.md"));
    int start = page.indexOf("- alert: ProducerStopped");
    var rule = page.substring(start, page.indexOf("```", start));
    Files.writeString(
        folder.resolve("rules.yaml"), "groups:\n- name: own\n  rules:\n" + rule.indent(2));
    var stage = "{namespace='security',pipeline='mail',stage='scanner'}";
    series.put("hamstring_worker_records_in_total" + stage, records);
    series.put("hamstring_stage_lag" + stage, lag);

    expectOfRules("", 120, Map.of("ProducerStopped", firing));
  }

  /** With a dot, it runs but does not lead yet. */
  private void operator(String timeline) {
    series.put("hamstring_operator_leading" + OPERATOR, timeline);
  }

  private void problem(String stage, String conditionAndReason, String timeline) {
    var parts = conditionAndReason.split("/");
    series.put(CONDITION.formatted(PIPELINE, parts[0]), timeline);
    series.put(CONDITION.formatted(PIPELINE, "Ready"), timeline.replace('.', '#'));
    series.put(
        "hamstring_pipeline_problem{%s,stage='%s',condition='%s',reason='%s'}"
            .formatted(PIPELINE, stage, parts[0], parts[1]),
        timeline.replace('.', ' '));
  }

  /** Exactly these alerts fire, by their names without the prefix. */
  private void expect(Map<String, String> timelines) throws Exception {
    MonitoringTest.assumeInstalled("promtool");
    var chart =
        Chart.render(
            Chart.WITHOUT_CRD + "prometheusRule: {enabled: true, disabled: [" + disabled + "]}");
    Chart.YAML.writeValue(
        folder.resolve("rules.yaml").toFile(),
        Chart.findOnly(chart, "PrometheusRule").path("spec"));
    expectOfRules("Hamstring", 30, timelines);
  }

  private void expectOfRules(String prefix, int seconds, Map<String, String> timelines)
      throws Exception {

    var file = Chart.YAML.createObjectNode().put("evaluation_interval", "30s");
    file.putArray("rule_files").add("rules.yaml");
    var test = file.putArray("tests").addObject().put("interval", seconds + "s");
    var inputs = test.putArray("input_series");
    series.forEach(
        (name, timeline) ->
            inputs
                .addObject()
                .put("series", name)
                .put(
                    "values",
                    timeline.replace(" ", "stale ").replace("#", "1 ").replace(".", "0 ").strip()));
    var checks = test.putArray("promql_expr_test");
    for (int step = 0; step < STEPS; step++) {
      var samples =
          checks
              .addObject()
              .put("expr", "count by (alertname) (ALERTS{alertstate='firing'})")
              .put("eval_time", seconds * step + "s")
              .putArray("exp_samples");
      for (var alert : timelines.entrySet()) {
        if (alert.getValue().charAt(step) == '#') {
          samples
              .addObject()
              .put("labels", "{alertname='" + prefix + alert.getKey() + "'}")
              .put("value", 1);
        }
      }
    }
    Chart.YAML.writeValue(folder.resolve("tests.yaml").toFile(), file);
    MonitoringTest.promtool("test", "rules", folder.resolve("tests.yaml"));
  }
}
