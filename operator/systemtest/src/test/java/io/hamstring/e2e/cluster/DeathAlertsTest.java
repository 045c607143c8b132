package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.throughout;
import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;

/**
 * Workers and the operator die, and exactly the right alerts fire. These incidents have a node of
 * their own: without idle CPU, a restart takes so long that it is an outage, with its own alerts.
 */
@Tag("nightly")
@Tag("alerts")
@Execution(CONCURRENT)
class DeathAlertsTest {

  @RegisterExtension
  @Order(1)
  static final TestCluster CLUSTER = new TestCluster();

  @RegisterExtension static final Incidents INCIDENTS = new Incidents(CLUSTER);

  private static final String LOSSES = "RepeatedMembershipLoss";

  /** More than the container may use, so that the kernel kills it. */
  private static final String LARGE_HEAP =
      "template: {env: [{name: JAVA_TOOL_OPTIONS, value: '-XX:TieredStopAtLevel=1 -Xmx2g'}]}";

  private static final Meeting ALL_HEALTHY = new Meeting();

  /** The operator stops after all remedies, and the alerts that still fire must outlast that. */
  private static final Meeting OPERATOR_STOP = new Meeting(() -> CLUSTER.operator().scale(0));

  private static final Meeting OPERATOR_START = new Meeting(() -> CLUSTER.operator().scale(1));

  @AutoClose private final Meeting.Member allHealthy = ALL_HEALTHY.join();
  @AutoClose private final Meeting.Member operatorStop = OPERATOR_STOP.join();

  private Incident start(Manifest manifest, int minutes, String... alerts) throws IOException {
    var incident = INCIDENTS.start(manifest, ExpectedAlerts.afterMinutes(minutes, alerts));
    allHealthy.attend();
    incident.alerts().startClock();
    return incident;
  }

  private void endsWithoutItsLosses(Incident incident) {
    incident.forgetLosses();
    operatorStop.close();
    incident.assertEndsWithOnlyItsAlerts();
  }

  private static void diesThreeTimes(Incident incident, Runnable death) {
    for (int restarts = 1; restarts <= 3; restarts++) {
      incident.alerts().startClock();
      death.run();
      incident.awaitWorkerBackAfter(restarts, 150);
      incident.awaitCaughtUp(60);
      incident.traffic().awaitResultsOfNext(100, 60);
    }
    incident.alerts().awaitExpected();
    incident.pipeline().awaitMessage(LOSSES, "membership 3 times", 40);
    incident.pipeline().awaitMessage(LOSSES, "exit code 137 (", 40);
    var counted =
        "max_over_time(hamstring_stage_membership_losses{pipeline='%s'}[10m])"
            .formatted(incident.pipeline().name());
    assertThat(INCIDENTS.prometheus().values(counted)).containsExactly(3.0);
    // The previous log is unavailable when the kubelet leaves the container's lastState empty.
    within(
        40,
        () ->
            assertThat(incident.worker().log("worker", false)).contains("partitions assigned: ["));
  }

  @Test
  void aWorkerFreezesThreeTimes() throws IOException {
    var incident = start(Incidents.troubled("freezes", "replicas: 2"), 2, LOSSES);

    diesThreeTimes(incident, () -> incident.worker().signal("STOP"));

    incident.pipeline().awaitMessage(LOSSES, "3 froze", 40);
    endsWithoutItsLosses(incident);
  }

  @Test
  void aWorkerRunsOutOfMemoryThreeTimes() throws IOException {
    var incident =
        start(Incidents.troubled("out-of-memory", "replicas: 1").with(LARGE_HEAP), 1, LOSSES);

    diesThreeTimes(incident, () -> incident.cause("leak-once"));

    incident
        .pipeline()
        .awaitMessage(LOSSES, "3 ran out of memory; increase template.resources.limits.memory", 40);
    endsWithoutItsLosses(incident);
  }

  @Test
  void theOnlyWorkerRunsOutOfMemoryAfterEachStart() throws IOException {
    var manifest = Incidents.troubled("crash-loop", "replicas: 1").with(LARGE_HEAP);
    var incident = start(manifest, 2, "InputWithoutOutput", LOSSES);

    incident.cause("leak");

    incident.alerts().awaitExpected();
    incident.pipeline().awaitMessage("InputWithoutOutput", "is out of memory", 40);
    incident.mend("leak");
    // More memory would bring a new pod too, which has no back-off.
    incident.deleteWorker();
    endsWithoutItsLosses(incident);
  }

