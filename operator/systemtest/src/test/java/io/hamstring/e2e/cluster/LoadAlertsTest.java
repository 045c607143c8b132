package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.throughout;
import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.io.IOException;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;

/**
 * Stages fall behind or meet everyday operations, and exactly the right alerts fire, often none.
 */
@Tag("nightly")
@Tag("alerts")
@Execution(CONCURRENT)
@TestMethodOrder(OrderAnnotation.class)
class LoadAlertsTest {

  @RegisterExtension
  @Order(1)
  static final TestCluster CLUSTER = new TestCluster();

  @RegisterExtension static final Incidents INCIDENTS = new Incidents(CLUSTER);

  /** Seven cases run at a time, and the short ones follow. */
  private static final int SHORT = Order.DEFAULT + 1;

  private static Incident start(String name, ExpectedAlerts expected) throws IOException {
    return start(Incidents.troubled(name, "replicas: 1"), expected);
  }

  private static Incident start(Manifest manifest, ExpectedAlerts expected) throws IOException {
    var incident = INCIDENTS.start(manifest, expected);
    incident.alerts().startClock();
    return incident;
  }

  @Test
  void aStageProcessesOnlyASmallPartOfWhatArrives() throws IOException {
    var incident = start("slow", ExpectedAlerts.afterMinutes(7, "FallingBehind"));

    incident.cause("delay", 700);

    incident.alerts().awaitExpected();
    incident.alerts().awaitDescription("TooFewWorkers", 20);
    incident.mend("delay");
    incident.assertEndsWithOnlyItsAlerts();
  }

  @Test
  void aRecordBlocksItsPartition() throws IOException {
    var incident = start("blocked", ExpectedAlerts.afterMinutes(1, "PartitionBlocked"));

    incident.blockPartition();

    incident.pipeline().awaitReason("FallingBehind", "NothingProcessed", 400);
    // The alert of this consequence would fire meanwhile.
    throughout(75, () -> assertThat(incident.alerts().present()).containsOnly(Incident.BLOCKED));
    incident.unblockPartition();
    incident.assertEndsWithOnlyItsAlerts();
  }

  @Test
  void aRecordBecomesADeadLetter() throws IOException {
    var manifest = Incidents.troubled("dead-letter", "").withDeadLetters();
    var incident = start(manifest, ExpectedAlerts.afterMinutes(1, "PoisonRecords"));

    incident.cause("reject-once");

    incident.alerts().awaitExpected();
    incident.pipeline().edit("alerts: {deadLetterPercent: 1}");
    incident.assertEndsWithOnlyItsAlerts();
  }

  /** As with a wrong MTU, the worker can join its group and read, but cannot write. */
  @Test
  void theNetworkDropsAWorkersWrites() throws IOException {
    var incident = start("lost-writes", ExpectedAlerts.afterMinutes(2, "KafkaUnreachable"));

    dropLargePackets(incident.worker(), "--append");

    incident.alerts().awaitExpected();
    incident.pipeline().awaitReason("InputWithoutOutput", "NothingCommitted", 120);
    incident.pipeline().awaitReason("AbortsWhileLagGrows", "LagGrowsWithAborts", 180);
    dropLargePackets(incident.worker(), "--delete");
    incident.assertEndsWithOnlyItsAlerts();
  }

  private static void dropLargePackets(TestPod pod, String operation) {
    var command =
        "nsenter --net --target %s iptables %s OUTPUT -p tcp --dport 9092 -m length --length 800:65535 -j DROP";
    CLUSTER.kubernetes().run(command.formatted(pod.process(), operation).split(" "));
  }

