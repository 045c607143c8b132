package io.hamstring.time;

import static io.hamstring.time.TestRecord.bytes;
import static io.hamstring.time.TestRecord.header;
import static io.hamstring.time.TestRecord.show;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hamstring.contract.StageType;
import io.hamstring.contract.names.TopicNames;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.stage.Result;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepartitionProcessorTest {

  private static final long WRITTEN = 1_000;
  private static final String FROM_SORT =
      "shop." + TopicNames.betweenStages(StageType.SORT, StageType.REPARTITION, "by-order");
  private static final Map<String, Object> BOTH = Map.of("key", "/id", "timestamp", "/at");

  private List<String> outputs = List.of("out");

  @Test
  void withoutPointersAnyRecordPassesWithItsSource() {
    var value = new byte[] {0, -1, '{'};
    var headers = List.of(header("a", "1"), header("a", null));
    var record = new TestRecord(new Partition("orders", 2), 7, WRITTEN, bytes("k"), value, headers);

    var output = process(Map.of(), record).outputs().getFirst();

    assertThat(output.key()).isEqualTo(bytes("k"));
    assertThat(output.value()).isEqualTo(value);
    assertThat(output.timestamp()).isEqualTo(WRITTEN);
    assertThat(output.partition()).isEqualTo(OutputRecord.ANY_PARTITION);
    assertThat(show(output.headers())).containsExactly("a='1'", "a=null", "source='orders'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /id       | {"id": "42"}                               | 42
          /id       | {"id": 42}                                 | 42
          /id       | {"id": 9007199254740993}                   | 9007199254740993
          /id       | {"id": -18446744073709551617}              | -18446744073709551617
          /id       | {"id": 1.50}                               | 1.50
          /id       | {"id": 1E400}                              | 1E400
          /id       | {"id": true}                               | true
          /id       | {"id": ""}                                 | ''
          /id       | {"id": "\\u00e4\\"ö😀"}                    | ä"ö😀
          /id       | {"other": {"id": 1}, "a": [{}], "id": 2}   | 2
          /id       | {"id": 1, "the rest is not parsed          | 1
          /a/id     | {"id": 1, "a": {"x": [1], "id": 2}}        | 2
          /a/1/id   | {"a": [{"id": 1}, {"id": 2}]}              | 2
          /0        | {"0": "zero"}                              | zero
          /a~1b/c~0 | {"a/b": {"c~": 3}}                         | 3
          """)
  void theKeyIsTheTextOfItsField(String pointer, String value, String key) {
    var output = process(Map.of("key", pointer), record("orders", "old", value)).outputs();

    assertThat(output)
        .extracting(OutputRecord::key, OutputRecord::text, OutputRecord::timestamp)
        .containsExactly(tuple(bytes(key), value, WRITTEN));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1748779200123                         | 1748779200123
          "1748779200123"                       | 1748779200123
          0                                     | 0
          "2025-06-01T12:00:00Z"                | 1748779200000
          "2025-06-01T12:00:00.123999999Z"      | 1748779200123
          "2025-06-01T14:00:00.5+02:00"         | 1748779200500
          "2025-06-01T06:30:00-0530"            | 1748779200000
          "2025-06-01T14:00:00+02"              | 1748779200000
          "2025-06-01T12:00Z"                   | 1748779200000
          "2025-06-01T14:00+02:00"              | 1748779200000
          """)
  void theTimestampIsIso8601OrEpochMilliseconds(String field, long millis) {
    var result =
        process(
            BOTH,
            record("orders", null, "{\"at\": %s, \"id\": 1}".formatted(field)),
            record("orders", null, "{\"id\": 1, \"at\": %s}".formatted(field)));

    assertThat(result.outputs())
        .extracting(OutputRecord::timestamp)
        .containsExactly(millis, millis);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"at": 1, "x": "secret"}                      | missing key: the value has no field /id
          ["secret"]                                    | missing key
          "secret"                                      | missing key
          ''                                            | missing key
          {"id": null, "at": 1}                         | invalid key: the field /id is null
          {"id": {"a": "secret"}, "at": 1}              | invalid key: the field /id is an object
          {"id": ["secret"], "at": 1}                   | invalid key: the field /id is an array
          {"id": "secret"}                              | missing timestamp: the value has no field /at
          {"id": 1, "at": "secret"}                     | invalid timestamp: the field /at must be ISO 8601
          {"id": 1, "at": "2025-06-01T12:00:00"}        | invalid timestamp: the field /at must be ISO 8601
          {"id": 1, "at": "2025-06-01T12:00:00.123"}    | invalid timestamp: the field /at must be ISO 8601
          {"id": 1, "at": "2025-02-30T12:00:00Z"}       | invalid timestamp: the field /at must be ISO 8601
          {"id": 1, "at": "2025-06-01"}                 | invalid timestamp: the field /at must be ISO 8601
          {"id": 1, "at": 1748779200.5}                 | invalid timestamp: the field /at must be ISO 8601
          {"id": 1, "at": ""}                           | invalid timestamp: the field /at must be ISO 8601
          {"id": 1, "at": null}                         | invalid timestamp: the field /at must be ISO 8601
          {"id": 1, "at": {}}                           | invalid timestamp: the field /at must be ISO 8601
          {"id": 1, "at": -1}                           | invalid timestamp: the field /at is not in the years
          {"id": 1, "at": 1748779200123456}             | invalid timestamp: the field /at is not in the years
          {"id": 1, "at": 99999999999999999999}         | invalid timestamp: the field /at is not in the years
          {"id": 1, "at": "1969-12-31T23:59:59.9999Z"}  | invalid timestamp: the field /at is not in the years
          secret                                        | invalid JSON: Unrecognized token
          {"id": secret}                                | invalid JSON: Unrecognized token
          {"x": ["secret"                               | invalid JSON: Unexpected end-of-input
          ["secret"                                     | invalid JSON: Unexpected end-of-input
          {"id": "secret                                | invalid JSON: Unexpected end-of-input
          """)
  void anInvalidRecordIsRejectedAloneAndNotQuoted(String value, String reason) {
    var good = "{\"id\": 1, \"at\": 2}";
    var bad = record("orders", "k", value);

    var result = process(BOTH, record("orders", null, good), bad, record("orders", null, good));

    assertThat(result.outputs()).extracting(OutputRecord::text).containsExactly(good, good);
    assertThat(result.rejectedRecords())
        .singleElement()
        .satisfies(
            rejected -> {
              assertThat(rejected.record()).isSameAs(bad);
              assertThat(rejected.reason()).startsWith(reason).doesNotContain("secret");
              assertThat(rejected.cause()).isNull();
            });
  }

  @Test
  void aValueOfARegistryIsRejectedWithTheSettingThatDecodesIt() {
    assertThat(process(BOTH, record("orders", "k", "\0\0\0\0\7\4ab")).rejectedRecords())
        .extracting(RejectedRecord::reason)
        .singleElement()
        .asString()
        .contains("inputs.valueFormat");
  }

  @Test
  void aTombstoneKeepsItsKeyAndTimestamp() {
    assertThat(process(BOTH, record("orders", "k", null)).outputs())
        .extracting(OutputRecord::key, OutputRecord::value, OutputRecord::timestamp)
        .containsExactly(tuple(bytes("k"), null, WRITTEN));
  }

  @Test
  void aRecordThatEndsUpWithoutAKeyIsRejected() {
    assertThat(process(BOTH, record("orders", null, null)).rejectedRecords())
        .extracting(RejectedRecord::reason)
        .containsExactly("missing key: the record is a tombstone without a key");
    assertThat(process(Map.of(), record("orders", null, "{}")).rejectedRecords())
        .extracting(RejectedRecord::reason)
        .containsExactly(
            "missing key: the record has no key; set config.key to take it from the value");
  }

  @Test
  void aTopicOverridesOnlyThePointersThatItSets() {
    var config =
        Map.<String, Object>of(
            "key",
            "/id",
            "timestamp",
            "/at",
            "topics",
            Map.of("payments", Map.of("key", "/order")));
    var value = "{\"id\": 1, \"order\": 2, \"at\": 3}";

    var result = process(config, record("orders", null, value), record("payments", null, value));

    assertThat(result.outputs())
        .extracting(OutputRecord::key, OutputRecord::timestamp)
        .containsExactly(tuple(bytes("1"), 3L), tuple(bytes("2"), 3L));
  }

  @Test
  void aReplayedDeadLetterUsesThePointersAndTheNameOfItsFirstTopic() {
    var config = Map.<String, Object>of("topics", Map.of("payments", Map.of("key", "/order")));

    var result =
        process(
            config,
            replayed(Optional.of("payments")),
            replayed(Optional.of("removed")),
            replayed(Optional.empty()));

    assertThat(result.outputs())
        .extracting(OutputRecord::key, output -> show(output.headers()))
        .containsExactly(tuple(bytes("2"), List.of("source='payments'")));
    assertThat(result.rejectedRecords())
        .hasSize(2)
        .allMatch(rejected -> rejected.reason().startsWith("unknown topic"));
  }

  @Test
  void theSourceFromAnUpstreamStageIsKeptButAProducersOwnIsOverridden() {
    var result =
        process(
            Map.of(),
            record(FROM_SORT, "k", "v", header("source", "refunds")),
            record(FROM_SORT, "k", "v"),
            record("orders", "k", "v", header("source", "mobile")));

    assertThat(result.outputs())
        .extracting(output -> show(output.headers()))
        .containsExactly(
            List.of("source='refunds'"),
            List.of("source='" + FROM_SORT + "'"),
            List.of("source='mobile'", "source='orders'"));
  }

  @Test
  void eachOutputTopicGetsTheRecord() {
    outputs = List.of("a", "b");

    assertThat(process(Map.of(), record("orders", "k", "v")).outputs())
        .extracting(OutputRecord::topic, OutputRecord::ordinal)
        .containsExactly(tuple("a", 0), tuple("b", 1));
  }

  @Test
  void withoutAnOutputTopicTheRecordIsAccountedFor() {
    outputs = List.of();

    assertThat(process(Map.of(), record("orders", "k", "v")).recordsWithoutOutput()).hasSize(1);
  }

  private static InputRecord record(
      String topic, String key, String value, RecordHeader... headers) {
    return new TestRecord(
        new Partition(topic, 0), 0, WRITTEN, bytes(key), bytes(value), List.of(headers));
  }

  private static InputRecord replayed(Optional<String> firstTopic) {
    var deadLetters = new Partition("dead-letters", 0);
    return new TestRecord(
        deadLetters, firstTopic, 0, WRITTEN, bytes("k"), bytes("{\"order\": 2}"), List.of());
  }

  private Result<Void> process(Map<String, Object> config, InputRecord... records) {
    var stage =
        new WorkerSettingsBuilder()
            .type(StageType.REPARTITION)
            .topicName("by-order")
            .inputs(List.of("orders", "payments", FROM_SORT))
            .outputs(outputs.stream().map(topic -> new Output(topic, StageType.CUSTOM)).toList())
            .config(config)
            .buildStage();
    return new RepartitionProcessor(stage)
        .process(new Batch(records[0].partition(), Stream.of(records).toList()), null);
  }
}
