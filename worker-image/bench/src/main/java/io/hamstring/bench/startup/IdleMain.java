package io.hamstring.bench.startup;

import static org.awaitility.Awaitility.await;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.broker.BrokerOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures the CPU time of an idle worker and of its broker, compared with a JVM that only runs a
 * Kafka consumer, and how soon the worker processes the next record.
 */
public final class IdleMain {

  private static final String IN = "in";
  private static final String OUT = "out";
  private static final int ROUNDS = 3;

  /** In this time after its start, a JVM loads its last classes and compiles much. */
  private static final Duration SETTLING_TIME = Duration.ofSeconds(20);

  private static final Duration MEASURED_TIME = Duration.ofSeconds(30);
  private static final Duration WARM_UP_TIME = Duration.ofMinutes(3);

  /** With the optimizing compiler, as in the benchmark. */
  private static final List<String> FAST_BROKER =
      List.of("-Xms384m", "-Xmx384m", "-XX:+UseSerialGC", "-XX:-UsePerfData");

  private final BenchBroker broker;
  private final ImageProcesses processes;

  private IdleMain(BenchBroker broker, ImageProcesses processes) {
    this.broker = broker;
    this.processes = processes;
  }

  /** CPU time in percent of one core. */
  private record Load(double process, double broker) {}

  public static void main(String[] arguments) throws Exception {
    int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : ROUNDS;
    var folder = Files.createTempDirectory("idle");
    // This broker has no optimizing compiler, whose work would disturb the measurement.
    try (var broker = BenchBroker.start(BrokerOptions.withDefaults(folder.resolve("cpu")))) {
      withTopics(broker, folder).measureCpu(rounds);
    }
    var options = BrokerOptions.withDefaults(folder.resolve("fast")).withJvmOptions(FAST_BROKER);
    try (var broker = BenchBroker.start(options)) {
      withTopics(broker, folder).measureLatency();
    }
  }

  private static IdleMain withTopics(BenchBroker broker, Path folder) {
    broker.createTopic(IN, 6);
    broker.createTopic(OUT, 6, Map.of("message.timestamp.type", "LogAppendTime"));
    var root = Path.of(System.getProperty("hamstring.root"));
    return new IdleMain(broker, new ImageProcesses(root, folder, broker.servers()));
  }

  private void measureCpu(int rounds) throws Exception {
    System.out.println("percent of a core     consumer  its broker   worker  its broker  ratio");
    for (var round = 1; round <= rounds; round++) {
      // Without clients, the broker needs some CPU time, too.
      pause(SETTLING_TIME);
      var alone = load(broker.pid()).broker();
      Load consumer;
      try (var process = processes.minimalConsumer("round-" + round, IN)) {
        consumer = loadOf(process);
      }
      Load worker;
      try (var process = processes.worker("round-" + round, "logserver", "collector", IN)) {
        worker = loadOf(process);
      }
      System.out.printf(
          Locale.ROOT,
          "round %-2d              %8.2f %11.2f %8.2f %11.2f %6.2f%n",
          round,
          consumer.process(),
          consumer.broker() - alone,
          worker.process(),
          worker.broker() - alone,
          worker.process() / consumer.process());
    }
  }

  private void measureLatency() throws Exception {
    try (var worker = processes.worker("latency", "logserver", "collector", IN);
        var latency = new NextRecordLatency(broker, IN, OUT)) {
      worker.timeUntilReady();
      pause(SETTLING_TIME);
      System.out.println("the output of the next record");
      System.out.println("  new worker:  " + latency.measure());
      latency.warmUp(WARM_UP_TIME);
      System.out.println("  warm worker: " + latency.measure());
    }
  }

  private Load loadOf(PinnedProcess process) throws InterruptedException {
    process.timeUntilReady();
    pause(SETTLING_TIME);
    return load(process.pid());
  }

  private Load load(long pid) throws InterruptedException {
    var began = System.nanoTime();
    var process = cpuTime(pid);
    var itsBroker = cpuTime(broker.pid());
    pause(MEASURED_TIME);
    double percent = 100.0 / (System.nanoTime() - began);
    return new Load(
        cpuTime(pid).minus(process).toNanos() * percent,
        cpuTime(broker.pid()).minus(itsBroker).toNanos() * percent);
  }

  private static Duration cpuTime(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().totalCpuDuration())
        .orElseThrow();
  }

  private static void pause(Duration duration) {
    await().pollDelay(duration).atMost(duration.multipliedBy(2)).until(() -> true);
  }
}
