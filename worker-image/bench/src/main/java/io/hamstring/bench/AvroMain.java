package io.hamstring.bench;

import io.hamstring.bench.sql.FormatRuns;
import io.hamstring.bench.sql.FormatRuns.Format;
import io.hamstring.bench.sql.SqlRuns;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.broker.PostgresServer;
import io.hamstring.formats.registry.RegistryException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.DoubleStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Measures {@code avro/json}: the throughput of a {@code sql} stage with Avro input, divided by its
 * throughput with JSON input. PostgreSQL has its default settings, with fsync.
 */
@Command(
    name = "avro",
    description =
        "Compares a sql stage that reads Avro with one that reads JSON. Fails if their rows"
            + " differ, or if a worker needs more memory than a default pod has.",
    showDefaultValues = true,
    mixinStandardHelpOptions = true)
final class AvroMain implements Callable<Integer> {

  private static final Ratio.Goal GOAL = new Ratio.Goal(0.7, true);
  private static final int POD_MEBIBYTES = 384;
  private static final int MIN_RECORDS = 50_000;

  @Option(names = "--records", description = "Number of records that each run copies.")
  private int records = 600_000;

  @Option(names = "--rounds", description = "Number of measured rounds. An interval needs five.")
  private int rounds = 5;

  @Spec private CommandSpec command;

  @Override
  public Integer call() throws IOException, RegistryException, InterruptedException {
    if (records < MIN_RECORDS || rounds < 1) {
      throw new ParameterException(
          command.commandLine(), "--records must be at least 50000, and --rounds at least 1");
    }
    if (PostgresServer.programs().isEmpty()) {
      SqlMain.print("run.sh: install Debian's package postgresql");
      return 1;
    }
    var folder = Files.createTempDirectory("hamstring-avro");
    try (var broker = BenchBroker.start(BenchmarkMain.brokerOptions(folder));
        var server = new PostgresServer(SqlRuns.PASSWORD);
        var runs = new FormatRuns(broker, server, folder, records)) {
      server.start();
      runs.prepare();
      return measure(runs) ? 0 : 1;
    } finally {
      BenchmarkMain.deleteAll(folder);
    }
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
