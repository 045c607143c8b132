package io.hamstring.operator.controller;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.TrialReport;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.telemetry.StageObservations;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes a running pipeline. The test plays the Deployment controller and the kubelet. */
@Tag("slow")
class SafeRolloutTest {

  private static final ConditionFactory EVENTUALLY = await().atMost(Duration.ofSeconds(30));

  /** No Kafka client can be created for this protocol, so each poll ends at once. */
  private static final String SPEC =
      """
      kafka: {bootstrapServers: '127.0.0.1:1', tls: {}, consumerConfig: {ssl.protocol: none}}
      stages:
        - {name: a, type: alerter, inputs: {topics: [in]}, replicas: %d, concurrency: %d}
      """;

  private static MockApiServer api;
  private static HamstringOperator operator;

  private final String name = "p" + Long.toString(System.nanoTime(), 36);
  private final String stage = name + "-a";

  @BeforeAll
  static void start() {
    api = new MockApiServer();
    operator = HamstringOperator.start(api.client, MockApiServer.settings());
  }

  @AfterAll
  static void stop() {
    operator.close();
    api.close();
  }

  @AfterEach
  void delete() {
    api.find(name).ifPresent(pipeline -> api.client.resource(pipeline).delete());
  }

  @Test
  void configurationStaysWhileAReplicaSetNamesIt() {
    apply(1, 1);
    var first = api.configsOf(stage).get(0);
    var template = api.deployment(stage).getSpec().getTemplate();
    var replicaSet =
        new ReplicaSetBuilder()
            .withNewMetadata()
            .withNamespace(MockApiServer.NAMESPACE)
            .withName(stage + "-1")
            .withLabels(template.getMetadata().getLabels())
            .endMetadata()
            .withNewSpec()
            .withTemplate(template)
            .endSpec()
            .build();
    api.client.resource(replicaSet).create();

    apply(1, 2);
    apply(1, 3);

    assertThat(first.getImmutable()).isTrue();
    EVENTUALLY.untilAsserted(() -> assertThat(api.configsOf(stage)).hasSize(2).contains(first));

    api.client.resource(replicaSet).delete();
    apply(2, 3);

    EVENTUALLY.untilAsserted(
        () -> assertThat(api.configsOf(stage)).hasSize(1).doesNotContain(first));
  }

  private String versionInStatus() {
    var status = api.pipeline(name).getStatus().stages.get(0);
    return status.version + " " + status.versionState;
  }

  @Test
  void failedTrialIsReportedAndAProvenVersionIsAccepted() {
    runOldWorkers(1);
    var old = template();
    EVENTUALLY.untilAsserted(() -> assertThat(versionInStatus()).isEqualTo(old + " Proven"));
    apply(1, 2);
    assertThat(versionInStatus())
        .as("with the new observedGeneration")
        .isEqualTo(template() + " OnTrial");
    var problem =
        new WorkerProblem(WorkerProblem.Kind.TRIAL_FAILED, "fails: HTTP 500", StageObservations.T0);
    var report = StageObservations.Report.of(stage + "-new", 1).recordsIn(0);

    try (var worker = new FakeWorker(onTrial(report.report(), false, List.of(problem)))) {
      api.pod(stage, stage + "-new", worker.port());
      setStatus(2, 1, null);

      EVENTUALLY.untilAsserted(
          () -> assertThat(api.condition(name, "Stalled")).isEqualTo("True RolloutFailed"));
      assertThat(api.pipeline(name).getStatus().summary.problems).contains("RolloutFailed");
      assertThat(api.full(name, "Progressing").message)
          .contains(stage + "-new fails: HTTP 500", "old workers continue", "revert or fix");
      assertThat(versionInStatus()).isEqualTo(template() + " Failed");
      assertThat(api.pipeline(name).getStatus().summary.rollout).isEqualTo("Failed");
      assertThat(accepted()).isEqualTo(old);
      EVENTUALLY.untilAsserted(
          () ->
              assertThat(api.events(name))
                  .filteredOn(event -> event.getReason().equals("RolloutFailed"))
                  .isNotEmpty()
                  .allMatch(event -> event.getType().equals("Warning")));

      worker.setReport(onTrial(report.recordsIn(1).report(), true, List.of()));

      EVENTUALLY.untilAsserted(
          () -> assertThat(accepted()).isEqualTo(template()).isNotEqualTo(old));
      EVENTUALLY.untilAsserted(
          () -> assertThat(versionInStatus()).isEqualTo(template() + " Proven"));
      EVENTUALLY.untilAsserted(
          () -> assertThat(api.condition(name, "Stalled")).startsWith("False"));
      var proof = "stage a: version " + template() + " is proven";
      EVENTUALLY.untilAsserted(
          () -> assertThat(api.events(name)).extracting(Event::getMessage).contains(proof));
    }
  }

