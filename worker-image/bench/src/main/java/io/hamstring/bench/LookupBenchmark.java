package io.hamstring.bench;

import static io.hamstring.bench.SqlMain.print;
import static io.hamstring.bench.candidate.LookupCandidates.HASH_MAP;
import static io.hamstring.bench.candidate.LookupCandidates.TABLE;

import io.hamstring.bench.candidate.Candidate;
import io.hamstring.bench.candidate.ClientSettings;
import io.hamstring.bench.candidate.LookupCandidates;
import io.hamstring.bench.candidate.StreamsCandidate;
import io.hamstring.bench.measure.LightLoadMeasurement;
import io.hamstring.bench.measure.LightLoadMeasurement.LightLoad;
import io.hamstring.bench.measure.TableLoadMeasurement;
import io.hamstring.bench.measure.TableLoadMeasurement.Load;
import io.hamstring.bench.measure.TableRaceMeasurement;
import io.hamstring.bench.measure.Throughput;
import io.hamstring.bench.measure.ThroughputMeasurement;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.workload.Input;
import io.hamstring.bench.workload.Merchants;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The measurements of the {@code lookup} workload: throughput, load time, latency and missed rows.
 * Each measurement prints its runs and its results.
 *
 * @param rows the size of the table
 */
record LookupBenchmark(
    BenchBroker broker, Path folder, ClientSettings clients, int rows, Schedule schedule) {

  static final Input ORDERS = Input.ofOrders(100_000);

  /** A rate that no candidate has reached, used to size the input so that it never runs out. */
  static final double MAX_ORDERS_PER_SECOND = 200_000;

  private static final int LOAD_ROUNDS = 3;

  void throughput() throws IOException {
    var merchants = filledTable(rows);
    var candidates = new LookupCandidates(merchants, clients);
    try (var backlog = backlog(MAX_ORDERS_PER_SECOND)) {
      var peers = candidates.streams().withEachSetting();
      var best =
          measure(backlog, peers, merchants, schedule.forChoice(), " (choice)")
              .best(StreamsCandidate.PREFIX, Throughput::recordsPerSecond)
              .orElseThrow();
      var peer =
          peers.stream().filter(setting -> setting.name().equals(best)).findFirst().orElseThrow();
      var all = List.of(peer, candidates.table(), candidates.hashMap());
      var rounds = printed(measure(backlog, all, merchants, schedule, ""));
      printSpeed(rounds, TABLE, best, 1.0);
      printSpeed(rounds, TABLE, HASH_MAP, 0.9);
    }
  }

  /** Measures and prints the throughput of candidates that stay below {@code maxRate}. */
  Rounds<Throughput> throughputOf(List<Candidate> candidates, Merchants merchants, double maxRate)
      throws IOException {
    try (var backlog = backlog(maxRate)) {
      return printed(measure(backlog, candidates, merchants, schedule, ""));
    }
  }

  private ThroughputMeasurement backlog(double maxRate) {
    return new ThroughputMeasurement(
        broker, folder, ORDERS, maxRate, schedule.warmUp(), schedule.window());
  }

  private static Rounds<Throughput> measure(
      ThroughputMeasurement backlog,
      List<Candidate> candidates,
      Merchants merchants,
      Schedule turns,
      String note)
      throws IOException {
    var runner =
        runner(
            Throughput::recordsPerSecond,
            (Throughput run) -> Benchmark.format("%,12.0f records/s", run.recordsPerSecond()));
    var entries =
        Benchmark.entries(
            candidates, (one, time) -> backlog.measure(one, merchants.newCheck(ORDERS), time));
    return new Rounds<>(runner.run(entries, turns, note), Throughput::candidate);
  }

  private static Rounds<Throughput> printed(Rounds<Throughput> rounds) {
    for (var name : rounds.candidates()) {
      print("%s: %,.0f records/s", name, rounds.median(name, Throughput::recordsPerSecond));
    }
    return rounds;
  }

  /**
   * Measures the startup time and heap for several table sizes. The one-row table shows the fixed
   * startup cost, and is the baseline for the heap. An idle JVM would be a wrong baseline, because
   * the objects of a stopped candidate can stay reachable until the next one starts.
   */
  void load() throws IOException {
    var bySize = new LinkedHashMap<Integer, Rounds<Load>>();
    for (int size : List.of(10 * rows, rows, 1)) {
      bySize.put(size, loadRounds(size));
    }
    var baseline = bySize.get(1);
    bySize.forEach(
        (size, rounds) -> {
          for (var name : rounds.candidates()) {
            print(
                "%s starts with %,d rows in %.2f s, and keeps %.1f MiB more than with one row",
                name,
                size,
                rounds.median(name, Load::seconds),
                rounds.median(name, LookupBenchmark::mebibytes)
                    - baseline.median(name, LookupBenchmark::mebibytes));
          }
        });
  }

  private Rounds<Load> loadRounds(int size) throws IOException {
    var measurement = new TableLoadMeasurement(broker, folder, ORDERS);
    var runner =
        runner(
            run -> 1 / run.seconds(),
            (Load run) ->
                Benchmark.format("%8.2f s, %7.1f MiB in the JVM", run.seconds(), mebibytes(run)));
    var turns =
        new Schedule(
            0,
            WarmUp.Length.exactly(1),
            Math.min(LOAD_ROUNDS, schedule.rounds()),
            Duration.ZERO,
            Duration.ZERO);
    var merchants = filledTable(size);
    var candidates = new LookupCandidates(merchants, clients);
    var entries =
        Benchmark.entries(
            List.of(candidates.table(), candidates.streams()),
            (one, _) -> measurement.measure(one, merchants));
    return new Rounds<>(runner.run(entries, turns), Load::candidate);
  }

  private static double mebibytes(Load run) {
    return run.heapBytes() / (double) (1 << 20);
  }

  void latency() throws IOException {
    var merchants = filledTable(rows);
    var candidates = new LookupCandidates(merchants, clients);
    var rounds = latencyOf(List.of(candidates.table(), candidates.hashMap()), merchants);
    var added = addedLatency(rounds, TABLE, HASH_MAP);
    printResult(new Ratio("added latency in ms", added, HASH_MAP, new Ratio.Goal(20, false)));
    var cores = rounds.ratio(TABLE, HASH_MAP, LightLoad::cores);
    printResult(
        new Ratio(TABLE + "/" + HASH_MAP + " (CPU)", cores, HASH_MAP, new Ratio.Goal(1.3, false)));
  }

  /** Measures and prints the latency of candidates under a light load. */
  Rounds<LightLoad> latencyOf(List<Candidate> candidates, Merchants merchants) throws IOException {
    var measurement = new LightLoadMeasurement(broker, folder, ORDERS, schedule.warmUp());
    var runner =
        runner(
            run -> 1 / run.cores(),
            (LightLoad run) ->
                Benchmark.format("%8.1f ms, %.3f cores", run.medianMillis(), run.cores()));
    var entries =
        Benchmark.entries(
            candidates, (one, time) -> measurement.measure(one, merchants.newCheck(ORDERS), time));
    var rounds = new Rounds<>(runner.run(entries, schedule), LightLoad::candidate);
    for (var name : rounds.candidates()) {
      print(
          "%s at %d records/s: median latency %.1f ms, %.3f cores",
          name,
          LightLoadMeasurement.RATE,
          rounds.median(name, LightLoad::medianMillis),
          rounds.median(name, LightLoad::cores));
    }
    return rounds;
  }

  static Estimate addedLatency(Rounds<LightLoad> rounds, String name, String other) {
    var ours = rounds.values(name, LightLoad::medianMillis).toArray();
    var theirs = rounds.values(other, LightLoad::medianMillis).toArray();
    return Estimate.of(IntStream.range(0, ours.length).mapToDouble(i -> ours[i] - theirs[i]));
  }

  /**
   * Runs a {@link TableRaceMeasurement} with a plain and a transactional writer. Returns whether
   * Hamstring's lookup table found every row.
   */
  boolean race(int writes) throws IOException {
    boolean isComplete = true;
    for (boolean isTransactional : List.of(false, true)) {
      var merchants = emptyTable(writes);
      var candidates = new LookupCandidates(merchants, clients);
      var misses =
          new TableRaceMeasurement(broker, folder, ORDERS, merchants, isTransactional)
              .measure(List.of(candidates.table(), candidates.streams()));
      print(
          "misses among %,d new rows of a %s writer: %s %,d, %s %,d",
          writes,
          isTransactional ? "transactional" : "plain",
          TABLE,
          misses.getFirst(),
          candidates.streams().name(),
          misses.get(1));
      isComplete &= misses.getFirst() == 0;
    }
    return isComplete;
  }

  Merchants filledTable(int size) {
    var merchants = emptyTable(size);
    broker.write(size, merchants::rowFor);
    return merchants;
  }

  Merchants emptyTable(int size) {
    var topic = "merchants-" + broker.topics("merchants-").size();
    broker.createTopic(topic, Input.PARTITIONS, Map.of("cleanup.policy", "compact"));
    return new Merchants(topic, size);
  }

  private static <R> RoundRunner<R> runner(ToDoubleFunction<R> speed, Function<R, String> summary) {
    return new RoundRunner<>("lookup", System.out, speed, summary);
  }

  /**
   * Prints the ratio of two throughputs.
   *
   * @param minimum null if the ratio has no goal
   */
  static void printSpeed(Rounds<Throughput> rounds, String name, String other, Double minimum) {
    var estimate = rounds.ratio(name, other, Throughput::recordsPerSecond);
    var goal = minimum == null ? null : new Ratio.Goal(minimum, true);
    printResult(new Ratio(name + "/" + other, estimate, other, goal));
  }

  static void printResult(Ratio ratio) {
    var estimate = ratio.estimate();
    print(
        "%s: %.2f (90 %% interval %.2f to %.2f)%s",
        ratio.name(),
        estimate.median(),
        estimate.low(),
        estimate.high(),
        ratio.goal() == null ? "" : "; goal " + ratio.goal() + ": " + ratio.verdict());
  }
}
