package io.hamstring.dns;

import static io.hamstring.contract.StageType.ALERTER;
import static io.hamstring.contract.StageType.COLLECTOR;
import static io.hamstring.contract.StageType.CUSTOM;
import static io.hamstring.contract.StageType.DETECTOR;
import static io.hamstring.contract.StageType.INSPECTOR;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.stage.Batch;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.support.Json;
import io.hamstring.support.TestRecords;
import io.hamstring.support.TestStageSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Sends log lines through a collector, an inspector, both detectors and an alerter. */
final class DetectionChain {

  static final String CLIENT = "10.0.0.1";

  private final Stage collector = new Stage(COLLECTOR, Map.of(), INSPECTOR);
  private final Stage inspector = new Stage(INSPECTOR, Map.of(), DETECTOR);
  private final List<Stage> detectors;
  private final Stage alerter;
  private final List<JsonNode> alerts = new ArrayList<>();
  private long offset;

  DetectionChain() {
    this(Map.of(), Map.of());
  }

  DetectionChain(Map<String, Object> ofDetectors, Map<String, Object> ofAlerter) {
    var ofTunnels = new HashMap<>(ofDetectors);
    ofTunnels.put("detectorClassName", "DomainatorDetector");
    detectors =
        List.of(new Stage(DETECTOR, ofDetectors, ALERTER), new Stage(DETECTOR, ofTunnels, ALERTER));
    alerter = new Stage(ALERTER, ofAlerter, CUSTOM);
  }

  /** A line of Zeek; {@code second} counts from 2025-06-01T12:00:00Z. */
  static String line(
      String client, int second, String name, String type, String code, String answer) {
    var line =
        Json.object()
            .put("ts", TestRecords.START / 1_000 + second)
            .put("id.orig_h", client)
            .put("query", name)
            .put("qtype_name", type)
            .put("rcode_name", code);
    if (!answer.isEmpty()) {
      line.putArray("answers").add(answer);
    }
    return line.toString();
  }

  static String existing(int second, String name) {
    return line(CLIENT, second, name, "A", "NOERROR", "");
  }

  static String missing(int second, String name) {
    return line(CLIENT, second, name, "A", "NXDOMAIN", "");
  }

  /** Up to 64 hexadecimal digits that depend on the number. */
  static String hex(int number, int length) {
    return Hashing.sha256().hashInt(number).toString().substring(0, length);
  }

  /** Sends the lines in batches, and returns all alerts and updates so far. */
  List<JsonNode> send(List<String> lines, int batchSize) throws Exception {
    for (var batch : Lists.partition(lines, batchSize)) {
      var collected = collector.run(TestRecords.batchAt(offset, batch.toArray(String[]::new)));
      var byClient = inspector.run(collected);
      offset += batch.size();
      for (var detector : detectors) {
        for (var alert : alerter.run(detector.run(byClient))) {
          alerts.add(Json.line(alert.value()).orElseThrow());
        }
      }
    }
    return List.copyOf(alerts);
  }

  /** How many queries the detectors have counted as late. */
  long lateQueries() {
    return detectors.stream().mapToLong(each -> ((StateSnapshot) each.state).lateEvents()).sum();
  }

  private static final class Stage {

    private final StageProcessor<Object> processor;
    private Object state;

    Stage(StageType type, Map<String, Object> config, StageType reader) {
      processor = TestStageSettings.processor(type, config, new Output("out", reader));
      state = processor.initialState();
    }

    List<OutputRecord> run(List<OutputRecord> input) throws Exception {
      return input.isEmpty() ? input : run(TestRecords.read("out", input));
    }

    List<OutputRecord> run(Batch input) throws Exception {
      var result = processor.process(input, state);
      state = result.state();
      return result.outputs();
    }
  }
}
