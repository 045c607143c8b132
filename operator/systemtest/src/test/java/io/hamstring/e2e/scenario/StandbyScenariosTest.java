package io.hamstring.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.broker.ChildProcess;
import io.hamstring.cli.kubelet.LocalPod;
import io.hamstring.operator.telemetry.TimeScale;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a stage with two active workers and one standby, with real workers and a real broker. After
 * each fault the stage must return to the desired roles, and every record must be processed exactly
 * once.
 */
@Tag("slow")
class StandbyScenariosTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final int PARTITIONS = 4;
  private static final int RECORDS_PER_PARTITION = 100;
  private static final AtomicInteger SENT = new AtomicInteger();

  @TempDir static Path folder;

  private static ScenarioCluster scenarioCluster;
  private static ScenarioPipeline scenarioPipeline;

  @BeforeAll
  static void start() throws Exception {
    scenarioCluster = ScenarioCluster.start(folder, TimeScale.REAL_TIME);
    scenarioPipeline = scenarioCluster.pipeline("warm");
    scenarioPipeline.create(
        "fencing: {enabled: true}",
        "kafka: {topics: {partitions: %d, replicationFactor: 1}}".formatted(PARTITIONS),
        "stage: {replicas: 2, standby: 1}");
  }

  @BeforeEach
  void awaitDesiredRoles() {
    awaitWorkers(2, 1);
  }

  @AfterAll
  static void stop() {
    if (scenarioCluster != null) {
      scenarioCluster.close();
    }
  }

  @Test
  void workerDiesWhileTheOperatorIsDown() {
    var victim = podsWithRole("active").get(0);
    sendRecords();
    scenarioCluster.cluster().stopOperator();
    scenarioCluster
        .cluster()
        .kubelet()
        .signal(ScenarioPipeline.NAMESPACE, victim, ChildProcess::kill);
    sendRecords();

    scenarioCluster.cluster().startOperator();

    // Until then, the status can still be that of the previous operator.
    awaitEachRecordProcessedOnce();
    awaitWorkers(2, 1);
  }

  @Test
  void twoWorkersDieWithOneStandby() {
    var standby = podsWithRole("standby").get(0);
    sendRecords();
    podsWithRole("active")
        .forEach(
            pod ->
                scenarioCluster
                    .cluster()
                    .kubelet()
                    .signal(ScenarioPipeline.NAMESPACE, pod, ChildProcess::kill));

    await().atMost(TIMEOUT).until(() -> podsWithRole("active").contains(standby));
    awaitWorkers(2, 1);
    awaitEachRecordProcessedOnce();
  }

  @Test
  void standbyDiesWhileItJoins() {
    var standby = podsWithRole("standby").get(0);
    sendRecords();
    scenarioCluster
        .cluster()
        .kubelet()
        .signal(ScenarioPipeline.NAMESPACE, podsWithRole("active").get(0), ChildProcess::kill);
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(5))
        .until(() -> reportedRole(standby).equals(Optional.of("ACTIVE")));
    scenarioCluster
        .cluster()
        .kubelet()
        .signal(ScenarioPipeline.NAMESPACE, standby, ChildProcess::kill);

    awaitWorkers(2, 1);
    awaitEachRecordProcessedOnce();
  }

  @Test
  @Tag("nightly")
  void scalingUpAndDownThenARollout() {
    var standby = podsWithRole("standby").get(0);
    sendRecords();
    scenarioPipeline.edit("stage: {replicas: 3}");
    await().atMost(TIMEOUT).until(() -> podsWithRole("active").contains(standby));
    awaitWorkers(3, 1);

    scenarioPipeline.edit("stage: {replicas: 1}");
    awaitWorkers(1, 1);

    var before = scenarioPipeline.podNames();
    var remainingStandby = podsWithRole("standby").get(0);
    scenarioPipeline.edit("stage: {template: {env: [{name: A, value: b}]}}");
    var firstRemoved =
        await().atMost(TIMEOUT).until(() -> removedPods(before), removed -> !removed.isEmpty());
    assertThat(firstRemoved).containsExactly(remainingStandby);
    await()
        .atMost(TIMEOUT)
        .until(() -> scenarioPipeline.podNames().stream().noneMatch(before::contains));
    awaitWorkers(1, 1);
    awaitEachRecordProcessedOnce();

    scenarioPipeline.edit("stage: {replicas: 2}");
    awaitWorkers(2, 1);
  }

  private List<String> removedPods(List<String> before) {
    var now = scenarioPipeline.podNames();
    return before.stream().filter(pod -> !now.contains(pod)).toList();
  }

  /** Waits until status, consumer group and pods show these numbers of workers. */
  private static void awaitWorkers(int active, int standbys) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(250))
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              var summary = scenarioPipeline.pipeline().getStatus().summary;
              assertThat(summary.workers).isEqualTo(active + "/" + active);
              assertThat(summary.standby).isEqualTo(standbys + "/" + standbys);
              assertThat(podsWithRole("active")).hasSize(active);
              assertThat(podsWithRole("standby")).hasSize(standbys);
              assertThat(scenarioPipeline.podNames()).hasSize(active + standbys);
              assertThat(groupMemberCount()).isEqualTo(active);
              assertThat(podDeletionCosts()).hasSize(standbys);
            });
  }

  private static int groupMemberCount() throws Exception {
    return scenarioCluster
        .admin()
        .describeConsumerGroups(List.of(scenarioPipeline.group()))
        .describedGroups()
        .get(scenarioPipeline.group())
        .get()
        .members()
        .size();
  }

  /** The deletion costs of the standby pods. */
  private static List<String> podDeletionCosts() {
    return scenarioPipeline
        .client()
        .pods()
        .inNamespace(ScenarioPipeline.NAMESPACE)
        .withLabel("app.kubernetes.io/instance", scenarioPipeline.name())
        .list()
        .getItems()
        .stream()
        .map(pod -> pod.getMetadata().getAnnotations())
        .flatMap(
            annotations ->
                Stream.ofNullable(annotations.get("controller.kubernetes.io/pod-deletion-cost")))
        .toList();
  }

  private static List<String> podsWithRole(String role) {
    return scenarioPipeline.pipeline().getStatus().stages.stream()
        .map(s -> s.roles)
        .flatMap(roles -> Stream.ofNullable(roles).flatMap(List::stream))
        .filter(worker -> worker.role.equals(role))
        .map(r -> r.pod)
        .toList();
  }

  private static Optional<String> reportedRole(String pod) throws Exception {
    var address =
        scenarioCluster.cluster().kubelet().workers(ScenarioPipeline.NAMESPACE, "work").stream()
            .filter(worker -> worker.name().equals(pod))
            .map(LocalPod::address)
            .findFirst()
            .orElseThrow();
    try (var answer = URI.create("http://" + address + ":8080/report").toURL().openStream()) {
      return Optional.of(new ObjectMapper().readTree(answer).path("role").asText());
    }
  }

  /** Sends some unique records to each partition. */
  private static void sendRecords() {
    for (int partition = 0; partition < PARTITIONS; partition++) {
      scenarioPipeline.send(
          partition,
          Stream.generate(() -> "record-" + SENT.incrementAndGet()).limit(RECORDS_PER_PARTITION));
    }
  }

  private static void awaitEachRecordProcessedOnce() {
    sendRecords();
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> scenarioPipeline.outputs().size() >= SENT.get());

    assertThat(scenarioPipeline.outputs())
        .containsExactlyInAnyOrderElementsOf(
            IntStream.rangeClosed(1, SENT.get()).mapToObj(n -> "record-" + n).toList());
  }
}
