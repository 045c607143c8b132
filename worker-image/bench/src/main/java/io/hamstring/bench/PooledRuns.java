package io.hamstring.bench;

import io.hamstring.bench.candidate.LibraryCandidate;
import io.hamstring.bench.candidate.PythonSidecar;
import io.hamstring.bench.measure.Latency;
import io.hamstring.bench.measure.Throughput;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The tables of the performance page. Each figure is the median and the range of separate runs,
 * because runs differ more from each other than the rounds of one run do.
 */
record PooledRuns(List<BenchmarkReport> runs) {

  private static final String NOT_MEASURED = "not measured";

  private record Rate(String label, Workload workload, String candidate) {}

  private record Labelled(String name, String label) {}

  private record Comparison(String ratio, String stage, String peer) {}

  private static final List<Rate> RATES =
      List.of(
          new Rate("Java: stateless byte transform", Workload.TRANSFORM, LibraryCandidate.DEFAULT),
          new Rate(
              "Java: stateful count, 100,000 keys", Workload.STATEFUL, LibraryCandidate.DEFAULT),
          new Rate(
              "Java: stateful 1 kB JSON transform, skewed keys",
              Workload.ORDERS,
              LibraryCandidate.DEFAULT),
          new Rate(
              "Java: 20 ms calls with `parallelRecords(256)`",
              Workload.SLOW,
              LibraryCandidate.PARALLEL),
          new Rate("Python: stateless byte transform", Workload.SIDECAR, PythonSidecar.NAME));

  private static final List<Labelled> INTERVALS =
      List.of(
          new Labelled(LibraryCandidate.DEFAULT, "`100ms` (default)"),
          new Labelled(LibraryCandidate.FAST + LibraryCandidate.DEFAULT, "`10ms`"));

  private static final List<Comparison> COMPARISONS =
      List.of(
          new Comparison("default/streams", "Byte transform", "Kafka Streams"),
          new Comparison("default/limit", "Byte transform", "Bare poll-send-commit loop"),
          new Comparison("stateful/streams", "Count, 100,000 keys", "Kafka Streams"),
          new Comparison("orders/streams", "1 kB JSON, one thread", "Kafka Streams, one thread"),
          new Comparison(
              "orders2/streams2", "1 kB JSON, two threads", "Kafka Streams, two threads"));

  /** Each table as Markdown, from its header to the end of its last row. */
  List<String> tables() {
    return List.of(
        table(
            List.of("Workload", "Records/s per worker", "CPU per record (µs)"),
            RATES.stream().map(this::rateRow)),
        table(
            List.of(
                "`groupCommit.interval`", "p50 latency (ms)", "p99 latency (ms)", "Transactions/s"),
            INTERVALS.stream().map(this::latencyRow)),
        table(
            List.of("Workload", "Peer", "Throughput ratio (Hamstring / peer)"),
            COMPARISONS.stream().map(this::ratioRow)));
  }

  /**
   * Returns the Markdown page with the {@link #tables} inserted. Each one replaces the first table
   * in the page that has the same header. Other tables are unchanged.
   *
   * @throws IllegalArgumentException if the page lacks one of the tables
   */
  String writtenInto(String page) {
    var changed = page;
    for (var table : tables()) {
      var header = table.lines().findFirst().orElseThrow();
      var old = Pattern.compile(Pattern.quote(header) + "(\\R\\|.*)*").matcher(changed);
      if (!old.find()) {
        throw new IllegalArgumentException("it lacks a table; add the line " + header);
      }
      changed = old.replaceFirst(Matcher.quoteReplacement(table));
    }
    return changed;
  }

  boolean hasAllFigures() {
    return tables().stream().noneMatch(table -> table.contains(NOT_MEASURED));
  }

  private List<String> rateRow(Rate rate) {
    return List.of(
        rate.label(),
        pooled("%,.0f", medians(rate, Throughput::recordsPerSecond).map(PooledRuns::threeDigits)),
        pooled("%.1f", medians(rate, Throughput::cpuMicros)));
  }

  private DoubleStream medians(Rate rate, ToDoubleFunction<Throughput> value) {
    return runs.stream()
        .flatMap(run -> run.workloads().stream())
        .filter(result -> result.workload() == rate.workload())
        .mapToDouble(result -> result.statistics().median(rate.candidate(), value));
  }

  private List<String> latencyRow(Labelled interval) {
    var figures =
        Stream.<ToDoubleFunction<Latency>>of(
                Latency::p50, Latency::p99, Latency::transactionsPerSecond)
            .map(
                value ->
                    runs.stream()
                        .mapToDouble(run -> run.latencyRuns().median(interval.name(), value)))
            .map(medians -> pooled("%.0f", medians));
    return Stream.concat(Stream.of(interval.label()), figures).toList();
  }

  private List<String> ratioRow(Comparison comparison) {
    var medians =
        runs.stream().mapToDouble(run -> run.ratios().getOrDefault(comparison.ratio(), Double.NaN));
    return List.of(comparison.stage(), comparison.peer(), pooled("%.2f", medians));
  }

  private static double threeDigits(double value) {
    return Double.isNaN(value)
        ? value
        : BigDecimal.valueOf(value).round(new MathContext(3)).doubleValue();
  }

  private static String pooled(String format, DoubleStream ofEachRun) {
    var sorted = ofEachRun.filter(Double::isFinite).sorted().toArray();
    return sorted.length == 0
        ? NOT_MEASURED
        : String.format(
            Locale.ROOT,
            format + " (" + format + " to " + format + ")",
            Estimate.of(DoubleStream.of(sorted)).median(),
            sorted[0],
            sorted[sorted.length - 1]);
  }

  private static String table(List<String> header, Stream<List<String>> rows) {
    return String.join("\n", BenchmarkReport.table(header, rows.toList())).strip();
  }
}
