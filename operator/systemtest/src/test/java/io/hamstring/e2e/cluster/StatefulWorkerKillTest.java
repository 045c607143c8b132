package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.e2e.drill.SequenceStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;

/**
 * Kills a stateful worker three times on a real Kubernetes cluster with the chart and the images,
 * and checks its settings, conditions and results. The class is marked as concurrent so that {@link
 * io.hamstring.e2e.SharedCores} runs it alone.
 */
@Tag("slow")
@Execution(CONCURRENT)
class StatefulWorkerKillTest {

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster();

  private static final String LOSSES = "RepeatedMembershipLoss";
  private static final int BATCH_SIZE = 3;
  private static final int KILLS = 3;

  /** The stage dead-letters a record unless its state has counted every earlier record once. */
  private static final Manifest COUNTING =
      Manifest.of("counting", 2)
          .withClass(SequenceStage.class)
          .withStage("replicas: 1, config: {role: first}")
          .withDeadLetters()
          .with("batch: {size: 40, stages: {work: {size: " + BATCH_SIZE + ", timeout: 300ms}}}")
          .with("timeouts: {maxPollInterval: 2m}");

  @Test
  void aConfiguredStatefulStageReportsThreeKillsAndStaysExact() {
    var pipeline = CLUSTER.start(COUNTING);
    pipeline.traffic().awaitResultsOfNext(10, 120);
    pipeline.awaitReason(LOSSES, "MembershipsStable", 60);

    for (int restarts = 1; restarts <= KILLS; restarts++) {
      killWorker(pipeline, restarts);
    }

    assertAll(
        () -> assertEffectiveSettings(pipeline),
        () -> assertBatchesAreLimited(pipeline),
        () -> assertLossesAreReported(pipeline),
        () -> assertEachRecordWasCountedOnce(pipeline.traffic()));
  }

  private static void killWorker(TestPipeline pipeline, int restarts) {
    worker(pipeline).signal("KILL");
    within(180, () -> assertThat(worker(pipeline)).matches(pod -> pod.isBackAfter(restarts)));
    pipeline.traffic().awaitResultsOfNext(50, 120);
    TestCluster.report(pipeline.name(), "has caught up after kill " + restarts);
  }

  private static void assertEffectiveSettings(TestPipeline pipeline) {
    var command = "exec %s -- /opt/java/bin/java -Xmx64m @java.args config show";

    assertThat(CLUSTER.kubernetes().kubectl(command.formatted(worker(pipeline).name())).lines())
        .contains(
            "effective.batch.size = " + BATCH_SIZE + "  (stages.work)",
            "effective.batch.timeout = 300ms  (stages.work)",
            "environment.kafka_consumer.max_poll_interval_ms = 120000  (config.yaml)");
  }

  /** The restarted worker began with a backlog, which would have filled larger batches. */
  private static void assertBatchesAreLimited(TestPipeline pipeline) {
    var path = "/api/v1/namespaces/default/pods/%s:8080/proxy/report";
    var report = CLUSTER.kubernetes().get(path.formatted(worker(pipeline).name()), JsonNode.class);
    long records = report.requiredAt("/counters/recordsIn").asLong();
    long batches = report.requiredAt("/counters/batches").asLong();

    assertThat(records).as("records in %s batches", batches).isBetween(50L, batches * BATCH_SIZE);
  }

  private static void assertLossesAreReported(TestPipeline pipeline) {
    pipeline.awaitReason(LOSSES, "MembershipsLost", 60);
    pipeline.awaitMessage(LOSSES, "membership " + KILLS + " times", 60);
    assertThat(pipeline.condition(LOSSES).status).isEqualTo("True");
    assertThat(pipeline.condition("Healthy").status).isEqualTo("False");
  }

  private static void assertEachRecordWasCountedOnce(Traffic traffic) {
    traffic.drain();
    RecordChecks.assertOneOutputEach(traffic.counts());
    TestCluster.report(traffic.pipeline(), traffic.counts());
  }

  private static TestPod worker(TestPipeline pipeline) {
    var pods = pipeline.pods();
    assertThat(pods).as("the workers").hasSize(1);
    return pods.get(0);
  }
}
