package io.hamstring.bench;

import io.hamstring.bench.sql.FormatRuns;
import io.hamstring.bench.sql.FormatRuns.Format;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures {@code avro/json}: the throughput of a {@code sql} stage with Avro input, divided by its
 * throughput with JSON input. PostgreSQL has its default settings, with fsync.
 */
@Command(
    name = "avro",
    description =
        "Compares a sql stage that reads Avro with one that reads JSON. Fails if their rows"
            + " differ, or if a worker needs more memory than a default pod has.")
final class AvroMain extends BenchCommand {

  private static final Ratio.Goal GOAL = new Ratio.Goal(0.7, true);
  private static final int POD_MEBIBYTES = 384;
  private static final int MIN_RECORDS = 50_000;

  @Option(names = "--records", description = "Number of records that each run copies.")
  private int records = 600_000;

  @Option(names = "--rounds", description = "Number of measured rounds. An interval needs five.")
  private int rounds = 5;

  @Override
  public Integer call() throws Exception {
    require(
        records >= MIN_RECORDS && rounds >= 1,
        "--records must be at least 50000, and --rounds at least 1");
    return SqlMain.withPostgres(
        this,
        (broker, server, folder) -> {
          try (var runs = new FormatRuns(broker, server, folder, records)) {
            runs.prepare();
            return measure(runs);
          }
        });
  }

  /**
   * Runs the rounds, prints the ratio, and returns whether the workers stayed within a default
   * pod's memory. The formats alternate in running first, so that drift in the machine's speed
   * favors neither.
   */
  private boolean measure(FormatRuns runs) throws IOException {
    var ratios = DoubleStream.builder();
    long memory = 0;
    for (int round = 0; round < rounds; round++) {
      var rates = new EnumMap<Format, Double>(Format.class);
      for (var format :
          round % 2 == 0 ? List.of(Format.AVRO, Format.JSON) : List.of(Format.JSON, Format.AVRO)) {
        var run = runs.run(format, format.name().toLowerCase(Locale.ROOT) + round);
        rates.put(format, run.rowsPerSecond());
        memory = Math.max(memory, run.mebibytes());
      }
      SqlMain.print(
          "avro %,9.0f rows/s, json %,9.0f rows/s", rates.get(Format.AVRO), rates.get(Format.JSON));
      ratios.add(rates.get(Format.AVRO) / rates.get(Format.JSON));
    }
    var ratio = new Ratio("avro/json", Estimate.of(ratios.build()), "json", GOAL);

    LookupBenchmark.printResult(ratio);
    SqlMain.print("most memory of a worker: %d of %d MiB", memory, POD_MEBIBYTES);
    return memory <= POD_MEBIBYTES;
  }
}
