package io.hamstring.bench;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hamstring.bench.candidate.ClientSettings;
import io.hamstring.bench.measure.Latency;
import io.hamstring.bench.measure.Throughput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The results of a benchmark.
 *
 * @param size size of a record value in bytes
 * @param heap maximum heap of the candidates in bytes
 * @param clientSettings the settings that all candidates share
 * @param latencyRounds the latency results of each round; may be empty
 */
record BenchmarkReport(
    int size,
    long heap,
    ClientSettings clientSettings,
    List<WorkloadResult> workloads,
    List<List<Latency>> latencyRounds) {

  Optional<WorkloadResult> transform() {
    return workloads.stream().filter(one -> one.workload() == Workload.TRANSFORM).findFirst();
  }

  @JsonProperty
  Map<String, Double> ratios() {
    var values = new LinkedHashMap<String, Double>();
    Ratio.of(workloads, latencyRuns())
        .forEach(ratio -> values.put(ratio.name(), ratio.estimate().median()));
    return values;
  }

  /** The ratios that have enough rounds for an interval. */
  @JsonProperty
  Map<String, Estimate> intervals() {
    var values = new LinkedHashMap<String, Estimate>();
    Ratio.of(workloads, latencyRuns()).stream()
        .filter(ratio -> ratio.estimate().hasInterval())
        .forEach(ratio -> values.put(ratio.name(), ratio.estimate()));
    return values;
  }

  /** For each ratio, whether its interval shows that the goal is met. */
  @JsonProperty
  Map<String, String> verdicts() {
    var values = new LinkedHashMap<String, String>();
    Ratio.of(workloads, latencyRuns()).forEach(ratio -> values.put(ratio.name(), ratio.verdict()));
    return values;
  }

  /** The medians of each candidate. */
  @JsonProperty
  List<Latency> latencies() {
    var runs = latencyRuns();
    return runs.candidates().stream()
        .map(
            name ->
                new Latency(
                    name,
                    runs.median(name, Latency::recordsPerSecond),
                    runs.median(name, Latency::p50),
                    runs.median(name, Latency::p99),
                    runs.median(name, Latency::transactionsPerSecond)))
        .toList();
  }

  Rounds<Latency> latencyRuns() {
    return new Rounds<>(latencyRounds, Latency::candidate);
  }

  static BenchmarkReport readJson(Path file) throws IOException {
    return JsonMapper.builder()
        .enable(DeserializationFeature.READ_ENUMS_USING_TO_STRING)
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .disable(MapperFeature.USE_GETTERS_AS_SETTERS)
        .build()
        .readValue(file.toFile(), BenchmarkReport.class);
  }

  void writeJson(Path file) throws IOException {
    new ObjectMapper()
        .enable(
            SerializationFeature.INDENT_OUTPUT, SerializationFeature.WRITE_ENUMS_USING_TO_STRING)
        .writeValue(file.toFile(), this);
  }

  /** The report as Markdown tables, for the terminal and for the manual. */
  List<String> lines() {
    var lines = new ArrayList<String>();
    for (var result : workloads) {
      var title = result.workload().description() + Benchmark.format(", %,d bytes", result.size());
      lines.addAll(
          table(
              List.of(
                  title,
                  "records/s, median (min - max)",
                  result.ours() + " is",
                  "start s",
                  "bytes/record",
                  "CPU µs/record",
                  "collector µs/record",
                  "broker µs/record"),
              result.statistics().candidates().stream().map(name -> row(result, name)).toList()));
    }
    lines.addAll(
        table(
            List.of("end to end", "at records/s", "p50 ms", "p99 ms", "transactions/s"),
            latencies().stream().map(BenchmarkReport::row).toList()));
    lines.addAll(
        table(
            List.of("ratio", "measured", "90 % interval", "compared with", "goal", "result"),
            Ratio.of(workloads, latencyRuns()).stream().map(BenchmarkReport::row).toList()));
    return lines;
  }

  private static List<String> row(WorkloadResult result, String name) {
    var runs = result.statistics();
    var rates = runs.values(name, Throughput::recordsPerSecond).summaryStatistics();
    return List.of(
        name,
        Benchmark.format(
            "%,.0f (%,.0f - %,.0f)",
            runs.median(name, Throughput::recordsPerSecond), rates.getMin(), rates.getMax()),
        name.equals(result.ours()) ? "" : number("%.2f ×", result.ratio(name)),
        number("%.1f", runs.median(name, Throughput::startSeconds)),
        number("%,.0f", runs.median(name, Throughput::bytesPerRecord)),
        number("%.2f", runs.median(name, Throughput::cpuMicros)),
        number("%.2f", runs.median(name, Throughput::collectorMicros)),
        number("%.2f", runs.median(name, Throughput::brokerCpuMicros)));
  }

  private static List<String> row(Latency latency) {
    return List.of(
        latency.candidate(),
        number("%,.0f", latency.recordsPerSecond()),
        number("%.1f", latency.p50()),
        number("%.1f", latency.p99()),
        number("%.0f", latency.transactionsPerSecond()));
  }

  private static List<String> row(Ratio ratio) {
    var estimate = ratio.estimate();
    return List.of(
        "`" + ratio.name() + "`",
        number("%.2f", estimate.median()),
        estimate.hasInterval()
            ? Benchmark.format("%.2f - %.2f", estimate.low(), estimate.high())
            : "",
        ratio.reference(),
        ratio.goal().toString(),
        ratio.verdict());
  }

  static List<String> table(List<String> header, List<List<String>> rows) {
    if (rows.isEmpty()) {
      return List.of();
    }
    var lines = new ArrayList<>(List.of("", line(header), "|---".repeat(header.size()) + "|"));
    rows.forEach(cells -> lines.add(line(cells)));
    return lines;
  }

  private static String line(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |";
  }

  private static String number(String format, double value) {
    return Double.isNaN(value) ? "" : Benchmark.format(format, value);
  }
}
