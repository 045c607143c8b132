package io.hamstring.worker.scenario;

import io.hamstring.kafka.TestKafka;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs failure scenarios with real workers and brokers and prints a table of the results. */
@Command(
    name = "scenarios.sh",
    description =
        "Plays failures of workers and brokers with real processes, and audits the outputs by"
            + " record id.",
    mixinStandardHelpOptions = true)
public final class ScenariosMain implements Callable<Integer> {

  private static final int DAY = 24 * 60;

  @ArgGroup(multiplicity = "1")
  private Choice choice;

  @Option(names = "--seed", description = "Selects the sample (default: current time).")
  private long seed = System.currentTimeMillis();

  @Option(names = "--resume", description = "Skips scenarios that succeeded before.")
  private boolean resume;

  @Option(
      names = "--minutes",
      description = "Starts no scenario after this time. Continue with --resume.")
  private int minutes = Integer.MAX_VALUE;

  @Option(
      names = "--kafka",
      paramLabel = "RELEASE",
      description = "Uses older brokers: 4.0, or 3.9 or 3.7 with the classic protocol only.")
  void useOlderBrokers(String release) {
    System.setProperty(TestKafka.RELEASE, release);
  }

  @Option(names = "--results", description = "The results file (${DEFAULT-VALUE}).")
  private Path results = Path.of("target", "scenarios.tsv");

  @Option(names = "--logs", description = "The folder for logs (${DEFAULT-VALUE}).")
  private Path logs = Path.of("target", "scenarios");

  /** Selects the scenarios to run. */
  static final class Choice {

    @Option(names = "--all", description = "Runs all scenarios.")
    private boolean all;

    @Option(names = "--sample", paramLabel = "N", description = "Runs N random scenarios.")
    private int sample;

    @Option(
        names = "--only",
        paramLabel = "REGEX",
        description = "Runs the scenarios with a matching name.")
    private Pattern only;

    List<ScenarioVariant> cells(long seed) {
      if (only != null) {
        return ScenarioVariant.all().stream()
            .filter(scenarioVariant -> only.matcher(scenarioVariant.toString()).find())
            .toList();
      }
      return all
          ? ScenarioVariant.all()
          : Stream.of(ClusterSize.values())
              .flatMap(
                  clusterSize ->
                      ScenarioVariant.sample(clusterSize, clusterSize.share(sample), seed).stream())
              .toList();
    }
  }

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new ScenariosMain()).execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    var earlierResults = ScenarioResults.in(results, resume);
    var variants =
        choice.cells(seed).stream()
            .filter(scenarioVariant -> !earlierResults.hasSuccess(scenarioVariant))
            .toList();
    System.out.println(variants.size() + " scenarios, seed " + seed);
    var until = System.nanoTime() + TimeUnit.MINUTES.toNanos(Math.min(minutes, DAY));
    var byKind =
        variants.stream()
            .collect(
                Collectors.groupingBy(
                    ScenarioVariant::kind, LinkedHashMap::new, Collectors.toList()));
    try (var scenarioEnvironments = new ScenarioEnvironments(logs)) {
      for (var kind : byKind.entrySet()) {
        var left = new ArrayDeque<>(kind.getValue());
        while (!left.isEmpty() && System.nanoTime() < until) {
          play(left, scenarioEnvironments.create(kind.getKey()), earlierResults, until);
        }
      }
    }
    if (!variants.stream().allMatch(earlierResults::has)) {
      System.out.println("stopped after the given time; continue with --resume");
    }
    earlierResults.table().forEach(System.out::println);
    return earlierResults.areAllSuccessful() ? 0 : 1;
  }

  // After a failure or a permanent change, the next scenario gets a new environment.
  private static void play(
      Deque<ScenarioVariant> left,
      ScenarioEnvironment scenarioEnvironment,
      ScenarioResults earlierResults,
      long until)
      throws IOException {
    try (scenarioEnvironment) {
      ScenarioResult latest;
      do {
        latest = scenarioEnvironment.runScenario(left.remove());
        System.out.println(latest.row() + " " + latest.took() + " s");
        earlierResults.add(latest);
      } while (latest.isSuccess()
          && scenarioEnvironment.isReusable()
          && !left.isEmpty()
          && System.nanoTime() < until);
      earlierResults.add(scenarioEnvironment.end(latest));
    }
  }
}
