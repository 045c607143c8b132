package io.hamstring.e2e.chart;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.ChildProcess;
import io.hamstring.cli.apiserver.LocalApiServer;
import io.hamstring.cli.kubelet.KubeletSettings;
import io.hamstring.cli.kubelet.LocalKubelet;
import io.hamstring.cli.kubelet.LocalPod;
import io.hamstring.kafka.metrics.LoopMeters;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.controller.OperatorSettings;
import io.hamstring.operator.desired.WorkerImage;
import io.hamstring.operator.polling.WorkerClient;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.TimeScale;
import io.hamstring.recovery.context.LoopObserver;
import io.hamstring.stage.Partition;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The metrics that an operator and a worker export while they run a pipeline: each series without
 * its value. Also runs the installation test of {@code helm test}.
 */
final class ExportedMetrics implements AutoCloseable {

  private static final Pattern SERIES = Pattern.compile("(?m)^([a-z]\\w*(?:\\{.*})?) \\S+$");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private final HttpClient http = HttpClient.newHttpClient();
  private final BrokerProcess broker;
  private final Path kubeconfig;
  private final LocalKubelet kubelet;
  private final LocalPod worker;
  private final String operatorAddress;
  private final List<String> series = new ArrayList<>();

  private ExportedMetrics(Path folder) throws IOException, InterruptedException {
    broker = closeLater(BrokerProcess.start(BrokerOptions.forTests(folder.resolve("broker"))));
    var api = closeLater(LocalApiServer.start());
    try (var definition = Files.newInputStream(Path.of("../../crds").resolve(crdFile()))) {
      api.createCrd(definition);
    }
    kubeconfig = api.writeKubeconfig(folder.resolve("kubeconfig"));
    var client = closeLater(api.client());
    kubelet =
        closeLater(
            LocalKubelet.start(
                api.client(), KubeletSettings.of(folder.resolve("pods"), workerCommand())));
    var operator =
        closeLater(
            HamstringOperator.start(
                client,
                OperatorSettings.embedded(WorkerImage.of("hamstring-worker:test"))
                    .with(Duration.ofSeconds(1), TimeScale.REAL_TIME)));
    operatorAddress = "127.0.0.1:" + operator.httpPort();
    apply(client);
    worker = kubelet.workers("default", "alerter").get(0);
    series.addAll(scrape("http://" + worker.address() + ":8080/metrics"));
    // The counter of unexpected errors has no series before the first one.
    ErrorBoundary.run(new PipelineKey("default", "minimal"), () -> List.of().get(0));
    // Unknown values have no series, so wait for the lag.
    var metrics = "http://" + operatorAddress + "/metrics";
    await()
        .atMost(TIMEOUT)
        .until(
            () -> scrape(metrics).stream().anyMatch(one -> one.startsWith("hamstring_stage_lag")));
    series.addAll(scrape(metrics));
    series.addAll(seriesOfFailures());
  }

  /** Starts all components. They keep running for {@link #runHelmTest}. */
  static ExportedMetrics start(Path folder) throws IOException, InterruptedException {
    return new ExportedMetrics(folder);
  }

  private static String crdFile() {
    return "hamstringpipelines.hamstring.io-v1.yml";
  }

  /** Kills the worker, which then starts again. */
  void killWorker() {
    kubelet.signal("default", worker.name(), ChildProcess::kill);
  }

  /**
   * Starts a Prometheus that scrapes the operator and the worker, with the labels that the
   * Prometheus Operator adds for the chart's monitors.
   */
  PrometheusProcess startPrometheus(Path folder, String chart) throws IOException {
    return PrometheusProcess.start(
        folder,
        List.of(
            scrapeConfig(
                Chart.findOnly(chart, "ServiceMonitor"),
                "hamstring-operator",
                operatorAddress,
                Map.of("namespace", "ops", "pod", "operator-0")),
            scrapeConfig(
                Chart.findOnly(chart, "PodMonitor"),
                "ops/hamstring-operator-workers",
                worker.address() + ":8080",
                Map.of("namespace", "default", "pod", worker.name()))));
  }

  static Map<String, Object> scrapeConfig(
      JsonNode monitor, String job, String target, Map<String, String> labels) {
    return Map.of(
        "job_name",
        job,
        "honor_labels",
        monitor.findValue("honorLabels"),
        "relabel_configs",
        inSnakeCase(monitor.findPath("relabelings")),
        "metric_relabel_configs",
        inSnakeCase(monitor.findPath("metricRelabelings")),
        "static_configs",
        List.of(Map.of("targets", List.of(target), "labels", labels)));
  }

