package io.hamstring.bench;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.broker.BrokerRelay;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the time of a {@link DistantTakeover} for each round trip and group protocol. */
@Command(name = "distance", description = "Measures takeovers by a worker that is far from Kafka.")
final class DistantTakeoverMain extends BenchCommand {

  @Option(names = "--round-trips", split = ",", description = "Round trips in milliseconds.")
  private List<Integer> roundTrips = List.of(0, 60, 150, 300);

  @Option(names = "--rounds", description = "Number of takeovers for each figure.")
  private int rounds = 5;

  @Override
  public Integer call() throws Exception {

    // Shorten the heartbeat interval to speed up the benchmark. The interval affects only the time
    // until the assignment, which is not measured.
    return withBroker(
        folder -> testBroker(folder).with("group.consumer.heartbeat.interval.ms", "500"),
        this::measure);
  }

  private boolean measure(BenchBroker kafka, Path folder) throws Exception {
    var threads = Executors.newCachedThreadPool();
    try {
      for (int millis : roundTrips) {
        measure(kafka, millis, folder, threads);
      }
      return true;
    } finally {
      threads.shutdownNow();
    }
  }

  /**
   * Measures and prints the takeovers for one round-trip time. The group protocols are measured
   * concurrently, because they mostly wait for the network.
   */
  private void measure(BenchBroker kafka, int millis, Path folder, ExecutorService threads)
      throws IOException, InterruptedException, ExecutionException {
    try (var relay = BrokerRelay.distant(kafka.servers(), Duration.ofMillis(millis), threads)) {
      var runs = new ArrayList<Callable<String>>();
      for (var protocol : GroupProtocol.values()) {
        var takeover = new DistantTakeover(kafka, protocol, folder);
        runs.add(
            () -> describe(millis, protocol, takeover.measure(relay.bootstrapServers(), rounds)));
      }
      for (var line : threads.invokeAll(runs)) {
        System.out.println(line.get());
      }
    }
  }

  private static String describe(int millis, GroupProtocol protocol, DistantTakeover.Times times) {
    var sorted = times.takeovers().stream().sorted().toList();
    return String.format(
        Locale.ROOT,
        "%3d ms, %-8s: takeover %.2f s (worst %.2f s), first start %.2f s",
        millis,
        protocol.id(),
        sorted.get(sorted.size() / 2).toMillis() / 1e3,
        sorted.getLast().toMillis() / 1e3,
        times.firstStart().toMillis() / 1e3);
  }
}
