package io.hamstring.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.hamstring.bench.Benchmark.Latency;
import io.hamstring.bench.Benchmark.Throughput;
import io.hamstring.bench.Candidate.PlainLoop;
import io.hamstring.bench.Candidate.RecoveryCore;
import io.hamstring.bench.Candidate.Streams;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Compares the speed of the recovery core with other ways to process records. This is the command
 * line program behind {@code run.sh}.
 */
@Command(
    name = "run.sh",
    subcommands = StateTakeoverMain.class,
    sortOptions = false,
    usageHelpAutoWidth = true,
    showDefaultValues = true,
    mixinStandardHelpOptions = true,
    description = {
      "Runs the recovery core and other implementations one after the other on the same broker, and"
          + " compares their speed.",
      ""
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success",
      "1:a candidate failed, lost or duplicated records, or the core is too slow (with --smoke)",
      "2:invalid command line"
    })
public final class BenchmarkMain implements Callable<Integer> {

  /** The same JVM options as for the published results. */
  private static final List<String> BROKER_JVM =
      List.of("-Xms384m", "-Xmx384m", "-XX:+UseSerialGC", "-XX:-UsePerfData");

  /** More than any candidate has processed, so that the input is always long enough. */
  private static final long MOST_BYTES_PER_SECOND = 500_000_000;

  private static final long MOST_RECORDS_PER_SECOND = 1_500_000;

  private static final int WARM_UP_ROUNDS = 6;

  /** Time for the start and for the records before the measurement. */
  private static final Duration BEFORE_WINDOW = Duration.ofMillis(700);

  /** A run fails below half of the published ratios. The short form reaches 1.91 and 0.74. */
  private static final Map<String, Double> MINIMUM_RATIOS =
      Map.of("streams1", 0.73, "serial100", 0.35);

  private static final List<String> LATENCY_CANDIDATES = List.of("core", "serial100", "streams1");

  /** Records per second. */
  private static final double LATENCY_RATE = 2_000;

  @Option(names = "--size", description = "Size of a record's value in bytes.")
  private int size = 100;

  @Option(names = "--seconds", description = "How long each candidate is measured in each round.")
  private double seconds = 3;

  @Option(names = "--rounds", description = "Number of measured rounds.")
  private int rounds = 5;

  @Option(names = "--only", split = ",", description = "Names of the only candidates to run.")
  private List<String> only = List.of();

  @Option(
      names = "--smoke",
      description =
          "Short run with three candidates and without latency; fails if the core is too slow.")
  private boolean smoke;

  @Option(names = "--report", description = "Folder for report.json.")
  private Path report;

  private final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);

  private BenchmarkMain() {}

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new BenchmarkMain()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException {
    if (smoke) {
      seconds = Math.min(seconds, 2);
      rounds = Math.min(rounds, 2);
      only = only.isEmpty() ? List.of("core", "serial100", "streams1") : only;
    }
    var folder = Files.createTempDirectory("hamstring-bench");
    try (var broker =
            BrokerProcess.start(
                BrokerOptions.withDefaults(folder.resolve("broker"))
                    .with("group.initial.rebalance.delay.ms", "0")
                    .with("log.retention.ms", "-1")
                    .withJvmOptions(BROKER_JVM));
        var benchmark = new Benchmark(broker.bootstrapServers(), folder, size)) {
      var result = measure(benchmark);
      result.lines().forEach(out::println);
      if (report != null) {
        Files.createDirectories(report);
        var json = report.resolve("report.json").toFile();
        new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT).writeValue(json, result);
        out.println("written: " + json);
      }
      return smoke && !isFastEnough(result) ? 1 : 0;
    } catch (IllegalStateException | CompletionException failed) {
      out.println("run.sh: " + failed.getMessage());
      if (failed.getCause() != null) {
        out.println("  cause: " + failed.getCause());
      }
      return 1;
    } finally {
      deleteAll(folder);
    }
  }

  private List<Candidate> candidates() {
    var all =
        new ArrayList<Candidate>(
            List.of(
                new RecoveryCore("core"),
                new PlainLoop("serial50", true, 50, Duration.ZERO, 100),
                new PlainLoop("serial100", true, 2_000, Duration.ofMillis(100), 2),
                new PlainLoop("atLeastOnce", false, 2_000, Duration.ofMillis(100), 100),
                new Streams("streams1", 1),
                new Streams("streams2", 2)));
    all.removeIf(candidate -> !only.isEmpty() && !only.contains(candidate.name()));
    return all;
  }

  private BenchmarkReport measure(Benchmark benchmark) {
    double perSecond = Math.min(MOST_RECORDS_PER_SECOND, (double) MOST_BYTES_PER_SECOND / size);
    long records = (long) (perSecond * (seconds + BEFORE_WINDOW.toMillis() / 1e3));
    print("writing %,d input records of %d bytes", records, size);
    benchmark.writeInput(records);
    var candidates = candidates();
    var all = new ArrayList<List<Throughput>>();
    int warmUps = smoke ? 1 : WARM_UP_ROUNDS;
    for (int round = 0; round < warmUps + rounds; round++) {
      var results = new ArrayList<Throughput>();
      for (var candidate : candidates) {
        var window = Duration.ofMillis((long) (seconds * 1_000));
        var result = benchmark.throughput(candidate, window, round == 0);
        print(
            "%-12s %,12.0f records/s %s",
            candidate.name(), result.recordsPerSecond(), round < warmUps ? "(warm-up)" : "");
        results.add(result);
      }
      if (round >= warmUps) {
        all.add(results);
      }
      Collections.rotate(candidates, 1);
    }
    return new BenchmarkReport(size, all, smoke ? List.of() : latencies(benchmark));
  }

  private List<Latency> latencies(Benchmark benchmark) {
    var results = new ArrayList<Latency>();
    for (var candidate : candidates()) {
      if (LATENCY_CANDIDATES.contains(candidate.name())) {
        results.add(benchmark.latency(candidate, LATENCY_RATE, Duration.ofSeconds((long) seconds)));
      }
    }
    return results;
  }

  private boolean isFastEnough(BenchmarkReport result) {
    boolean enough = true;
    for (var minimum : MINIMUM_RATIOS.entrySet()) {
      double ratio = result.ratio(minimum.getKey());
      if (!(ratio >= minimum.getValue())) {
        print(
            "run.sh: core/%s is %.2f, but must be at least %.2f",
            minimum.getKey(), ratio, minimum.getValue());
        enough = false;
      }
    }
    return enough;
  }

  private void print(String format, Object... values) {
    out.printf(Locale.ROOT, format + "%n", values);
  }

  static void deleteAll(Path folder) throws IOException {
    try (var files = Files.walk(folder)) {
      for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }
}
