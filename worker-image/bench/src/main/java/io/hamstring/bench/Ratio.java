package io.hamstring.bench;

import io.hamstring.bench.candidate.ConfluentKafkaLoop;
import io.hamstring.bench.candidate.LibraryCandidate;
import io.hamstring.bench.candidate.OtherBuild;
import io.hamstring.bench.candidate.PlainLoop;
import io.hamstring.bench.candidate.PythonSidecar;
import io.hamstring.bench.candidate.StreamsCandidate;
import io.hamstring.bench.measure.Latency;
import io.hamstring.bench.measure.Throughput;
import io.hamstring.bench.workload.SlowService;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * One of Hamstring's measurements divided by a reference value, and the goal for that ratio. The
 * reference is the best competing candidate or another build in the same round, or the throughput
 * limit of the called service.
 *
 * @param reference the name of the divisor
 */
record Ratio(String name, Estimate estimate, String reference, Goal goal) {

  /**
   * The minimum throughput relative to the baseline build: a change is allowed to cost at most 10
   * %.
   */
  private static final double MIN_SHARE_OF_BASELINE = 0.9;

  private static final double MAX_COST_OF_BASELINE = 1.1;

  private static final double MAX_TRANSACTIONS_PER_SECOND = 11;

  /** The range in which a ratio should be. */
  record Goal(double bound, boolean isMinimum) {

    private static Goal atLeast(double bound) {
      return new Goal(bound, true);
    }

    private static Goal atMost(double bound) {
      return new Goal(bound, false);
    }

    private boolean isMetBy(double value) {
      return isMinimum ? value >= bound : value <= bound;
    }

    @Override
    public String toString() {
      return (isMinimum ? "at least " : "at most ") + bound;
    }
  }

  /**
   * Whether the goal is met, missed or undecided. It is decided only if the whole confidence
   * interval is on one side of the bound.
   */
  String verdict() {
    if (!estimate.hasInterval() || goal.isMetBy(estimate.low()) != goal.isMetBy(estimate.high())) {
      return "undecided";
    }
    return goal.isMetBy(estimate.median()) ? "met" : "missed";
  }

  static List<Ratio> of(WorkloadResult result) {
    return of(List.of(result), new Rounds<>(List.of(), Latency::candidate));
  }

  /** The ratios for which both sides were measured. */
  static List<Ratio> of(List<WorkloadResult> results, Rounds<Latency> latencies) {
    return Stream.of(
            results.stream().flatMap(Ratio::ofThroughput),
            ofLatency(latencies),
            results.stream().map(Ratio::toBaseline),
            results.stream().map(Ratio::cpuToBaseline),
            Stream.of(latencyToBaseline(latencies)))
        .flatMap(ratios -> ratios)
        .filter(ratio -> !Double.isNaN(ratio.estimate.median()))
        .toList();
  }

  private static Ratio toBaseline(WorkloadResult result) {
    return new Ratio(
        result.workload() + "/baseline",
        result.statistics().ratio(result.ours(), OtherBuild.NAME, Throughput::recordsPerSecond),
        OtherBuild.NAME,
        Goal.atLeast(MIN_SHARE_OF_BASELINE));
  }

  private static Ratio cpuToBaseline(WorkloadResult result) {
    return ofCpu(
        result.workload() + "-cpu/baseline", result, OtherBuild.NAME, MAX_COST_OF_BASELINE);
  }

  private static Ratio ofCpu(String name, WorkloadResult result, String other, double maximum) {
    var estimate = result.statistics().ratio(result.ours(), other, Throughput::cpuMicros);
    return new Ratio(name, estimate, other, Goal.atMost(maximum));
  }

  private static Ratio latencyToBaseline(Rounds<Latency> runs) {
    return new Ratio(
        "latency/baseline",
        runs.ratio(LibraryCandidate.DEFAULT, OtherBuild.NAME, Latency::p50),
        OtherBuild.NAME,
        Goal.atMost(MAX_COST_OF_BASELINE));
  }

  private static Stream<Ratio> ofThroughput(WorkloadResult result) {
    return switch (result.workload()) {
      case TRANSFORM, LARGE -> ofTransform(result);
      case MALFORMED -> ofMalformed(result);
      case STATEFUL -> ofCounts(result);
      case ORDERS -> ofOrders(result);
      case SLOW ->
          Stream.concat(
              toLimit("slow/limit", result, SlowService.even(), 0.85),
              toBest(
                  "slow/parallel-consumer",
                  result,
                  LibraryCandidate.PARALLEL,
                  "parallel-consumer",
                  1));
      case SKEWED -> toLimit("skewed/limit", result, SlowService.skewed(), 0.7);
      case SIDECAR ->
          toBest("sidecar/limit", result, PythonSidecar.NAME, Benchmark.SIDECAR_LIMIT, 0.6);
      case KEYS ->
          toBest("sidecar/keys", result, PythonSidecar.FEW_KEYS, PythonSidecar.MANY_KEYS, 0.7);
      case ENRICH ->
          toBest(
              "enrich/confluent-kafka", result, PythonSidecar.NAME, ConfluentKafkaLoop.NAME, 0.6);
      case BATCHES, LATENCY -> Stream.empty();
    };
  }

