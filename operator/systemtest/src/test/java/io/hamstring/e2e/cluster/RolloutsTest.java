package io.hamstring.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.io.IOException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Bad changes and then a good one meet stages of each size, while old workers die. */
@Tag("nightly")
@Tag("rollouts")
@Execution(CONCURRENT)
class RolloutsTest {

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster();

  /** It includes the start of a JVM after the only old worker was killed. */
  private static final int LONGEST_WAIT = 45;

  @BeforeAll
  static void installCommand() {
    ManualCommand.installPackage(CLUSTER);
  }

  private enum BadChange {
    IMAGE(
        good ->
            good.withStage(
                "template: {image: 'hamstring-worker:missing', imagePullPolicy: Never}")),
    CLASS(good -> good.withStage("processor: {className: org.example.Missing}")),
    SETTING(good -> good.withStage("config: {keyBy: typo}")),
    PASSWORD(good -> good.withPassword("wrong")),
    SIDECAR(Manifest::broken);

    private final UnaryOperator<Manifest> edit;

    BadChange(UnaryOperator<Manifest> edit) {
      this.edit = edit;
    }
  }

  private static TestPipeline start(String name, int partitions, String fields) {
    return CLUSTER.start(Manifest.withLogin(name, partitions).withDeadLetters().withStage(fields));
  }

  @Test
  @ResourceLock("first core")
  void oneWorkerForOnePartitionOutlastsEachBadChange() throws IOException {
    var pipeline = start("one", 1, "replicas: 1");

    for (var change : BadChange.values()) {
      outlasts(pipeline, change, () -> {});
    }
    rollsOutGoodChange(pipeline, () -> {});
  }

  @Test
  @ResourceLock("second core")
  void threeWorkersOutlastEachBadChange() throws IOException {
    var pipeline = start("three", 6, "replicas: 3");

    for (var change : BadChange.values()) {
      outlasts(pipeline, change, () -> {});
    }
    rollsOutGoodChange(pipeline, () -> {});
  }

  @Test
  @ResourceLock("first core")
  void aStageWithAStandbyOutlastsABadChange() throws IOException {
    var pipeline = start("standby", 6, "replicas: 1, standby: 1");

    outlasts(pipeline, BadChange.SIDECAR, () -> {});
    rollsOutGoodChange(pipeline, () -> {});
  }

  @Test
  @ResourceLock("first core")
  void anAutoscalerOfKubernetesMayScaleDuringABadChange() throws IOException {
    var pipeline = start("hpa", 6, "concurrency: 1");

    outlasts(
        pipeline,
        BadChange.SIDECAR,
        () -> CLUSTER.kubernetes().kubectl("scale deployment/hpa-work --replicas=2"));
    rollsOutGoodChange(pipeline, () -> {});
  }

  @Test
  void underAFullQuotaTheOnlyWorkerStopsOnlyOnRequest() throws IOException {
    var quota = PodQuota.create(CLUSTER.kubernetes(), "limited");
    quota.limitToOnePod();
    var pipeline = start("quota", 6, "replicas: 1, " + quota.stageField());
    var old = pipeline.podNames();

    rollsOutGoodChange(
        pipeline,
        () -> {
          pipeline.awaitMessage("Progressing", "hamstring.io/stop-first", 60);
          pipeline.awaitReason("Stalled", "RolloutFailed", 330);
          assertThat(pipeline.podNames()).isEqualTo(old);
          pipeline.kubectl("annotate", "hamstring.io/stop-first=work");
        });
  }

  /** Applies the change, kills an old worker, and reverts the change. */
  private static void outlasts(TestPipeline pipeline, BadChange change, Runnable meanwhile) {
    int began = pipeline.traffic().mark();
    var old = pipeline.pods().get(0);

    pipeline.apply(change.edit.apply(pipeline.first()));
    pipeline.awaitReason(
        "Stalled", change == BadChange.SETTING ? "SpecInvalid" : "RolloutFailed", 60);
    if (change != BadChange.SETTING) {
      assertThat(pipeline.condition("Stalled").message)
          .containsSubsequence("The rollout changed", "; revert or fix the change")
          .doesNotContain("workers ready", "correct the spec");
    }
    meanwhile.run();
    // The kubelet would delay further restarts of the same container more and more.
    if (change == BadChange.CLASS || change == BadChange.SIDECAR) {
      old.signal("KILL");
    } else {
      CLUSTER.kubernetes().kubectl("delete pod " + old.name() + " --force --grace-period=0");
    }
    pipeline.traffic().awaitResultsOfNext(20, LONGEST_WAIT);

    pipeline.apply(pipeline.first());
    pipeline.awaitSettled(120);
    awaitAllPods(pipeline, 120);
    pipeline.traffic().assertUndisturbed(began, LONGEST_WAIT);
  }

  private static void rollsOutGoodChange(TestPipeline pipeline, Runnable meanwhile)
      throws IOException {
    int began = pipeline.traffic().mark();
    var old = pipeline.podNames();

    pipeline.apply(pipeline.first().withStage("batch: {size: 40}"));
    meanwhile.run();
    pipeline.awaitSettled(180);
    awaitAllPods(pipeline, 60);

    assertThat(pipeline.podNames()).doesNotContainAnyElementsOf(old);
    var waitForProof = ManualCommand.find("rollouts.md", "--wait", pipeline);
    assertThat(ManualCommand.start(CLUSTER, waitForProof).awaitSuccess()).contains(": Proven: ");
    pipeline.traffic().assertUndisturbed(began, LONGEST_WAIT);
  }

  private static void awaitAllPods(TestPipeline pipeline, int seconds) {
    CLUSTER.kubernetes().awaitRollout(pipeline.name() + "-work", seconds);
  }
}
