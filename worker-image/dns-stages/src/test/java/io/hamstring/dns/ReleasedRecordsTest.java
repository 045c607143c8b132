package io.hamstring.dns;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.dns.alerter.AlerterProcessor;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordHeader;
import io.hamstring.support.Json;
import io.hamstring.support.TestRecords;
import io.hamstring.support.TestStageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The files hold what each stage of cd58f0ac wrote. A stage must read the records of its released
 * predecessor, and write what its released successor expects.
 */
class ReleasedRecordsTest {

  @ParameterizedTest
  @CsvSource({
    "input, LOGSERVER, logserver",
    "logserver, COLLECTOR, collector",
    "collector, PREFILTER, prefilter",
    "prefilter, INSPECTOR, inspector",
    "inspector, DETECTOR, dga-detector",
    "inspector, DETECTOR, tunnel-detector",
    "dga-detector, ALERTER, dga-alerts",
    "tunnel-detector, ALERTER, tunnel-alerts"
  })
  void aStageReadsAndWritesTheReleasedFormat(String input, StageType type, String output)
      throws Exception {
    Map<String, Object> config =
        "tunnel-detector".equals(output)
            ? Map.of("detectorClassName", "DomainatorDetector")
            : Map.of();
    var stage = TestStageSettings.processor(type, config, new Output("out", StageType.CUSTOM));

    var result = stage.process(read(input), stage.initialState());

    assertThat(result.rejectedRecords()).isEmpty();
    assertThat(describe(TestRecords.read("out", result.outputs())))
        .isEqualTo(describe(read(output)));
  }

  private static Batch read(String topic) throws IOException {
    var records = new ArrayList<InputRecord>();
    for (var line : Files.readAllLines(Path.of("src/test/resources/cd58f0ac", topic + ".jsonl"))) {
      var json = Json.line(line).orElseThrow();
      var headers =
          json.get("headers")
              .propertyStream()
              .map(header -> new RecordHeader(header.getKey(), bytes(header.getValue())))
              .toArray(RecordHeader[]::new);
      records.add(
          TestRecords.record(
              records.size(), bytes(json.get("key")), bytes(json.get("value")), headers));
    }
    return new Batch(records.get(0).partition(), records);
  }

  private static byte[] bytes(JsonNode text) {
    return text.isNull() ? null : text.textValue().getBytes(UTF_8);
  }

  private static List<String> describe(Batch batch) {
    return batch.records().stream().map(ReleasedRecordsTest::describe).toList();
  }

  private static String describe(InputRecord record) {
    var headers =
        record.headers().stream()
            .map(header -> header.name() + "=" + TestRecords.text(header.value()))
            .toList();
    var text = record.keyText() + " " + headers + " " + record.text();
    // Readers treat an alert's id as opaque; it must only be the same in header and value.
    var alertId = TestRecords.text(record.header(AlerterProcessor.ID_HEADER));
    return alertId == null ? text : text.replace(alertId, "ID");
  }
}