  /**
   * The ratios for the orders workload, with equal thread counts on both sides. GC pauses are
   * compared with those of the fastest Streams configuration.
   */
  private static Stream<Ratio> ofOrders(WorkloadResult result) {
    var runs = result.statistics();
    var ours = LibraryCandidate.TWO_THREADS;
    var peers = StreamsCandidate.PREFIX + 2;
    var collector =
        runs.best(peers, Throughput::recordsPerSecond).stream()
            .map(
                best ->
                    new Ratio(
                        "orders2-collector/streams2",
                        runs.ratio(ours, best, Throughput::collectorMicros),
                        best,
                        Goal.atMost(1.5)));
    return Stream.of(
            toBest(
                "orders/streams", result, LibraryCandidate.DEFAULT, StreamsCandidate.PREFIX + 1, 1),
            toBest("orders2/streams2", result, ours, peers, 1),
            collector)
        .flatMap(ratios -> ratios);
  }

  /**
   * The ratios for the stateful workload. CPU time is compared with the cheapest Streams
   * configuration, which is not necessarily the fastest.
   */
  private static Stream<Ratio> ofCounts(WorkloadResult result) {
    return Stream.concat(
        toStreams("stateful/streams", result, 1.3),
        result.statistics().best(StreamsCandidate.PREFIX, run -> -run.cpuMicros()).stream()
            .map(cheapest -> ofCpu("stateful-cpu/streams", result, cheapest, 0.6)));
  }

  private static Stream<Ratio> ofMalformed(WorkloadResult result) {
    var clean = LibraryCandidate.CLEAN;
    var transactions =
        result
            .statistics()
            .ratio(LibraryCandidate.MALFORMED, clean, Throughput::transactionsPerSecond);
    return Stream.concat(
        toBest("malformed/clean", result, LibraryCandidate.MALFORMED, clean, 0.5),
        Stream.of(new Ratio("malformed-transactions/clean", transactions, clean, Goal.atMost(2))));
  }

  private static Stream<Ratio> ofTransform(WorkloadResult result) {
    return switch (result.size()) {
      case Benchmark.DEFAULT_SIZE ->
          Stream.concat(
              toStreams("default/streams", result, 1.5),
              toBest(
                  "default/limit", result, LibraryCandidate.DEFAULT, PlainLoop.SERIAL_100, 0.75));
      case Benchmark.LARGE_SIZE -> toStreams("large/streams", result, 1.1);
      default -> Stream.empty();
    };
  }

  private static Stream<Ratio> toStreams(String name, WorkloadResult result, double minimum) {
    return toBest(name, result, LibraryCandidate.DEFAULT, StreamsCandidate.PREFIX, minimum);
  }

  /** Compares with the fastest of the candidates whose names begin with {@code peers}. */
  private static Stream<Ratio> toBest(
      String name, WorkloadResult result, String ours, String peers, double minimum) {
    var runs = result.statistics();
    ToDoubleFunction<Throughput> rate = Throughput::recordsPerSecond;
    return runs.best(peers, rate).stream()
        .map(best -> new Ratio(name, runs.ratio(ours, best, rate), best, Goal.atLeast(minimum)));
  }

  private static Stream<Ratio> toLimit(
      String name, WorkloadResult result, SlowService service, double minimum) {
    var shares =
        result
            .statistics()
            .values(LibraryCandidate.PARALLEL, run -> run.recordsPerSecond() / service.limit());
    var reference = String.format(Locale.ROOT, "%,.0f records/s", service.limit());
    return Stream.of(new Ratio(name, Estimate.of(shares), reference, Goal.atLeast(minimum)));
  }

  private static Stream<Ratio> ofLatency(Rounds<Latency> runs) {
    var transactions = runs.values(LibraryCandidate.DEFAULT, Latency::transactionsPerSecond);
    return Stream.of(
            toStreams(runs, ""),
            toStreams(runs, LibraryCandidate.FAST),
            Stream.of(
                new Ratio(
                    "transactions/s",
                    Estimate.of(transactions),
                    "",
                    Goal.atMost(MAX_TRANSACTIONS_PER_SECOND))))
        .flatMap(ratios -> ratios);
  }

  /**
   * Compares the latency and the transaction rate with those of the Kafka Streams configuration
   * that has the lowest latency. Both are compared because committing more often is an easy way to
   * lower the latency.
   */
  private static Stream<Ratio> toStreams(Rounds<Latency> runs, String prefix) {
    var ours = prefix + LibraryCandidate.DEFAULT;
    return runs.best(prefix + StreamsCandidate.PREFIX, run -> -run.p50()).stream()
        .flatMap(
            streams ->
                Stream.of(
                    notAbove(
                        prefix + "latency/streams",
                        runs.ratio(ours, streams, Latency::p50),
                        streams),
                    notAbove(
                        prefix + "transactions/streams",
                        runs.ratio(ours, streams, Latency::transactionsPerSecond),
                        streams)));
  }

  private static Ratio notAbove(String name, Estimate estimate, String streams) {
    return new Ratio(name, estimate, streams, Goal.atMost(1));
  }
}