  @ParameterizedTest
  @CsvSource({"9000, 3, 1000", "9000, 0, 0"})
  void failureRateOutlastsTheWorkersAndTheOperator(long records, long deadLetters, long rate) {
    runOldWorkers(1, withDeadLetters(1));
    var report =
        StageObservations.Report.of(stage + "-busy", 1)
            .recordsIn(records)
            .deadLettered(deadLetters);
    try (var worker = new FakeWorker(report.report())) {
      api.pod(stage, stage + "-busy", worker.port());
      EVENTUALLY.untilAsserted(
          () -> assertThat(rolloutConfigMap().getData()).containsKey("memory"));
    }
    deletePod(stage + "-busy");

    restartOperator(() -> deletePod(stage + "-old0"));
    apply(withDeadLetters(2));

    assertThat(rolloutState().entries()).containsEntry("alone", template());
    assertThat(rolloutState().baseline().tolerance().recordsPerFailure()).isEqualTo(rate);
  }

  @Test
  void versionThatDropsEveryRecordIsProvenWithOneWarning() {
    runOldWorkers(1);
    deletePod(stage + "-old0");
    var busy = StageObservations.Report.of(stage + "-busy", 1).recordsIn(500).recordsOut(50);
    try (var worker = new FakeWorker(busy.report())) {
      api.pod(stage, stage + "-busy", worker.port());
      EVENTUALLY.untilAsserted(() -> assertThat(memory()).contains("USUAL"));
    }
    restartOperator(() -> deletePod(stage + "-busy"));
    apply(1, 2);

    var dropping = StageObservations.Report.of(stage + "-new", 1).recordsIn(999);
    try (var worker = new FakeWorker(onTrial(dropping.report(), true, List.of()))) {
      api.pod(stage, stage + "-new", worker.port());
      EVENTUALLY.untilAsserted(() -> assertThat(accepted()).isEqualTo(template()));
      assertThat(outputWarnings()).isEmpty();

      worker.setReport(onTrial(dropping.recordsIn(1000).report(), true, List.of()));
      EVENTUALLY.untilAsserted(() -> assertThat(memory()).contains("MISSING"));
      var warnings = outputWarnings();
      assertThat(warnings).hasSize(1);
      assertThat(warnings.get(0).getType()).isEqualTo("Warning");
      assertThat(warnings.get(0).getMessage()).contains("stage a", template(), "revert the change");

      // Kubernetes deletes an Event after an hour.
      restartOperator(() -> api.client.resource(warnings.get(0)).delete());
      apply(2, 2);
      assertThat(outputWarnings()).isEmpty();
    }
  }

  private String memory() {
    return rolloutConfigMap().getData().get("memory");
  }

  private List<Event> outputWarnings() {
    return api.events(name).stream()
        .filter(event -> event.getReason().equals("VersionWithoutOutput"))
        .toList();
  }

  /** Version 0.2.0 stores nothing else for a stage that sleeps. */
  @Test
  void loneVersionOfAStageWithoutAStoredRateToleratesBadRecordsFromItsStart() {
    runOldWorkers(1, withDeadLetters(1));
    deletePod(stage + "-old0");

    apply(withDeadLetters(2));

    EVENTUALLY.untilAsserted(
        () -> assertThat(rolloutState().baseline().tolerance().recordsPerFailure()).isEqualTo(100));
  }

