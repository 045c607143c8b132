package io.hamstring.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.fabric8.kubernetes.client.readiness.Readiness;
import io.hamstring.operator.telemetry.TimeScale;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** What follows a failed canary trial, with the real operator, workers and broker. */
@Tag("nightly")
@Tag("trials")
@Execution(CONCURRENT)
class RetrialScenariosTest {

  private static final String BREAK_REFUNDS = "stage: {config: {refunds: broken}}";

  @TempDir static Path folder;

  private static ScenarioCluster cluster;

  @BeforeAll
  static void start() throws IOException {
    cluster = ScenarioCluster.start(folder, TimeScale.REAL_TIME);
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void earlierDeadLetterDoesNotShortenTheRetrial() throws IOException {
    try (var payments = new PaymentPipeline(cluster, "payments")) {
      IntStream.range(0, 20_000).forEach(offset -> payments.send(offset == 0 ? "bad" : "order"));
      payments.assertResults();
      payments.sendUntil(() -> payments.rolloutEntry("memory").contains(":10000"), "order");

      payments.resource().edit(BREAK_REFUNDS);
      payments.sendUntil(() -> payments.isIn("Failed"), "order", "order", "refund");
      assertThat(waitForRollout(payments, 4)).contains("negative amount", "revert or fix");
      payments.sendOrdersFor(65);
      payments.sendUntil(() -> payments.isIn("RolledBack", "Proven"), "order", "order", "refund");

      assertFinalFailure(payments);

      payments.resource().edit("stage: {config: {refunds: fixed}}");
      payments.sendUntil(() -> payments.isIn("Proven"), "order", "order", "refund");
      assertThat(waitForRollout(payments, 0)).contains("Proven");
      payments.assertResults();
    }
  }

  /** The tolerance is one failure per 100 good records, and each attempt sees 60 to 90. */
  @Test
  void retrialsDoNotWearDownTheTolerance() throws IOException {
    try (var payments = new PaymentPipeline(cluster, "worn")) {
      showBadRecords(payments, 1800, "order");
      payments.resource().edit(BREAK_REFUNDS);

      for (int attempt = 0; attempt < 2; attempt++) {
        payments.sendUntil(() -> hasCanaryThePartition(payments), "order");
        assertThat(payments.rolloutEntry("records-per-failure")).isEqualTo("1000");
        payments.send(60, "order");
        payments.send("refund");
        payments.send("bad");
        payments.assertResults();
        await().atMost(Duration.ofMinutes(1)).until(() -> payments.isIn("Failed"));
        payments.sendUntil(() -> !payments.rolloutEntry("excused").isEmpty(), "order");
      }
    }
  }

  @Test
  void harmlessEditWithoutOutputPassesAmongBadRecords() throws IOException {
    try (var payments = new PaymentPipeline(cluster, "rare")) {
      showBadRecords(payments, 150, "ping");
      payments.resource().edit("stage: {config: {unused: changed}}");

      payments.sendUntil(() -> hasCanaryThePartition(payments), "ping");
      payments.send(50, "ping");
      payments.send("bad");
      await()
          .during(Duration.ofSeconds(20))
          .atMost(Duration.ofSeconds(30))
          .untilAsserted(() -> assertThat(payments.status().versionState).isEqualTo("OnTrial"));
      payments.sendUntil(() -> payments.isIn("Proven", "Failed"), "ping");

      assertThat(payments.status().versionState).isEqualTo("Proven");
      payments.assertResults();
    }
  }

  /** If the canary saw a backlog, it would wait for the five minutes of the trial. */
  @Test
  void markersAndAnOpenTransactionAreNoBacklog() {
    var idle =
        cluster
            .pipeline("markers")
            .create("kafka: {topics: {partitions: 1}}", "stage: {trial: {duration: 5m}}");
    idle.awaitCondition("Ready", "True", "AllStagesReady");
    var config =
        Map.<String, Object>of(
            "bootstrap.servers",
            cluster.cluster().bootstrapServers(),
            "transactional.id",
            "upstream",
            "transaction.timeout.ms",
            600_000);
    try (var upstream =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      upstream.initTransactions();
      for (Runnable end :
          List.<Runnable>of(upstream::commitTransaction, upstream::abortTransaction, () -> {})) {
        upstream.beginTransaction();
        upstream.send(new ProducerRecord<>(idle.input(), "record"));
        upstream.flush();
        end.run();
      }
      await().atMost(Duration.ofMinutes(1)).until(() -> idle.outputs().size() == 1);
      var old = idle.podNames();

      idle.edit("stage: {config: {unused: changed}}");

      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() -> assertThat(idle.podNames()).doesNotContainAnyElementsOf(old));
      assertThat(idle.pipeline().getStatus().stages.get(0).versionState).isEqualTo("OnTrial");
    } finally {
      idle.delete();
    }
  }

