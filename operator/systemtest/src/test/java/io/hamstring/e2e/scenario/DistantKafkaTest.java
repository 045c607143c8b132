package io.hamstring.e2e.scenario;

import static io.hamstring.e2e.scenario.ScenarioPipeline.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Event;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.StageStatus;
import io.hamstring.broker.BrokerCluster;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerRelay;
import io.hamstring.broker.ChildProcess;
import io.hamstring.operator.telemetry.TimeScale;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The operator, two stateful workers and the CLI are 300 ms away from three brokers. At the end,
 * the CLI also reads from brokers that need three seconds per response.
 */
@Tag("nightly")
@Tag("routine")
class DistantKafkaTest {

  private static final Duration ROUND_TRIP = Duration.ofMillis(300);
  private static final int PARTITIONS = 4;

  private static final List<String> KAFKA_CONDITIONS =
      List.of(
          "KafkaUnreachable",
          "NotAuthorized",
          "TopicMissing",
          "DataLoss",
          "StateDegraded",
          "WritesDelayed",
          "PartitionStalled",
          "OffsetsNotStable",
          "RepeatedMembershipLoss");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private final Set<String> problems = ConcurrentHashMap.newKeySet();
  private final Set<String> versionStates = ConcurrentHashMap.newKeySet();
  private final List<String> expected = new ArrayList<>();
  private BrokerCluster brokers;
  private KafkaProducer<String, String> producer;
  private ScenarioPipeline pipeline;

  /** How many records each partition has received. All have the partition's own key. */
  private int count;

  @Test
  void distanceOnlyDelaysThePipeline() throws Exception {
    var threads = Executors.newCachedThreadPool();
    try (var kafka = BrokerCluster.start(BrokerOptions.forTests(folder.resolve("kafka")), 3);
        var relay = BrokerRelay.distant(kafka.bootstrapServers(), ROUND_TRIP, threads);
        var admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()));
        var input =
            new KafkaProducer<>(
                Map.of("bootstrap.servers", kafka.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer());
        var cluster = ScenarioCluster.start(folder, new TimeScale(1))) {
      cluster.cluster().broker().kill();
      brokers = kafka;
      producer = input;
      pipeline = new ScenarioPipeline(cluster.cluster(), admin, "far");
      admin
          .createTopics(List.of(new NewTopic(pipeline.input(), PARTITIONS, (short) 3)))
          .all()
          .get();

      startPipeline(relay.bootstrapServers());
      var killed = killWorker();
      editHarmlessly();
      replayEverything();
      assertStateCommandPrintsTheCounts(relay.bootstrapServers());

      assertThat(problems).isEmpty();
      assertThat(fencings()).isNotEmpty().allMatch(message -> message.contains(killed));

      var overload = BrokerRelay.slowNetwork(Duration.ofSeconds(3));
      try (var slow = new BrokerRelay(kafka.bootstrapServers(), null, overload, threads)) {
        assertStateCommandPrintsTheCounts(slow.bootstrapServers());
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private void startPipeline(String servers) {
    pipeline.create(
        "fencing: {enabled: true}",
        "kafka: {bootstrapServers: '%s', topics: {partitions: %d, replicationFactor: 3}}"
            .formatted(servers, PARTITIONS),
        "stage: {replicas: 2, processor: {className: %s}}".formatted(KeyCounter.class.getName()));
    pipeline
        .client()
        .resources(HamstringPipeline.class)
        .inNamespace(NAMESPACE)
        .informOnCondition(
            resources -> {
              resources.forEach(this::noteStatus);
              return false;
            });
    underTraffic(() -> assertThat(pipeline.partitionOwners()).hasSize(2));
    assertExactResults();
  }

  private void noteStatus(HamstringPipeline resource) {
    if (resource.getStatus() != null && resource.getStatus().stages != null) {
      KAFKA_CONDITIONS.forEach(
          type -> problems.addAll(ReportedProblems.problemsOf(resource, type)));
      resource.getStatus().stages.stream()
          .flatMap(stage -> Stream.ofNullable(stage.versionState))
          .forEach(versionStates::add);
    }
  }

  private String killWorker() {
    var pod = pipeline.podNames().get(0);
    var owners = pipeline.partitionOwners();
    send();
    pipeline.cluster().kubelet().signal(NAMESPACE, pod, ChildProcess::kill);
    underTraffic(
        () ->
            assertThat(pipeline.partitionOwners())
                .hasSize(2)
                .anyMatch(one -> !owners.contains(one)));
    assertExactResults();
    return pod;
  }

  private void editHarmlessly() {
    underTraffic(() -> assertThat(stage().versionState).isEqualTo("Proven"));
    var pods = pipeline.podNames();
    var version = stage().version;

    pipeline.edit("stage: {config: {note: harmless}}");

    underTraffic(
        () -> {
          assertThat(stage().version).isNotEqualTo(version);
          assertThat(stage().versionState).isEqualTo("Proven");
          assertThat(pipeline.podNames()).hasSize(2).doesNotContainAnyElementsOf(pods);
        });
    assertThat(versionStates).contains("OnTrial").doesNotContain("Failed", "RolledBack");
    assertExactResults();
  }

  /** A rewind clears the state, so each output appears exactly twice. */
  private void replayEverything() {
    pipeline.edit(
        "replays: [{stage: work, id: all, action: fromTime, time: '2000-01-01T00:00:00Z'}]");
    awaitAsserted(
        () ->
            assertThat(pipeline.pipeline().getStatus().replays)
                .extracting(replay -> replay.phase + ": " + replay.message)
                .anyMatch(text -> text.startsWith("Completed")));
    expected.addAll(List.copyOf(expected));
    assertExactResults();
  }

  private void assertStateCommandPrintsTheCounts(String servers) throws IOException {
    var output =
        new UserShell(pipeline.cluster())
            .run(
                "\"${java[@]}\" io.hamstring.cli.HamstringMain state far work --bootstrap-server "
                    + servers);

    assertThat(output.lines().filter(line -> line.startsWith("{")))
        .hasSize(PARTITIONS)
        .allMatch(line -> line.matches(".*\"value\": ?\"?%d\"?[,}].*".formatted(count)));
  }

  private List<String> fencings() {
    return pipeline.client().v1().events().inNamespace(NAMESPACE).list().getItems().stream()
        .filter(event -> event.getReason().equals("WorkerFenced"))
        .map(Event::getMessage)
        .toList();
  }

  private StageStatus stage() {
    return pipeline.pipeline().getStatus().stages.get(0);
  }

  private void send() {
    count++;
    IntStream.range(0, PARTITIONS)
        .forEach(
            partition -> {
              var value = partition + "-" + count;
              producer.send(
                  new ProducerRecord<>(pipeline.input(), partition, "key-" + partition, value));
              expected.add(value + " " + count);
            });
  }

  private void underTraffic(ThrowingRunnable assertion) {
    awaitAsserted(
        () -> {
          send();
          assertion.run();
        });
  }

  private void assertExactResults() {
    producer.flush();
    awaitAsserted(
        () ->
            assertThat(BankPipeline.valuesOf(brokers.node(1), "far-out"))
                .containsExactlyInAnyOrderElementsOf(expected));
  }

  private static void awaitAsserted(ThrowingRunnable assertion) {
    await()
        .pollInSameThread()
        .atMost(Duration.ofMinutes(4))
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptions()
        .untilAsserted(assertion);
  }
}
