package io.hamstring.e2e.nodes;

import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import java.util.function.DoubleSupplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Injects faults into a cluster, and checks the output and status of the only pipeline in the
 * {@code default} namespace.
 */
@Command(name = "nodes-test")
public final class NodesTestMain implements Callable<Integer> {

  @Option(names = "--kafka", required = true, description = "the bootstrap servers")
  private String bootstrapServers;

  @Option(names = "--script", required = true, description = "the script that causes a fault")
  private Path script;

  @Option(names = "--report", required = true, description = "the folder for the time line")
  private Path report;

  @Option(names = "--seed", required = true)
  private long seed;

  @Option(names = "--minutes", required = true, description = "how long new faults begin")
  private int minutes;

  @Option(names = "--drill", description = "measure so many lost nodes instead of random faults")
  private int drillRuns;

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new NodesTestMain()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException {
    long start = System.nanoTime();
    DoubleSupplier clock = () -> (System.nanoTime() - start) / 1e9;
    try (var client = new KubernetesClientBuilder().build();
        var pipelines = client.resources(HamstringPipeline.class).inNamespace("default").inform();
        var traffic = new PaymentTraffic(bootstrapServers, clock)) {
      var run =
          new NodesRun(
              traffic,
              new FaultRunner(
                  script,
                  drillRuns > 0
                      ? BrokerDrill.schedule(drillRuns)
                      : FaultSchedule.draw(seed, minutes * 60),
                  fault -> System.out.println(Timeline.describe(fault))),
              () -> pipelines.getStore().list().getFirst().getStatus().conditions,
              clock);
      var problems =
          new ArrayList<>(
              drillRuns > 0 ? run.measure(BrokerDrill.seconds(drillRuns)) : run.run(minutes * 60));
      var timeline = run.timeline();
      if (drillRuns > 0) {
        problems.addAll(BrokerDrill.alertsOfTheRestart(timeline));
        System.out.println(BrokerDrill.summary(timeline, run::longestWait));
      }
      Files.write(
          report.resolve("timeline.txt"), timeline.all().stream().map(Timeline::describe).toList());
      Files.writeString(
          report.resolve("timeline.svg"), TimelinePicture.of(timeline, clock.getAsDouble()));
      System.out.printf(
          "Seed %d: %d faults, %d records, %d outputs compared; the longest stall took %.0f s%n",
          seed,
          timeline.faults().size(),
          traffic.sent(),
          traffic.outputs(),
          timeline.stalls().stream().mapToDouble(Span::seconds).max().orElse(0));
      problems.forEach(problem -> System.out.println("FAILED: " + problem));
      return problems.isEmpty() ? 0 : 1;
    }
  }
}
