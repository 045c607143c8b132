package io.hamstring.bench;

import static io.hamstring.bench.LookupBenchmark.ORDERS;
import static io.hamstring.bench.SqlMain.print;

import io.hamstring.bench.candidate.Candidate;
import io.hamstring.bench.candidate.Candidate.CopyTask;
import io.hamstring.bench.candidate.Candidate.RunningTask;
import io.hamstring.bench.candidate.LibraryCandidate;
import io.hamstring.bench.candidate.LookupCandidates;
import io.hamstring.bench.candidate.PythonSidecar.Stage;
import io.hamstring.bench.candidate.WithRowUpdates;
import io.hamstring.bench.measure.TableRaceMeasurement;
import io.hamstring.bench.workload.Input;
import io.hamstring.bench.workload.Merchants;
import io.hamstring.contract.settings.Feeder;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The measurements of the {@code lookup} workload that require worker processes, because the
 * library neither runs sidecars nor waits for feeders.
 */
record WorkerLookupBenchmark(LookupBenchmark base) {

  /** A rate that no Python stage has reached, used to size the input. */
  private static final double MAX_PYTHON_ORDERS_PER_SECOND = 80_000;

  private static final String PYTHON = "python-table";
  private static final String CHANGING = "python-changing-table";
  private static final String DICT = "python-dict";
  private static final String WAITING = "waiting";
  private static final String NOT_WAITING = "not-waiting";

  /** Compares Python with a table, with a table that changes constantly, and with a dict. */
  void python() throws IOException {
    var merchants = base.filledTable(base.rows());
    var candidates = new LookupCandidates(merchants, base.clients());
    var changing = candidates.python(CHANGING, Stage.TABLE, List.of());
    var rounds =
        base.throughputOf(
            List.of(
                candidates.python(PYTHON, Stage.TABLE, List.of()),
                candidates.python(DICT, Stage.DICT, List.of()),
                new WithRowUpdates(changing, base.broker(), merchants)),
            merchants,
            MAX_PYTHON_ORDERS_PER_SECOND);
    LookupBenchmark.printSpeed(rounds, PYTHON, DICT, 0.6);
    LookupBenchmark.printSpeed(rounds, CHANGING, DICT, 0.85);
  }

  /** Compares a Java worker that waits for a busy feeder with one that does not. */
  void busyFeeder() throws IOException {
    var merchants = base.filledTable(base.rows());
    var feeder = newFeeder(merchants);
    var candidates = new LookupCandidates(merchants, base.clients());
    var updates = inputOf(feeder, merchants);
    List<Candidate> readers =
        List.of(
            new WithRowUpdates(candidates.worker(WAITING, List.of(feeder)), base.broker(), updates),
            new WithRowUpdates(candidates.worker(NOT_WAITING, List.of()), base.broker(), updates));
    var feeding = start(feeder);
    try (feeding) {
      var added =
          LookupBenchmark.addedLatency(base.latencyOf(readers, merchants), WAITING, NOT_WAITING);
      LookupBenchmark.printResult(new Ratio("added latency in ms", added, NOT_WAITING, null));
      var rounds = base.throughputOf(readers, merchants, LookupBenchmark.MAX_ORDERS_PER_SECOND);
      LookupBenchmark.printSpeed(rounds, WAITING, NOT_WAITING, null);
    }
  }

  /**
   * Runs a {@link TableRaceMeasurement} that writes each row to the input of a feeder. Returns
   * whether both workers found every row.
   */
  boolean fedRace(int writes) throws IOException {
    var merchants = base.emptyTable(writes);
    var feeder = newFeeder(merchants);
    var candidates = new LookupCandidates(merchants, base.clients());
    var feeding = start(feeder);
    try (feeding) {
      var misses =
          new TableRaceMeasurement(
                  base.broker(), base.folder(), ORDERS, inputOf(feeder, merchants), false)
              .measure(
                  List.of(
                      candidates.worker(WAITING, List.of(feeder)),
                      candidates.python(PYTHON, Stage.TABLE, List.of(feeder)),
                      candidates.streams()));
      print(
          "misses among %,d new rows of a feeder: Java %,d, Python %,d, Kafka Streams %,d",
          writes, misses.getFirst(), misses.get(1), misses.get(2));
      return misses.getFirst() + misses.get(1) == 0;
    }
  }

  private Feeder newFeeder(Merchants merchants) {
    var input = base.broker().newTopic("changes", Input.PARTITIONS);
    return new Feeder("feed", "group-" + input, List.of(input), merchants.topic());
  }

  private static Merchants inputOf(Feeder feeder, Merchants merchants) {
    return new Merchants(feeder.inputs().getFirst(), merchants.rows());
  }

  /** Starts a feeder that copies its input to the table, with the library's default settings. */
  private RunningTask start(Feeder feeder) throws IOException {
    var folder = Files.createDirectories(base.folder().resolve(feeder.group()));
    return LibraryCandidate.mapping(UnaryOperator.identity())
        .start(
            new CopyTask(
                base.broker().servers(),
                feeder.inputs().getFirst(),
                feeder.topic(),
                feeder.group(),
                folder));
  }
}
