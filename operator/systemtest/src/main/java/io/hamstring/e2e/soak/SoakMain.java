package io.hamstring.e2e.soak;

import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.e2e.nodes.PaymentTraffic;
import io.hamstring.e2e.scale.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The program behind {@code .ci/soak-test}, which provides the cluster, Kafka and the operator. */
@Command(name = "soak-test")
public final class SoakMain implements Callable<Integer> {

  private static final String KAFKA = "kafka-bootstrap.default.svc:9092";
  private static final String PIPELINE = "payments";
  private static final List<String> STAGES = List.of("python", "state", "sql");
  private static final int RECORDS_PER_SECOND = 100;
  private static final int SECONDS_BETWEEN_FAULTS = 15;
  private static final Duration STEP = Duration.ofMillis(500);

  /** The minimum number of recoveries per minute, and also of rebalances. */
  private static final int MIN_EVENTS_PER_MINUTE = 5;

  @Option(names = "--pipeline", required = true)
  private Path pipelineFile;

  @Option(names = "--report", required = true)
  private Path report;

  @Option(names = "--minutes", required = true)
  private int minutes;

  private final List<String> problems = new ArrayList<>();
  private long startedAt;

  private SoakMain() {}

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new SoakMain()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException, ExecutionException {
    var threads = Executors.newCachedThreadPool();
    try (var client = new KubernetesClientBuilder().build();
        var admin = Admin.create(Map.of("bootstrap.servers", KAFKA));
        var table = new TotalsTable()) {
      client
          .resource(Files.readString(pipelineFile).replace("DATABASE_URL", table.create()))
          .create();
      var pipeline =
          client.resources(HamstringPipeline.class).inNamespace("default").withName(PIPELINE);
      Waiting.until("the pipeline", STEP, () -> BriefPipelines.isReady(pipeline.get()));
      var workers = STAGES.stream().map(stage -> WatchedPod.find(client, PIPELINE, stage)).toList();
      var operator = WatchedPod.find(client, "hamstring", "operator");
      var sampler =
          new Sampler(
              Stream.concat(Stream.of(operator), workers.stream()).toList(), pipeline, report);

      startedAt = System.nanoTime();
      var tasks = new ArrayList<Future<?>>();
      workers.forEach(
          worker ->
              tasks.add(threads.submit(() -> disturb(new WorkerFaults(worker, admin, KAFKA)))));
      tasks.add(threads.submit(() -> eachMinute(new BriefPipelines(client), table, sampler)));
      try (var traffic = new PaymentTraffic(KAFKA, this::seconds)) {
        sendDuring(tasks, traffic);
        checkResults(traffic, table);
      }
      checkEvents(workers);
      checkTrends(sampler.trends());
    } finally {
      threads.shutdownNow();
    }
    problems.forEach(problem -> System.out.println("FAILED: " + problem));
    return problems.isEmpty() ? 0 : 1;
  }

  private void disturb(WorkerFaults faults) {
    for (int number = 1; seconds() < minutes * 60; number++) {
      pauseUntil(number * SECONDS_BETWEEN_FAULTS);
      faults.cause(number);
    }
  }

  /**
   * Runs the per-minute work. Samples are taken after the short-lived pipelines are deleted, and
   * before the next faults.
   */
  private void eachMinute(BriefPipelines brief, TotalsTable table, Sampler sampler) {
    for (int minute = 0; minute < minutes; minute++) {
      table.closeConnectionsOfPods();
      brief.createAndDelete(minute);
      pauseUntil(minute * 60 + 55);
      try {
        sampler.sample(minute + 1);
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }

  /** Sends records while the tasks run. Throws at the first wrong output, or if a task fails. */
  private void sendDuring(List<Future<?>> tasks, PaymentTraffic traffic)
      throws InterruptedException, ExecutionException {
    var running = new ArrayList<>(tasks);
    while (!running.isEmpty()) {
      while (traffic.sent() < seconds() * RECORDS_PER_SECOND) {
        traffic.send();
      }
      Waiting.pause(STEP);
      read(traffic);
      for (var ended : running.stream().filter(Future::isDone).toList()) {
        ended.get();
        running.remove(ended);
      }
    }
  }

  /** Reads and checks new outputs, and returns whether all expected outputs have arrived. */
  private static boolean read(PaymentTraffic traffic) {
    traffic.read(Duration.ofMillis(50));
    if (!traffic.problems().isEmpty()) {
      throw new IllegalStateException(traffic.problems().getFirst());
    }
    return traffic.isComplete();
  }

  private void checkResults(PaymentTraffic traffic, TotalsTable table) {
    Waiting.until("all results", STEP, () -> read(traffic) && table.size() >= traffic.outputs());
    double calmUntil = seconds() + SECONDS_BETWEEN_FAULTS;
    Waiting.until("a time without duplicates", STEP, () -> read(traffic) && seconds() > calmUntil);
    traffic.checkCopy(table.rows()).ifPresent(problem -> problems.add("in the table, " + problem));
    System.out.printf(
        "%d records; %d outputs and %d rows compared%n",
        traffic.sent(), traffic.outputs(), table.size());
  }

  private void checkEvents(List<WatchedPod> workers) {
    var reports = workers.stream().map(WatchedPod::report).toList();
    long recoveries = reports.stream().mapToLong(WorkerFaults::recoveries).sum();
    long rebalances =
        reports.stream().mapToLong(workerReport -> workerReport.rebalances().count()).sum();
    System.out.printf(
        "%d recoveries, %d rebalances, %d pipelines that came and went%n",
        recoveries, rebalances, minutes * BriefPipelines.PER_MINUTE);
    if (Math.min(recoveries, rebalances) < minutes * MIN_EVENTS_PER_MINUTE) {
      problems.add("there were too few recoveries or rebalances");
    }
  }

  private void checkTrends(List<Trend> trends) {
    System.out.println("The median of each third of the run:");
    trends.forEach(trend -> System.out.println("  " + trend));
    trends.stream()
        .filter(Trend::grows)
        .forEach(trend -> problems.add("it keeps growing: " + trend));
  }

  private void pauseUntil(int second) {
    Waiting.pause(Duration.ofMillis((long) Math.max(0, 1000 * (second - seconds()))));
  }

  private double seconds() {
    return (System.nanoTime() - startedAt) / 1e9;
  }
}