  private static String withDeadLetters(int concurrency) {
    return SPEC.formatted(1, concurrency)
        .replace("type:", "onPoison: {deadLetterTopic: dead}, type:");
  }

  @Test
  void onlyWorkerIsStoppedForLackOfRoomOnlyOnRequest() {
    runOldWorkers(1);
    apply(1, 2);

    setStatus(1, 1, "pods is forbidden: exceeded quota: small");

    EVENTUALLY.untilAsserted(
        () -> assertThat(api.condition(name, "Stalled")).isEqualTo("True RolloutFailed"));
    assertThat(api.full(name, "Stalled").message)
        .contains("exceeded quota", "hamstring.io/stop-first");
    assertThat(surge()).isEqualTo(1);

    api.edit(name, "{\"metadata\":{\"annotations\":{\"hamstring.io/stop-first\":\"a\"}}}");

    EVENTUALLY.untilAsserted(() -> assertThat(surge()).isZero());
  }

  @Test
  void oneOfSeveralWorkersMakesRoomForThisRollout() {
    runOldWorkers(2);
    apply(2, 2);

    setStatus(2, 2, "pods is forbidden: exceeded quota: small");

    EVENTUALLY.untilAsserted(() -> assertThat(surge()).isZero());

    setStatus(2, 2, null);
    apply(2, 3);

    assertThat(surge()).isEqualTo(1);
  }

  @Test
  void rolloutStartsANewWorkerFirstAndIsNoProblem() {
    runOldWorkers(1);

    apply(1, 2);

    assertThat(surge()).isEqualTo(1);
    assertThat(
            api.deployment(stage)
                .getSpec()
                .getStrategy()
                .getRollingUpdate()
                .getMaxUnavailable()
                .getIntVal())
        .isZero();
    assertThat(api.condition(name, "Ready")).isEqualTo("False RolloutInProgress");
    assertThat(api.pipeline(name).getStatus().summary.problems).doesNotContain("Rollout");
  }

  @Test
  void provenVersionReturnsWhenItsSuccessorFailsLater() {
    runOldWorkers(1);
    var old = api.deployment(stage).getSpec().getTemplate();
    try (var worker = replaceOldWorkerWithoutProof()) {
      var tried = template();
      fail(worker);

      EVENTUALLY.untilAsserted(
          () -> assertThat(api.deployment(stage).getSpec().getTemplate()).isEqualTo(old));
      EVENTUALLY.untilAsserted(
          () -> assertThat(versionInStatus()).isEqualTo(tried + " RolledBack"));
      assertThat(api.configsOf(stage)).hasSize(2);
      EVENTUALLY.untilAsserted(
          () ->
              assertThat(api.full(name, "Stalled").message)
                  .contains("stage.concurrency", "the last proven version is being restored"));
      api.pod(stage, stage + "-back", 1);
      api.ready(stage + "-back");
      EVENTUALLY.untilAsserted(
          () ->
              assertThat(api.full(name, "Stalled").message)
                  .contains("has rolled back to the last proven version"));
      assertThat(api.pipeline(name).getMetadata().getGeneration()).isEqualTo(2);
    }
  }

  @Test
  void provenVersionReturnsDuringAnInvalidEditAndAfterARestartOfTheOperator() {
    runOldWorkers(1);
    var old = template();
    try (var worker = replaceOldWorkerWithoutProof()) {
      api.edit(name, "{\"spec\": {\"kafka\": {\"producerConfig\": {\"acks\": 1}}}}");
      restartOperator(() -> fail(worker));

      EVENTUALLY.untilAsserted(() -> assertThat(template()).isEqualTo(old));
    }
  }

  @Test
  void storedTemplateThatSomebodyHasChangedIsNotRun() {
    runOldWorkers(1);
    try (var worker = replaceOldWorkerWithoutProof()) {
      var tried = template();
      restartOperator(
          () -> {
            var stored = rolloutConfigMap();
            stored
                .getData()
                .compute("fallback", (key, text) -> text.replace("worker:test", "other:test"));
            api.client.resource(stored).update();
            fail(worker);
          });

      EVENTUALLY.untilAsserted(
          () ->
              assertThat(api.full(name, "Stalled").message)
                  .contains("the records remain unprocessed", "cannot be restored"));
      assertThat(template()).isEqualTo(tried);
    }
  }

