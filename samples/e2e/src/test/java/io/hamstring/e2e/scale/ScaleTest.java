package io.hamstring.e2e.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the operator with many pipelines of six stages each. At most 384 MiB of its heap may be in
 * use after a garbage collection. The heap is twice as large, because the serial collector reserves
 * a third of it for new objects. {@code .ci/nightly} runs it with 1,000 pipelines;
 * operator/docs/performance.md has the figures.
 */
@Tag("nightly")
class ScaleTest {

  private static final int PIPELINES = Integer.getInteger("hamstring.scale.pipelines", 50);
  private static final int EDITS = 100;
  private static final int STAGES = 6;
  private static final int MAX_LIVE_HEAP_MIB = 384;
  private static final int HEAP_MIB = 2 * MAX_LIVE_HEAP_MIB;

  /** Enough for the pools; a thread for each request would be far more. */
  private static final int MAX_STARTED_THREADS = 1_000;

  @TempDir static Path folder;

  @Test
  void manyPipelinesFitInASmallHeapAndEditsAreAppliedQuickly() throws Exception {
    try (var broker = BrokerProcess.start(BrokerOptions.forTests(folder));
        var reports = new ReportServer();
        var api =
            new ScaleProcess(
                folder.resolve("api.log"),
                // It keeps a history of changes, with statuses of about 20 KB.
                "-Xmx" + (1024 + 4 * PIPELINES) + "m",
                ScaleApiMain.class,
                Integer.toString(reports.port()));
        var client = client(api.readLine());
        var operator =
            new ScaleProcess(
                folder.resolve("operator.log"),
                "-Xmx" + HEAP_MIB + "m",
                ScaleOperatorMain.class,
                client.getMasterUrl().toString())) {
      var ready = ConcurrentHashMap.<String>newKeySet();
      client
          .resources(HamstringPipeline.class)
          .inNamespace("default")
          .inform(new ReadyPipelines(ready));
      var metrics = URI.create("http://127.0.0.1:" + operator.readLine() + "/metrics");
      var half = createPipelines(client, ready, broker.bootstrapServers(), 0, PIPELINES / 2);
      var halfPollSeconds = secondsPerPoll(metrics);
      var whole =
          createPipelines(client, ready, broker.bootstrapServers(), PIPELINES / 2, PIPELINES);
      var wholePollSeconds = secondsPerPoll(metrics);
      var delays = measureEdits(client);
      operator.writeLine("heap");
      var heap = Long.parseLong(operator.readLine());
      var startedThreads = Long.parseLong(operator.readLine());

      var figures =
          ("%d pipelines of %d stages: ready %.1f s and %.1f s after the first and second half"
                  + " was created; poll %.2f s and %.2f s; from edit to Deployment p50 %d ms, p99 %d"
                  + " ms; heap %d MiB; %d threads started")
              .formatted(
                  PIPELINES,
                  STAGES,
                  half.toMillis() / 1000.0,
                  whole.toMillis() / 1000.0,
                  halfPollSeconds,
                  wholePollSeconds,
                  delays.get(EDITS / 2).toMillis(),
                  delays.get(EDITS * 99 / 100).toMillis(),
                  heap,
                  startedThreads);
      Files.writeString(Path.of("target", "scale.txt"), figures + "\n");
      assertThat(heap).as(figures).isLessThanOrEqualTo(MAX_LIVE_HEAP_MIB);
      assertThat(startedThreads).as(figures).isLessThan(MAX_STARTED_THREADS);
      // Twice as many pipelines should take twice as long; the rest is reserve for a busy machine.
      // A busy machine needs some seconds for a poll of any size.
      assertThat(wholePollSeconds).as(figures).isLessThan(Math.max(10, 4 * halfPollSeconds));
      assertThat(delays.get(EDITS * 99 / 100))
          .as(figures)
          .isLessThan(Duration.ofSeconds(Integer.getInteger("hamstring.scale.p99", 5)));
    }
  }

  private static KubernetesClient client(String url) {
    return new KubernetesClientBuilder()
        .withConfig(
            new ConfigBuilder(Config.empty())
                .withMasterUrl(url)
                .withNamespace("default")
                .withOnlyHttpWatches(true)
                // After a timeout the client repeats the request, which would cause a conflict.
                .withRequestTimeout((int) Duration.ofMinutes(1).toMillis())
                .build())
        .build();
  }

