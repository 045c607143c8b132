package io.hamstring.e2e.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.cli.apiserver.LocalApiServer;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.controller.HamstringPipelineReconciler;
import io.hamstring.operator.controller.OperatorSettings;
import io.hamstring.operator.desired.WorkerImage;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.telemetry.TimeScale;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Causes failures of a real operator, and evaluates the chart's rules for them in Prometheus. */
@Tag("nightly")
class AlertCausesTest {

  /** No Kafka client can be created for this protocol, so each poll ends at once. */
  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: %s, namespace: default}
      spec:
        kafka: {bootstrapServers: '127.0.0.1:%d', autoOffsetReset: latest, tls: {}, consumerConfig: {ssl.protocol: none}}
        stages: [{name: alerter, type: alerter, inputs: {topics: [in]}, replicas: %d}]
        %s
      """;

  private static final String FOREIGN_DEPLOYMENT =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: %s, namespace: default}
      spec:
        selector: {matchLabels: {app: other}}
        template:
          metadata: {labels: {app: other}}
          spec: {containers: [{name: other, image: other}]}
      """;

  private final String chart = Chart.render(Chart.WITH_MONITORING + Chart.WITHOUT_CRD);
  private final FaultyClock clock = new FaultyClock();
  private ServerSocket silentBroker;
  private LocalApiServer api;
  private KubernetesClient client;
  private HamstringOperator operator;
  private PrometheusProcess prometheus;

  /** Stands in for a bug: it throws or hangs while the operator works on a single pipeline. */
  private static final class FaultyClock extends Clock {

    private volatile boolean isBroken;
    private volatile CompletableFuture<Void> release = CompletableFuture.completedFuture(null);

    @Override
    public Instant instant() {
      if (isBroken && isCalledBy(ErrorBoundary.class)) {
        throw new ArithmeticException("planted");
      }
      if (!release.isDone() && isCalledBy(HamstringPipelineReconciler.class)) {
        release.join();
      }
      return Instant.now();
    }

    private static boolean isCalledBy(Class<?> type) {
      return StackWalker.getInstance()
          .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(type.getName())));
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }
  }

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    MonitoringTest.assumeInstalled("prometheus");
    silentBroker = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    api = LocalApiServer.start();
    api.createCrd(new ByteArrayInputStream(outdatedCrd().getBytes(UTF_8)));
    client = api.client();
    operator =
        HamstringOperator.start(
            client,
            OperatorSettings.embedded(WorkerImage.of("hamstring-worker:test"))
                .with(Duration.ofMillis(250), TimeScale.REAL_TIME),
            clock);
    var target =
        Map.of(
            "targets", List.of("127.0.0.1:" + operator.httpPort()),
            "labels", Map.of("namespace", "ops", "pod", "operator"));
    prometheus =
        PrometheusProcess.start(
            folder,
            List.of(
                Map.of(
                    "job_name",
                    "hamstring-operator",
                    "honor_labels",
                    true,
                    "static_configs",
                    List.of(target))));
  }

  @AfterEach
  void stop() throws IOException {
    if (prometheus != null) {
      clock.release.complete(null);
      prometheus.close();
      if (operator != null) {
        operator.close();
      }
      client.close();
      api.close();
      silentBroker.close();
    }
  }

  /** It lacks a field, and rejects the status of the second generation. */
  private static String outdatedCrd() throws IOException {
    var crd =
        Chart.YAML.readTree(Path.of("../../crds/hamstringpipelines.hamstring.io-v1.yml").toFile());
    var fields = crd.at("/spec/versions/0/schema/openAPIV3Schema/properties");
    ((ObjectNode) fields.at("/status/properties/observedGeneration")).put("maximum", 1);
    ((ObjectNode) fields.at("/spec/properties")).remove("suspend");
    return Chart.YAML.writeValueAsString(crd);
  }

  private void apply(String name, int replicas, String more) {
    client
        .resource(PIPELINE.formatted(name, silentBroker.getLocalPort(), replicas, more))
        .serverSideApply();
  }

  /**
   * Waits until the expression of an alert has results with exactly these values of a label. Its
   * windows of five minutes are shortened.
   */
  private void awaitAlert(String alert, String label, String... values) {
    var expression =
        Chart.findOnly(chart, "PrometheusRule").findParents("alert").stream()
            .filter(rule -> rule.path("alert").asText().equals(alert))
            .map(rule -> rule.path("expr").asText().replace("[5m]", "[3s]"))
            .findFirst()
            .orElseThrow();
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () ->
                assertThat(prometheus.query(expression))
                    .as(alert)
                    .extracting(series -> series.path(label).asText())
                    .containsExactlyInAnyOrder(values));
  }

  @Test
  void failuresOfPipelinesRaiseTheirAlerts() {
    var taken = "stalled-alerter";
    client.resource(FOREIGN_DEPLOYMENT.formatted(taken)).create();
    apply("stalled", 1, "");
    apply("invalid", 1, "audit: {recordIds: true, topic: in}");
    apply("edited", 1, "");
    awaitAlert("HamstringSpecInvalid", "pipeline", "invalid");
    awaitAlert("HamstringStalled", "pipeline", "stalled");
    awaitAlert("HamstringNotReady", "pipeline", "edited", "stalled");
    awaitAlert("HamstringStatusWritesFail", "pipeline");
    awaitAlert("HamstringOperatorReconcileFails", "exception");

    apply("edited", 2, "");
    awaitAlert("HamstringStatusWritesFail", "pipeline", "edited");

    client.apps().deployments().inNamespace("default").withName(taken).delete();
    awaitAlert("HamstringStalled", "pipeline");

    clock.isBroken = true;
    awaitAlert("HamstringOperatorReconcileFails", "exception", "ArithmeticException");
  }

  @Test
  void failuresOfTheOperatorRaiseTheirAlerts() {
    awaitAlert("HamstringOperatorCrdOutdated", "namespace", "ops");
    awaitAlert("HamstringOperatorDown", "job");
    awaitAlert("HamstringOperatorCannotWatch", "namespace");
    awaitAlert("HamstringOperatorQueueStuck", "pod");
    awaitAlert("HamstringOperatorMemory", "pod");

    var ballast = fillHeap();
    awaitAlert("HamstringOperatorMemory", "pod", "operator");
    ballast.clear();

    clock.release = new CompletableFuture<>();
    IntStream.range(0, 12).forEach(number -> apply("queued" + number, 0, ""));
    awaitAlert("HamstringOperatorQueueStuck", "pod", "operator");
    clock.release.complete(null);
    awaitAlert("HamstringOperatorQueueStuck", "pod");

    api.close();
    awaitAlert("HamstringOperatorCannotWatch", "watched_namespace", "*");
    awaitAlert("HamstringOperatorCannotWatch", "namespace", "ops");

    operator.close();
    operator = null;
    awaitAlert("HamstringOperatorDown", "job", "hamstring-operator");
  }

  /** The operator runs in this JVM. */
  private static List<byte[]> fillHeap() {
    var old =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getName().matches(".*(Old|Tenured).*"))
            .findFirst()
            .orElseThrow();
    System.gc();
    var ballast = new ArrayList<byte[]>();
    long missing = (long) (0.94 * old.getUsage().getMax()) - old.getUsage().getUsed();
    for (long added = 0; added < missing; added += 1 << 16) {
      ballast.add(new byte[1 << 16]);
    }
    // One collection moves only as much as fits before the old generation grows.
    await()
        .until(
            () -> {
              System.gc();
              return old.getUsage().getUsed() > 0.92 * old.getUsage().getMax();
            });
    return ballast;
  }
}
