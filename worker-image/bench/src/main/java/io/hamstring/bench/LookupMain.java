package io.hamstring.bench;

import io.hamstring.bench.candidate.ClientSettings;
import io.hamstring.bench.support.BenchBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of the {@link LookupBenchmark}. */
@Command(
    name = "lookup",
    description =
        "Compares a lookup table with a GlobalKTable of Kafka Streams and with a HashMap, also in Python and with a feeder. Fails if"
            + " an output is wrong, or if the lookup table misses a row.")
final class LookupMain extends BenchCommand {

  /**
   * The limit for {@code --rows}. The {@code LOAD} measurement uses ten times as many rows, which
   * must fit into a quarter of the heap that {@code run.sh} sets.
   */
  private static final int MAX_ROWS = 100_000;

  private static final Duration WINDOW = Duration.ofSeconds(2);
  private static final Duration STEADY_STATE = Duration.ofSeconds(1);
  private static final Duration NEW_JVM_WARM_UP = Duration.ofSeconds(10);
  private static final int MAX_PRELIMINARY_ROUNDS = 3;

  private enum Part {
    THROUGHPUT,
    LOAD,
    LATENCY,
    RACE,
    PYTHON,
    BUSY_FEEDER,
    FED_RACE
  }

  @Option(names = "--parts", split = ",", description = "Parts to run: ${COMPLETION-CANDIDATES}.")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--rows", description = "Number of rows. LOAD also uses ten times as many.")
  private int rows = MAX_ROWS;

  @Option(names = "--writes", description = "Number of new rows per writer in RACE and FED_RACE.")
  private int writes = 10_000;

  @Option(names = "--rounds", description = "Number of measured rounds. An interval needs five.")
  private int rounds = 5;

  @Override
  public Integer call() throws Exception {
    require(rows >= 1 && rows <= MAX_ROWS, "--rows must be between 1 and " + MAX_ROWS);
    require(writes >= 1 && rounds >= 1, "--writes and --rounds must be at least 1");
    return withBroker(BenchmarkMain::brokerOptions, this::measure);
  }

  private boolean measure(BenchBroker broker, Path folder) throws IOException {
    var clients =
        ClientSettings.ofLibrary(
            broker.servers(), broker.newTopic("empty", 1), folder.resolve("settings"));
    var library = new LookupBenchmark(broker, folder, clients, rows, schedule());
    var workers = new LookupBenchmark(broker, folder, clients, rows, scheduleOfWorkers());
    return run(library, new WorkerLookupBenchmark(workers));
  }

  /**
   * The schedule. With few rounds, a run only checks that the benchmark works, so its warm-up is
   * shortened too.
   */
  private Schedule schedule() {
    int preliminary = Math.min(MAX_PRELIMINARY_ROUNDS, rounds);
    return new Schedule(
        preliminary, WarmUp.Length.exactly(preliminary - 1), rounds, STEADY_STATE, WINDOW);
  }

  /** A worker is a new JVM in each run, so it warms up within that run. */
  private Schedule scheduleOfWorkers() {
    var warmUp = rounds < MAX_PRELIMINARY_ROUNDS ? STEADY_STATE : NEW_JVM_WARM_UP;
    return new Schedule(0, WarmUp.Length.exactly(0), rounds, warmUp, WINDOW);
  }

  private boolean run(LookupBenchmark benchmark, WorkerLookupBenchmark workers) throws IOException {
    boolean hasPassed = true;
    for (var part : parts) {
      switch (part) {
        case THROUGHPUT -> benchmark.throughput();
        case LOAD -> benchmark.load();
        case LATENCY -> benchmark.latency();
        case RACE -> hasPassed &= benchmark.race(writes);
        case PYTHON -> workers.python();
        case BUSY_FEEDER -> workers.busyFeeder();
        case FED_RACE -> hasPassed &= workers.fedRace(writes);
      }
    }
    return hasPassed;
  }
}
