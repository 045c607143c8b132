package io.hamstring.bench;

import io.hamstring.bench.Benchmark.Latency;
import io.hamstring.bench.Benchmark.Throughput;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The results of a benchmark.
 *
 * @param size size of a record value in bytes
 * @param rounds results of each round, in the order of the runs
 * @param latencies latency results; may be empty
 */
record BenchmarkReport(int size, List<List<Throughput>> rounds, List<Latency> latencies) {

  /** The candidate that is compared with the others. */
  static final String CORE = "core";

  /** The median of a value over all runs of a candidate; NaN if there are none. */
  double median(String candidate, ToDoubleFunction<Throughput> value) {
    return median(runs(candidate).mapToDouble(value));
  }

  /** The throughput of the core divided by that of another candidate: the median of all rounds. */
  double ratio(String other) {
    return median(rounds.stream().mapToDouble(round -> rate(round, CORE) / rate(round, other)));
  }

  /** The report as Markdown tables, for the terminal and for the README. */
  List<String> lines() {
    var lines = new ArrayList<String>();
    lines.add(
        "| "
            + size
            + "-byte records | records/s, median (min - max) | core is | start s | bytes/record |");
    lines.add("|---|---|---|---|---|");
    for (var candidate : candidates()) {
      var rates = runs(candidate).mapToDouble(Throughput::recordsPerSecond).summaryStatistics();
      lines.add(
          format(
              "| %s | %,.0f (%,.0f - %,.0f) | %s | %.1f | %,.0f |",
              candidate,
              median(candidate, Throughput::recordsPerSecond),
              rates.getMin(),
              rates.getMax(),
              candidate.equals(CORE) ? "" : format("%.2f ×", ratio(candidate)),
              median(candidate, Throughput::startSeconds),
              median(candidate, Throughput::bytesPerRecord)));
    }
    if (!latencies.isEmpty()) {
      lines.add("");
      lines.add("| end to end | at records/s | p50 ms | p99 ms |");
      lines.add("|---|---|---|---|");
      for (var run : latencies) {
        lines.add(
            format(
                "| %s | %,.0f | %.1f | %.1f |",
                run.candidate(), run.recordsPerSecond(), run.p50(), run.p99()));
      }
    }
    return lines;
  }

  private List<String> candidates() {
    return rounds.stream().flatMap(List::stream).map(Throughput::candidate).distinct().toList();
  }

  private Stream<Throughput> runs(String candidate) {
    return rounds.stream().flatMap(List::stream).filter(run -> run.candidate().equals(candidate));
  }

  private static double rate(List<Throughput> round, String candidate) {
    return round.stream()
        .filter(run -> run.candidate().equals(candidate))
        .mapToDouble(Throughput::recordsPerSecond)
        .findFirst()
        .orElse(Double.NaN);
  }

  private static double median(DoubleStream values) {
    var sorted = values.sorted().toArray();
    int middle = sorted.length / 2;
    if (sorted.length == 0) {
      return Double.NaN;
    }
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }

  private static String format(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }
}