  @Test
  void provenVersionReturnsOnlyWithItsSecret() {
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withNamespace(MockApiServer.NAMESPACE)
            .withName(name)
            .endMetadata()
            .build();
    api.client.resource(secret).create();
    runOldWorkers(
        1, SPEC.formatted(1, 1) + "template: {envFrom: [{secretRef: {name: %s}}]}".formatted(name));
    var old = template();
    try (var worker = replaceOldWorkerWithoutProof()) {
      api.client.resource(secret).delete();
      fail(worker);
      EVENTUALLY.untilAsserted(
          () ->
              assertThat(api.full(name, "Stalled").message)
                  .contains("it needs the Secret " + name));

      api.client.resource(secret).create();
      EVENTUALLY.untilAsserted(() -> assertThat(template()).isEqualTo(old));
    }
  }

  @Test
  void versionWhoseSecretWasOverwrittenNeverStartsAsProvenAgain() {
    setSecret("right");
    runOldWorkers(1, withSecret(1));
    var old = template();
    setSecret("wrong");
    EVENTUALLY.untilAsserted(() -> assertThat(template()).isNotEqualTo(old));
    var wrong = template();

    assertThat(rolloutState().accepts(old)).as("a restarted old worker needs no trial").isFalse();
    try (var worker = startNewWorker()) {
      deletePod(stage + "-old0");
      fail(worker);
      EVENTUALLY.untilAsserted(
          () ->
              assertThat(api.full(name, "Stalled").message)
                  .contains("cannot be restored", "Secrets have changed"));
      assertThat(template()).isEqualTo(wrong);

      setSecret("right");
      EVENTUALLY.untilAsserted(() -> assertThat(template()).isNotIn(old, wrong));
      var corrected = template();
      restartOperator(() -> {});
      apply(withSecret(2));
      assertThat(template()).isEqualTo(corrected);
    }
  }

  @Test
  void changeOfASecretThatOnlyTheProvenVersionUsesIsNoticed() {
    setSecret("right");
    runOldWorkers(1, withSecret(1));
    var old = template();
    apply(1, 2);
    assertThat(rolloutState().accepts(old)).isTrue();

    setSecret("wrong");

    EVENTUALLY.untilAsserted(() -> assertThat(rolloutState().accepts(old)).isFalse());
  }

  @Test
  void workerThatCommitsStaysUntilTheProvenVersionIsReady() {
    runOldWorkers(1);
    var old = template();
    try (var worker = replaceOldWorkerWithoutProof()) {
      fail(worker, StageObservations.Report.of(stage + "-new", 1).recordsIn(2).report());

      EVENTUALLY.untilAsserted(() -> assertThat(template()).isEqualTo(old));
      var update = api.deployment(stage).getSpec().getStrategy().getRollingUpdate();
      assertThat(update.getMaxUnavailable().getIntVal()).isZero();
      EVENTUALLY.untilAsserted(
          () -> assertThat(api.full(name, "Stalled").message).contains("not ready yet"));
    }
  }

  @Test
  void renamedStageKeepsTheNumberOfWorkersThatOthersHaveSet() {
    var spec = SPEC.formatted(1, 1).replace("replicas: 1", "group: " + name);
    runOldWorkers(1, spec);
    api.client.resource(api.deployment(stage)).scale(6);
    EVENTUALLY.untilAsserted(() -> assertThat(api.workers(name)).isEqualTo("1/6"));

    apply(spec.replace("name: a", "name: b"));

    assertThat(api.deployment(name + "-b").getSpec().getReplicas()).isEqualTo(6);
    assertThat(api.deployment(stage).getSpec().getReplicas()).isEqualTo(6);
  }

