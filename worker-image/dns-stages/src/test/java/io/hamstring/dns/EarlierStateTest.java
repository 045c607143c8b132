package io.hamstring.dns;

import static io.hamstring.dns.DetectionChain.CLIENT;
import static io.hamstring.dns.DetectionChain.hex;
import static io.hamstring.dns.TestLogLines.line;
import static io.hamstring.support.TestRecords.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.support.TestStageSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The file holds the stores that the stages of 87d78399 wrote, with values of version 1. */
class EarlierStateTest {

  @Test
  void aMissingDomainStillCounts() throws Exception {
    var next = TestBatchJson.objects("b", line(CLIENT, 9, "xmpqzrtvkwbnh.com", "NXDOMAIN"));

    assertThat(continued("dga", StageType.DETECTOR, Map.of(), next))
        .singleElement()
        .asString()
        .contains("\"domains\":[\"xmpqzrtvkwbnh.com\",\"kq3v9z8x7wj2hf5d.com\"]")
        .contains("\"first_query\":\"2025-06-01T12:00:01Z\"");
  }

  /** The store has the first twelve names, and the collector repeats them. */
  @Test
  void theNamesOfATunnelStillCountOnce() throws Exception {
    var config = Map.<String, Object>of("detectorClassName", "DomainatorDetector");

    assertThat(continued("tunnel", StageType.DETECTOR, config, tunnel(0, 13))).isEmpty();
    assertThat(continued("tunnel", StageType.DETECTOR, config, tunnel(12, 14)))
        .singleElement()
        .asString()
        .contains("\"name_count\":14", "\"request_count\":10", hex(11, 60))
        .contains("\"first_query\":\"2025-06-01T12:00:00Z\"");
  }

  @Test
  void anOngoingAlertKeepsItsId() throws Exception {
    var finding =
        """
        {"src_ip":"10.0.0.1","detector_name":"dga","finding":{"kind":"generated_domains",\
        "name_count":25,"first_query":"2025-06-01T12:00:20Z","last_query":"2025-06-01T12:01:00Z"}}""";

    assertThat(continued("alerter", StageType.ALERTER, Map.of(), finding))
        .singleElement()
        .asString()
        .startsWith("{\"alert_id\":\"3d6599cd-601b-3e9f-be1e-85762bff3d98\",\"update\":1,")
        .contains("\"name_count\":25,\"first_query\":\"2025-06-01T12:00:00Z\"");
  }

  private static String tunnel(int from, int to) {
    return TestBatchJson.objects(
        "b",
        IntStream.range(from, to)
            .mapToObj(i -> line(CLIENT, 3 * i, hex(i, 60) + ".evil-tools.com", "NOERROR"))
            .toArray(String[]::new));
  }

  private static List<String> continued(
      String stage, StageType type, Map<String, Object> config, String record) throws Exception {
    var store = StateSnapshot.EMPTY.open();
    for (var line : Files.readAllLines(Path.of("src/test/resources/state-version-1.tsv"))) {
      var fields = line.split("\t");
      if (fields[0].equals(stage)) {
        store.put(fields[1], Base64.getDecoder().decode(fields[2]));
      }
    }
    var result =
        TestStageSettings.processor(type, config, new Output("out", StageType.CUSTOM))
            .process(batch(record), store.snapshot());
    assertThat(((StateSnapshot) result.state()).totals().evictions()).isZero();
    return result.outputs().stream().map(OutputRecord::text).toList();
  }
}
