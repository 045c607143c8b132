package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.controller.OperatorSettings;
import io.hamstring.operator.desired.WorkerImage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs pipelines with Helm 4, which waits for their conditions, on a real API server. */
@Tag("nightly")
class HelmWaitTest {

  private static final Path HELM = Path.of("../../target/tools/bin/helm");

  /** With zero replicas, the pipeline becomes ready without a kubelet or a broker. */
  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: '{{ .Release.Name }}'}
      spec:
        kafka: {bootstrapServers: '127.0.0.1:%d', autoOffsetReset: latest}
        template: {envFrom: [{secretRef: {name: '{{ .Release.Name }}'}}]}
        stages: [{name: alerter, type: alerter, inputs: {topics: [in]}, replicas: 0}]
      """;

  private final List<Process> installs = new ArrayList<>();

  @TempDir private Path folder;

  @AfterEach
  void stopHelm() {
    installs.forEach(Process::destroyForcibly);
  }

  @Test
  void helmWaitsForALateSecretAndRollsBackIfItNeverArrives() throws Exception {
    assumeThat(RealApiServer.isAvailable()).as("the programs of .ci/tools").isTrue();
    try (var server = RealApiServer.start();
        var client = server.client();
        var silentBroker = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
      writeChart(silentBroker.getLocalPort());
      client
          .resource(Files.readString(Path.of("../../crds/hamstringpipelines.hamstring.io-v1.yml")))
          .create();
      await()
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptions()
          .until(
              () ->
                  client
                      .resources(HamstringPipeline.class)
                      .inAnyNamespace()
                      .list()
                      .getItems()
                      .isEmpty());
      try (var operator =
          HamstringOperator.start(
              client, OperatorSettings.embedded(WorkerImage.of("hamstring-worker:test")))) {
        assertThat(operator.httpPort()).isPositive();
        installBoth(client);
      }
    }
  }

  private void installBoth(KubernetesClient client) throws Exception {
    var late = install("late");
    var never = install("never");
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> !late.isAlive() || conditions(client, "late").contains("SpecValid=False"));
    assertThat(late.waitFor(2, TimeUnit.SECONDS)).as("Helm has exited: %s", log("late")).isFalse();
    assertThat(conditions(client, "late")).contains("Ready=False", "Stalled=False");

    client
        .resource("apiVersion: v1\nkind: Secret\nmetadata: {name: late, namespace: default}")
        .create();

    assertThat(late.waitFor()).as(log("late")).isZero();
    assertThat(conditions(client, "late")).contains("Ready=True");
    assertThat(never.waitFor()).isNotZero();
    assertThat(log("never")).contains("status: Failed");
    assertThat(conditions(client, "never")).isEmpty();
  }

  private void writeChart(int brokerPort) throws IOException {
    var templates = Files.createDirectories(folder.resolve("chart/templates"));
    Files.writeString(templates.resolve("pipeline.yaml"), PIPELINE.formatted(brokerPort));
    Files.writeString(
        templates.resolveSibling("Chart.yaml"), "{apiVersion: v2, name: app, version: 0.1.0}");
  }

  private Process install(String release) throws IOException {
    var helm =
        new ProcessBuilder(
                HELM.toString(),
                "install",
                release,
                folder.resolve("chart").toString(),
                "--kubeconfig=" + folder.resolve("kubeconfig"),
                "--namespace=default",
                "--wait",
                "--rollback-on-failure",
                "--timeout=150s")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(release + ".log").toFile())
            .start();
    installs.add(helm);
    return helm;
  }

  private String log(String release) throws IOException {
    return Files.readString(folder.resolve(release + ".log"));
  }

  private static List<String> conditions(KubernetesClient client, String name) {
    var pipeline =
        client.resources(HamstringPipeline.class).inNamespace("default").withName(name).get();
    return Optional.ofNullable(pipeline)
        .map(HamstringPipeline::getStatus)
        .map(status -> status.conditions)
        .orElse(List.of())
        .stream()
        .map(condition -> condition.type + "=" + condition.status)
        .toList();
  }
}