  @Test
  void aSidecarRunsOutOfMemoryThreeTimes() throws IOException {
    var scorer =
        """
        processor: {container: {name: scorer, resources: {limits: {memory: 192Mi}},
          volumeMounts: [{name: control, mountPath: /control, subPath: sidecar-memory}]}}
        """;
    var manifest =
        Incidents.withoutProcessor("sidecar-memory")
            .withStage(
                "replicas: 1, processor: {container: "
                    + Images.program(512, "sidecar", "never")
                    + "}")
            .withStage(scorer);
    var incident = start(manifest, 1, LOSSES);
    var pipeline = incident.pipeline();

    for (int restarts : List.of(1, 2, 3)) {
      incident.alerts().startClock();
      incident.cause("spike");
      within(120, () -> assertThat(incident.worker().restartsOf("scorer")).isEqualTo(restarts));
      incident.traffic().awaitResultsOfNext(150, 105);
      incident.awaitCaughtUp(90);
      pipeline.awaitReason("ProcessorUnavailable", "ProcessorAvailable", 60);
    }

    incident.alerts().awaitExpected();
    pipeline.awaitMessage(
        LOSSES,
        "3 ran out of memory in container scorer; increase"
            + " processor.container.resources.limits.memory",
        40);
    var small = incident.worker();
    pipeline.replace("stages/0/processor/container/resources/limits/memory", "768Mi");
    incident.awaitEndOf(small, 240);
    incident.cause("spike");
    within(60, () -> assertThat(incident.faults().resolve("spike")).doesNotExist());
    throughout(15, () -> assertThat(incident.worker().restartsOf("scorer")).isZero());
    endsWithoutItsLosses(incident);
  }

  /** A pause is longer than the session and the poll interval, but too short for the probe. */
  @Test
  void aWorkerPausesThreeTimes() throws IOException {
    var manifest =
        Incidents.troubled("pauses", "replicas: 1")
            .with(
                "kafka: {groupProtocol: classic}, timeouts: {session: 10s, maxPollInterval: 16s}");
    var incident = start(manifest, 2, LOSSES, "MaxPollExceeded");

    for (int pause = 1; pause <= 3; pause++) {
      incident.alerts().startClock();
      incident.worker().signal("STOP");
      throughout(19, () -> assertThat(incident.worker().restarts()).isZero());
      incident.worker().signal("CONT");
      incident.traffic().awaitResultsOfNext(100, 100);
      incident.awaitCaughtUp(90);
    }

    incident.alerts().awaitExpected();
    incident.pipeline().awaitMessage(LOSSES, "membership 3 times", 40);
    endsWithoutItsLosses(incident);
  }

  @Test
  void theOperatorStopsWhileAPartitionIsBlocked() throws IOException {
    var manifest = Incidents.troubled("operator-down", "replicas: 1");
    var incident = start(manifest, 2, "OperatorDown", "PartitionBlocked");
    incident.alerts().includeOperator();
    incident.blockPartition();

    var operatorStart = OPERATOR_START.join();
    try {
      operatorStop.attend();
      incident.alerts().startClock();
      incident.alerts().awaitExpected();
      incident.alerts().awaitDescription("PartitionBlocked", 10);
    } finally {
      operatorStart.attend();
    }

    awaitJudgedAgain();
    assertThat(incident.alerts().present()).contains(Incident.BLOCKED);
    incident.unblockPartition();
    incident.assertEndsWithOnlyItsAlerts();
  }

  @Test
  void theOperatorRestartsWithoutTheSecretOfABlockedPipeline() throws IOException {
    var manifest = Incidents.troubled("lost-secret", "replicas: 1").withPassword("right");
    var incident = start(manifest, 1, "PartitionBlocked");
    var pipeline = incident.pipeline();
    incident.blockPartition();

    var operatorStart = OPERATOR_START.join();
    try {
      operatorStop.attend();
      within(300, () -> assertThat(CLUSTER.operator().pods()).isEmpty());
      CLUSTER.kubernetes().kubectl("delete secret password");
    } finally {
      operatorStart.attend();
    }

    pipeline.awaitReason("SpecValid", "SpecInvalid", 400);
    awaitJudgedAgain();
    throughout(20, () -> pipeline.assertReason("PoisonRecords", "PartitionBlocked"));
    CLUSTER.createPasswords();
    within(60, () -> assertThat(pipeline.condition("SpecValid").status).isEqualTo("True"));
    incident.skipBlockingRecord();
    incident.assertEndsWithOnlyItsAlerts();
  }

  private static void awaitJudgedAgain() {
    var query = "hamstring_operator_leading unless on () hamstring_pipeline_unjudged";
    within(180, () -> assertThat(INCIDENTS.prometheus().values(query)).containsExactly(1.0));
  }
}
