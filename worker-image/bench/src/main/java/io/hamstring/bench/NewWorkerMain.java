package io.hamstring.bench;

import io.hamstring.bench.candidate.OtherBuild;
import io.hamstring.bench.newworker.NewWorkerRuns;
import io.hamstring.bench.newworker.NewWorkerRuns.Build;
import io.hamstring.bench.newworker.NewWorkerRuns.Cost;
import io.hamstring.bench.support.ThisBuild;
import io.hamstring.bench.support.WorkerImage;
import io.hamstring.broker.BrokerOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/** The command line of {@link NewWorkerRuns}. */
@Command(
    name = "new-worker",
    description =
        "Measures a worker's CPU time from its start. Requires Linux and the worker image.")
final class NewWorkerMain extends BenchCommand {

  private static final int BACKLOG = 2_000_000;

  /** A backlog that one transaction commits. */
  private static final int FIRST_RECORDS = 60;

  /**
   * The maximum number of events in the {@code TRAFFIC} measurement. The state store of a default
   * pod can hold the IDs of this many events.
   */
  private static final int MAX_EVENTS = 300_000;

  private static final int LISTED_THREADS = 8;

  private enum Part {
    FIRST_COMMIT,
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

  @Option(names = "--rounds", description = "Number of FIRST_COMMIT and BACKLOG runs per build.")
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

  @Override
  public Integer call() throws Exception {
    require(rate >= 1, "--rate must be at least 1");
    require(rounds >= 1, "--rounds must be at least 1");
    require(Collections.min(ages) >= 1, "--ages must be at least 1");
    require(
        (long) rate * Collections.max(ages) <= MAX_EVENTS,
        "--rate times the highest of --ages must be at most " + MAX_EVENTS);
    var builds = builds();

    // This broker runs without the optimizing JIT compiler, which would compete with the workers'
    // compilers for CPU.
    return withBroker(
        folder -> BrokerOptions.withDefaults(folder.resolve("broker")),
        (kafka, folder) -> {
          var runs = new NewWorkerRuns(kafka, folder);
          if (parts.contains(Part.FIRST_COMMIT)) {
            var costs = throughBacklog("first-commit", runs, builds, FIRST_RECORDS);
            printRatios("first-commit-cpu", costs, cost -> cost.cpu().total());
          }
          if (parts.contains(Part.TRAFFIC)) {
            runs.underTraffic(builds, rate, ages.stream().sorted().toList(), NewWorkerMain::report);
          }
          if (parts.contains(Part.BACKLOG)) {
            var costs = throughBacklog("backlog", runs, builds, BACKLOG);
            printRatios("backlog-time", costs, Cost::seconds);
          }
          return true;
        });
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
      throw invalid(noImage.getMessage());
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

  /** Returns the costs of each round. */
  private List<List<Cost>> throughBacklog(
      String part, NewWorkerRuns runs, List<Build> builds, int records) throws IOException {
    var input = runs.writeBacklog(records);
    var order = new ArrayList<>(builds);
    var results = new ArrayList<List<Cost>>();
    for (int round = 0; round < rounds; round++) {
      var costs = new ArrayList<Cost>();
      for (var build : order) {
        var cost = runs.throughBacklog(build, input, records);
        print(part, cost);
        costs.add(cost);
      }
      results.add(costs);
      Collections.reverse(order);
    }
    return results;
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
        "%s, %s: %.2f CPU seconds after %.1f s, %.1f of them in compilers (%s)%n",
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
