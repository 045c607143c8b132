package io.hamstring.bench;

import io.hamstring.bench.candidate.LibraryCandidate;
import io.hamstring.bench.candidate.StreamsCandidate;
import io.hamstring.bench.measure.Latency;
import io.hamstring.bench.measure.Throughput;
import io.hamstring.bench.workload.SlowService;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * A figure of ours divided by that of the best Streams, or by the limit of the called service.
 *
 * @param reference what it is divided by
 */
record Ratio(String name, double value, String reference, Goal goal) {

  /** The range in which a ratio should be. */
  record Goal(double bound, boolean isMinimum) {

    private static Goal atLeast(double bound) {
      return new Goal(bound, true);
    }

    private static Goal atMost(double bound) {
      return new Goal(bound, false);
    }

    boolean isMetBy(double value) {
      return isMinimum ? value >= bound : value <= bound;
    }

    @Override
    public String toString() {
      return (isMinimum ? "at least " : "at most ") + bound;
    }
  }

  /** The ratios for which both sides were measured. */
  static List<Ratio> of(List<WorkloadResult> results, Rounds<Latency> latencies) {
    return Stream.concat(results.stream().flatMap(Ratio::ofThroughput), ofLatency(latencies))
        .filter(ratio -> !Double.isNaN(ratio.value))
        .toList();
  }

  private static Stream<Ratio> ofThroughput(WorkloadResult result) {
    return switch (result.workload()) {
      case TRANSFORM, LARGE -> ofTransform(result);
      case STATEFUL -> toStreams("stateful/streams", result, 1.2);
      case SLOW -> toLimit("slow/limit", result, SlowService.even(), 0.85);
      case SKEWED -> toLimit("skewed/limit", result, SlowService.skewed(), 0.7);
      case LATENCY, SIDECAR -> Stream.empty();
    };
  }

  private static Stream<Ratio> ofTransform(WorkloadResult result) {
    return switch (result.size()) {
      case Benchmark.DEFAULT_SIZE -> toStreams("default/streams", result, 1.5);
      case Benchmark.LARGE_SIZE -> toStreams("large/streams", result, 1.1);
      default -> Stream.empty();
    };
  }

  private static Stream<Ratio> toStreams(String name, WorkloadResult result, double minimum) {
    var runs = result.statistics();
    ToDoubleFunction<Throughput> rate = Throughput::recordsPerSecond;
    return runs.best(StreamsCandidate.PREFIX, rate).stream()
        .map(
            streams ->
                new Ratio(
                    name,
                    runs.ratio(LibraryCandidate.DEFAULT, streams, rate),
                    streams,
                    Goal.atLeast(minimum)));
  }

  private static Stream<Ratio> toLimit(
      String name, WorkloadResult result, SlowService service, double minimum) {
    double rate =
        result.statistics().median(LibraryCandidate.PARALLEL, Throughput::recordsPerSecond);
    var reference = String.format(Locale.ROOT, "%,.0f records/s", service.limit());
    return Stream.of(new Ratio(name, rate / service.limit(), reference, Goal.atLeast(minimum)));
  }

  /** A lower latency is easy with more transactions, so both are compared with the same Streams. */
  private static Stream<Ratio> ofLatency(Rounds<Latency> runs) {
    return runs.best(StreamsCandidate.PREFIX, run -> -run.p50()).stream()
        .flatMap(
            streams ->
                Stream.of(
                    notAbove("latency/streams", runs, streams, Latency::p50),
                    notAbove(
                        "transactions/streams", runs, streams, Latency::transactionsPerSecond)));
  }

  private static Ratio notAbove(
      String name, Rounds<Latency> runs, String streams, ToDoubleFunction<Latency> value) {
    return new Ratio(
        name, runs.ratio(LibraryCandidate.DEFAULT, streams, value), streams, Goal.atMost(1));
  }
}