  @Test
  void standbyWithoutReplicasGetsAPodOrAWarning() {
    apply(
        SPEC.formatted(1, 1)
            .replace("replicas: 1", "standby: 1")
            .replace("kafka: {", "kafka: {groupProtocol: consumer, "));
    var scaled = api.deployment(stage);
    assertThat(scaled.getSpec().getReplicas()).isEqualTo(2);

    api.client.resource(scaled).scale(1);

    EVENTUALLY.untilAsserted(
        () ->
            assertThat(api.pipeline(name).getStatus().stages.get(0).warnings)
                .anyMatch(warning -> warning.contains("standby") && warning.contains("2 pods")));
  }

  @Test
  void addressAtWhichNoKafkaAnswersIsRefused() {
    runOldWorkers(1);
    var old = template();

    apply(SPEC.formatted(1, 1).replace("127.0.0.1:1", "127.0.0.1:2"));

    EVENTUALLY.untilAsserted(
        () ->
            assertThat(api.full(name, "SpecValid").message)
                .contains("spec.kafka.bootstrapServers"));
    assertThat(template()).isEqualTo(old);
  }

  @Test
  void suspensionProvesNothingAndStartsNoFailedVersion() {
    runOldWorkers(1);
    var old = template();
    apply(1, 2);
    try (var worker = startNewWorker()) {
      fail(worker);
      EVENTUALLY.untilAsserted(
          () -> assertThat(api.condition(name, "Stalled")).isEqualTo("True RolloutFailed"));
      apply(SPEC.formatted(1, 2) + "suspend: true");
      deletePod(stage + "-old0");
      deletePod(stage + "-new");
    }

    apply(1, 2);

    assertThat(accepted()).isEqualTo(old);
    assertThat(template()).isEqualTo(old);
    assertThat(api.deployment(stage).getSpec().getReplicas()).isEqualTo(1);
  }

  @Test
  void renamedStageKeepsItsOldWorkersUntilItIsProven() {
    var spec = SPEC.formatted(1, 1).replace("type:", "group: " + name + ", type:");
    runOldWorkers(1, spec);
    var old = template();

    apply(spec.replace("name: a", "name: b"));

    assertThat(api.deployment(stage)).isNotNull();
    assertThat(api.deployment(stage).getSpec().getReplicas()).isEqualTo(1);
    var maps = api.client.configMaps().inNamespace(MockApiServer.NAMESPACE);
    assertThat(maps.withName(name + "-b.rollout").get().getData()).containsEntry("accepted", old);
    var report = StageObservations.Report.of(name + "-b-new", 1).report();
    try (var worker = new FakeWorker(onTrial(report, true, List.of()))) {
      api.pod(name + "-b", name + "-b-new", worker.port());
      EVENTUALLY.untilAsserted(() -> assertThat(api.deployment(stage)).isNull());
    }
  }

  @Test
  void pipelineThatIsCreatedSuspendedStartsLater() {
    var spec = SPEC.formatted(1, 1).replace("replicas: 1, ", "");
    apply(spec + "suspend: true");
    assertThat(api.deployment(stage).getSpec().getReplicas()).isZero();

    apply(spec);

    assertThat(api.deployment(stage).getSpec().getReplicas()).isEqualTo(1);
  }

  @Test
  void undoWithKubectlIsRevertedWithAnEvent() {
    runOldWorkers(1);
    var old = api.deployment(stage);
    apply(1, 2);
    var wanted = template();

    api.unlockedDeployment(stage)
        .accept(
            undone -> {
              undone.getSpec().setTemplate(old.getSpec().getTemplate());
              undone.getMetadata().setAnnotations(old.getMetadata().getAnnotations());
            });

    EVENTUALLY.untilAsserted(
        () ->
            assertThat(api.events(name))
                .anyMatch(
                    event ->
                        event
                            .getMessage()
                            .matches(".*rollout undo.*change the HamstringPipeline.*")));
    assertThat(template()).isEqualTo(wanted);
  }

