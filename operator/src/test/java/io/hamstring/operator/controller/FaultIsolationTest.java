package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.TimeScale;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pipelines with unreachable clusters or invalid specs do not affect others. */
@Tag("nightly")
class FaultIsolationTest {

  private static final int GOOD = 50;
  private static final int BAD = 10;

  private static final String SPEC =
      """
      kafka: {bootstrapServers: '%s', topics: {partitions: 1, replicationFactor: 1}}
      stages:
        - {name: alerter, type: alerter, inputs: {topics: [in]}, replicas: %d}
      %s
      """;

  private final List<ServerSocket> silent = new ArrayList<>();
  private final FakeWorker worker = new FakeWorker(Report.of("w-0", 1).report());
  private BrokerProcess broker;
  private MockApiServer api;
  private HamstringOperator operator;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    broker = BrokerProcess.start(BrokerOptions.forTests(folder));
    api = new MockApiServer();
    for (int i = 0; i < BAD; i++) {
      // The kernel accepts the connection, but nobody reads from it.
      silent.add(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
    }
  }

  @AfterEach
  void stop() throws Exception {
    operator.close();
    for (var socket : silent) {
      socket.close();
    }
    api.close();
    worker.close();
    broker.close();
  }

  private static void within(Duration bound, ThrowingRunnable assertion) {
    await().atMost(bound).untilAsserted(assertion);
  }

  private int ready() throws Exception {
    return OperatorHttp.get(operator, "/readyz").statusCode();
  }

  private void apply(String name, String servers, int replicas, String more) {
    api.applyConfirmed(name, SPEC.formatted(servers, replicas, more));
  }

  private void isApplied(String name, int replicas, Duration bound) {
    within(
        bound,
        () ->
            assertThat(api.deployment(name + "-alerter"))
                .isNotNull()
                .extracting(deployment -> deployment.getSpec().getReplicas())
                .isEqualTo(replicas));
  }

  @Test
  void brokenPipelinesAreReportedAndAffectNoOthers() {
    for (int i = 0; i < GOOD; i++) {
      apply("good" + i, broker.bootstrapServers(), 1, "");
    }
    for (int i = 0; i < BAD; i++) {
      apply("silent" + i, "127.0.0.1:" + silent.get(i).getLocalPort(), 1, "");
    }
    apply("senseless", broker.bootstrapServers(), 1, "batch: {size: fifty}");

    operator =
        HamstringOperator.start(
            api.client,
            MockApiServer.settings().with(MockApiServer.POLL_INTERVAL, new TimeScale(10)));
    within(Duration.ofSeconds(60), () -> assertThat(ready()).isEqualTo(200));
    for (int i = 0; i < GOOD; i++) {
      var name = "good" + i;
      isApplied(name, 1, Duration.ofSeconds(60));
      api.pod(name + "-alerter", name + "-alerter-0", worker.port());
      api.rollOut(name + "-alerter", 1);
    }
    for (int i = 0; i < BAD; i++) {
      var name = "silent" + i;
      within(
          Duration.ofSeconds(60),
          () -> assertThat(api.condition(name, "KafkaUnreachable")).startsWith("True"));
    }

    for (int i = 0; i < GOOD; i++) {
      var name = "good" + i;
      within(
          Duration.ofSeconds(60),
          () -> {
            assertThat(api.condition(name, "Ready")).isEqualTo("True AllStagesReady");
            assertThat(api.condition(name, "KafkaUnreachable")).startsWith("False");
            assertThat(api.pipeline(name).getStatus().summary.lag).isZero();
          });
    }
    apply("good7", broker.bootstrapServers(), 4, "");

    isApplied("good7", 4, Duration.ofSeconds(60));
    assertThat(api.full("senseless", "SpecValid").message).contains("spec.batch.size");
    assertThat(api.deployment("senseless-alerter")).isNull();

    apply("senseless", broker.bootstrapServers(), 1, "batch: {size: 50}");

    isApplied("senseless", 1, Duration.ofSeconds(60));
  }
}
