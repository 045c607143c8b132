package io.hamstring.bench.detection;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.bench.support.InputBatches;
import io.hamstring.bench.support.StageSettings;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.dns.detector.DetectorOutputWriter;
import io.hamstring.dns.detector.DetectorSettings;
import io.hamstring.dns.detector.DgaDetectorProcessor;
import io.hamstring.dns.detector.DnsQuery;
import io.hamstring.dns.detector.Finding;
import io.hamstring.dns.detector.NameModel;
import io.hamstring.dns.format.LogLine;
import io.hamstring.dns.format.OutputLimits;
import io.hamstring.dns.state.StateLimit;
import io.hamstring.stage.Batch;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.traffic.ClientBehavior;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;

/** Sends the log of simulated clients through the stages, without Kafka, and collects findings. */
final class DetectionMeasurement {

  private static final int CLIENTS_PER_SUBNET = 100;
  private static final int MAX_BATCH = 2_000;

  private static final ObjectMapper JSON = new ObjectMapper();

  private final NameModel model;
  private final Duration batchLength;
  private long lineCount;
  private long rejected;
  private long evictions;

  /** Creates a measurement; collectors close a batch after {@code batchLength}. */
  DetectionMeasurement(NameModel model, Duration batchLength) {
    this.model = model;
    this.batchLength = batchLength;
  }

  /** The findings about each client, by its number; clients without findings are missing. */
  Map<Integer, List<Finding>> findings(
      List<ClientBehavior> clients, Duration length, Arrival arrival, long seed) throws Exception {
    var findings = new TreeMap<Integer, List<Finding>>();
    for (int first = 0; first < clients.size(); first += CLIENTS_PER_SUBNET) {
      int last = Math.min(clients.size(), first + CLIENTS_PER_SUBNET);
      var log = new SimulatedLog();
      for (int client = first; client < last; client++) {
        log.add(clients.get(client), address(client), length, new Random(seed + client));
      }
      var lines = arrival.lines(log.sorted(), new Random(seed + first));
      for (var finding : findings(lines)) {
        findings.computeIfAbsent(number(finding.client()), c -> new ArrayList<>()).add(finding);
      }
    }
    return findings;
  }

  private static String address(int client) {
    return "10.0." + client / CLIENTS_PER_SUBNET + "." + client % CLIENTS_PER_SUBNET;
  }

  private static int number(String address) {
    var parts = address.split("\\.");
    return Integer.parseInt(parts[2]) * CLIENTS_PER_SUBNET + Integer.parseInt(parts[3]);
  }

  /** The findings of both detectors in the log of one partition. */
  List<Finding> findings(List<TimedLine> lines) throws Exception {
    var outputs =
        new DetectorOutputWriter(
            "detector", new OutputLimits(900_000, 10_000), List.of("out"), List.of(), List.of());
    var detectors =
        List.<Step<?>>of(
            new Step<>(
                new DgaDetectorProcessor(
                    model,
                    model,
                    DetectorSettings.defaults(StateLimit.ofBytes(StateLimit.DEFAULT_BYTES)),
                    outputs)),
            new Step<>(
                StageSettings.processor(
                    StageType.DETECTOR,
                    Map.of("detectorClassName", "DomainatorDetector"),
                    new Output("out", StageType.CUSTOM))));
    var collector = step(StageType.COLLECTOR, StageType.INSPECTOR);
    var inspector = step(StageType.INSPECTOR, StageType.DETECTOR);
    var findings = new ArrayList<Finding>();
    for (int start = 0; start < lines.size(); ) {
      int end = start;
      long close = lines.get(start).millis() + batchLength.toMillis();
      while (end < lines.size() && end - start < MAX_BATCH && lines.get(end).millis() < close) {
        end++;
      }
      var texts = lines.subList(start, end).stream().map(TimedLine::text).toArray(byte[][]::new);
      var collected = collector.run(InputBatches.batchOf(start, texts));
      lineCount += texts.length;
      rejected += collector.withoutOutput;
      var suspicious = collected.isEmpty() ? collected : inspector.run(read(collected));
      for (var detector : suspicious.isEmpty() ? List.<Step<?>>of() : detectors) {
        for (var alert : detector.run(read(suspicious))) {
          findings.add(Finding.of(JSON.readTree(alert.value())).orElseThrow());
        }
      }
      start = end;
    }
    for (var detector : detectors) {
      evictions += ((StateSnapshot) detector.state).totals().evictions();
    }
    return findings;
  }

  /** How many values the detectors have evicted from their stores. */
  long evictions() {
    return evictions;
  }

  /** Reads a log whose lines are in the order of their times. */
  static List<TimedLine> read(Path file) throws IOException {
    try (var stream = Files.newInputStream(file);
        var text = file.toString().endsWith(".gz") ? new GZIPInputStream(stream) : stream) {
      return new String(text.readAllBytes(), UTF_8)
          .lines()
          .map(line -> new TimedLine(millis(line), line.getBytes(UTF_8)))
          .toList();
    }
  }

  private static long millis(String line) {
    return LogLine.parse(line.getBytes(UTF_8))
        .map(LogLine::fields)
        .map(fields -> DnsQuery.of(fields).time() / 1_000)
        .orElse(0L);
  }

  /** The share of the lines that the collector rejected. */
  double rejectedShare() {
    return (double) rejected / lineCount;
  }

  private static Batch read(List<OutputRecord> outputs) {
    return InputBatches.read("out", outputs);
  }

  private static Step<?> step(StageType type, StageType next) {
    return new Step<>(StageSettings.processor(type, Map.of(), new Output("out", next)));
  }

  /** A stage with its state. */
  private static final class Step<S> {

    private final StageProcessor<S> stage;
    private S state;
    private int withoutOutput;

    Step(StageProcessor<S> stage) {
      this.stage = stage;
      this.state = stage.initialState();
    }

    List<OutputRecord> run(Batch input) throws Exception {
      var result = stage.process(input, state);
      state = result.state();
      withoutOutput = result.recordsWithoutOutput().size();
      return result.outputs();
    }
  }
}
