package io.hamstring.bench.startup;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.cli.apiserver.LocalApiServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures how long worker and operator take to start, compared with a JVM that only joins a
 * consumer group. Runs the files of the images on one CPU.
 */
public final class StartupMain {

  private static final String TOPIC = "in";
  private static final double MAX_WORKER_RATIO = 1.5;
  private static final double MAX_OPERATOR_RATIO = 2.5;
  private static final int ROUNDS = 9;

  private final Path root = Path.of(System.getProperty("hamstring.root"));
  private final Path folder;
  private final String brokers;
  private final ImageProcesses processes;

  private StartupMain(Path folder, String brokers) {
    this.folder = folder;
    this.brokers = brokers;
    this.processes = new ImageProcesses(root, folder, brokers);
  }

  public static void main(String[] arguments) throws Exception {
    var given = List.of(arguments);
    var rounds =
        given.contains("--rounds") ? Integer.parseInt(optionValue("--rounds", given)) : ROUNDS;
    var folder = Files.createTempDirectory("startup");
    boolean withinLimits;
    try (var broker = BenchBroker.start(BrokerOptions.withDefaults(folder.resolve("broker")))) {
      broker.createTopic(TOPIC, 6);
      broker.createTopic("out", 6);
      withinLimits = new StartupMain(folder, broker.servers()).measure(rounds);
    }
    System.exit(withinLimits || !given.contains("--bound") ? 0 : 1);
  }

  private static String optionValue(String option, List<String> given) {
    return given.get(given.indexOf(option) + 1);
  }

  /** Returns whether worker and operator start within their limits. */
  private boolean measure(int rounds) throws Exception {
    var bare = new ArrayList<Duration>();
    var worker = new ArrayList<Duration>();
    var operator = new ArrayList<Duration>();
    // The first round does not count: the broker creates its internal topics, and the page cache is
    // empty.
    for (var round = 0; round <= rounds; round++) {
      var name = "round-" + round;
      var times = List.of(timeMinimalConsumer(name), timeWorker(name), timeOperator(name));
      System.err.println(name + ": " + times);
      if (round > 0) {
        bare.add(times.get(0));
        worker.add(times.get(1));
        operator.add(times.get(2));
      }
    }
    var unit = median(bare);
    System.out.println("from process start until            median    from      to  ratio  bound");
    print("bare JVM: partitions assigned", bare, unit, 1);
    print("worker: /readyz", worker, unit, MAX_WORKER_RATIO);
    print("operator: first reconcile", operator, unit, MAX_OPERATOR_RATIO);
    return median(worker) <= MAX_WORKER_RATIO * unit
        && median(operator) <= MAX_OPERATOR_RATIO * unit;
  }

  private static void print(String what, List<Duration> times, double unit, double bound) {
    System.out.printf(
        Locale.ROOT,
        "%-32s %6.0f ms %5d ms %5d ms %6.2f %6.2f%n",
        what,
        median(times),
        times.stream().mapToLong(Duration::toMillis).min().orElseThrow(),
        times.stream().mapToLong(Duration::toMillis).max().orElseThrow(),
        median(times) / unit,
        bound);
  }

  private static double median(List<Duration> times) {
    var sorted = times.stream().mapToLong(Duration::toMillis).sorted().toArray();
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2.0;
  }

  private Duration timeMinimalConsumer(String name) throws IOException {
    try (var consumer = processes.minimalConsumer(name, TOPIC)) {
      return consumer.timeUntilReady();
    }
  }

  private Duration timeWorker(String name) throws IOException {
    try (var worker = processes.worker(name, "alerter", "alerter", TOPIC)) {
      return worker.timeUntilReady();
    }
  }

  /**
   * Waits until the operator writes the status of an existing pipeline, which is the end of a
   * reconcile.
   */
  private Duration timeOperator(String name) throws IOException {
    var definition = root.resolve("crds/hamstringpipelines.hamstring.io-v1.yml");
    try (var api = LocalApiServer.start();
        var yaml = Files.newInputStream(definition);
        var client = api.client()) {
      api.createCrd(yaml);
      var text =
          Files.readString(root.resolve("samples/minimal-pipeline.yaml"))
              .replace("kafka-bootstrap:9092", brokers);
      var pipeline = client.getKubernetesSerialization().unmarshal(text, HamstringPipeline.class);
      pipeline.getMetadata().setNamespace("default");
      // Like an existing pipeline, a confirmed one does not wait for the check of a first start.
      pipeline
          .getMetadata()
          .setAnnotations(Map.of("hamstring.io/new-group", "hamstring_default_minimal_alerter"));
      client.resource(pipeline).create();
      var reconciled =
          client
              .resource(pipeline)
              .informOnCondition(
                  there ->
                      there.stream()
                          .anyMatch(
                              one ->
                                  one.getStatus() != null
                                      && one.getStatus().observedGeneration > 0));
      var environment =
          Map.of(
              "KUBERNETES_MASTER",
              api.url(),
              // Pods have no kubeconfig.
              "KUBECONFIG",
              folder.resolve("none").toString(),
              "HAMSTRING_WORKER_IMAGE",
              "hamstring-worker:test",
              "HAMSTRING_LEADER_ELECTION",
              "off",
              "HAMSTRING_HTTP_PORT",
              "0");
      try (var process =
          processes.startImage(
              "operator",
              environment,
              folder.resolve(name + "-operator.log"),
              reconciled::isDone)) {
        return process.timeUntilReady();
      }
    }
  }
}
