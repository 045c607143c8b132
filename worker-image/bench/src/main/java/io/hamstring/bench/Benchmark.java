package io.hamstring.bench;

import io.hamstring.bench.candidate.Candidate;
import io.hamstring.bench.candidate.LibraryCandidate;
import io.hamstring.bench.candidate.PythonSidecar;
import io.hamstring.bench.measure.Latency;
import io.hamstring.bench.measure.LatencyMeasurement;
import io.hamstring.bench.measure.Throughput;
import io.hamstring.bench.measure.ThroughputMeasurement;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.workload.CountCheck;
import io.hamstring.bench.workload.EnrichmentCheck;
import io.hamstring.bench.workload.Input;
import io.hamstring.bench.workload.MalformedCheck;
import io.hamstring.bench.workload.OrderCheck;
import io.hamstring.bench.workload.OutputCheck;
import io.hamstring.bench.workload.SlowService;
import io.hamstring.bench.workload.TransformCheck;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Measures the candidates of each workload on one broker.
 *
 * @param folder for files of the candidates
 * @param size of a record's value in bytes
 * @param out receives the result of each run
 */
record Benchmark(BenchBroker broker, Path folder, int size, PrintStream out) {

  static final int DEFAULT_SIZE = 100;
  static final int LARGE_SIZE = 1024;

  /** The sidecar's code alone, on records from memory. */
  static final String SIDECAR_LIMIT = "python-alone";

  private static final int COUNTED_KEYS = 100_000;
  private static final int FEW_KEYS = 10;
  private static final int KEYS_OF_CALLS = 10_000;

  // More than any candidate has processed, so that the input is always long enough.
  private static final double MOST_BYTES_PER_SECOND = 500_000_000;
  private static final double MOST_RECORDS_PER_SECOND = 1_500_000;
  private static final double MOST_COUNTS_PER_SECOND = 800_000;
  private static final double MOST_ORDERS_PER_SECOND = 200_000;
  private static final double MOST_SIDECAR_RECORDS_PER_SECOND = 200_000;
  private static final double MOST_SIDECAR_COUNTS_PER_SECOND = 120_000;
  private static final double MAX_BULK_RECORDS_PER_SECOND = 60_000;
  private static final double MAX_ENRICHED_RECORDS_PER_SECOND = 60_000;

  /** A candidate with parallel calls also reads ahead. */
  private static final double MOST_CALLS_PER_SECOND = 1.5 * SlowService.even().limit();

  WorkloadResult throughput(Workload workload, List<Candidate> candidates, Schedule schedule)
      throws IOException {
    var input = input(workload);
    var fewKeys = new Input(size, FEW_KEYS);
    try (var measurement = measurement(workload, input, schedule);
        var ofFewKeys =
            workload == Workload.KEYS ? measurement(workload, fewKeys, schedule) : null) {
      var entries =
          new ArrayList<>(
              entries(
                  candidates,
                  (one, window) ->
                      one.name().equals(PythonSidecar.FEW_KEYS)
                          ? ofFewKeys.measure(one, newCheck(workload, one, fewKeys), window)
                          : measurement.measure(one, newCheck(workload, one, input), window)));
      if (workload == Workload.SIDECAR) {
        entries.add(new RoundRunner.Entry<>(SIDECAR_LIMIT, window -> sidecarLimit(input, window)));
      }
      var runner =
          new RoundRunner<Throughput>(
              workload.toString(),
              out,
              Throughput::recordsPerSecond,
              run -> format("%,12.0f records/s", run.recordsPerSecond()));
      Function<List<List<Throughput>>, WorkloadResult> result =
          rounds -> new WorkloadResult(workload, input.valueSize(), rounds);
      var chosen = new PeerChoice<>(runner, result.andThen(Ratio::of)).choose(entries, schedule);
      return result.apply(runner.run(chosen, schedule));
    }
  }

  private ThroughputMeasurement measurement(Workload workload, Input input, Schedule schedule) {
    double maxRate = Math.min(maxRate(workload), MOST_BYTES_PER_SECOND / input.valueSize());
    return new ThroughputMeasurement(
        broker, folder, input, maxRate, schedule.warmUp(), schedule.window());
  }

  private Throughput sidecarLimit(Input input, Duration window) throws IOException {
    var own = Files.createTempDirectory(folder, SIDECAR_LIMIT);
    double rate = PythonSidecar.recordsPerSecondFromMemory(input, own, window);
    return new Throughput(
        SIDECAR_LIMIT,
        rate,
        Double.NaN,
        Double.NaN,
        Double.NaN,
        Double.NaN,
        Double.NaN,
        Double.NaN);
  }

  List<List<Latency>> latency(List<Candidate> candidates, Schedule schedule) throws IOException {
    var input = input(Workload.LATENCY);
    var entries =
        entries(
            candidates,
            (one, window) ->
                new LatencyMeasurement(broker, folder, input, schedule.warmUp(), window)
                    .measure(one));
    var runner =
        new RoundRunner<Latency>(
            Workload.LATENCY.toString(),
            out,
            run -> 1 / run.p50(),
            run ->
                format("%12.1f ms, %.0f transactions/s", run.p50(), run.transactionsPerSecond()));
    var choice =
        new PeerChoice<>(
            runner, rounds -> Ratio.of(List.of(), new Rounds<>(rounds, Latency::candidate)));
    return runner.run(choice.choose(entries, schedule), schedule);
  }

  private Input input(Workload workload) {
    return switch (workload) {
      case TRANSFORM, MALFORMED, LATENCY, SIDECAR -> new Input(size, 0);
      case LARGE, BATCHES -> new Input(LARGE_SIZE, 0);
      case STATEFUL, KEYS -> new Input(size, COUNTED_KEYS);
      case ORDERS, ENRICH -> Input.ofOrders(COUNTED_KEYS);
      case SLOW, SKEWED -> new Input(size, KEYS_OF_CALLS);
    };
  }

  private static double maxRate(Workload workload) {
    return switch (workload) {
      case BATCHES -> MAX_BULK_RECORDS_PER_SECOND;
      case STATEFUL -> MOST_COUNTS_PER_SECOND;
      case SLOW, SKEWED -> MOST_CALLS_PER_SECOND;
      case ORDERS -> MOST_ORDERS_PER_SECOND;
      case SIDECAR -> MOST_SIDECAR_RECORDS_PER_SECOND;
      case KEYS -> MOST_SIDECAR_COUNTS_PER_SECOND;
      case ENRICH -> MAX_ENRICHED_RECORDS_PER_SECOND;
      default -> MOST_RECORDS_PER_SECOND;
    };
  }

  private static OutputCheck newCheck(Workload workload, Candidate candidate, Input input) {
    if (candidate.name().equals(LibraryCandidate.MALFORMED)) {
      return new MalformedCheck(new TransformCheck(input));
    }
    if (workload == Workload.ENRICH) {
      return new EnrichmentCheck(input);
    }
    if (workload == Workload.ORDERS) {
      return new OrderCheck(input);
    }
    return workload == Workload.STATEFUL || workload == Workload.KEYS
        ? new CountCheck(input)
        : new TransformCheck(input);
  }

  interface Measurement<R> {
    R measure(Candidate candidate, Duration window) throws IOException;
  }

  static <R> List<RoundRunner.Entry<R>> entries(
      List<Candidate> candidates, Measurement<R> measurement) {
    return candidates.stream()
        .map(
            one -> new RoundRunner.Entry<R>(one.name(), window -> measurement.measure(one, window)))
        .toList();
  }

  static String format(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }
}
