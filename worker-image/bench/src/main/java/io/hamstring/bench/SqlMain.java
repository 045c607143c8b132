package io.hamstring.bench;

import com.zaxxer.hikari.HikariDataSource;
import io.hamstring.bench.candidate.ClientSettings;
import io.hamstring.bench.sql.SqlRuns;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.broker.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures {@code sql/plain}: the throughput of Hamstring's JDBC sink, divided by that of a plain
 * Kafka consumer. PostgreSQL has its default settings, with fsync.
 */
@Command(
    name = "sql",
    description =
        "Compares exactly-once writes to PostgreSQL with a plain consumer. Fails if rows are"
            + " lost or duplicated, or if the built-in stage needs more memory than a default pod has.")
final class SqlMain extends BenchCommand {

  private static final Ratio.Goal GOAL = new Ratio.Goal(0.8, true);
  private static final int POD_MEBIBYTES = 384;
  private static final int WARM_UP_ROUNDS = 3;
  private static final int MIN_RECORDS = 10_000;

  /**
   * The JDBC URL options to compare. In list order, they make the driver prepare the statement for
   * each batch, prepare it only once, never prepare it, and rewrite batches as multi-row inserts.
   */
  private static final List<String> URL_OPTIONS =
      List.of(
          "",
          "?prepareThreshold=5",
          "?prepareThreshold=0&preparedStatementCacheQueries=256",
          "?reWriteBatchedInserts=true");

  @Option(names = "--records", description = "Number of records that each run copies.")
  private int records = 300_000;

  @Option(names = "--batch-size", description = "The most rows per transaction.")
  private int batchSize = 2_000;

  @Option(names = "--rounds", description = "Number of measured rounds. An interval needs five.")
  private int rounds = 9;

  /**
   * The speeds measured in one round. Hamstring's JDBC sink has a batch timeout, so its batches are
   * not always full. The plain consumer is therefore measured with two batch sizes.
   *
   * @param equal the plain consumer's speed with the mean batch size of the sink's latest run
   * @param full the plain consumer's speed with full batches
   */
  private record Round(SqlRuns.Speed sink, SqlRuns.Speed equal, SqlRuns.Speed full) {

    double ratioToEqual() {
      return sink.rowsPerSecond() / equal.rowsPerSecond();
    }

    double ratioToFull() {
      return sink.rowsPerSecond() / full.rowsPerSecond();
    }
  }

  @Override
  public Integer call() throws Exception {
    require(
        records >= MIN_RECORDS && rounds >= 1 && batchSize >= 1,
        "--records must be at least 10000, and the other options at least 1");
    return withServers(this, records, batchSize, this::measure);
  }

  /** A measurement that returns whether its checks passed. */
  interface SqlMeasurement {
    boolean run(SqlRuns runs) throws IOException, SQLException;
  }

  interface PostgresMeasurement {
    boolean run(BenchBroker broker, PostgresServer server, Path folder) throws Exception;
  }

  /** Runs a measurement with a broker and PostgreSQL, and returns the exit status. */
  static int withPostgres(BenchCommand command, PostgresMeasurement measurement) throws Exception {
    if (PostgresServer.programs().isEmpty()) {
      print("run.sh: install Debian's package postgresql");
      return 1;
    }
    return command.withBroker(
        BenchmarkMain::brokerOptions,
        (broker, folder) -> {
          try (var server = new PostgresServer(SqlRuns.PASSWORD)) {
            server.start();
            return measurement.run(broker, server, folder);
          }
        });
  }

  static int withServers(
      BenchCommand command, int records, int batchSize, SqlMeasurement measurement)
      throws Exception {
    return withPostgres(
        command,
        (broker, server, folder) -> {
          try (var pool = new HikariDataSource()) {
            pool.setJdbcUrl(server.url(SqlRuns.DATABASE));
            pool.setUsername(PostgresServer.USER);
            pool.setPassword(SqlRuns.PASSWORD);
            pool.setMaximumPoolSize(2);
            return measurement.run(new SqlRuns(broker, server, pool, folder, records, batchSize));
          }
        });
  }

  private boolean measure(SqlRuns runs) throws IOException, SQLException {
    runs.prepare();
    var broker = runs.broker();
    var clients =
        ClientSettings.ofLibrary(
            broker.servers(), broker.newTopic("empty", 1), runs.folder().resolve("settings"));
    var measured = new ArrayList<Round>();
    int sinkBatchSize = batchSize;
    for (int number = -WARM_UP_ROUNDS; number < rounds; number++) {
      var round = round(runs, clients, number, sinkBatchSize);
      sinkBatchSize = round.sink().rowsPerBatch();
      if (number >= 0) {
        measured.add(round);
      }
    }
    var estimate = Estimate.of(measured.stream().mapToDouble(Round::ratioToEqual));
    var ratio = new Ratio("sql/plain", estimate, "plain", GOAL);
    LookupBenchmark.printResult(ratio);
    var toFull = Estimate.of(measured.stream().mapToDouble(Round::ratioToFull));
    LookupBenchmark.printResult(new Ratio("sql/plain-full", toFull, "plain", null));
    compareOptions(runs);
    long memory = runs.builtInStageMemory("built-in");
    print("memory of the built-in stage: %d of %d MiB", memory, POD_MEBIBYTES);
    return memory <= POD_MEBIBYTES;
  }

  /**
   * Runs one round. The candidates alternate in running first, so that drift in the machine's speed
   * favors neither.
   */
  private Round round(SqlRuns runs, ClientSettings clients, int number, int sinkBatchSize)
      throws IOException, SQLException {
    SqlRuns.Speed equal;
    SqlRuns.Speed sink;
    SqlRuns.Speed full;
    if (number % 2 == 0) {
      equal = runs.plain("plain" + number, clients, sinkBatchSize);
      sink = runs.sink("sink" + number);
      full = runs.plain("full" + number, clients, batchSize);
    } else {
      full = runs.plain("full" + number, clients, batchSize);
      sink = runs.sink("sink" + number);
      equal = runs.plain("plain" + number, clients, sink.rowsPerBatch());
    }
    print(
        "sql %s, plain %s, plain-full %s%s",
        describe(sink), describe(equal), describe(full), number < 0 ? " (warm-up)" : "");
    return new Round(sink, equal, full);
  }

  private static String describe(SqlRuns.Speed speed) {
    return String.format(
        Locale.ROOT,
        "%,9.0f rows/s in batches of %,d",
        speed.rowsPerSecond(),
        speed.rowsPerBatch());
  }

  /** Prints the built-in stage's speed with each of the URL options, after a warm-up pass. */
  private static void compareOptions(SqlRuns runs) throws IOException {
    for (int pass = 0; pass < 2; pass++) {
      for (int i = 0; i < URL_OPTIONS.size(); i++) {
        double speed = runs.builtInStage("options" + pass + "-" + i, URL_OPTIONS.get(i));
        if (pass > 0) {
          print(
              "built-in stage %,9.0f rows/s with the URL options '%s'", speed, URL_OPTIONS.get(i));
        }
      }
    }
  }

  static void print(String format, Object... values) {
    System.out.printf(Locale.ROOT, format + "%n", values);
  }
}
