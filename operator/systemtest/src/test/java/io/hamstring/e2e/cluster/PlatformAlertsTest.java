package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.throughout;
import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;

/** Brokers fail and the kubelet evicts workers, and exactly the right alerts fire. */
@Tag("nightly")
@Tag("alerts")
@Execution(CONCURRENT)
class PlatformAlertsTest {

  @RegisterExtension
  @Order(1)
  static final TestCluster CLUSTER = new TestCluster();

  @RegisterExtension static final Incidents INCIDENTS = new Incidents(CLUSTER);

  private static final String LOSSES = "RepeatedMembershipLoss";

  /** A restart beside the start of another broker would take so long that it is an outage. */
  private static final Meeting NO_BROKER_STARTS = new Meeting();

  @AutoClose private final Meeting.Member noBrokerStarts = NO_BROKER_STARTS.join();

  private Broker broker;

  /** The incident of a broker must not reach the other pipelines. */
  private Incident startWithOwnBroker(String name, ExpectedAlerts expected) throws IOException {
    broker = Broker.start(CLUSTER.kubernetes(), name, CLUSTER.folder());
    broker.awaitReady();
    var manifest =
        Incidents.troubled(name, "replicas: 1")
            .with("kafka: {bootstrapServers: '" + broker.address() + "'}");
    return INCIDENTS.start(manifest, broker, expected);
  }

  @Test
  void kafkaIsDownForThreeMinutesAfterAnEarlierKill() throws IOException {
    var incident =
        startWithOwnBroker("kafka-down", ExpectedAlerts.afterMinutes(2, "KafkaUnreachable"));
    incident.worker().signal("KILL");
    incident.awaitWorkerBackAfter(1, 120);
    // After this time the kill is no cause any more, but the pod's status still shows it.
    incident.traffic().awaitResultsOfNext(300, 90);

    interruptKafka(incident);

    incident.assertEndsWithOnlyItsAlerts();
  }

  @Test
  void kafkaIsDownWhileAPartitionIsBlocked() throws IOException {
    var expected = ExpectedAlerts.afterMinutes(2, "KafkaUnreachable", "PartitionBlocked");
    var incident = startWithOwnBroker("kafka-blocked", expected);
    incident.blockPartition();

    interruptKafka(incident);

    incident.pipeline().awaitReason("KafkaUnreachable", "KafkaReachable", 180);
    incident.skipBlockingRecord();
    incident.assertEndsWithOnlyItsAlerts();
  }

  private void interruptKafka(Incident incident) {
    // Some records wait during the outage.
    incident.cause("delay", 300);
    incident.traffic().awaitSent(50, 30);
    incident.alerts().startClock();
    var end = Instant.now().plusSeconds(180);
    broker.setReachable(false);
    broker.pod().signal("KILL");
    incident.mend("delay");
    awaitBrokerBack();
    noBrokerStarts.close();
    throughout(
        (int) Duration.between(Instant.now(), end).toSeconds(),
        () -> assertThat(incident.traffic().counts().waiting()).isPositive());

    incident.alerts().awaitExpected();
    incident.pipeline().awaitReason("Ready", "KafkaUnreachable", 10);
    assertThat(incident.pipeline().condition("WorkersNotReady").message)
        .doesNotContain("exit code");
    broker.setReachable(true);
  }

  private void awaitBrokerBack() {
    within(180, () -> assertThat(broker.pod()).matches(pod -> pod.isBackAfter(1), "is back"));
  }

  @Test
  void theBrokerRestarts() throws IOException {
    var incident = startWithOwnBroker("kafka-restart", ExpectedAlerts.NONE);
    noBrokerStarts.attend();

    broker.pod().signal("KILL");

    incident.assertNoAlertFor(60);
    awaitBrokerBack();
    incident.assertEndsWithOnlyItsAlerts();
  }

  /** The kubelet evicts a pod whose volume is too full, and Kubernetes keeps that pod. */
  @Test
  void theKubeletEvictsAWorkerThreeTimes() throws IOException {
    noBrokerStarts.close();
    var manifest = Incidents.troubled("evictions", "autoscaling: {minReplicas: 1, maxReplicas: 1}");
    var incident = INCIDENTS.start(manifest, ExpectedAlerts.afterMinutes(1, LOSSES));
    var pipeline = incident.pipeline();

    for (int eviction = 1; eviction <= 3; eviction++) {
      var full = fillVolume(incident.worker());
      within(
          150,
          () ->
              assertThat(incident.worker())
                  .matches(pod -> !pod.name().equals(full) && pod.isBackAfter(0), "is new"));
      incident.alerts().startClock();
      incident.awaitCaughtUp(60);
    }

    incident.alerts().awaitExpected();
    within(
        40,
        () ->
            assertThat(followed(pipeline.condition(LOSSES).message))
                .contains("volume \"scratch\" exceeds the limit"));
    assertThat(pipeline.condition(LOSSES).message).doesNotContain("--previous");
    within(
        40,
        () ->
            assertThat(pipeline.scaling().reason).isIn("LoadFits", "MaximumReached", "Measuring"));

    var small = incident.worker();
    pipeline.replace("template/volumes/0/emptyDir/sizeLimit", "16Mi");
    incident.awaitEndOf(small, 240);
    var large = fillVolume(incident.worker());
    throughout(45, () -> assertThat(incident.worker().name()).isEqualTo(large));
    incident.forgetLosses();
    incident.assertEndsWithOnlyItsAlerts();
  }

  /** Returns the name of the pod. */
  private static String fillVolume(TestPod pod) {
    var file = "/proc/" + pod.process() + "/root/scratch/data";
    CLUSTER.kubernetes().run("sh", "-c", "head -c 2M /dev/zero >" + file);
    return pod.name();
  }

  /** If the worker stops in time, the kubelet leaves its reason only in an Event. */
  private static String followed(String message) {
    var command = Pattern.compile("kubectl events.*(?= \\(see )").matcher(message);
    return command.find() ? CLUSTER.kubernetes().run(command.group().split(" ")) : message;
  }
}