  @Test
  void upgradeThatAddsADefaultRollsOutAFewStagesAtATime() {
    try (var cluster = new MockApiServer()) {
      var stages = List.of("p-a", "q-a", "r-a", "s-a");
      var first = HamstringOperator.start(cluster.client, MockApiServer.settings());
      for (var one : stages) {
        cluster.apply(one.substring(0, 1), SPEC.formatted(1, 1));
        EVENTUALLY.untilAsserted(() -> assertThat(cluster.deployment(one)).isNotNull());
        cluster.pod(one, one + "-old", 1);
        cluster.ready(one + "-old");
        cluster.rollOut(one, 1);
        EVENTUALLY.untilAsserted(
            () ->
                assertThat(cluster.condition(one.substring(0, 1), "Progressing"))
                    .isEqualTo("False Settled"));
      }
      first.close();
      stages.forEach(one -> forgetADefault(cluster, one.substring(0, 1)));

      var upgraded =
          HamstringOperator.start(
              cluster.client,
              MockApiServer.settings(Set.of(MockApiServer.NAMESPACE), "hamstring-worker:next"));
      try {
        Predicate<String> isStarted =
            one -> cluster.deployment(one).toString().contains("worker:next");
        Predicate<String> isQueued =
            one ->
                cluster
                    .full(one.substring(0, 1), "Progressing")
                    .message
                    .contains("when the rollouts of other stages");
        EVENTUALLY.untilAsserted(() -> assertThat(stages).filteredOn(isQueued).hasSize(2));
        EVENTUALLY.untilAsserted(() -> assertThat(stages).filteredOn(isStarted).hasSize(2));

        var done = stages.stream().filter(isStarted).findFirst().orElseThrow();
        cluster.pod(done, done + "-new", 1);
        cluster.ready(done + "-new");
        EVENTUALLY.untilAsserted(() -> assertThat(stages).filteredOn(isStarted).hasSize(3));
      } finally {
        upgraded.close();
      }
    }
  }

  @Test
  void namesStayClaimedWhileWorkersOfAnEarlierSpecUseThem() {
    var spec = SPEC.formatted(1, 1).replace("type:", "group: " + name + ", type:");
    var neighbour = name + "n";
    runOldWorkers(1, spec);
    var pods = api.client.pods().inNamespace(MockApiServer.NAMESPACE);
    var volumes = api.deployment(stage).getSpec().getTemplate().getSpec().getVolumes();
    pods.withName(stage + "-old0")
        .edit(pod -> pod.edit().editSpec().withVolumes(volumes).endSpec().build());
    api.edit(
        name,
        "{\"metadata\":{\"annotations\":{\"hamstring.io/new-group\":\"%s@2\"}}}".formatted(name));
    apply(spec.replace("127.0.0.1:1", "127.0.0.1:2"));

    api.apply(neighbour, spec);

    EVENTUALLY.untilAsserted(
        () -> assertThat(api.condition(neighbour, "Stalled")).isEqualTo("True IdentityConflict"));
    assertThat(api.deployment(neighbour + "-a")).isNull();
    api.client.resource(api.pipeline(neighbour)).delete();
  }

  /** The API server shows the default of a new CRD in the spec, and keeps the generation. */
  private static void forgetADefault(MockApiServer cluster, String pipeline) {
    var stored = cluster.pipeline(pipeline);
    var withDefault = AppliedSpec.of(stored).spec();
    var earlier = cluster.pipeline(pipeline);
    earlier.getSpec().stages.get(0).concurrency = null;
    var status = stored.getStatus();
    assertThat(status.memory).contains(withDefault);
    status.memory = status.memory.replace(withDefault, AppliedSpec.of(earlier).spec());
    cluster.client.resource(stored).updateStatus();
  }

  private String withSecret(int replicas) {
    return SPEC.formatted(replicas, 1)
        + "template: {envFrom: [{secretRef: {name: %s}}]}".formatted(name);
  }

  private void setSecret(String value) {
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withNamespace(MockApiServer.NAMESPACE)
            .withName(name)
            .endMetadata()
            .addToData("KEY", Base64.getEncoder().encodeToString(value.getBytes(UTF_8)))
            .build();
    api.client.resource(secret).createOr(NonDeletingOperation::update);
  }

  private RolloutState rolloutState() {
    var entries = rolloutConfigMap().getData();
    return RolloutState.read(entry -> entries.getOrDefault(entry, ""));
  }

