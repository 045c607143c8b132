package io.hamstring.bench.throughput;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.bench.support.InputBatches;
import io.hamstring.bench.support.LogLines;
import io.hamstring.bench.support.StageSettings;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.traffic.DomainNames;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.zip.GZIPInputStream;

/**
 * Measures how many log lines each stage processes per second of CPU time, on one thread and
 * without Kafka. The optional argument is a file of log lines (plain or {@code .gz}); otherwise
 * lines are generated. It also prints how many lines ended at each rule.
 */
public final class StageThroughputMain {

  private static final int ROUNDS = 5;

  private StageThroughputMain() {}

  public static void main(String[] arguments) throws Exception {
    var lines = arguments.length > 0 ? read(Path.of(arguments[0])) : generated(50_000);
    var batch = InputBatches.batchOf(0, lines.toArray(byte[][]::new));
    var collected = measured("logserver", StageType.LOGSERVER, Map.of(), batch, 50, r -> 1);
    var batches = measured("collector", StageType.COLLECTOR, Map.of(), collected, 2_000, r -> 1);
    var filtered =
        measured(
            "prefilter",
            StageType.PREFILTER,
            Map.of("relevanceMethod", "no_relevance_check"),
            batches,
            50,
            StageThroughputMain::lines);
    var suspicious =
        measured(
            "inspector", StageType.INSPECTOR, Map.of(), filtered, 50, StageThroughputMain::lines);
    measured(
        "tunnels",
        StageType.DETECTOR,
        Map.of("detectorClassName", "DomainatorDetector"),
        suspicious,
        10,
        StageThroughputMain::lines);
    var alerts =
        measured(
            "detector", StageType.DETECTOR, Map.of(), suspicious, 10, StageThroughputMain::lines);
    if (alerts != null) {
      measured("alerter", StageType.ALERTER, Map.of(), alerts, 25, r -> 1);
    }
  }

  private static Batch measured(
      String name,
      StageType type,
      Map<String, Object> config,
      Batch input,
      int size,
      ToLongFunction<InputRecord> lines)
      throws Exception {
    long count = input.records().stream().mapToLong(lines).sum();
    Batch output = null;
    double best = Double.MAX_VALUE;
    var cpu = ManagementFactory.getThreadMXBean();
    for (int round = 0; round < ROUNDS; round++) {
      long start = cpu.getCurrentThreadCpuTime();
      output = run(name, type, config, input, size, round == 0);
      best = Math.min(best, (cpu.getCurrentThreadCpuTime() - start) / 1e9);
    }
    System.out.printf(
        "%-10s %,9d lines in %,7d records: %,9.0f lines/s%n",
        name, count, input.size(), count / best);
    return output;
  }

  private static Batch run(
      String name, StageType type, Map<String, Object> config, Batch input, int size, boolean print)
      throws Exception {
    var stage = StageSettings.processor(type, config, new Output("out", StageType.CUSTOM));
    var state = stage.initialState();
    var outputs = new ArrayList<OutputRecord>();
    var rules = new TreeMap<String, Integer>();
    for (int start = 0; start < input.size(); start += size) {
      var part = input.records().subList(start, Math.min(start + size, input.size()));
      var result = stage.process(new Batch(input.partition(), part), state);
      state = result.state();
      outputs.addAll(result.outputs());
      result
          .recordsWithoutOutput()
          .forEach(recordWithoutOutput -> rules.merge(recordWithoutOutput.rule(), 1, Integer::sum));
      result
          .rejectedRecords()
          .forEach(rejectedRecord -> rules.merge(rejectedRecord.reason(), 1, Integer::sum));
    }
    if (print) {
      System.out.println(name + ": " + outputs.size() + " outputs; dropped or rejected: " + rules);
    }
    return outputs.isEmpty() ? null : InputBatches.read("out", outputs);
  }

  private static long lines(InputRecord batch) {
    long lines = 0;
    var text = new String(batch.value(), UTF_8);
    for (int at = text.indexOf("logline_id"); at >= 0; at = text.indexOf("logline_id", at + 1)) {
      lines++;
    }
    return lines;
  }

  private static List<byte[]> generated(int count) {
    var random = new Random(1);
    var names = DomainNames.load();
    var sites = names.sites().values().stream().flatMap(List::stream).toList();
    var generated = names.families().get("tinba").stream().flatMap(List::stream).toList();
    var lines = new ArrayList<byte[]>();
    for (int i = 0; i < count; i++) {
      var client = "10.0." + random.nextInt(20) + "." + random.nextInt(50);
      var list = random.nextInt(20) == 0 ? generated : sites;
      var name = list.get(random.nextInt(list.size()));
      lines.add(LogLines.line(client, i / 100, name, "NXDOMAIN").getBytes(UTF_8));
    }
    return lines;
  }

  private static List<byte[]> read(Path file) throws IOException {
    try (var stream = Files.newInputStream(file);
        var text = file.toString().endsWith(".gz") ? new GZIPInputStream(stream) : stream) {
      return new String(text.readAllBytes(), UTF_8).lines().map(l -> l.getBytes(UTF_8)).toList();
    }
  }
}