  private static void showBadRecords(PaymentPipeline payments, int oneIn, String otherKind) {
    for (int i = 0; i < 10; i++) {
      payments.send(oneIn - 1, otherKind);
      payments.send("bad");
    }
    payments.assertResults();
  }

  @Test
  void timeoutsThatHitOldAndNewWorkersAreNotFinal() throws IOException {
    try (var payments = new PaymentPipeline(cluster, "timeouts")) {
      var old = payments.status().version;
      payments.resource().edit("stage: {config: {unused: changed}, trial: {duration: 2m}}");

      for (int outage = 0; outage < 2; outage++) {
        payments.sendUntil(() -> hasCanaryThePartition(payments), "order");
        payments.sendOrdersFor(3);
        payments.timeOutFor(20);
        assertThat(payments.status().versionState).isIn("Failed", "RolledBack");
      }
      payments.sendUntil(() -> payments.isIn("RolledBack", "Proven"), "order");

      assertThat(payments.status().versionState).isEqualTo("Proven");
      assertThat(payments.status().version).isNotEqualTo(old);
      payments.resource().awaitConditionFalse("Stalled");
      payments.assertResults();
    }
  }

  @Test
  void secretRotationNeitherTrustsAFailedSpecNorStopsTheStage() throws IOException {
    try (var payments = new PaymentPipeline(cluster, "rotation")) {
      payments.resource().edit(BREAK_REFUNDS);
      payments.sendUntil(() -> payments.isIn("RolledBack"), "order", "order", "refund");
      assertFinalFailure(payments);
      var old = payments.resource().podNames();

      payments.resource().setPassword("second");
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(
              () -> assertThat(payments.resource().podNames()).doesNotContainAnyElementsOf(old));
      payments.revoke(PaymentPipeline.FIRST_PASSWORD);
      payments.sendOrdersFor(45);
      payments.sendUntil(() -> payments.isIn("RolledBack", "Proven"), "order", "order", "refund");

      assertFinalFailure(payments);
    }
  }

  private static void assertFinalFailure(PaymentPipeline payments) {
    assertThat(payments.status().versionState).isEqualTo("RolledBack");
    payments
        .resource()
        .awaitCondition("Stalled", "True", "RolloutFailed", "failed twice on valid records");
    payments.assertResults();
  }

  private static boolean hasCanaryThePartition(PaymentPipeline payments) {
    var resource = payments.resource();
    var canaries =
        resource
            .client()
            .pods()
            .inNamespace(ScenarioPipeline.NAMESPACE)
            .withLabel("app.kubernetes.io/instance", resource.name())
            .list()
            .getItems()
            .stream()
            .filter(pod -> !Readiness.isPodReady(pod))
            .map(pod -> pod.getMetadata().getName())
            .toList();
    return resource.partitionOwners().stream()
        .anyMatch(owner -> canaries.stream().anyMatch(owner::contains));
  }

  /** Runs the manual's command, and prints and returns its output. */
  private static String waitForRollout(PaymentPipeline payments, int exitCode) throws IOException {
    var command = "hamstring status %s --wait".formatted(payments.resource().name());
    var output =
        new UserShell(cluster.cluster())
            .run("code=0; %s || code=$?; test $code = %d".formatted(command, exitCode));
    System.out.println(output);
    return output;
  }
}