  /** A worker keeps up with one of the six partitions, but not with two. */
  @Test
  void youRaiseMaxReplicasAsTheAutoscalerAdvises() throws IOException {
    var manifest =
        Incidents.troubled(
                "max-replicas", "autoscaling: {minReplicas: 3, maxReplicas: 4}, batch: {size: 5}")
            .with("kafka: {topics: {partitions: 6}}");
    var incident = start(manifest, ExpectedAlerts.NONE);
    var pipeline = incident.pipeline();

    incident.cause("cost", 400);

    within(240, () -> assertThat(pipeline.stage().readyReplicas).isEqualTo(4));
    within(120, () -> assertThat(pipeline.scaling().reason).isEqualTo("MaximumReached"));
    within(
        40,
        () ->
            assertThat(pipeline.scaling().message)
                .contains("increase autoscaling.maxReplicas to at least 6"));
    pipeline.replace("stages/0/autoscaling/maxReplicas", "6");
    within(180, () -> assertThat(pipeline.stage().readyReplicas).isEqualTo(6));
    incident.awaitCaughtUp(240);
    incident.mend("cost");
    incident.assertEndsWithOnlyItsAlerts();
  }

  @Test
  void youSuspendAPipelineAndResumeItLater() throws IOException {
    var incident = start("suspension", ExpectedAlerts.NONE);

    incident.pipeline().edit("suspend: true");
    incident.assertNoAlertFor(400);
    incident.pipeline().edit("suspend: false");

    incident.awaitCaughtUp(120);
    incident.assertEndsWithOnlyItsAlerts();
  }

  /** The stage gets 600 records and then no more, and would need ten minutes for them. */
  @Test
  void anOldBacklogShrinks() throws IOException {
    var incident = start("backlog", ExpectedAlerts.NONE);

    incident.cause("delay", 1000);
    incident.traffic().awaitSent(600, 120);
    incident.traffic().pause();

    incident.assertNoAlertFor(380);
    assertThat(incident.traffic().counts().waitSeconds()).as("the backlog's age").isGreaterThan(9);
    incident.mend("delay");
    incident.assertEndsWithOnlyItsAlerts();
  }

  /** {@code kubectl drain} evicts in the same way, but it would close the only node. */
  @Test
  @Order(SHORT)
  void workersAreEvictedAsByADrain() throws IOException {
    var incident = start(Incidents.troubled("drain", "replicas: 2"), ExpectedAlerts.NONE);

    for (int eviction = 1; eviction <= 3; eviction++) {
      incident.traffic().awaitResultsOfNext(600, 180);
      var pod = incident.worker();
      within(120, pod::evict);
      incident.awaitEndOf(pod, 120);
    }

    incident.assertEndsWithOnlyItsAlerts();
  }

  /** Three times, because that many losses would be an alert. */
  @Test
  @Order(SHORT)
  void youRollOutChanges() throws IOException {
    var incident = start("rollout", ExpectedAlerts.NONE);

    for (int size = 51; size <= 53; size++) {
      incident.pipeline().edit("batch: {size: " + size + "}");
      incident.pipeline().awaitSettled(240);
    }

    incident.assertEndsWithOnlyItsAlerts();
  }

  @Test
  @Order(SHORT)
  void aWorkerIsKilledOnce() throws IOException {
    var incident = start("kill", ExpectedAlerts.NONE);

    incident.worker().signal("KILL");

    incident.awaitWorkerBackAfter(1, 120);
    incident.assertEndsWithOnlyItsAlerts();
  }

  @Test
  @Order(SHORT)
  void anExternalAutoscalerLeavesAStageAtZero() throws IOException {
    var manifest = Incidents.troubled("external-stop", "").with("alerts: {lagGrowthWindow: 1m}");
    var incident = start(manifest, ExpectedAlerts.afterMinutes(2, "FallingBehind"));
    var scale = "scale deployment external-stop-work --replicas=";
    CLUSTER.kubernetes().kubectl(scale + 0);
    incident.alerts().awaitExpected();
    incident.alerts().awaitDescription("ScaledToZeroExternally", 20);
    incident.pipeline().awaitMessage("Ready", "scaled to zero: work", 20);
    CLUSTER.kubernetes().kubectl(scale + 1);
    incident.assertEndsWithOnlyItsAlerts();
  }
}
