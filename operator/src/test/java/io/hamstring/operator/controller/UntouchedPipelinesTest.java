package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.spec.PipelineAnnotations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Resources and fields that the operator must not change: those of other owners, of paused
 * pipelines, and of external autoscalers.
 */
@Tag("slow")
class UntouchedPipelinesTest {

  private static MockApiServer api;
  private static HamstringOperator operator;

  private String name;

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

  @BeforeEach
  void nameOfThisTest() {
    name = "p" + Long.toString(System.nanoTime(), 36);
  }

  @AfterEach
  void delete() {
    for (var pipeline : List.of(name, name + "-x")) {
      api.find(pipeline).ifPresent(found -> api.client.resource(found).delete());
    }
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(60)).untilAsserted(assertion);
  }

  private static String spec(String stage, String more) {
    return """
    kafka: {bootstrapServers: '127.0.0.1:1'}
    stages:
      - {name: %s, type: alerter, inputs: {topics: [in]}%s}
    """
        .formatted(stage, more);
  }

  private void create(String stage, String more) {
    api.apply(name, spec(stage, more));
    eventually(() -> assertThat(api.deployment(name + "-" + stage)).isNotNull());
  }

  private void annotate(String key, String value) {
    api.edit(
        name,
        "{\"metadata\":{\"annotations\":{\"%s\":%s}}}"
            .formatted(key, value == null ? "null" : '"' + value + '"'));
  }

  private int replicas() {
    return api.deployment(name + "-alerter").getSpec().getReplicas();
  }

  private Map<String, String> templateAnnotations() {
    return api.deployment(name + "-alerter").getSpec().getTemplate().getMetadata().getAnnotations();
  }

  @Test
  void olderPipelineKeepsConflictingResourceNames() {
    create("x-alerter", ", replicas: 2");
    var child = name + "-x-alerter";
    var before = api.deployment(child);

    api.apply(name + "-x", spec("alerter", ", replicas: 5"));

    eventually(
        () ->
            assertThat(api.condition(name + "-x", "IdentityConflict"))
                .isEqualTo("True UsedByAnotherPipeline"));
    assertThat(api.full(name + "-x", "IdentityConflict").message)
        .contains("Deployment security/" + child + " is already used by security/" + name + ",");
    assertThat(api.condition(name + "-x", "Ready")).isEqualTo("False IdentityConflict");
    assertThat(api.condition(name, "IdentityConflict")).doesNotStartWith("True");
    assertThat(api.deployment(child)).isEqualTo(before);

    api.client.resource(api.pipeline(name)).delete();
    for (var kind :
        List.<Class<? extends HasMetadata>>of(
            ConfigMap.class, Deployment.class, PodDisruptionBudget.class)) {
      api.client
          .resources(kind)
          .inNamespace(MockApiServer.NAMESPACE)
          .withLabel("app.kubernetes.io/instance", name)
          .delete();
    }

    eventually(
        () ->
            assertThat(api.deployment(child))
                .isNotNull()
                .extracting(deployment -> deployment.getSpec().getReplicas())
                .isEqualTo(5));
    eventually(
        () -> assertThat(api.condition(name + "-x", "IdentityConflict")).doesNotStartWith("True"));
  }

  @Test
  void frameworkMetricsHaveNoSeriesPerPipeline() throws Exception {
    create("alerter", "");

    assertThat(
            OperatorHttp.metrics(operator).lines().filter(line -> line.startsWith("operator_sdk_")))
        .isNotEmpty()
        .noneMatch(line -> line.contains(name));
  }

  @Test
  void frameworkMetricsKeepTheNamesAndLabelsThatAlertsAndDashboardsQuery() {
    create("alerter", "");

    eventually(
        () ->
            assertThat(
                    OperatorHttp.metrics(operator)
                        .lines()
                        .map(line -> line.replaceAll("=\"[^\"]*\"| \\S+$", "")))
                .contains(
                    "operator_sdk_reconciliations_queue_size_hamstringpipeline{group,kind,version}",
                    "operator_sdk_reconciliations_executions_hamstringpipeline{group,kind,version}",
                    "operator_sdk_reconciliations_success_total{group,kind,scope,version}",
                    "operator_sdk_events_received_total{action,event,group,kind,scope,version}",
                    "operator_sdk_controllers_execution_reconcile_seconds_bucket{controller,resource_group,resource_kind,resource_scope,resource_version,le}"));
  }

  @Test
  void foreignResourceIsNotOverwritten() {
    var theirs =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName(name + "-alerter.rollout")
            .withNamespace(MockApiServer.NAMESPACE)
            .endMetadata()
            .addToData("theirs", "kept")
            .build();
    api.client.resource(theirs).create();

    api.apply(name, spec("alerter", ""));

    eventually(() -> assertThat(api.condition(name, "Progressing")).isEqualTo("False ApplyFailed"));
    assertThat(api.full(name, "Progressing").message)
        .contains("ConfigMap/" + name + "-alerter", "was not created by this operator");
    assertThat(api.client.resource(theirs).get().getData()).containsOnlyKeys("theirs");
  }

  @Test
  void pausedPipelineIsNotApplied() {
    create("alerter", ", replicas: 2");

    annotate(PipelineAnnotations.PAUSE, "true");
    eventually(() -> assertThat(api.condition(name, "Progressing")).isEqualTo("False Paused"));
    api.apply(name, spec("alerter", ", replicas: 5"));
    await()
        .during(Duration.ofSeconds(2))
        .atMost(Duration.ofSeconds(30))
        .until(() -> replicas() == 2);
    assertThat(api.pipeline(name).getStatus().observedGeneration)
        .as("the generation that was applied last")
        .isEqualTo(1);

    annotate(PipelineAnnotations.PAUSE, null);
    eventually(() -> assertThat(replicas()).isEqualTo(5));
    eventually(() -> assertThat(api.pipeline(name).getStatus().observedGeneration).isEqualTo(2));
    eventually(
        () -> assertThat(api.condition(name, "Progressing")).isEqualTo("True RolloutInProgress"));
  }

  @Test
  void eachRestartTokenRestartsTheStageOnce() {
    create("alerter", ", replicas: 2");
    assertThat(templateAnnotations()).doesNotContainKey(PipelineAnnotations.RESTARTED);

    annotate(PipelineAnnotations.RESTART, "alerter@monday");
    eventually(
        () ->
            assertThat(templateAnnotations())
                .containsEntry(PipelineAnnotations.RESTARTED, "monday"));
    var restarted = templateAnnotations();

    annotate(PipelineAnnotations.RESTART, null);
    api.apply(name, spec("alerter", ", replicas: 3"));
    eventually(() -> assertThat(replicas()).isEqualTo(3));
    assertThat(templateAnnotations()).isEqualTo(restarted);

    annotate(PipelineAnnotations.RESTART, "alerter@tuesday, nobody");
    eventually(
        () ->
            assertThat(templateAnnotations())
                .containsEntry(PipelineAnnotations.RESTARTED, "tuesday"));
    eventually(
        () ->
            assertThat(api.full(name, "SpecValid").message).contains("there is no stage 'nobody'"));
  }

  @Test
  void replicasStayWhenRemovedFromTheSpec() {
    create("alerter", ", replicas: 3");

    api.apply(name, spec("alerter", ""));
    eventually(() -> assertThat(api.pipeline(name).getStatus().observedGeneration).isEqualTo(2));
    assertThat(replicas()).isEqualTo(3);

    api.client
        .apps()
        .deployments()
        .inNamespace(MockApiServer.NAMESPACE)
        .withName(name + "-alerter")
        .scale(4);
    api.apply(name, spec("alerter", ", concurrency: 2"));
    eventually(() -> assertThat(api.pipeline(name).getStatus().observedGeneration).isEqualTo(3));
    assertThat(replicas()).isEqualTo(4);

    api.apply(name, spec("alerter", ", replicas: 2"));
    eventually(() -> assertThat(replicas()).isEqualTo(2));
  }

  @Test
  void sameNumberOfWorkersRunsAfterASuspension() {
    create("alerter", "");
    api.client
        .apps()
        .deployments()
        .inNamespace(MockApiServer.NAMESPACE)
        .withName(name + "-alerter")
        .scale(4);

    api.apply(name, "suspend: true\n" + spec("alerter", ""));
    eventually(() -> assertThat(replicas()).isZero());

    api.apply(name, spec("alerter", ""));
    eventually(() -> assertThat(replicas()).isEqualTo(4));
  }
}
