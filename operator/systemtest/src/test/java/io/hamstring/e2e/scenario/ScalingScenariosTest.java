package io.hamstring.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.api.v1alpha1.StageStatus.ScalingStatus;
import io.hamstring.operator.telemetry.TimeScale;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the number of workers of a stage, with real workers and a real broker. Waiting times are a
 * sixth of those in a cluster.
 */
@Tag("slow")
class ScalingScenariosTest {

  private static final String AUTOSCALED =
      "stage: {replicas: null, autoscaling: {minReplicas: 1, maxReplicas: 2, targetDrain: 10s%s}}";

  private static final Duration LONGER_THAN_A_WORKER_REPLACEMENT = Duration.ofSeconds(30);

  @TempDir static Path folder;

  private static ScenarioCluster scenarioCluster;
  private static ScenarioPipeline growing;
  private static ScenarioPipeline dryRun;
  private static ScenarioPipeline scaledByOthers;
  private static ScenarioPipeline rolled;

  @BeforeAll
  static void createPipelines() throws Exception {
    scenarioCluster = ScenarioCluster.start(folder, new TimeScale(6));
    growing = newPipeline("growing").create(AUTOSCALED.formatted(""));
    dryRun = newPipeline("shown").create(AUTOSCALED.formatted(", dryRun: true"));
    scaledByOthers = newPipeline("byhand").create("stage: {replicas: null}");
    rolled = newPipeline("rolled").create("stage: {replicas: 2}", "timeouts: {shutdown: 5s}");
  }

  private static ScenarioPipeline newPipeline(String name) {
    return scenarioCluster.pipeline(name);
  }

  @AfterAll
  static void stop() {
    if (scenarioCluster != null) {
      scenarioCluster.close();
    }
  }

  private static void awaitAssertion(ThrowingRunnable assertion) {
    await()
        .atMost(Duration.ofMinutes(5))
        .pollInterval(Duration.ofMillis(250))
        .untilAsserted(assertion);
  }

  private static ScalingStatus scaling(ScenarioPipeline scenarioPipeline) {
    return scenarioPipeline.pipeline().getStatus().stages.get(0).scaling;
  }

  private static String workers(ScenarioPipeline scenarioPipeline) {
    return scenarioPipeline.pipeline().getStatus().summary.workers;
  }

  private static Integer replicas(ScenarioPipeline scenarioPipeline) {
    return scenarioPipeline.deployment().getSpec().getReplicas();
  }

  /** Sends a minute of work for one worker to each of the two partitions. */
  private static void sendMoreThanOneWorkerCanProcess(ScenarioPipeline scenarioPipeline) {
    scenarioPipeline.awaitConditionFalse("TopicMissing");
    for (int partition = 0; partition < 2; partition++) {
      scenarioPipeline.send(partition, Collections.nCopies(3000, "wait:20").stream());
    }
  }

  @Test
  void backlogAddsAWorker() {
    sendMoreThanOneWorkerCanProcess(growing);

    awaitAssertion(() -> assertThat(replicas(growing)).isEqualTo(2));
    awaitAssertion(() -> assertThat(workers(growing)).isEqualTo("2/2"));
    assertThat(scaling(growing).replicas).isEqualTo(2);
  }

  @Test
  void dryRunOnlyReportsTheDecision() {
    sendMoreThanOneWorkerCanProcess(dryRun);

    awaitAssertion(() -> assertThat(scaling(dryRun).replicas).isEqualTo(2));

    assertThat(scaling(dryRun).reason).isIn("LoadIncreased", "MaximumReached", "LoadFits");
    assertThat(scaling(dryRun).message)
        .contains("records/s are arriving", "number of workers is 2");
    assertThat(replicas(dryRun)).isIn(null, 1);
    assertThat(dryRun.podNames()).hasSize(1);
  }

  /** The new worker commits its start offset, but it never completes a batch. */
  @Test
  @Tag("nightly")
  void rolloutHaltsUntilNewWorkersCommitRecords() {
    rolled.awaitConditionFalse("TopicMissing");
    awaitAssertion(() -> assertThat(workers(rolled)).isEqualTo("2/2"));
    sendMoreThanOneWorkerCanProcess(rolled);
    var before = rolled.podNames();
    rolled.edit("stage: {config: {stuck: true}}");

    rolled.awaitCondition(
        "Progressing",
        "False",
        "RolloutFailed",
        "The rollout changed the setting stage.config.stuck",
        "has committed no record within");
    await()
        .during(LONGER_THAN_A_WORKER_REPLACEMENT)
        .atMost(LONGER_THAN_A_WORKER_REPLACEMENT.multipliedBy(2))
        .untilAsserted(
            () ->
                assertThat(rolled.podNames())
                    .as("all old workers keep running")
                    .containsAll(before));

    rolled.edit("stage: {config: {stuck: false}}");
    rolled.awaitCondition("Progressing", "False", "Settled");
    // As in kubectl, a rollout is complete while its last old pod is still stopping.
    awaitAssertion(
        () -> assertThat(rolled.podNames()).hasSize(2).doesNotContainAnyElementsOf(before));
  }

  @Test
  void rolloutKeepsReplicasSetByOthers() {
    scaledByOthers.awaitConditionFalse("TopicMissing");
    assertRolloutKeepsReplicas(2, "b", 2);
    // The operator has applied this number itself, but others can still change it.
    assertRolloutKeepsReplicas(1, "c", 3);
  }

  private static void assertRolloutKeepsReplicas(int replicas, String variable, long generation) {
    scaledByOthers
        .client()
        .apps()
        .deployments()
        .inNamespace(ScenarioPipeline.NAMESPACE)
        .withName("byhand-work")
        .scale(replicas);
    scaledByOthers.edit("stage: {template: {env: [{name: A, value: %s}]}}".formatted(variable));

    awaitAssertion(
        () ->
            assertThat(scaledByOthers.pipeline().getStatus().observedGeneration)
                .isEqualTo(generation));
    awaitAssertion(() -> assertThat(workers(scaledByOthers)).isEqualTo(replicas + "/" + replicas));
    assertThat(replicas(scaledByOthers)).isEqualTo(replicas);
  }
}
