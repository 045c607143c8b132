package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.fencing.runtime.KillableMember;
import io.hamstring.operator.spec.PipelinePolicy;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A running pipeline stays supervised through edits that cannot be applied and through restarts.
 */
@Tag("slow")
class SupervisionTest {

  private static final ConditionFactory EVENTUALLY =
      await().atMost(Duration.ofSeconds(60)).ignoreExceptions();

  private static final String INVALID =
      "{\"spec\": {\"kafka\": {\"producerConfig\": {\"acks\": 1}}}}";

  @TempDir static Path folder;
  private static BrokerProcess broker;

  private final MockApiServer api = new MockApiServer();
  private final FakeWorker worker = new FakeWorker(Report.of("p-a-0", 1).owning(0).report());
  private HamstringOperator operator =
      HamstringOperator.start(api.client, MockApiServer.settings());

  @BeforeAll
  static void startBroker() {
    broker = BrokerProcess.start(BrokerOptions.forTests(folder));
  }

  @AfterAll
  static void stopBroker() {
    broker.close();
  }

  @AfterEach
  void stop() {
    operator.close();
    worker.close();
    api.close();
  }

  private void restart(Runnable meanwhile) {
    operator.close();
    meanwhile.run();
    operator = HamstringOperator.start(api.client, MockApiServer.settings());
  }

  private void apply(String name, String stage) {
    api.apply(
        name,
        """
        kafka: {bootstrapServers: '%s', topics: {partitions: 1, replicationFactor: 1}}
        stages: [{name: a, type: alerter, inputs: {topics: [in]}, %s}]
        """
            .formatted(broker.bootstrapServers(), stage));
  }

  private void awaitCondition(String name, String type, String expected) {
    EVENTUALLY.untilAsserted(() -> assertThat(api.condition(name, type)).startsWith(expected));
  }