  private static JsonNode inSnakeCase(JsonNode rules) {
    var renamed = Chart.YAML.createArrayNode();
    for (var rule : rules) {
      var copy = renamed.addObject();
      rule.forEachEntry((key, value) -> copy.set(key.replace("Label", "_label"), value));
    }
    return renamed;
  }

  /** Returns all series with their labels. */
  List<String> series() {
    return List.copyOf(series);
  }

  /** Returns the names of all series. */
  TreeSet<String> names() {
    var names = new TreeSet<String>();
    series.forEach(one -> names.add(one.replaceAll("\\{.*", "")));
    return names;
  }

  /**
   * Runs the program of {@code helm test} in its own process, and returns its exit code and output.
   */
  Map.Entry<Integer, String> runHelmTest() throws IOException, InterruptedException {
    var command = new ArrayList<String>(javaCommand());
    command.addAll(
        List.of(
            "-cp",
            System.getProperty("java.class.path"),
            "io.hamstring.operator.OperatorMain",
            "try",
            "default",
            broker.bootstrapServers(),
            "120s"));
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("KUBECONFIG", kubeconfig.toString());
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes());
    return Map.entry(process.waitFor(), output);
  }

  private void apply(KubernetesClient client) throws IOException {
    var pipeline =
        client
            .getKubernetesSerialization()
            .unmarshal(
                Files.readString(Path.of("../../samples/minimal-pipeline.yaml"))
                    .replace("kafka-bootstrap:9092", broker.bootstrapServers())
                    .replace("spec:\n  kafka:", "spec:\n  kafka:\n    topics: {partitions: 1}"),
                HamstringPipeline.class);
    pipeline.getMetadata().setNamespace("default");
    client.resource(pipeline).create();
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                client.resource(pipeline).get().getStatus() != null
                    && client.resource(pipeline).get().getStatus().conditions.stream()
                        .anyMatch(c -> c.type.equals("Ready") && c.status.equals("True")));
  }

  private List<String> scrape(String uri) throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(URI.create(uri)).build();
    return seriesIn(http.send(request, BodyHandlers.ofString()).body());
  }

  /**
   * Creates the series of a failed reconciliation, a dead worker and a paused partition, because
   * none occur here.
   */
  private List<String> seriesOfFailures() {
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    var pipeline = new HamstringPipeline();
    pipeline.getMetadata().setName("minimal");
    pipeline.getMetadata().setNamespace("default");
    HamstringOperator.frameworkMetrics(registry)
        .reconciliationFailed(pipeline, null, new IllegalStateException("planted"), Map.of());
    registry.timer("hamstring_fencing", "result", "removed").record(Duration.ofSeconds(1));
    var report = URI.create("http://" + worker.address() + ":8080/report");
    new LoopMeters(registry, new WorkerClient(TIMEOUT).fetchReport(report).join())
        .paused(new Partition("detections", 0), LoopObserver.PauseReason.MEMORY, 1);
    return seriesIn(registry.scrape());
  }

  private static List<String> seriesIn(String scrape) {
    return SERIES.matcher(scrape).results().map(found -> found.group(1)).toList();
  }

  private static List<String> javaCommand() {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx256m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-XX:-UsePerfData");
  }

  private static List<String> workerCommand() {
    var target = Path.of("../../worker-image/worker/target").toAbsolutePath().normalize();
    try {
      var libraries = Files.readString(target.resolve("worker-classpath.txt")).strip();
      var command = new ArrayList<>(javaCommand());
      command.addAll(
          List.of(
              "-cp",
              target.resolve("classes") + File.pathSeparator + libraries,
              "io.hamstring.worker.WorkerMain"));
      return command;
    } catch (IOException unbuilt) {
      throw new java.io.UncheckedIOException(unbuilt);
    }
  }

  private <T extends AutoCloseable> T closeLater(T part) {
    resources.push(part);
    return part;
  }

  @Override
  public void close() {
    while (!resources.isEmpty()) {
      try {
        resources.pop().close();
      } catch (Exception stubborn) {
        throw new AssertionError("cannot close a resource", stubborn);
      }
    }
  }
}
