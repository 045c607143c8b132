package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.apps.DeploymentStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.telemetry.StageObservations;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes a running pipeline. The test plays the Deployment controller and the kubelet. */
@Tag("slow")
class SafeRolloutTest {

  private static final String SPEC =
      """
      kafka: {bootstrapServers: '127.0.0.1:1'}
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
    api.client.resource(api.pipeline(name)).delete();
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
    eventually(() -> assertThat(api.configsOf(stage)).hasSize(2).contains(first));

    api.client.resource(replicaSet).delete();
    apply(2, 3);

    eventually(() -> assertThat(api.configsOf(stage)).hasSize(1).doesNotContain(first));
  }

  @Test
  void failedTrialIsReportedAndAProvenVersionIsAccepted() {
    runOldWorkers(1);
    var old = template();
    apply(1, 2);
    var problem =
        new WorkerProblem(WorkerProblem.Kind.TRIAL_FAILED, "fails: HTTP 500", StageObservations.T0);
    var report = StageObservations.Report.of(stage + "-new", 1).recordsIn(0);

    try (var worker = new FakeWorker(report.report().with(false, List.of(problem)))) {
      api.pod(stage, stage + "-new", worker.port());
      setStatus(2, 1, null);

      eventually(() -> assertThat(api.condition(name, "Stalled")).isEqualTo("True RolloutFailed"));
      assertThat(api.pipeline(name).getStatus().summary.problems).contains("RolloutFailed");
      assertThat(api.full(name, "Progressing").message)
          .contains(stage + "-new fails: HTTP 500", "old workers continue", "undo or correct");
      assertThat(accepted()).isEqualTo(old);

      worker.setReport(report.recordsIn(1).report());

      eventually(() -> assertThat(accepted()).isEqualTo(template()).isNotEqualTo(old));
      eventually(() -> assertThat(api.condition(name, "Stalled")).startsWith("False"));
    }
  }

  @Test
  void onlyWorkerIsStoppedForLackOfRoomOnlyOnRequest() {
    runOldWorkers(1);
    apply(1, 2);

    setStatus(1, 1, "pods is forbidden: exceeded quota: small");

    eventually(() -> assertThat(api.condition(name, "Stalled")).isEqualTo("True RolloutFailed"));
    assertThat(api.full(name, "Stalled").message)
        .contains("exceeded quota", "hamstring.io/stop-first");
    assertThat(surge()).isEqualTo(1);

    api.edit(name, "{\"metadata\":{\"annotations\":{\"hamstring.io/stop-first\":\"a\"}}}");

    eventually(() -> assertThat(surge()).isZero());
  }

  @Test
  void oneOfSeveralWorkersMakesRoomForThisRollout() {
    runOldWorkers(2);
    apply(2, 2);

    setStatus(2, 2, "pods is forbidden: exceeded quota: small");

    eventually(() -> assertThat(surge()).isZero());

    setStatus(2, 2, null);
    apply(2, 3);

    assertThat(surge()).isEqualTo(1);
  }

  private void apply(int replicas, int concurrency) {
    api.apply(name, SPEC.formatted(replicas, concurrency));
    var generation = api.pipeline(name).getMetadata().getGeneration();
    eventually(
        () ->
            assertThat(api.pipeline(name).getStatus())
                .isNotNull()
                .hasFieldOrPropertyWithValue("observedGeneration", generation));
  }

  private void runOldWorkers(int replicas) {
    apply(replicas, 1);
    for (int i = 0; i < replicas; i++) {
      api.pod(stage, stage + "-old" + i, 1);
      api.ready(stage + "-old" + i);
    }
    api.rollOut(stage, replicas);
    eventually(() -> assertThat(api.workers(name)).isEqualTo(replicas + "/" + replicas));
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
    deployment.setStatus(status.build());
    deployment.getMetadata().setResourceVersion(null);
    api.client.resource(deployment).updateStatus();
  }

  private String template() {
    return ReservedPodNames.templateOf(api.deployment(stage).getSpec().getTemplate().getMetadata());
  }

  private String accepted() {
    var maps = api.client.configMaps().inNamespace(MockApiServer.NAMESPACE);
    return maps.withName(stage + ".rollout").get().getData().get("accepted");
  }

  private int surge() {
    return api.deployment(stage)
        .getSpec()
        .getStrategy()
        .getRollingUpdate()
        .getMaxSurge()
        .getIntVal();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(30)).untilAsserted(assertion);
  }
}