  private void awaitGeneration(String name, long generation) {
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.pipeline(name).getStatus().observedGeneration).isEqualTo(generation));
  }

  private void run(String stage) {
    apply("p", stage);
    EVENTUALLY.until(() -> api.deployment("p-a") != null);
    api.pod("p-a", "p-a-0", worker.port());
    api.rollOut("p-a", replicas());
    awaitCondition("p", "Ready", "True");
  }

  private int replicas() {
    return api.deployment("p-a").getSpec().getReplicas();
  }

  private void awaitPolls() {
    var before = worker.requestCount();
    EVENTUALLY.untilAsserted(() -> assertThat(worker.requestCount()).isGreaterThan(before + 2));
  }

  private List<String> events(String reason) {
    return api.events("p").stream()
        .filter(event -> event.getReason().equals(reason))
        .map(event -> event.getMessage())
        .toList();
  }

  @Test
  void deadWorkerIsFencedAfterAnInvalidEditAndARestart() {
    run("replicas: 1, group: fenced");
    var member =
        KillableMember.join(
            broker.bootstrapServers(),
            "classic",
            "fenced",
            new Incarnation("security", "p", "a", "p-a-0", 1),
            "in");
    EVENTUALLY.untilAsserted(() -> assertThat(member.poll()).isNotEmpty());

    restart(() -> api.edit("p", INVALID));
    awaitCondition("p", "SpecValid", "False");
    restart(member::die);
    api.restarted("p-a-0", "{\"boot\":1}\n");

    EVENTUALLY.untilAsserted(() -> assertThat(events("WorkerFenced")).hasSize(1));
    awaitCondition("p", "KafkaUnreachable", "False");
  }

  @Test
  void workersAreObservedAfterARestartWithoutTheirSecret() {
    var secret =
        api.client
            .secrets()
            .inNamespace(MockApiServer.NAMESPACE)
            .resource(
                new SecretBuilder()
                    .withNewMetadata()
                    .withName("s")
                    .endMetadata()
                    .addToData("k", "dg==")
                    .build())
            .create();
    run("replicas: 1, template: {env: [{name: K, valueFrom: {secretKeyRef: {name: s, key: k}}}]}");

    restart(() -> api.client.resource(secret).delete());

    awaitCondition("p", "SpecValid", "False");
    awaitPolls();
  }

  @Test
  void workersThatANewPolicyForbidsStayObserved() {
    run("replicas: 1, template: {serviceAccountName: admin}");
    var usual = MockApiServer.settings();
    var policy = PipelinePolicy.of(Map.of("HAMSTRING_WORKER_RESTRICTIONS", "{\"enabled\": true}"));
    operator.close();

    operator =
        HamstringOperator.start(
            api.client,
            new OperatorSettings(
                usual.namespaces(),
                usual.workerImage(),
                usual.pollInterval(),
                usual.timeScale(),
                usual.httpServer(),
                usual.leaseHolder(),
                usual.webhook(),
                usual.namespace(),
                usual.statusPagePort(),
                policy,
                true));

    awaitCondition("p", "SpecValid", "False");
    awaitPolls();
  }

  @Test
  void haltedRolloutStaysHaltedAfterARestart() {
    startBadRollout(() -> {});
    var halted = api.deployment("p-a");

    restart(() -> {});
    awaitPolls();

    assertThat(api.deployment("p-a")).isEqualTo(halted);
    assertThat(api.condition("p", "Progressing")).isEqualTo("True RolloutHalted");
  }

  @Test
  void badRolloutIsHaltedAlthoughTheNextEditIsInvalid() {
    startBadRollout(
        () -> {
          api.edit("p", INVALID);
          awaitGeneration("p", 3);
        });

    assertThat(api.condition("p", "SpecValid")).startsWith("False");
  }

  /** The first new worker is ready but not in its group. Returns when the Deployment is paused. */
  private void startBadRollout(Runnable beforeTheNewPod) {
    run("replicas: 2");
    apply("p", "replicas: 2, concurrency: 3");
    awaitGeneration("p", 2);
    beforeTheNewPod.run();
    worker.setReport(Report.of("p-a-1", 1).outsideTheGroup().report());
    api.pod("p-a", "p-a-1", worker.port());
    api.ready("p-a-1");
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.deployment("p-a").getSpec().getPaused()).isTrue());
  }

  @Test
  void runningPipelineKeepsItsGroupAgainstAnOlderOne() {
    apply("older", "replicas: 1");
    awaitGeneration("older", 1);
    run("replicas: 1, group: contested");
    var before = api.deployment("older-a");

    apply("older", "replicas: 1, group: contested");
    awaitCondition("older", "IdentityConflict", "True UsedByAnotherPipeline");
    restart(
        () -> {
          api.edit("p", INVALID);
          apply("older", "replicas: 2, group: contested");
        });
    awaitGeneration("older", 3);
    apply("p", "replicas: 3, group: contested");

    EVENTUALLY.untilAsserted(() -> assertThat(replicas()).isEqualTo(3));
    assertThat(api.deployment("older-a")).isEqualTo(before);
    assertThat(events("UsedByAnotherPipeline")).isEmpty();

    apply("p", "replicas: 3, group: another");
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.deployment("older-a").getSpec().getReplicas()).isEqualTo(2));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | {"spec": {"template": {"envFrom": [{"secretRef": {"name": "deleted"}}]}}}
          true  | {"metadata": {"annotations": {"hamstring.io/pause-reconciliation": "true"}}, "spec": {"batch": {"size": 7}}}
          false | {"spec": {"kafka": {"producerConfig": {"acks": 1}}}}
          """)
  void groupIsKeptInAnUpgradeWithAPendingEdit(boolean isObservable, String edit) {
    run("replicas: 1, group: upgraded");

    restart(
        () -> {
          var withoutStoredSpec = api.pipeline("p");
          withoutStoredSpec.getStatus().memory = null;
          api.client.resource(withoutStoredSpec).updateStatus();
          api.edit("p", edit);
        });
    EVENTUALLY.untilAsserted(
        () ->
            assertThat(api.condition("p", "Progressing"))
                .isIn("False Paused", "False SpecInvalid"));
    apply("second", "replicas: 1, group: upgraded");
    awaitGeneration("second", 1);

    assertThat(api.condition("second", "IdentityConflict")).isEqualTo("True UsedByAnotherPipeline");
    if (isObservable) {
      awaitPolls();
    }
  }

  @Test
  void pausedPipelineThatNeverRanIsNotObserved() {
    restart(
        () -> {
          apply("p", "replicas: 1, group: foreign");
          api.edit(
              "p",
              "{\"metadata\": {\"annotations\": {\"hamstring.io/pause-reconciliation\": \"true\"}}}");
        });

    awaitCondition("p", "Progressing", "False Paused");

    assertThat(api.pipeline("p").getStatus().stages).isNull();
  }

  @Test
  void haltDuringAnInvalidEditChangesNoTemplateAndEndsWithTheCorrection() {
    // The live template differs from the one that the operator would build.
    api.dispatcher.mutate(
        json ->
            json.replace(
                ReservedPodNames.TEMPLATE_HASH + "\":\"",
                ReservedPodNames.TEMPLATE_HASH + "\":\"other"));
    startBadRollout(
        () -> {
          api.edit("p", INVALID);
          awaitGeneration("p", 3);
          api.dispatcher.mutate(json -> json);
        });
    assertThat(
            api.deployment("p-a")
                .getSpec()
                .getTemplate()
                .getMetadata()
                .getAnnotations()
                .get(ReservedPodNames.TEMPLATE_HASH))
        .startsWith("other");

    apply("p", "replicas: 2, concurrency: 4");

    EVENTUALLY.untilAsserted(
        () -> assertThat(api.deployment("p-a").getSpec().getPaused()).isNull());
  }

  @Test
  void autoscalingContinuesDuringAnInvalidEdit() {
    run("autoscaling: {minReplicas: 2, maxReplicas: 2}");
    api.edit("p", INVALID);
    awaitGeneration("p", 2);

    api.client.apps().deployments().inNamespace(MockApiServer.NAMESPACE).withName("p-a").scale(9);

    EVENTUALLY.untilAsserted(() -> assertThat(replicas()).isEqualTo(2));
  }

  @Test
  void topicsStayManagedDuringARefusedEdit() throws Exception {
    apply("owner", "replicas: 1, group: taken");
    awaitGeneration("owner", 1);
    run("replicas: 1, outputs: {topics: [managed]}");
    apply("p", "replicas: 1, group: taken");
    awaitGeneration("p", 2);

    try (var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
      restart(
          () ->
              admin
                  .deleteTopics(List.of("managed"))
                  .all()
                  .toCompletionStage()
                  .toCompletableFuture()
                  .join());
      awaitPolls();

      EVENTUALLY.untilAsserted(
          () -> assertThat(admin.listTopics().names().get()).contains("managed"));
    }
  }

  @Test
  void editIsNotReadyWhileItsDeploymentCannotBeWritten() {
    run("replicas: 1, group: before");
    api.dispatcher.failNext("PATCH", "/deployments/", 409, Integer.MAX_VALUE);

    apply("p", "replicas: 1, group: after");
    awaitGeneration("p", 2);
    awaitPolls();

    assertThat(api.condition("p", "Ready")).startsWith("False");
    assertThat(api.pipeline("p").getStatus().stages.get(0).group).isEqualTo("before");

    api.dispatcher.failNext("", "", 0, 0);
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.pipeline("p").getStatus().stages.get(0).group).isEqualTo("after"));
    assertThat(api.condition("p", "Ready")).startsWith("False");
    api.rollOut("p-a", 1);
    awaitCondition("p", "Ready", "True");
  }

  @Test
  void onlyRestoredFieldsAreReportedAsReverted() {
    api.dispatcher.mutate(json -> json.replace("hamstring-worker:test", "mirror/worker:test"));
    run("replicas: 1");
    api.edit("p", "{\"spec\": {\"suspend\": false}}");
    awaitGeneration("p", 2);

    api.client.resource(api.deployment("p-a")).scale(9);

    EVENTUALLY.untilAsserted(
        () ->
            assertThat(events("ChangeReverted")).anyMatch(text -> text.contains("spec.replicas")));
    assertThat(events("ChangeReverted")).hasSize(1);
  }

  @Test
  void standbyWorkersStayIfTheApiServerFailsAtTheFirstReadOfTheKey() {
    run("replicas: 1, standby: 1");
    var before = api.deployment("p-a");
    operator.close();
    api.dispatcher.failNext("GET", "/secrets/hamstring-operator-roles", 503, Integer.MAX_VALUE);
    var withoutRetries =
        new ConfigBuilder(api.client.getConfiguration()).withRequestRetryBackoffLimit(0).build();

    try (var client = new KubernetesClientBuilder().withConfig(withoutRetries).build()) {
      operator = HamstringOperator.start(client, MockApiServer.settings());
      awaitPolls();
      assertThat(api.deployment("p-a")).isEqualTo(before);
      assertThat(api.condition("p", "Ready")).startsWith("True");

      api.dispatcher.failNext("", "", 0, 0);
      api.ready("p-a-0");
      worker.setReport(Report.of("p-a-0", 1).role(WorkerRole.STANDBY).report());
      EVENTUALLY.untilAsserted(() -> assertThat(worker.roleRequestCount()).isPositive());
    }
  }

  @Test
  void unexpectedErrorShowsInTheStatusAndTheWorkersStayObserved() {
    run("replicas: 1");
    // A real API server stores no such quantity, so the operator does not expect it.
    api.dispatcher.mutate(json -> json.replace("\"100m\"", "\"1zz\""));
    apply("p", "replicas: 2");
    awaitGeneration("p", 2);

    apply("p", "replicas: 3");

    awaitCondition("p", "Stalled", "True ApplyFailed");
    assertThat(api.full("p", "Stalled").message).contains("unexpected", "log");
    awaitPolls();
  }

  @Test
  void reducedReplicationFactorIsAnEvent() {
    apply("p", "replicas: 1");
    api.edit(
        "p",
        """
        {"spec": {"kafka": {"topics": {"replicationFactor": 3}}, "audit": {"topic": "audit"}}}
        """);

    EVENTUALLY.untilAsserted(
        () ->
            assertThat(events("ReplicationFactorReduced"))
                .anyMatch(text -> text.contains("audit")));
  }

  @Test
  void deletedPipelineIsForgotten() throws Exception {
    run("replicas: 1");
    awaitPolls();
    api.restarted("p-a-0", "{\"boot\":1}\n");
    EVENTUALLY.untilAsserted(
        () -> assertThat(OperatorHttp.statusPage(operator, "p")).contains("its container exited"));

    api.client.resource(api.pipeline("p")).delete();
    api.client.pods().inNamespace(MockApiServer.NAMESPACE).delete();
    apply("p", "replicas: 1");
    awaitGeneration("p", 1);

    assertThat(OperatorHttp.statusPage(operator, "p")).contains("\"takeovers\":[]");
    assertThat(OperatorHttp.metrics(operator)).doesNotContain("hamstring_fencing_seconds_count");
  }
}
