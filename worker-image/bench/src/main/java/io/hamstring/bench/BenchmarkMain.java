package io.hamstring.bench;

import io.hamstring.bench.candidate.Candidate;
import io.hamstring.bench.candidate.ClientSettings;
import io.hamstring.bench.candidate.ConfluentKafkaLoop;
import io.hamstring.bench.candidate.OtherBuild;
import io.hamstring.bench.candidate.PlainLoop;
import io.hamstring.bench.candidate.PythonSidecar;
import io.hamstring.bench.measure.Latency;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.workload.Input;
import io.hamstring.broker.BrokerOptions;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Compares the speed of the recovery core with other ways to process records. This is the command
 * line program behind {@code run.sh}.
 */
@Command(
    name = "run.sh",
    subcommands = {
      StateTakeoverMain.class,
      RestoreMain.class,
      DistantTakeoverMain.class,
      EventTimeMain.class,
      LargeStateMain.class,
      LookupMain.class,
      NewWorkerMain.class,
      SqlMain.class,
      ListenerMain.class,
      AvroMain.class,
      PoolMain.class
    },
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

  /** A smoke run fails if the transform is slower than this, compared with these candidates. */
  private static final Map<String, Double> MINIMUM_RATIOS =
      Map.of("streams1", 0.73, PlainLoop.SERIAL_100, 0.35);

  private static final double MIN_SECONDS = 0.1;

  /** The input for a window of this length can need 150 GB. */
  private static final int MAX_SECONDS = 300;

  /** A record must fit into the broker's default limit for a batch. */
  private static final int MAX_SIZE = 1_000_000;

  @Option(
      names = "--workloads",
      split = ",",
      paramLabel = "NAME",
      showDefaultValue = Visibility.NEVER,
      description =
          "The only workloads to run: ${COMPLETION-CANDIDATES}. The default is all of them; with"
              + " --size or --only, it is transform and latency.")
  private List<Workload> workloads = List.of();

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "NAME",
      showDefaultValue = Visibility.NEVER,
      description =
          "Names of the only candidates to run, in place of each peer's best; see README.md.")
  private List<String> only = List.of();

  @Option(
      names = "--baseline",
      paramLabel = "FOLDER",
      description = "Another compiled checkout, whose library and JVM flags run in each round too.")
  private Path baseline;

  @Option(names = "--size", description = "Size of a record's value in bytes.")
  private int size = Benchmark.DEFAULT_SIZE;

  @Option(
      names = "--seconds",
      description =
          "How long each candidate is measured in each round; twice as long with slow calls.")
  private double seconds = 2.5;

  @Option(
      names = "--rounds",
      description =
          "Number of measured rounds; half as many for slow calls and the sidecar. An interval needs five.")
  private int rounds = 10;

  @Option(
      names = "--warm-up-rounds",
      showDefaultValue = Visibility.NEVER,
      description = "Rounds that do not count. By default, they end when the figures are steady.")
  private Integer warmUpRounds;

  @Option(
      names = "--smoke",
      description =
          "Short run that checks the outputs, and fails if the transform is far too slow. Its"
              + " figures are those of a cold JVM.")
  private boolean smoke;

  @Option(names = "--report", description = "Folder for report.json.")
  private Path report;

  @Spec private CommandSpec command;

  private final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);

  BenchmarkMain() {}

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new BenchmarkMain()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException {
    checkOptions();
    if (smoke) {
      seconds = Math.min(seconds, 1);
      rounds = Math.min(rounds, 3);
    }
    if (report != null) {
      Files.createDirectories(report);
    }
    var folder = Files.createTempDirectory("hamstring-bench");
    try (var other = baseline == null ? null : new Baseline(new OtherBuild(baseline));
        var broker = BenchBroker.start(brokerOptions(folder))) {
      var result = measure(broker, other, folder);
      result.lines().forEach(out::println);
      if (report != null) {
        var json = report.resolve("report.json");
        result.writeJson(json);
        out.println("written: " + json);
      }
      return smoke && !result.transform().map(this::isFastEnough).orElse(true) ? 1 : 0;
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

  private void checkOptions() {
    require(size >= Input.MIN_VALUE_SIZE, "--size must be at least " + Input.MIN_VALUE_SIZE);
    require(seconds >= MIN_SECONDS, "--seconds must be at least " + MIN_SECONDS);
    require(size <= MAX_SIZE, "--size must be at most " + MAX_SIZE);
    require(
        seconds <= MAX_SECONDS, "--seconds must be at most " + MAX_SECONDS + "; use more --rounds");
    require(rounds >= 1, "--rounds must be at least 1");
    require(warmUpRounds == null || warmUpRounds >= 0, "--warm-up-rounds must not be negative");
    var noSettings = new ClientSettings(Map.of(), Map.of());
    var known =
        selectedWorkloads().stream()
            .flatMap(workload -> Candidates.of(workload, noSettings).all())
            .map(Candidate::name)
            .distinct()
            .toList();
    for (var name : only) {
      require(
          known.contains(name),
          "--only: %s is no candidate of the workloads %s; choose from %s, or change --workloads"
              .formatted(name, selectedWorkloads(), known));
    }
  }

  private void require(boolean condition, String problem) {
    if (!condition) {
      throw new ParameterException(command.commandLine(), problem);
    }
  }

  private Set<Workload> selectedWorkloads() {
    if (!workloads.isEmpty()) {
      return EnumSet.copyOf(workloads);
    }
    if (!only.isEmpty() || command.commandLine().getParseResult().hasMatchedOption("--size")) {
      return EnumSet.of(Workload.TRANSFORM, Workload.LATENCY);
    }
    return smoke
        ? EnumSet.complementOf(
            EnumSet.of(
                Workload.LARGE,
                Workload.BATCHES,
                Workload.ORDERS,
                Workload.MALFORMED,
                Workload.SIDECAR,
                Workload.KEYS,
                Workload.ENRICH))
        : EnumSet.allOf(Workload.class);
  }

  static BrokerOptions brokerOptions(Path folder) {
    return BrokerOptions.withDefaults(folder.resolve("broker"))
        // Long enough for all threads of a candidate to join in one rebalance.
        .with("group.initial.rebalance.delay.ms", "50")
        .with("log.retention.ms", "-1")
        // The disk need not write the outputs of earlier runs.
        .with("log.segment.delete.delay.ms", "1000")
        .with("log.initial.task.delay.ms", "1000")
        .withJvmOptions(BROKER_JVM);
  }

  private BenchmarkReport measure(BenchBroker broker, Baseline other, Path folder)
      throws IOException {
    var clients =
        ClientSettings.ofLibrary(
            broker.servers(), broker.newTopic("empty", 1), folder.resolve("settings"));
    var benchmark = new Benchmark(broker, folder, size, out);
    var results = new ArrayList<WorkloadResult>();
    List<List<Latency>> latencies = List.of();
    for (var workload : selectedWorkloads()) {
      var candidates = Candidates.of(workload, clients).select(candidateNames(workload));
      if (other != null) {
        candidates = other.addTo(candidates, workload, clients);
      }
      var schedule = schedule(workload, results.isEmpty());
      if (candidates.isEmpty()) {
        print("skip: %s has none of the chosen candidates", workload);
      } else if (workload.needsPython() && !PythonSidecar.isPythonInstalled()) {
        print("skip: the sidecar needs python3");
      } else if (candidates.stream().anyMatch(ConfluentKafkaLoop.class::isInstance)
          && !ConfluentKafkaLoop.isInstalled()) {
        print("skip: %s requires the confluent-kafka package for python3", workload);
      } else if (workload == Workload.LATENCY) {
        latencies = benchmark.latency(candidates, schedule);
      } else {
        results.add(benchmark.throughput(workload, candidates, schedule));
      }
    }
    return new BenchmarkReport(size, Runtime.getRuntime().maxMemory(), clients, results, latencies);
  }

  private List<String> candidateNames(Workload workload) {
    if (!smoke || !only.isEmpty()) {
      return only;
    }
    return switch (workload) {
      case TRANSFORM -> List.of("default", "streams1", PlainLoop.SERIAL_100);
      case LARGE, STATEFUL, ORDERS, LATENCY -> List.of("default", "streams1");
      case SKEWED -> List.of("parallel");
      case BATCHES, MALFORMED, SLOW, SIDECAR, KEYS, ENRICH -> List.of();
    };
  }

  private Schedule schedule(Workload workload, boolean isFirst) {
    var window = Duration.ofMillis((long) (seconds * 1_000));
    var usual = Schedule.of(workload, rounds, window, isFirst);
    var full = candidateNames(workload).isEmpty() ? usual : usual.withoutChoice();
    var schedule = smoke ? full.forSmokeRun(workload) : full;
    if (warmUpRounds != null) {
      return schedule.withWarmUpRounds(warmUpRounds);
    }
    // The adaptive warm-up cannot see whether other JVMs are still compiling.
    return baseline == null ? schedule : schedule.withWarmUpRounds(schedule.warmUpRounds().max());
  }

  private boolean isFastEnough(WorkloadResult result) {
    boolean enough = true;
    for (var minimum : MINIMUM_RATIOS.entrySet()) {
      double ratio = result.ratio(minimum.getKey());
      if (!(ratio >= minimum.getValue())) {
        print(
            "run.sh: %s/%s is %.2f, but must be at least %.2f",
            result.ours(), minimum.getKey(), ratio, minimum.getValue());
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
