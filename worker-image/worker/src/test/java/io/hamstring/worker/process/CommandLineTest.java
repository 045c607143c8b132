package io.hamstring.worker.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.BuildInfo;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.kafka.TestWorkerSettings;
import io.hamstring.worker.runtime.WorkerProcess.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the worker's process without a broker. */
@Tag("slow")
class CommandLineTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path folder;

  @Test
  void anInvalidConfigurationListsAllProblemsWithoutAStackTrace() throws Exception {
    var config =
        """
        environment:
          kafka_bootstrap_servers: kafka:9092
          kafka_consumer: {max_poll_interval_ms: 5m, config: {group.id: mine}}
        pipeline:
          namespace: ns
          name: dns
          stage: {name: copy, type: chopper, group: g, inputs: [in]}
        """;
    try (var worker = TestWorkerProcess.withConfig("w-0", folder, config).start()) {
      assertThat(worker.awaitExitValue()).isEqualTo(ExitCode.MISCONFIGURED.code());
      assertThat(worker.output())
          .contains("max_poll_interval_ms", "config.group.id", "pipeline.stage.type")
          .doesNotContain("\tat ");
      assertThat(worker.terminationMessage().get("problem").asText()).contains("chopper");
    }
  }

  @Test
  void aYamlErrorNamesItsLineAndCause() throws Exception {
    try (var worker = TestWorkerProcess.withConfig("w-0", folder, "a: 1\nb:\n\tc: 2").start()) {
      assertThat(worker.awaitExitValue()).isEqualTo(ExitCode.MISCONFIGURED.code());
      assertThat(worker.output())
          .contains("config.yaml line 3 column 1: found character")
          .doesNotContain("\tat ");
    }
  }

  @Test
  void aWorkerThatExitsEarlyLeavesAMessageSoThatKubernetesReportsNoLog() throws Exception {
    var noDirectory = Files.createFile(folder.resolve("file"));
    try (var worker =
        TestWorkerProcess.of("w-0", folder, settings().settings())
            .withVariable(WorkerPodConstants.STATE_DIR, noDirectory.toString())
            .start()) {
      assertThat(worker.awaitExitValue()).isEqualTo(ExitCode.IO_ERROR.code());
      assertThat(worker.terminationMessage()).hasToString("{}");
    }
  }

  @Test
  void configShowPrintsEachValueWithItsSource() throws Exception {
    var settings =
        settings().withProducer(Map.of("sasl.jaas.config", "secret", "linger.ms", "7")).settings();
    try (var worker =
        TestWorkerProcess.of("w-0", folder, settings)
            .withVariable("KAFKA_TRANSACTION_BATCH_SIZE", "7")
            .withVariable("KAFKA_PRODUCER_MESSAGE_TIMEOUT_MS", "9000")
            .start("config", "show")) {
      assertThat(worker.awaitExitValue()).isZero();
      assertThat(worker.output())
          .contains(
              "environment.kafka_bootstrap_servers = localhost:1  (config.yaml)",
              "environment.kafka_producer.message_timeout_ms = 9000"
                  + "  (KAFKA_PRODUCER_MESSAGE_TIMEOUT_MS)",
              "environment.kafka_producer.config.linger.ms = 7  (config.yaml)",
              "environment.kafka_producer.config.sasl.jaas.config = (hidden)  (config.yaml)",
              "effective.batch.size = 7  (environment)",
              "effective.group_commit.enabled = false  (KAFKA_TRANSACTION_BATCH_SIZE)")
          .doesNotContain("secret");
    }
  }

  @Test
  void aWorkerWithoutKafkaIsLiveButNotReadyAndCanBeStopped() throws Exception {
    try (var worker = TestWorkerProcess.of("w-0", folder, settings().settings()).start()) {
      await().atMost(PATIENCE).until(() -> worker.httpStatus("/livez") == 200);

      var ready = worker.httpStatus("/readyz");
      var report = worker.report();
      var metrics = worker.metrics();
      var memberRemoved = worker.post("/member-removed", null, "").statusCode();
      worker.process().terminate();

      assertThat(memberRemoved).isEqualTo(204);
      assertThat(ready).isEqualTo(503);
      assertThat(report.get("instanceId").asText()).isEqualTo("hamstring_ns_w-0_1");
      assertThat(report.get("startedAt").asText()).endsWith("Z");
      assertThat(report.get("latencies").get("commitP50").asText()).startsWith("PT");
      assertThat(metrics)
          .contains("hamstring_worker_ready{namespace=\"ns\",pipeline=\"dns\",pod=\"w-0\"")
          .contains("hamstring_worker_build_info{commit=\"" + BuildInfo.CURRENT.commit())
          .contains("hamstring_worker_commits_total{");
      assertThat(report.at("/diagnostics/release").asText()).isEqualTo(BuildInfo.CURRENT.version());
      assertThat(worker.awaitExitValue()).isZero();
    }
  }

  private static TestWorkerSettings settings() {
    var patient = TestWorkerSettings.LONG_TIMEOUTS;
    return TestWorkerSettings.readingFrom("localhost:1", GroupProtocol.CONSUMER, "in")
        .writingTo("out")
        .withProcessor(CopyProcessor.class)
        // The worker stops after the current call to Kafka, so this timeout must be short.
        .withTimeouts(
            new Timeouts(
                patient.maxPollInterval(),
                patient.session(),
                patient.transaction(),
                Duration.ofSeconds(2),
                Duration.ofSeconds(4),
                patient.commitRetry(),
                patient.shutdown()));
  }
}