  /** Creates pipelines, and returns how long it took until all were ready. */
  private static Duration createPipelines(
      KubernetesClient client, Set<String> ready, String bootstrap, int from, int to) {
    for (int i = from; i < to; i++) {
      var pipeline = new GenericKubernetesResource();
      pipeline.setApiVersion("hamstring.io/v1alpha1");
      pipeline.setKind("HamstringPipeline");
      pipeline.setMetadata(
          new ObjectMetaBuilder().withNamespace("default").withName(name(i)).build());
      pipeline.setAdditionalProperty("spec", spec(bootstrap));
      client.resource(pipeline).create();
    }
    var created = Instant.now();
    await()
        .atMost(Duration.ofMinutes(30))
        .pollInterval(Duration.ofMillis(250))
        .untilAsserted(() -> assertThat(ready).hasSize(to));
    return Duration.between(created, Instant.now());
  }

  private static String name(int number) {
    return "p" + number;
  }

  private static Map<String, Object> spec(String bootstrap) {
    var stages = new ArrayList<Map<String, Object>>();
    for (int i = 0; i < STAGES; i++) {
      stages.add(
          Map.of(
              "name",
              "s" + i,
              "type",
              "alerter",
              "inputs",
              Map.of("topics", List.of("shared-" + i)),
              "replicas",
              1));
    }
    return Map.of(
        "kafka",
        Map.of(
            "bootstrapServers",
            bootstrap,
            "topics",
            Map.of("partitions", 1, "replicationFactor", 1)),
        "stages",
        stages);
  }

  private static boolean isReady(HamstringPipeline pipeline) {
    return Optional.ofNullable(pipeline.getStatus()).stream()
        .flatMap(status -> status.conditions.stream())
        .anyMatch(c -> c.type.equals("Ready") && c.status.equals("True"));
  }

  /** Measures the time from each edit of a pipeline to the updated Deployment, shortest first. */
  private static List<Duration> measureEdits(KubernetesClient client) {
    var seen = Collections.synchronizedMap(new HashMap<String, Integer>());
    var delays = new ArrayList<Duration>();
    try (var informer =
        client.apps().deployments().inNamespace("default").inform(new ReplicaCounts(seen))) {
      await().atMost(Duration.ofMinutes(1)).until(informer::hasSynced);
      for (int i = 0; i < EDITS; i++) {
        var name = name(i * 37 % PIPELINES);
        var replicas = 2 + i / PIPELINES;
        var began = System.nanoTime();
        client
            .resources(HamstringPipeline.class)
            .inNamespace("default")
            .withName(name)
            .patch(
                PatchContext.of(PatchType.JSON),
                "[{\"op\":\"replace\",\"path\":\"/spec/stages/0/replicas\",\"value\":%d}]"
                    .formatted(replicas));
        await()
            .pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(2))
            .atMost(Duration.ofSeconds(60))
            .until(() -> Integer.valueOf(replicas).equals(seen.get(name + "-s0")));
        delays.add(Duration.ofNanos(System.nanoTime() - began));
      }
    }
    Collections.sort(delays);
    return delays;
  }

  private record ReadyPipelines(Set<String> names)
      implements ResourceEventHandler<HamstringPipeline> {

    @Override
    public void onAdd(HamstringPipeline pipeline) {
      if (isReady(pipeline)) {
        names.add(pipeline.getMetadata().getName());
      }
    }

    @Override
    public void onUpdate(HamstringPipeline before, HamstringPipeline after) {
      onAdd(after);
    }

    @Override
    public void onDelete(HamstringPipeline pipeline, boolean finalStateUnknown) {
      // The test deletes no pipelines.
    }
  }

  private record ReplicaCounts(Map<String, Integer> replicas)
      implements ResourceEventHandler<Deployment> {

    @Override
    public void onAdd(Deployment deployment) {
      replicas.put(deployment.getMetadata().getName(), deployment.getSpec().getReplicas());
    }

    @Override
    public void onUpdate(Deployment before, Deployment after) {
      onAdd(after);
    }

    @Override
    public void onDelete(Deployment deployment, boolean finalStateUnknown) {
      replicas.remove(deployment.getMetadata().getName());
    }
  }

  /** Average duration of a poll, over three polls. */
  private static double secondsPerPoll(URI metrics) throws Exception {
    var before = readPollMetrics(metrics);
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> readPollMetrics(metrics)[0] >= before[0] + 3);
    var after = readPollMetrics(metrics);
    return (after[1] - before[1]) / (after[0] - before[0]);
  }

  private static double[] readPollMetrics(URI metrics) throws Exception {
    var text =
        HttpClient.newHttpClient()
            .send(HttpRequest.newBuilder(metrics).build(), BodyHandlers.ofString())
            .body();
    return new double[] {
      value(text, "hamstring_cluster_poll_seconds_count"),
      value(text, "hamstring_cluster_poll_seconds_sum")
    };
  }

  private static double value(String text, String name) {
    return text.lines()
        .filter(line -> line.startsWith(name))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }
}
