package io.hamstring.cli.traffic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.cli.audit.AuditReport.DetectionQuality;
import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.dns.collector.CollectorProcessor;
import io.hamstring.dns.detector.DetectorOutputWriter;
import io.hamstring.dns.detector.DetectorSettings;
import io.hamstring.dns.detector.DgaDetectorProcessor;
import io.hamstring.dns.detector.NameModel;
import io.hamstring.dns.detector.TunnelDetectorProcessor;
import io.hamstring.dns.detector.TunnelScorer;
import io.hamstring.dns.format.OutputLimits;
import io.hamstring.dns.inspector.InspectorProcessor;
import io.hamstring.dns.state.StateLimit;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StageProcessor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs the pipeline's stages on generated traffic, one after another and without Kafka. */
class DetectionTest {

  private static final NameModel MODEL = NameModel.load();
  private static final int LINES = 20_000;

  private final ObjectMapper json = new ObjectMapper();

  /** These seeds use families that the model was not trained on. */
  @Test
  void alertsNamePlantedClientsAndFewOthers() throws Exception {
    for (long seed : new long[] {70_000, 70_001}) {
      var detectionQuality = detection(seed);

      assertThat(detectionQuality.precision())
          .as("%d %s", seed, detectionQuality)
          .isGreaterThanOrEqualTo(0.95);
      assertThat(detectionQuality.recall())
          .as("%d %s", seed, detectionQuality)
          .isGreaterThanOrEqualTo(0.95);
    }
  }

  private DetectionQuality detection(long seed) throws Exception {
    var traffic = new DnsTraffic(seed);
    var partitions = new TreeMap<Integer, List<byte[]>>();
    for (int i = 0; i < LINES; i++) {
      var line = traffic.next();
      partitions.computeIfAbsent(partition(line), p -> new ArrayList<>()).add(line);
    }
    var alerted = new TreeSet<String>();
    for (var lines : partitions.values()) {
      alerted.addAll(alerted(lines));
    }
    return DetectionQuality.of(traffic.planted(), alerted);
  }

  /** As with the log server's keys, all clients of a subnet are in one partition. */
  private static int partition(byte[] line) {
    var text = new String(line, UTF_8);
    int at = text.indexOf("\"src_ip\":\"");
    var rest = at < 0 ? "" : text.substring(at + 10, text.indexOf('"', at + 10));
    int end = Math.max(rest.lastIndexOf('.'), rest.lastIndexOf(':'));
    return end < 0 ? 0 : Math.floorMod(rest.substring(0, end).hashCode(), 6);
  }

  private Set<String> alerted(List<byte[]> lines) throws Exception {
    var collected = run(collector(), lines, 2_000);
    var clients = run(inspector(), collected, 50);
    var outputs =
        new DetectorOutputWriter(
            "detector", new OutputLimits(900_000, 10_000), List.of("out"), List.of(), List.of());
    var alerts =
        new ArrayList<>(
            run(
                new DgaDetectorProcessor(
                    MODEL,
                    MODEL,
                    DetectorSettings.defaults(StateLimit.ofBytes(StateLimit.DEFAULT_BYTES)),
                    outputs),
                clients,
                10));
    alerts.addAll(
        run(
            new TunnelDetectorProcessor(
                new TunnelScorer.EncodedCharacters(MODEL),
                DetectorSettings.defaults(new StateLimit(2_000, StateLimit.DEFAULT_BYTES)),
                outputs),
            clients,
            10));
    var alerted = new TreeSet<String>();
    for (var alert : alerts) {
      alerted.add(json.readTree(alert).get("src_ip").asText());
    }
    return alerted;
  }

  private static StageProcessor<?> collector() {
    return CollectorProcessor.of(
        ConfigSection.at("config", Map.of(), new ArrayList<>()), List.of("out"));
  }

  private static StageProcessor<?> inspector() {
    return InspectorProcessor.of(
        ConfigSection.at("config", Map.of(), new ArrayList<>()), List.of("out"));
  }

  private static <S> List<byte[]> run(StageProcessor<S> stage, List<byte[]> values, int size)
      throws Exception {
    var partition = new Partition("in", 0);
    var records =
        IntStream.range(0, values.size())
            .<InputRecord>mapToObj(i -> new Line(partition, i, values.get(i)))
            .toList();
    var outputs = new ArrayList<byte[]>();
    var state = stage.initialState();
    for (int start = 0; start < records.size(); start += size) {
      var part = records.subList(start, Math.min(start + size, records.size()));
      var result = stage.process(new Batch(partition, part), state);
      state = result.state();
      result.outputs().stream().map(OutputRecord::value).forEach(outputs::add);
    }
    return outputs;
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Line(Partition partition, long offset, byte[] value) implements InputRecord {

    @Override
    public long timestamp() {
      return 1_748_779_200_000L + offset;
    }

    @Override
    public byte[] key() {
      return null;
    }
  }
}
