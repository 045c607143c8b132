package io.hamstring.bench.sink;

import static org.awaitility.Awaitility.await;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.support.WorkerJvm;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.ClickHouseServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how fast one sink processes a backlog. */
@Command(
    name = "sink-throughput.sh",
    description =
        "Measures how many rows a second one real sink writes to a real ClickHouse, from a backlog,"
            + " and that each is there once.",
    mixinStandardHelpOptions = true)
public final class SinkThroughputMain implements Callable<Integer> {

  private static final int PARTITIONS = 4;

  @Option(names = "--rows", description = "Rows per run (${DEFAULT-VALUE}).")
  private int rows = 400_000;

  @Option(names = "--batch-size", description = "Rows per insert (${DEFAULT-VALUE}).")
  private int batchSize = 5_000;

  @Option(names = "--kafka-batch-size", description = "Records per batch (${DEFAULT-VALUE}).")
  private int kafkaBatchSize = 5_000;

  @Option(names = "--heap", description = "The worker's heap (${DEFAULT-VALUE}).")
  private String heap = "256m";

  @Option(names = "--runs", description = "Runs (${DEFAULT-VALUE}).")
  private int runs = 3;

  private SinkThroughputMain() {}

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new SinkThroughputMain()).execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    if (ClickHouseServer.program().isEmpty()) {
      System.err.println("clickhouse-server is not installed; install the Debian package");
      return 1;
    }
    var folder = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "sink-");
    var rates = new ArrayList<Double>();
    try (var clickHouse = new ClickHouseServer(folder.resolve("clickhouse"), SinkRun.PASSWORD);
        var kafka = BenchBroker.start(BrokerOptions.forTests(folder.resolve("broker")))) {
      clickHouse.start();
      for (int run = 1; run <= runs; run++) {
        rates.add(run(run, folder, kafka, clickHouse));
      }
    }
    Collections.sort(rates);
    say("median of %d runs: %,.0f rows/s", runs, rates.get(rates.size() / 2));
    return 0;
  }

  private double run(int run, Path folder, BenchBroker kafka, ClickHouseServer server)
      throws Exception {
    var environment =
        new SinkRun(
            kafka,
            Files.createDirectories(folder.resolve("run-" + run)),
            server.url().toString(),
            "run" + run);
    int each = rows / PARTITIONS;
    environment.writeBacklog(PARTITIONS, each);
    var more = Map.<String, Object>of("batchSize", batchSize, "kafkaBatchSize", kafkaBatchSize);
    var jvm = List.of("-Xmx" + heap, "-XX:+UseSerialGC", "-XX:-UsePerfData");
    long total = (long) each * PARTITIONS;
    try (var worker = environment.startWorker(more, WorkerJvm.DEFAULT_POD.withOptions(jvm))) {
      await().forever().pollInSameThread().until(() -> count(server, environment) > 0);
      long first = count(server, environment);
      long began = System.nanoTime();
      await()
          .pollInSameThread()
          .pollInterval(Duration.ofMillis(100))
          .atMost(Duration.ofMinutes(10))
          .until(() -> !worker.isAlive() || count(server, environment) >= total);
      double seconds = (System.nanoTime() - began) / 1e9;
      var shown =
          server.query(
              "SELECT count(), uniqExact(message_id) FROM "
                  + environment.database()
                  + ".server_logs");
      if (!shown.equals(total + "\t" + total)) {
        throw new IllegalStateException(
            "expected " + total + " distinct rows, found (all, distinct): " + shown);
      }
      kafka.deleteTopics(List.of(SinkRun.LOGS));
      double rate = (total - first) / seconds;
      say(
          "run %d: %,d rows, inserts of %d, batches of %d, heap %s: %,.0f rows/s",
          run, total, batchSize, kafkaBatchSize, heap, rate);
      return rate;
    }
  }

  private static long count(ClickHouseServer server, SinkRun environment) {
    try {
      return Long.parseLong(
          server.query("SELECT count() FROM " + environment.database() + ".server_logs_rows"));
    } catch (IllegalStateException notYet) {
      return 0;
    }
  }

  private static void say(String format, Object... values) {
    System.out.println(String.format(Locale.ROOT, format, values));
  }
}
