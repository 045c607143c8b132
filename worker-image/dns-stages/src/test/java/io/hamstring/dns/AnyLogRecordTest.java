package io.hamstring.dns;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.dns.format.TestLogs;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.Json;
import io.hamstring.support.TestRecords;
import io.hamstring.support.TestStageSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Properties of the stages that read logs, for seeded changes of a record in each format. */
class AnyLogRecordTest {

  private static final int SEEDS = 1_000;

  private static final List<String> ODD_VALUES =
      List.of(
          "null",
          "true",
          "[]",
          "{}",
          "[[null]]",
          "\"\"",
          "\"\\ud800\"",
          "-1",
          "1e999999999",
          "0e2147483640",
          "1e-2147483640",
          "99999999999999999999999",
          "\"Feb 29 25:61:61\"",
          "\"0000-00-00 00:00:00+99\"");

  private final StageProcessor<Object> logserver = stage(StageType.LOGSERVER, Map.of());
  private final StageProcessor<Object> collector = stage(StageType.COLLECTOR, Map.of());

  @ParameterizedTest
  @MethodSource("io.hamstring.dns.format.TestLogs#all")
  void anyBytesGiveALineOrACountedRejection(String line) throws Exception {
    var fields = Map.of("time", "ts", "client", "source.ip", "name", "dns.question.name");
    var mapping = stage(StageType.COLLECTOR, Map.of("fields", fields));
    int lines = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      var value = seed % 2 == 0 ? withOtherBytes(line, random) : withOddValue(line, random);

      var result = process(seed % 10 < 2 ? mapping : collector, value);

      assertThat(process(logserver, value).outputs()).hasSize(1);
      assertThat(result.outputs().size() + result.recordsWithoutOutput().size())
          .as("seed %d", seed)
          .isEqualTo(1);
      lines += result.outputs().size();
    }
    assertThat(lines).isBetween(1, SEEDS - 1);
  }

  @ParameterizedTest
  @MethodSource("io.hamstring.dns.format.TestLogs#all")
  void bothStagesUseTheSubnetOfTheClientInAnyOrderOfFields(String line) throws Exception {
    for (int seed = 0; seed < 50; seed++) {
      var random = new Random(seed);
      var value =
          Json.line(line.getBytes(UTF_8))
              .map(object -> Json.bytes(shuffled(object, random)))
              .orElse(line.getBytes(UTF_8));

      for (var stage : List.of(logserver, collector)) {
        assertThat(process(stage, value).outputs().get(0).key())
            .as("seed %d", seed)
            .asString(UTF_8)
            .isEqualTo("10.9.8.0_24");
      }
    }
  }

  @Test
  void aTimeInTheFormatOfTheUsersRuleStaysUnchanged() throws Exception {
    var rules =
        List.of(List.of("ts", "Timestamp", "%Y-%m-%d %H:%M:%S"), List.of("src_ip", "IpAddress"));
    var stage = stage(StageType.COLLECTOR, Map.of("requiredLogInformation", rules));

    var result = process(stage, TestLogs.SENSOR.replace("01T12", "01 12").getBytes(UTF_8));

    assertThat(result.outputs().get(0).value()).asString(UTF_8).contains("2026-03-01 12:00:00");
  }

  private static byte[] withOtherBytes(String line, Random random) {
    var bytes = line.getBytes(UTF_8);
    for (int i = random.nextInt(4); i >= 0; i--) {
      bytes[random.nextInt(bytes.length)] =
          random.nextBoolean() ? (byte) random.nextInt() : bytes[random.nextInt(bytes.length)];
    }
    return random.nextInt(4) == 0 ? Arrays.copyOf(bytes, random.nextInt(2 * bytes.length)) : bytes;
  }

  /** Replaces a value of JSON, or a word of a text. */
  private static byte[] withOddValue(String line, Random random) {
    var odd = ODD_VALUES.get(random.nextInt(ODD_VALUES.size()));
    var object = Json.line(line.getBytes(UTF_8));
    if (object.isEmpty()) {
      var words = line.split("\\s");
      return line.replace(words[random.nextInt(words.length)], odd).getBytes(UTF_8);
    }
    JsonNode node = object.get();
    while (true) {
      var fields = List.copyOf(node.properties());
      var field = fields.get(random.nextInt(fields.size()));
      if (!field.getValue().isObject() || random.nextInt(3) == 0) {
        ((ObjectNode) node).put(field.getKey(), "ODD");
        return object.get().toString().replace("\"ODD\"", odd).getBytes(UTF_8);
      }
      node = field.getValue();
    }
  }

  private static ObjectNode shuffled(ObjectNode object, Random random) {
    var fields = new ArrayList<>(object.properties());
    Collections.shuffle(fields, random);
    var shuffled = Json.object();
    fields.forEach(field -> shuffled.set(field.getKey(), field.getValue()));
    return shuffled;
  }

  private static Result<Object> process(StageProcessor<Object> stage, byte[] value)
      throws Exception {
    var record = TestRecords.record(0, null, value);
    return stage.process(new Batch(record.partition(), List.of(record)), stage.initialState());
  }

  private static StageProcessor<Object> stage(StageType type, Map<String, Object> config) {
    return TestStageSettings.processor(type, config, new Output("out", StageType.CUSTOM));
  }
}
