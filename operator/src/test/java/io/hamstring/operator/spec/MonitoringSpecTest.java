package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.hamstring.contract.StageType;
import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.operator.spec.SecretKeyReference.Content;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class MonitoringSpecTest {

  private static final String CLICKHOUSE =
      """
      url: https://clickhouse:8443
      database: monitoring
      username: dns
      passwordSecret: {name: clickhouse, key: password}
      trustedCertificates: [{name: clickhouse-ca, key: ca.crt}]
      """;

  @Test
  void pipelineWithClickHouseHasAnImplicitMonitoringStage() {
    var pipeline = TestSpecs.with("/monitoring/clickhouse", CLICKHOUSE).pipeline().orElseThrow();

    assertThat(pipeline.stages()).hasSize(7);
    var sink = pipeline.stages().get(6);
    assertThat(pipeline.stages()).filteredOn(s -> s.settings().monitoringRows()).hasSize(6);
    assertThat(sink.name()).isEqualTo("monitoring");
    assertThat(sink.type()).isEqualTo(StageType.MONITORING);
    assertThat(sink.group()).isEqualTo("hamstring_security_dns_monitoring");
    assertThat(sink.replicaPolicy()).isEqualTo(new ReplicaPolicy.Fixed(1));
    assertThat(sink.inputTopics()).isEqualTo(MonitoringTopics.all());
    assertThat(sink.outputTopics()).isEmpty();
    assertThat(sink.settings().stage().onPoison().deadLetterTopic()).isEqualTo("monitoring-dlt");
    assertThat(sink.settings().stage().config())
        .containsEntry("url", "https://clickhouse:8443")
        .containsEntry("database", "monitoring")
        .containsEntry("connectTimeout", "5s")
        .containsEntry("operationTimeout", "15s")
        .containsEntry("batchSize", 50)
        .containsEntry("kafkaBatchSize", 500)
        .containsEntry("username", "dns")
        .containsEntry("passwordFile", "clickhouse-password")
        .containsEntry("certificateFiles", List.of("clickhouse-trusted-0.crt"));
  }

  @Test
  void onlyTheMonitoringStageHasItsSecretsAndItsTopicsHaveOnePartition() {
    var pipeline = TestSpecs.with("/monitoring/clickhouse", CLICKHOUSE).pipeline().orElseThrow();

    assertThat(pipeline.stages().get(6).secretFiles())
        .containsOnlyKeys("clickhouse-password", "clickhouse-trusted-0.crt");
    assertThat(pipeline.stages().get(6).secretFiles().get("clickhouse-password"))
        .isEqualTo(
            new SecretKeyReference(
                "clickhouse",
                "password",
                SpecField.at("spec.monitoring.clickhouse.passwordSecret"),
                Content.PASSWORD));
    assertThat(pipeline.stages().get(0).secretFiles()).isEmpty();
    assertThat(SecretResolver.sourcesOf(pipeline))
        .extracting(Object::toString)
        .containsExactly("Secret 'clickhouse'", "Secret 'clickhouse-ca'");
    assertThat(pipeline.topics())
        .filteredOn(topic -> MonitoringTopics.tableOf(topic.name()).isPresent())
        .hasSize(14)
        .allMatch(topic -> topic.partitions() == 1);
  }

  @Test
  void listedMonitoringStageReplacesTheImplicitOne() {
    var spec =
        TestSpecs.GOOD
            + "  - {name: rows, type: monitoring, replicas: 3,"
            + " inputs: {topics: [clickhouse_alerts]}, config: {batchTimeout: 5s}}\n"
            + "monitoring: {clickhouse: {url: 'http://c:8123'}}\n";
    var pipeline = TestSpecs.resolve(spec).pipeline().orElseThrow();

    assertThat(pipeline.stages()).extracting(PipelineStage::name).contains("rows").hasSize(7);
    var sink = pipeline.stages().get(6);
    assertThat(sink.inputTopics()).containsExactly("clickhouse_alerts");
    assertThat(sink.settings().stage().config())
        .containsEntry("batchTimeout", "5s")
        .doesNotContainKeys("username", "passwordFile", "certificateFiles");
  }

  @Test
  void implicitMonitoringStageAvoidsAnExistingName() {
    var spec =
        TestSpecs.GOOD.replace("name: alert,", "name: monitoring,")
            + "monitoring: {clickhouse: {url: 'http://c:8123'}}\n";

    assertThat(TestSpecs.resolve(spec).pipeline().orElseThrow().stages().get(6).name())
        .isEqualTo("monitoring-sink");
  }

  static Stream<Arguments> invalidSpecs() {
    var server = "monitoring: {clickhouse: {url: 'http://c'}}\n";
    return Stream.of(
        arguments("  - {name: a, type: monitoring}\n", "spec: violates a rule of the CRD"),
        arguments(
            "  - {name: a, type: monitoring}\n  - {name: b, type: monitoring}\n" + server,
            "spec.stages: has 2 stages of type monitoring; keep one stage and increase its"
                + " replicas"),
        arguments(
            "  - {name: a, type: monitoring, outputs: {topics: [x]}}\n" + server,
            "spec.stages[6].outputs: is set for a stage of type monitoring; remove it: this"
                + " stage writes to ClickHouse, not to Kafka"),
        arguments(
            "  - {name: a, type: monitoring, inputs: {topics: [x]}}\n" + server,
            "spec.stages[6].inputs.topics[0]: is 'x', which is not a monitoring topic; use one"
                + " of clickhouse_alerts, "),
        arguments(
            "  - {name: a, type: monitoring, inputs: {stages: [in]}}\n" + server,
            "spec.stages[6].inputs.stages[0]: is 'in' with type logserver, whose records a stage of"
                + " type monitoring cannot read; remove it: this stage reads the monitoring"
                + " topics"));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("invalidSpecs")
  void invalidMonitoringStageIsRejected(String more, String problem) {
    assertThat(TestSpecs.resolve(TestSpecs.GOOD + more).problems())
        .anySatisfy(text -> assertThat(text).startsWith(problem));
  }
}
