package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.stage.runtime.DrainPlanner;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator with a mock Kubernetes API, a real broker, and a worker with prepared reports. */
@Tag("slow")
class OperatorScenariosTest {

  @TempDir static Path folder;

  private static BrokerProcess broker;
  private static MockApiServer api;

  private String name;
  private HamstringOperator operator;
  private FakeWorker worker;

  @BeforeAll
  static void startCluster() {
    broker = BrokerProcess.start(BrokerOptions.forTests(folder));
    api = new MockApiServer();
  }

  @AfterAll
  static void stopCluster() {
    api.close();
    broker.close();
  }

  @BeforeEach
  void startOperator() {
    name = "p" + Long.toString(System.nanoTime(), 36);
    operator = HamstringOperator.start(api.client, MockApiServer.settings());
    worker = new FakeWorker(healthy().report());
  }

  @AfterEach
  void stopOperator() {
    api.find(name).ifPresent(pipeline -> api.client.resource(pipeline).delete());
    operator.close();
    worker.close();
  }

  private static Report healthy() {
    return Report.of("w-0", 1);
  }

  private static long secondsBeforeNow(long seconds) {
    return Duration.between(StageObservations.T0, Instant.now()).toSeconds() - seconds;
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(60)).untilAsserted(assertion);
  }

  private String topic() {
    return "in-" + name;
  }

  private String spec(String workers, String alerts) {
    return """
    kafka:
      bootstrapServers: '%s'
      topics: {partitions: 2, replicationFactor: 1}
    stages:
      - {name: alerter, type: alerter, inputs: {topics: [%s]}, %s}
    alerts: %s
    """
        .formatted(broker.bootstrapServers(), topic(), workers, alerts);
  }

  /** Starts a pipeline with one stage and one healthy worker. */
  private void runPipeline(String alerts) {
    api.apply(name, spec("replicas: 1", alerts));
    eventually(() -> assertThat(api.deployment(name + "-alerter")).isNotNull());
    api.pod(name + "-alerter", name + "-0", worker.port());
    api.rollOut(name + "-alerter", 1);
    eventually(() -> assertThat(api.condition(name, "Ready")).isEqualTo("True AllStagesReady"));
  }

  private void awaitPolls(int count) {
    var before = worker.requestCount();
    await().atMost(Duration.ofSeconds(60)).until(() -> worker.requestCount() >= before + count);
  }

  private List<String> eventsOf(String type) {
    return api.events(name).stream()
        .map(event -> event.getMessage())
        .filter(message -> message.startsWith(type + " is "))
        .map(message -> message.replaceAll(":.*", ""))
        .toList();
  }

  private static void produce(String topic, int records) {
    try (var producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", broker.bootstrapServers()),
            new ByteArraySerializer(),
            new ByteArraySerializer())) {
      for (int i = 0; i < records; i++) {
        producer.send(new ProducerRecord<>(topic, 0, null, new byte[] {1}));
      }
    }
  }

  private void commit(String stage, String topic, long offset) throws Exception {
    try (var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
      admin
          .alterConsumerGroupOffsets(
              "hamstring_security_" + name + "_" + stage,
              Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
          .all()
          .get();
    }
  }

  private Instant lastWrite() {
    return api.pipeline(name).getStatus().conditions.stream()
        .map(condition -> Instant.parse(condition.lastTransitionTime))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  private List<String> reconciles() throws Exception {
    return OperatorHttp.metrics(operator)
        .lines()
        .filter(line -> line.startsWith("operator_sdk_reconciliations"))
        .filter(line -> line.contains("_total"))
        .toList();
  }

  /** Ten minutes of a clock that runs twenty times faster than real time. */
  @Test
  @Tag("nightly")
  void healthyPipelineCausesNoWritesAndReconciliationsForTenMinutes() throws Exception {
    operator.close();
    var clock = new AcceleratedClock(20);
    operator = HamstringOperator.start(api.client, MockApiServer.settings(), clock);
    runPipeline("{}");
    awaitPolls(8);
    eventually(() -> assertThat(clock.instant()).isAfter(lastWrite().plusSeconds(90)));
    var before = List.copyOf(api.dispatcher.writes());
    var reconciles = reconciles();
    var polls = worker.requestCount();
    var end = clock.instant().plus(Duration.ofMinutes(10));

    await().atMost(Duration.ofMinutes(2)).until(() -> clock.instant().isAfter(end));

    assertThat(api.dispatcher.writes()).isEqualTo(before);
    assertThat(reconciles()).isNotEmpty().isEqualTo(reconciles);
    assertThat(worker.requestCount()).isGreaterThan(polls + 20);
    var stage = api.pipeline(name).getStatus().stages.get(0);
    assertThat(api.workers(name)).isEqualTo("1/1");
    assertThat(stage.lag).isZero();
    assertThat(stage.partitions).isEqualTo(2);
    assertThat(api.pipeline(name).getStatus().summary.workers).isEqualTo("1/1");
    assertThat(OperatorHttp.get(operator, "/readyz").body()).isEqualTo("ok\n");
  }

  @Test
  void waitingRecordsWithoutCommitAreReportedUntilACommit() throws Exception {
    runPipeline("{outputSilence: 10s}");

    produce(topic(), 7);
    eventually(
        () ->
            assertThat(api.condition(name, "InputWithoutOutput"))
                .isEqualTo("True NothingCommitted"));

    assertThat(api.full(name, "InputWithoutOutput").message)
        .contains("stage alerter", "7 records are waiting", "7 of them in " + topic() + "-0");
    assertThat(api.condition(name, "Ready")).isEqualTo("False InputWithoutOutput");
    assertThat(OperatorHttp.statusPage(operator, name))
        .contains("\"health\":\"FAILING\"", "\"lag\":7", "stage alerter", "7 records are waiting");
    assertThat(api.pipeline(name).getStatus().summary.problems)
        .isEqualTo("alerter: InputWithoutOutput");
    assertThat(OperatorHttp.metrics(operator))
        .contains(
            "condition=\"InputWithoutOutput\",namespace=\"security\",pipeline=\""
                + name
                + "\",status=\"true\"} 1")
        .containsPattern("hamstring_stage_lag\\{.*pipeline=\"" + name + "\",stage=\"alerter\"} 7")
        .containsPattern(
            "hamstring_stage_workers\\{.*pipeline=\""
                + name
                + "\",stage=\"alerter\",state=\"ready\"} 1")
        .contains("jvm_memory_used_bytes{");

    commit("alerter", topic(), 7);
    eventually(
        () ->
            assertThat(api.condition(name, "InputWithoutOutput"))
                .isEqualTo("False InputCommitted"));
    eventually(() -> assertThat(api.condition(name, "Ready")).isEqualTo("True AllStagesReady"));
    assertThat(eventsOf("InputWithoutOutput"))
        .containsExactlyInAnyOrder("InputWithoutOutput is True", "InputWithoutOutput is False");
  }

  @Test
  void activeSymptomSurvivesARestartOfTheOperator() {
    runPipeline("{membershipLoss: {count: 2, window: 10m}}");
    worker.setReport(
        Report.of(name + "-0", 1)
            .recovered(FailureKind.MEMBERSHIP_LOST, secondsBeforeNow(40))
            .recovered(FailureKind.MEMBERSHIP_LOST, secondsBeforeNow(20))
            .report());
    eventually(
        () ->
            assertThat(api.condition(name, "RepeatedMembershipLoss"))
                .isEqualTo("True MembershipsLost"));
    var raised = api.full(name, "RepeatedMembershipLoss");
    assertThat(raised.message).contains("2 times within 10m", name + "-0: 2");
    assertThat(api.pipeline(name).getStatus().stages.get(0).lastRecovery.cause)
        .isEqualTo("MEMBERSHIP_LOST");

    operator.close();
    worker.setReport(Report.of(name + "-0", 2).startedAt(secondsBeforeNow(5)).report());
    operator = HamstringOperator.start(api.client, MockApiServer.settings());
    awaitPolls(12);

    var after = api.full(name, "RepeatedMembershipLoss");
    assertThat(after.status).isEqualTo("True");
    assertThat(after.lastTransitionTime).isEqualTo(raised.lastTransitionTime);
    assertThat(api.pipeline(name).getStatus().stages.get(0).lastRecovery.cause)
        .as("the first operator saw it; the restarted worker does not report it any more")
        .isEqualTo("MEMBERSHIP_LOST");
    assertThat(api.condition(name, "InputWithoutOutput")).startsWith("False");
    assertThat(eventsOf("RepeatedMembershipLoss"))
        .containsExactly("RepeatedMembershipLoss is True");
    assertThat(eventsOf("InputWithoutOutput")).isEmpty();
  }

  @Test
  void invalidSpecOfAnAutoscaledPipelineCausesNoReconciliations() throws Exception {
    runPipeline("{}");
    api.apply(name, spec("autoscaling: {minReplicas: 1, maxReplicas: 3}", "{}"));
    eventually(() -> assertThat(api.pipeline(name).getStatus().stages.get(0).scaling).isNotNull());

    api.apply(
        name,
        spec("autoscaling: {minReplicas: 1, maxReplicas: 3}", "{}")
            .replace("kafka:\n", "kafka:\n  producerConfig: {acks: 1}\n"));
    eventually(() -> assertThat(api.condition(name, "SpecValid")).startsWith("False"));
    awaitPolls(2);
    var reconciles = reconciles();
    awaitPolls(8);
    assertThat(reconciles()).isNotEmpty().isEqualTo(reconciles);
  }

  @Test
  void pausedPipelineKeepsItsStandbyWorkersAfterARestartOfTheOperator() {
    runPipeline("{}");
    api.apply(name, spec("replicas: 1, standby: 1", "{}"));
    worker.setReport(healthy().role(WorkerRole.STANDBY).report());
    api.restarted(name + "-0", "");
    eventually(() -> assertThat(worker.roleRequestCount()).isPositive());

    api.edit(
        name,
        "{\"metadata\": {\"annotations\": {\"hamstring.io/pause-reconciliation\": \"true\"}}}");
    eventually(() -> assertThat(api.condition(name, "Progressing")).isEqualTo("False Paused"));
    operator.close();
    var before = worker.roleRequestCount();
    operator = HamstringOperator.start(api.client, MockApiServer.settings());

    eventually(() -> assertThat(worker.roleRequestCount()).isGreaterThan(before + 2));
  }

  private String chain(String... stages) {
    return """
    kafka:
      bootstrapServers: '%s'
      topics: {partitions: 1, replicationFactor: 1}
    stages:
    %s"""
        .formatted(
            broker.bootstrapServers(),
            Stream.of(stages)
                .map(stage -> "- {type: custom, processor: {className: a.B}, replicas: 1, " + stage)
                .collect(Collectors.joining("\n"))
                .indent(2));
  }

  private Long lagOfLast() {
    return api.find(name).map(HamstringPipeline::getStatus).map(status -> status.stages).stream()
        .flatMap(stages -> stages.stream())
        .filter(stage -> stage.name.equals("last"))
        .findFirst()
        .map(s -> s.lag)
        .orElse(null);
  }

  /** The topic between the stages first and last. */
  private String innerTopic() {
    return api.deployment(name + "-last").getMetadata().getAnnotations().get(DrainPlanner.TOPICS);
  }

  @Test
  void removedStageRunsUntilItsRecordsAreProcessed() throws Exception {
    var first = "name: first, inputs: {topics: [" + topic() + "]}}";
    api.apply(name, chain(first, "name: last, inputs: {stages: [first]}}"));
    eventually(() -> assertThat(api.deployment(name + "-last")).isNotNull());
    var topic = innerTopic();
    eventually(() -> assertThat(lagOfLast()).isZero());
    produce(topic, 7);

    api.apply(name, chain(first, "name: renamed, inputs: {stages: [first]}}"));
    eventually(() -> assertThat(api.deployment(name + "-renamed")).isNotNull());
    eventually(
        () ->
            assertThat(api.full(name, "Progressing").message)
                .contains("last", "the 7 remaining records"));
    operator.close();
    operator = HamstringOperator.start(api.client, MockApiServer.settings());
    commit("last", topic, 4);
    eventually(
        () ->
            assertThat(api.full(name, "Progressing").message).contains("the 3 remaining records"));
    assertThat(api.deployment(name + "-last")).isNotNull();

    commit("last", topic, 7);
    eventually(() -> assertThat(api.deployment(name + "-last")).isNull());
    eventually(() -> assertThat(api.pipeline(name).getStatus().stages).hasSize(2));

    api.apply(name, chain("name: other, inputs: {topics: [" + topic() + "]}}"));
    eventually(() -> assertThat(api.condition(name, "SpecValid")).startsWith("False"));
    assertThat(api.full(name, "SpecValid").message)
        .contains(
            "spec.stages[0].group",
            "set it to hamstring_security_" + name + "_first",
            "hamstring.io/new-group=hamstring_security_" + name + "_other",
            "To start from spec.kafka.autoOffsetReset (earliest)");
    assertThat(api.deployment(name + "-first")).isNotNull();
  }

  @Test
  void stageThatIsRemovedAgainAlsoProcessesItsRecords() throws Exception {
    var first = "name: first, inputs: {topics: [" + topic() + "]}}";
    var both = chain(first, "name: last, topicName: again, inputs: {stages: [first]}}");
    api.apply(name, both);
    eventually(() -> assertThat(api.deployment(name + "-last")).isNotNull());
    eventually(() -> assertThat(lagOfLast()).isZero());
    api.apply(name, chain(first));
    eventually(() -> assertThat(api.deployment(name + "-last")).isNull());

    api.apply(name, both);
    eventually(() -> assertThat(api.deployment(name + "-last")).isNotNull());
    eventually(() -> assertThat(lagOfLast()).isZero());
    var topic = innerTopic();
    produce(topic, 7);
    api.apply(name, "suspend: true\n" + both);
    eventually(() -> assertThat(replicasOfLast()).isZero());
    api.apply(name, "suspend: true\n" + chain(first));
    api.apply(name, chain(first));

    eventually(() -> assertThat(replicasOfLast()).isEqualTo(1));
    commit("last", topic, 7);
    eventually(() -> assertThat(api.deployment(name + "-last")).isNull());
  }

  private int replicasOfLast() {
    return api.deployment(name + "-last").getSpec().getReplicas();
  }

  @Test
  @Tag("nightly")
  void stageWithAnotherInputReadsItsFormerTopicToTheEnd() throws Exception {
    var first = "name: first, inputs: {topics: [" + topic() + "]}}";
    api.apply(name, chain(first, "name: last, topicName: old, inputs: {stages: [first]}}"));
    eventually(() -> assertThat(api.deployment(name + "-last")).isNotNull());
    var topic = innerTopic();
    eventually(() -> assertThat(lagOfLast()).isZero());
    produce(topic, 7);

    api.apply(name, chain(first, "name: last, topicName: new, inputs: {stages: [first]}}"));
    eventually(() -> assertThat(innerTopic()).contains(",").contains(topic));
    eventually(() -> assertThat(lagOfLast()).isEqualTo(7));
    assertThat(configOfLast()).contains("state_per_input: true");

    commit("last", topic, 7);
    eventually(() -> assertThat(innerTopic()).doesNotContain(topic));
    assertThat(configOfLast()).doesNotContain("state_per_input");
  }

  private String configOfLast() {
    var last = api.deployment(name + "-last");
    var configMaps = api.client.configMaps().inNamespace(last.getMetadata().getNamespace());
    return last.getSpec().getTemplate().getSpec().getVolumes().stream()
        .filter(volume -> volume.getConfigMap() != null)
        .map(volume -> configMaps.withName(volume.getConfigMap().getName()).get())
        .filter(configMap -> configMap != null)
        .map(configMap -> configMap.getData())
        .toList()
        .toString();
  }

  @Test
  void statusOfADeploymentCausesNoReconciliation() throws Exception {
    runPipeline("{}");
    var before = reconciles();

    api.rollOut(name + "-alerter", 0);

    eventually(() -> assertThat(api.condition(name, "Ready")).isEqualTo("False WorkersNotReady"));
    assertThat(reconciles()).isEqualTo(before);
  }

  @Test
  void deletedPipelineHasNoMetrics() throws Exception {
    runPipeline("{}");
    assertThat(OperatorHttp.metrics(operator)).contains("pipeline=\"" + name + "\"");

    api.client.resource(api.pipeline(name)).delete();

    eventually(
        () ->
            assertThat(OperatorHttp.metrics(operator)).doesNotContain("pipeline=\"" + name + "\""));
  }
}
