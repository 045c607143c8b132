package io.hamstring.worker.stage.sidecar;

import static io.hamstring.support.TestRecords.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.contract.StageType;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateLimitException;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateValueTooLargeException;
import io.hamstring.stage.StatefulRecordProcessor;
import io.hamstring.stage.StatefulStageProcessor;
import io.hamstring.support.Json;
import io.hamstring.support.TestRecords;
import io.hamstring.support.TestStageSettings;
import io.hamstring.worker.stage.TestProcessors;
import io.hamstring.worker.stage.sidecar.TestSidecar.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the part of the protocol that the setting {@code state} adds. */
class StatefulSidecarProcessorTest {

  private static final String DROP = "\"drops\":[{\"id\":\"in-3-0\",\"rule\":\"r\"}]";

  /** The Java stage that does the same as {@link #count}. */
  private static final StatefulRecordProcessor COUNTER =
      (record, store, output) -> {
        var stored = text(store.get(record.key()));
        var count = String.valueOf(stored == null ? 1 : Integer.parseInt(stored) + 1);
        switch (record.text()) {
          case "\"delete\"" -> store.delete(record.key());
          case "\"expire\"" -> store.put(record.key(), bytes(count), Duration.ofMillis(20));
          case "\"read\"" -> {}
          default -> store.put(record.key(), bytes(count));
        }
        if (record.text().equals("\"reject\"")) {
          output.reject("wrong");
        } else if (!record.text().equals("\"drop\"")) {
          output.sendText("out", record.key(), count);
        }
      };

  private TestSidecar sidecar;

  @BeforeEach
  void start() throws IOException {
    sidecar = new TestSidecar();
  }

  @AfterEach
  void stop() {
    sidecar.close();
  }

  @Test
  void outputsAndStoreAreThoseOfAJavaStageWhereverBatchesEnd() throws Exception {
    sidecar.respondsBy(StatefulSidecarProcessorTest::count);
    var random = new Random(1);
    var actions = List.of("count", "expire", "expire", "read", "drop", "reject", "delete");
    var records = new ArrayList<InputRecord>();
    for (int offset = 0; offset < 250; offset++) {
      var action = actions.get(random.nextInt(actions.size()));
      records.add(record(offset, "k" + random.nextInt(30), '"' + action + '"'));
    }
    var java = StatefulStageProcessor.of(COUNTER).process(batch(records), StateSnapshot.EMPTY);

    var processor = processor(Map.of());
    var state = StateSnapshot.EMPTY;
    var outputs = new ArrayList<String>();
    int from = 0;
    while (from < records.size()) {
      int to = Math.min(records.size(), from + 1 + random.nextInt(60));
      var result = processor.process(batch(records.subList(from, to)), state);
      outputs.addAll(outputs(result));
      state = result.state();
      from = to;
    }

    assertThat(outputs).isEqualTo(outputs(java));
    assertThat(state.totals().checksum()).isEqualTo(java.state().totals().checksum());
  }

  @Test
  void aRequestEndsBeforeAKeyOccursAgain() throws Exception {
    sidecar.respondsBy(StatefulSidecarProcessorTest::count);
    var records = new ArrayList<InputRecord>();
    for (var key : new String[] {"a", null, "b", null, "a", "c", "a", "a"}) {
      records.add(record(records.size(), key, key == null ? "\"read\"" : "\"count\""));
    }

    processor(Map.of()).process(batch(records), StateSnapshot.EMPTY);

    assertThat(sidecar.requests())
        .extracting(request -> parse(request).findValues("state").toString())
        .containsExactly("[null, null, null, null]", "[1, null]", "[2]", "[3]");
  }

  @Test
  void repeatedKeysEndARequestOnlyIfTheirContentHasTwoEncodings() throws Exception {
    sidecar.asksFor("repeated-keys");
    sidecar.respondsBy(StatefulSidecarProcessorTest::count);
    var records = new ArrayList<InputRecord>();
    for (var key : List.of("1a", "1b", "1a", "2a", "2a")) {
      records.add(new WithSchemaId(record(records.size(), key, "\"read\"")));
    }
    var processor = processor(Map.of());
    processor.prepare();

    processor.process(batch(records), StateSnapshot.EMPTY);

    assertThat(sidecar.requests())
        .extracting(request -> parse(request).findValuesAsText("key").toString())
        .containsExactly("[a, b, a]", "[a, a]");
  }

