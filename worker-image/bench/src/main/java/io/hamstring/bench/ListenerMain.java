package io.hamstring.bench;

import io.hamstring.bench.sql.ListenerRuns;
import io.hamstring.bench.sql.SqlRuns;
import java.io.IOException;
import java.util.stream.DoubleStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures {@code sink/listener}: the throughput of Hamstring's JDBC sink, divided by that of
 * Spring's listener container. PostgreSQL has its default settings, with fsync.
 */
@Command(
    name = "listener",
    description =
        "Compares a sink that commits each record with Spring's listener container. Fails if rows are lost or duplicated.")
final class ListenerMain extends BenchCommand {

  private static final Ratio.Goal GOAL = new Ratio.Goal(0.6, true);
  private static final int WARM_UP_ROUNDS = 2;
  private static final int MIN_RECORDS = 1_000;

  @Option(names = "--records", description = "Number of records that each run copies.")
  private int records = 10_000;

  @Option(names = "--rounds", description = "Number of measured rounds. An interval needs five.")
  private int rounds = 5;

  @Override
  public Integer call() throws Exception {
    require(
        records >= MIN_RECORDS && rounds >= 1,
        "--records must be at least 1000, and --rounds at least 1");
    return SqlMain.withServers(this, records, 1, this::measure);
  }

  private boolean measure(SqlRuns runs) throws IOException {
    runs.prepare();
    var ratios = DoubleStream.builder();
    for (int number = -WARM_UP_ROUNDS; number < rounds; number++) {
      ratios.add(round(new ListenerRuns(runs), number));
    }
    var estimate = Estimate.of(ratios.build().skip(WARM_UP_ROUNDS));
    var ratio = new Ratio("sink/listener", estimate, "listener", GOAL);
    LookupBenchmark.printResult(ratio);
    return true;
  }

  /** Runs one round and returns its ratio. The candidates alternate in running first. */
  private static double round(ListenerRuns runs, int number) throws IOException {
    double sink;
    double listener;
    if (number % 2 == 0) {
      listener = runs.listener("listener" + number);
      sink = runs.sink("sink" + number);
    } else {
      sink = runs.sink("sink" + number);
      listener = runs.listener("listener" + number);
    }
    SqlMain.print(
        "sink %,7.0f rows/s, listener %,7.0f rows/s%s",
        sink, listener, number < 0 ? " (warm-up)" : "");
    return sink / listener;
  }
}