  /** The worker had no records, so it is ready without proof. */
  private FakeWorker replaceOldWorkerWithoutProof() {
    apply(1, 2);
    var worker = startNewWorker();
    api.ready(stage + "-new");
    deletePod(stage + "-old0");
    api.rollOut(stage, 1);
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.condition(name, "Progressing")).isEqualTo("False Settled"));
    return worker;
  }

  private FakeWorker startNewWorker() {
    var worker = new FakeWorker(onTrial(newWorkersReport(), false, List.of()));
    api.pod(stage, stage + "-new", worker.port());
    setStatus(2, 1, null);
    return worker;
  }

  private void fail(FakeWorker worker) {
    fail(worker, newWorkersReport());
  }

  private static void fail(FakeWorker worker, WorkerReport report) {
    var problem =
        new WorkerProblem(WorkerProblem.Kind.TRIAL_FAILED, "fails: HTTP 500", StageObservations.T0);
    worker.setReport(onTrial(report, false, List.of(problem)));
  }

  private WorkerReport newWorkersReport() {
    return StageObservations.Report.of(stage + "-new", 1).recordsIn(0).report();
  }

  private static WorkerReport onTrial(
      WorkerReport report, boolean isProven, List<WorkerProblem> failure) {
    var trial = new TrialReport(isProven, !failure.isEmpty(), List.of());
    return report.with(failure.isEmpty(), report.diagnostics().withTrial(trial, failure));
  }

  private void deletePod(String pod) {
    api.client.pods().inNamespace(MockApiServer.NAMESPACE).withName(pod).delete();
  }

  private static void restartOperator(Runnable meanwhile) {
    operator.close();
    meanwhile.run();
    operator = HamstringOperator.start(api.client, MockApiServer.settings());
  }

  private ConfigMap rolloutConfigMap() {
    return api.client
        .configMaps()
        .inNamespace(MockApiServer.NAMESPACE)
        .withName(stage + ".rollout")
        .get();
  }

  private void apply(int replicas, int concurrency) {
    apply(SPEC.formatted(replicas, concurrency));
  }

  private void apply(String spec) {
    api.apply(name, spec);
    var generation = api.pipeline(name).getMetadata().getGeneration();
    EVENTUALLY.untilAsserted(
        () ->
            assertThat(api.pipeline(name).getStatus())
                .isNotNull()
                .hasFieldOrPropertyWithValue("observedGeneration", generation));
  }

  private void runOldWorkers(int replicas) {
    runOldWorkers(replicas, SPEC.formatted(replicas, 1));
  }

  private void runOldWorkers(int replicas, String spec) {
    apply(spec);
    for (int i = 0; i < replicas; i++) {
      api.pod(stage, stage + "-old" + i, 1);
      api.ready(stage + "-old" + i);
    }
    api.rollOut(stage, replicas);
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.workers(name)).isEqualTo(replicas + "/" + replicas));
    EVENTUALLY.untilAsserted(
        () ->
            assertThat(rolloutConfigMap().getData())
                .containsOnlyKeys("accepted", "feeders", "report-token"));
  }

  /** Reports a rollout in progress; {@code refusal} is null if no pod is refused. */
  private void setStatus(int pods, int ready, String refusal) {
    var deployment = api.deployment(stage);
    var status =
        new DeploymentStatusBuilder()
            .withObservedGeneration(deployment.getMetadata().getGeneration())
            .withReplicas(pods)
            .withUpdatedReplicas(pods - ready)
            .withReadyReplicas(ready);
    if (refusal != null) {
      status
          .addNewCondition()
          .withType("ReplicaFailure")
          .withStatus("True")
          .withMessage(refusal)
          .withLastTransitionTime("2026-01-01T00:00:00Z")
          .endCondition();
    }
    api.setStatus(stage, status.build());
  }

  private String template() {
    return ReservedPodNames.templateOf(api.deployment(stage).getSpec().getTemplate().getMetadata());
  }

  private String accepted() {
    return rolloutConfigMap().getData().get("accepted");
  }

  private int surge() {
    return api.deployment(stage)
        .getSpec()
        .getStrategy()
        .getRollingUpdate()
        .getMaxSurge()
        .getIntVal();
  }
}
