package io.hamstring.bench;

import io.hamstring.bench.candidate.OtherBuild;
import io.hamstring.bench.newworker.NewWorkerRuns;
import io.hamstring.bench.newworker.NewWorkerRuns.Build;
import io.hamstring.bench.newworker.NewWorkerRuns.Cost;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.support.ThisBuild;
import io.hamstring.bench.support.WorkerImage;
import io.hamstring.broker.BrokerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command line of {@link NewWorkerRuns}. */
@Command(
    name = "new-worker",
    description =
        "Measures a worker's CPU time from its start. Requires Linux and the worker image.",
    showDefaultValues = true,
    mixinStandardHelpOptions = true)
final class NewWorkerMain implements Callable<Integer> {

  private static final int BACKLOG = 2_000_000;

  /**
   * The maximum number of events in the {@code TRAFFIC} measurement. The state store of a default
   * pod can hold the IDs of this many events.
   */
  private static final int MAX_EVENTS = 300_000;

  private static final int LISTED_THREADS = 8;

  private enum Part {
    TRAFFIC,
    BACKLOG
  }

  @Option(names = "--parts", split = ",", description = "Measurements to run.")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--rate", description = "Records per second in TRAFFIC.")
  private int rate = 200;

  @Option(
      names = "--ages",
      split = ",",
      paramLabel = "SECONDS",
      description = "Worker ages at which TRAFFIC reports.")
  private List<Integer> ages = List.of(150, 600, 900);

  @Option(names = "--rounds", description = "Number of BACKLOG runs per build.")
  private int rounds = 5;

  @Option(
      names = "--baseline",
      paramLabel = "DIRECTORY",
      description = "Another checkout with a worker image to compare with.")
  private Path baseline;

  @Option(
      names = "--try",
      paramLabel = "OPTIONS",
      showDefaultValue = Visibility.NEVER,
      description = "Also runs this build with these JVM options. Can be repeated.")
  private List<String> trials = List.of();

  @Spec private CommandSpec command;

  @Override
  public Integer call() throws IOException {
    require(rate >= 1, "--rate must be at least 1");
    require(rounds >= 1, "--rounds must be at least 1");
    require(Collections.min(ages) >= 1, "--ages must be at least 1");
    require(
        (long) rate * Collections.max(ages) <= MAX_EVENTS,
        "--rate times the highest of --ages must be at most " + MAX_EVENTS);
    var builds = builds();
    var folder = Files.createTempDirectory("hamstring-new-worker");
    // This broker runs without the optimizing JIT compiler, which would compete with the workers'
    // compilers for CPU.
    try (var kafka = BenchBroker.start(BrokerOptions.withDefaults(folder.resolve("broker")))) {
      var runs = new NewWorkerRuns(kafka, folder);
      if (parts.contains(Part.TRAFFIC)) {
        runs.underTraffic(builds, rate, ages.stream().sorted().toList(), NewWorkerMain::report);
      }
      if (parts.contains(Part.BACKLOG)) {
        measureBacklog(runs, builds);
      }
    } finally {
      BenchmarkMain.deleteAll(folder);
    }
    return 0;
  }

  private void require(boolean condition, String problem) {
    if (!condition) {
      throw new ParameterException(command.commandLine(), problem);
    }
  }

  /** The builds to measure. The first is the reference for the others. */
  private List<Build> builds() {
    var builds = new ArrayList<Build>();
    try {
      if (baseline != null) {
        builds.add(new Build(OtherBuild.NAME, new WorkerImage(baseline, List.of())));
      }
      builds.add(new Build("current", new WorkerImage(ThisBuild.checkout(), List.of())));
    } catch (IllegalStateException noImage) {
      throw new ParameterException(command.commandLine(), noImage.getMessage());
    }
    for (int i = 0; i < trials.size(); i++) {
      var options = List.of(trials.get(i).strip().split("\\s+"));
      builds.add(new Build("try" + (i + 1), new WorkerImage(ThisBuild.checkout(), options)));
    }
    return builds;
  }

  private static void report(List<Cost> costs) {
    costs.forEach(cost -> print("traffic", cost));
    printRatios("traffic-cpu", List.of(costs), cost -> cost.cpu().total());
  }

  private void measureBacklog(NewWorkerRuns runs, List<Build> builds) throws IOException {
    var input = runs.writeBacklog(BACKLOG);
    var order = new ArrayList<>(builds);
    var results = new ArrayList<List<Cost>>();
    for (int round = 0; round < rounds; round++) {
      var costs = new ArrayList<Cost>();
      for (var build : order) {
        var cost = runs.throughBacklog(build, input, BACKLOG);
        print("backlog", cost);
        costs.add(cost);
      }
      results.add(costs);
      Collections.reverse(order);
    }
    printRatios("backlog-time", results, Cost::seconds);
  }

  private static void print(String part, Cost cost) {
    var threads =
        cost.cpu().byName().entrySet().stream()
            .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
            .limit(LISTED_THREADS)
            .map(
                thread -> String.format(Locale.ROOT, "%s %.1f", thread.getKey(), thread.getValue()))
            .collect(Collectors.joining(", "));
    System.out.printf(
        Locale.ROOT,
        "%s, %s: %.1f CPU seconds after %.1f s, %.1f of them in compilers (%s)%n",
        part,
        cost.build(),
        cost.cpu().total(),
        cost.seconds(),
        cost.cpu().compilers(),
        threads);
  }

  private static void printRatios(
      String name, List<List<Cost>> results, ToDoubleFunction<Cost> figure) {
    var statistics = new Rounds<>(results, Cost::build);
    var reference = statistics.candidates().getFirst();
    for (var build : statistics.candidates().stream().skip(1).toList()) {
      var ratio = statistics.ratio(build, reference, figure);
      var interval =
          ratio.hasInterval()
              ? String.format(Locale.ROOT, " (%.2f to %.2f)", ratio.low(), ratio.high())
              : "";
      System.out.printf(
          Locale.ROOT, "%s, %s/%s: %.2f%s%n", name, build, reference, ratio.median(), interval);
    }
  }
}