  @Test
  void keysAndStatesCanBeBinary() throws Exception {
    answers(DROP + ",\"states\":[{\"id\":\"in-3-0\",\"valueBase64\":\"AP8=\"}]");
    var key = new byte[] {-1};
    var batch = batch(List.of(TestRecords.record(0, key, null)));
    var processor = processor(Map.of());

    var state = processor.process(batch, StateSnapshot.EMPTY).state();
    processor.process(batch, state);

    assertThat(state.open().get(key)).containsExactly(0, -1);
    assertThat(sidecar.requests().get(1))
        .contains("\"keyBase64\":\"/w==\",\"value\":null,\"stateBase64\":\"AP8=\"");
  }

  @Test
  void aRecordWhoseStateDoesNotFitIntoARequestIsRejected() throws Exception {
    var store = StateSnapshot.EMPTY.open();
    store.putText("k", "1".repeat(900));

    var result = processor(Map.of("maxRequestBytes", "1k")).process(one("k"), store.snapshot());

    assertThat(result.rejectedRecords())
        .singleElement()
        .matches(rejected -> rejected.reason().contains("maxRequestBytes"));
    assertThat(result.state().open().getText("k")).hasSize(900);
  }

  @Test
  void theLimitsOfTheStoreApply() {
    answers(DROP + ",\"states\":[{\"id\":\"in-3-0\",\"value\":" + "1".repeat(200) + "}]");
    var processor = processor(Map.of());

    assertThatThrownBy(() -> processor.process(one("k"), StateSnapshot.EMPTY.withRecordLimit(100)))
        .isInstanceOf(StateValueTooLargeException.class);
    assertThatThrownBy(() -> processor.process(one("k"), StateSnapshot.EMPTY.limitedTo(100)))
        .isInstanceOf(StateLimitException.class);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "states":{"in-3-0":1}                                     | states is not a list
          "states":[1]                                              | is not an object with id and value
          "states":[{"value":1}]                                    | has no text field id
          "states":[{"key":"k","value":1}]                          | the unknown field key
          "states":[{"id":"in-3-9","value":1}]                      | record in-3-9 is not part of the request
          "states":[{"id":"in-3-0"}]                                | set value to null to delete
          "states":[{"id":"in-3-0","value":1,"ttl":"1h"}]           | the unknown field ttl
          "states":[{"id":"in-3-0","value":1,"timeToLive":60}]      | timeToLive is not a valid duration
          "states":[{"id":"in-3-0","value":1,"timeToLive":"0s"}]    | timeToLive is zero
          "states":[{"id":"in-3-0","valueBase64":"?"}]              | valueBase64 is not valid base64
          "states":[{"id":"in-3-0","value":NaN}]                    | Non-standard token 'NaN'
          "states":[{"id":"in-3-0","value":1},{"id":"in-3-0","value":2}] | has more than one state
          "state":[{"id":"in-3-0","value":1}]                       | the field state would not be stored
          "outputs":[{"sources":["in-3-0"],"state":1}]              | the field state would not be stored
          """)
  void aWrongAnswerNamesItsMistake(String field, String message) {
    answers(DROP + "," + field);

    assertThatThrownBy(() -> processor(Map.of()).process(one("k"), StateSnapshot.EMPTY))
        .isInstanceOf(InvalidResponseException.class)
        .hasMessageContaining(message);
  }

  @Test
  void aRecordWithoutAKeyCanHaveNoState() {
    answers(DROP + ",\"states\":[{\"id\":\"in-3-0\",\"value\":1}]");

    assertThatThrownBy(() -> processor(Map.of()).process(one(null), StateSnapshot.EMPTY))
        .hasMessageContaining("record in-3-0 has no key");
  }

  @Test
  void statesWithoutTheSettingNeverCountAgainstARecord() {
    answers(DROP + ",\"states\":[{\"id\":\"in-3-0\",\"value\":1}]");
    var stateless = sidecar.processor(Map.of(), "out");

    for (int attempt = 0; attempt < 5; attempt++) {
      assertThatThrownBy(() -> stateless.process(one("k"), null))
          .isInstanceOf(ProcessorUnavailableException.class)
          .hasMessageContaining("set config.sidecar.state to true")
          .satisfies(
              thrown ->
                  assertThat(ProblemCode.attachedTo(thrown)).contains(ProblemCode.SIDECAR_SETTING));
    }
  }

  @Test
  void otherFieldsOfTheseNamesAreIgnoredWithoutTheSetting() throws Exception {
    answers(DROP + ",\"state\":\"ok\",\"states\":[\"Ohio\"]");

    var result = sidecar.processor(Map.of(), "out").process(one("k"), null);

    assertThat(result.recordsWithoutOutput()).hasSize(1);
  }

  @Test
  void theSettingGivesTheStageAStoreAndRefusesParallelRecords() {
    var settings =
        TestStageSettings.of(StageType.CUSTOM, null, Map.of("sidecar", Map.of("state", true)));
    var factory = TestProcessors.factory();

    assertThat(factory.create(settings).initialState()).isSameAs(StateSnapshot.EMPTY);
    assertThatThrownBy(
            () ->
                factory.create(
                    settings.with(settings.stage().withRecordLimits(new RecordLimits(8, 0)))))
        .isInstanceOf(InvalidSettingsException.class)
        .hasMessageContaining("parallelRecords cannot be used for a stage with state");
  }

  /** The first byte of its key is not part of the content. */
  @SuppressWarnings("ArrayRecordComponent")
  private record WithSchemaId(
      Partition partition,
      long offset,
      long timestamp,
      byte[] key,
      byte[] value,
      List<RecordHeader> headers)
      implements InputRecord {

    WithSchemaId(InputRecord record) {
      this(
          record.partition(),
          record.offset(),
          record.timestamp(),
          record.key(),
          record.value(),
          List.of());
    }

    @Override
    public byte[] decodedKey() {
      return Arrays.copyOfRange(key, 1, key.length);
    }
  }

  /** Counts the records of each key. The value of a record says what else to do. */
  private static Response count(String request) {
    var answer = Json.object().put("requestId", TestSidecar.id(request));
    for (var record : parse(request).get("records")) {
      var id = record.get("id").asText();
      var action = record.get("value").asText();
      int count = record.get("state").asInt() + 1;
      if (!action.equals("read")) {
        answer
            .withArray("states")
            .addObject()
            .put("id", id)
            .put("value", action.equals("delete") ? null : Integer.valueOf(count))
            .put("timeToLive", action.equals("expire") ? "20ms" : null);
      }
      switch (action) {
        case "reject" ->
            answer.withArray("rejections").addObject().put("id", id).put("reason", "wrong");
        case "drop" -> answer.withArray("drops").addObject().put("id", id).put("rule", "dull");
        default ->
            answer.withArray("outputs").addObject().put("value", count).putArray("sources").add(id);
      }
    }
    return new Response(200, answer.toString());
  }

  private void answers(String fields) {
    sidecar.respondsWith(id -> "{\"requestId\":\"" + id + "\"," + fields + "}");
  }

  private StatefulSidecarProcessor processor(Map<String, Object> further) {
    var config = new HashMap<>(further);
    config.put("state", true);
    return new StatefulSidecarProcessor(sidecar.processor(config, "out"));
  }

  private static List<String> outputs(Result<?> result) {
    return result.outputs().stream()
        .map(output -> output.source().offset() + ": " + text(output.value()))
        .toList();
  }

  private static JsonNode parse(String request) {
    return Json.document(bytes(request)).orElseThrow();
  }

  private static Batch one(String key) {
    return batch(List.of(record(0, key, "1")));
  }

  private static Batch batch(List<InputRecord> records) {
    return new Batch(records.get(0).partition(), records);
  }

  private static InputRecord record(long offset, String key, String value) {
    return TestRecords.record(offset, bytes(key), bytes(value));
  }

  private static byte[] bytes(String text) {
    return text == null ? null : text.getBytes(UTF_8);
  }
}
