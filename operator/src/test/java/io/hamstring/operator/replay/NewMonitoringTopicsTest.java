package io.hamstring.operator.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A pipeline that enables monitoring while the monitoring topics already contain rows. */
class NewMonitoringTopicsTest {

  private static final String PLAIN =
      """
      kafka: {bootstrapServers: 'kafka:9092'}
      stages:
        - {name: alerter, type: alerter, inputs: {topics: [in]}}
      """;
  private static final String CLICKHOUSE = "monitoring: {clickhouse: {url: 'http://c:8123'}}\n";
  private static final String MONITORED = PLAIN + CLICKHOUSE;
  private static final String SINK_GROUP = "hamstring_security_dns_monitoring";

  private final InMemoryGroup writer = new InMemoryGroup();
  private final InMemoryGroup sink = new InMemoryGroup();
  private final List<String> connections = new ArrayList<>();
  private Map<String, String> annotations = Map.of();

  @BeforeEach
  void fillTheTopics() {
    MonitoringTopics.all().forEach(topic -> sink.logs.put(topic, new StageGroup.Log("id", 0, 9)));
  }

  @Test
  void rowsOfAnotherPipelineAreRefused() {
    assertThat(refusal(null, MONITORED).orElseThrow())
        .contains("monitoring topic clickhouse_", "prefix", "new-group=" + SINK_GROUP)
        .doesNotContain("topicName");
  }

  @Test
  void runningPipelineCannotEnableMonitoringOnForeignRows() {
    commit(writer, "in");

    assertThat(refusal(PLAIN, MONITORED)).isPresent();
  }

  @Test
  void eachGroupIsReadOnceForAllTopics() {
    assertThat(refusal(null, MONITORED)).isPresent();

    assertThat(connections).containsExactly("monitoring", "monitoring", "alerter");
  }

  @Test
  void prefixOrConfirmationResolvesTheConflict() {
    var prefixed = MONITORED.replace("9092'", "9092', topics: {prefix: own.}");
    assertThat(refusal(null, prefixed)).isEmpty();

    annotations = Map.of(PipelineAnnotations.NEW_GROUP, SINK_GROUP);
    assertThat(refusal(null, MONITORED)).isEmpty();
  }

  @Test
  void monitoredPipelineIsNotCheckedAgain() {
    assertThat(refusal(MONITORED, MONITORED)).isEmpty();
    assertThat(connections).isEmpty();
  }

  @Test
  void sinkCanReadMoreOfThePipelinesOwnTables() {
    var alertsOnly =
        "  - {name: monitoring, type: monitoring, inputs: {topics: [clickhouse_alerts]}}\n";

    assertThat(refusal(PLAIN + alertsOnly + CLICKHOUSE, MONITORED)).isEmpty();
  }

  @Test
  void monitoringCanBeEnabledAgain() {
    MonitoringTopics.all().forEach(topic -> commit(sink, topic));

    assertThat(refusal(PLAIN, MONITORED)).isEmpty();
  }

  @Test
  void restoredPipelineContinuesAlthoughItsSinkNeverStarted() {
    commit(writer, "in");

    assertThat(refusal(null, MONITORED)).isEmpty();
  }

  @Test
  void pipelineWithOnlyASinkCollectsTheRowsOfOthers() {
    var central = PLAIN.replace("type: alerter, inputs: {topics: [in]}", "type: monitoring");

    assertThat(refusal(null, central + CLICKHOUSE)).isEmpty();
  }

  /** {@code earlier} is null for a resource without history. */
  private Optional<String> refusal(String earlier, String spec) {
    var topics =
        NewIntermediateTopics.of(
            pipeline(spec),
            Optional.ofNullable(earlier).map(NewMonitoringTopicsTest::pipeline),
            PipelineAnnotations.of(annotations));
    if (topics.uses().isEmpty()) {
      return Optional.empty();
    }
    return topics.refusal(
        stage -> {
          connections.add(stage.name());
          return stage.group().equals(SINK_GROUP) ? sink : writer;
        });
  }

  private static Pipeline pipeline(String spec) {
    return TestSpecs.resolve(spec).pipeline().orElseThrow();
  }

  private static void commit(InMemoryGroup group, String topic) {
    group.offsets.put(new Partition(topic, 0), new StageGroup.Offset(0, ""));
  }
}
