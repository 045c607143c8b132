package io.hamstring.dns.collector;

import static io.hamstring.dns.TestLogLines.line;
import static io.hamstring.support.TestRecords.batch;
import static io.hamstring.support.TestRecords.batchAt;
import static io.hamstring.support.TestRecords.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.dns.collector.CollectorProcessor.CollectedLine;
import io.hamstring.dns.format.DeterministicId;
import io.hamstring.dns.format.LogLineBatch;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.TestRecords;
import io.hamstring.support.TestStageSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CollectorProcessorTest {

  private static Map<String, List<CollectedLine>> remembered(Result<Object> result) {
    return ((CollectorProcessor.Previous) result.state()).lines();
  }

  private static final String A = "192.168.3.141";
  private static final String B = "2001:db8::7";
  private static final Output FILTER = new Output("out", StageType.PREFILTER);

  @Test
  void aSubnetsLinesBecomeOneBatchInHamstringsFormat() throws Exception {
    var output = first(collector(Map.of()), batch(line(A, 7))).outputs().get(0);

    assertThat(text(output.key())).isEqualTo("192.168.3.0_24");
    assertThat(text(output.value()))
        .isEqualTo(
            "{\"batch_tree_row_id\":\""
                + DeterministicId.batchRow("in-3-100", "batch")
                + "\",\"batch_id\":\""
                + DeterministicId.of("in-3-100", "batch")
                + "\",\"begin_timestamp\":\"2025-06-01T12:00:07\","
                + "\"end_timestamp\":\"2025-06-01T12:00:07\",\"data\":[\""
                + (line(A, 7).replace("}", ",\"logline_id\":\"")
                        + DeterministicId.of("in-3-100", "logline")
                        + "\"}")
                    .replace("\"", "\\\"")
                + "\"]}");
  }

  @Test
  void everyBatchWritesAllSubnetsUnderTheirOwnKeys() throws Exception {
    var result = first(collector(Map.of()), batch(line(A, 1), line(B, 2), line(A, 3)));

    assertThat(result.outputs())
        .extracting(output -> text(output.key()))
        .containsExactly("192.168.3.0_24", "2001:db8::_64");
    assertThat(offsets(result.outputs().get(0))).containsExactly(100, 102);
    assertThat(offsets(result.outputs().get(1))).containsExactly(101);
  }

  @Test
  void aBatchStartsWithThePreviousLinesButOnlyNewLinesAreSources() throws Exception {
    var collector = collector(Map.of());
    var before = first(collector, batchAt(100, line(A, 1), line(B, 1), line(A, 2)));

    var result = collector.process(batchAt(103, line(A, 4), line(A, 3)), before.state());

    var output = result.outputs().get(0);
    assertThat(seconds(output)).containsExactly("00:01", "00:02", "00:03", "00:04");
    assertThat(offsets(output)).containsExactly(103, 104);
    assertThat(output.lookBack()).containsExactly(100, 102);
    var document = LogLineBatch.parse(output.value());
    assertThat(document.begin()).isEqualTo("2025-06-01T12:00:01");
    assertThat(document.end()).isEqualTo("2025-06-01T12:00:04");
  }

  @Test
  void aSubnetWithoutNewLinesIsForgotten() throws Exception {
    var collector = collector(Map.of());
    var one = first(collector, batchAt(100, line(A, 1)));
    var two = collector.process(batchAt(101, line(B, 2)), one.state());

    var three = collector.process(batchAt(102, line(A, 3)), two.state());

    assertThat(two.outputs()).hasSize(1);
    assertThat(three.outputs().get(0).lookBack()).isEmpty();
  }

  @Test
  void processingABatchAgainDoesNotChangeThePreviousState() throws Exception {
    var collector = collector(Map.of());
    var before = first(collector, batchAt(100, line(A, 1))).state();
    var batch = batchAt(101, line(A, 2), "garbage");

    var once = collector.process(batch, before);
    var again = collector.process(batch, before);

    assertThat(again).usingRecursiveComparison().isEqualTo(once);
  }

  @Test
  void replayingThePreviousRecordsRebuildsTheState() throws Exception {
    var collector = collector(Map.of("batchSize", 2));
    var live = first(collector, batchAt(100, line(A, 1), line(B, 2))).state();
    live = collector.process(batchAt(102, line(B, 3), line(A, 4)), live).state();

    var rebuilt = first(collector(Map.of("batchSize", 2)), batchAt(102, line(B, 3), line(A, 4)));

    assertThat(collector.lookBack()).isEqualTo(2);
    assertThat(rebuilt.state()).usingRecursiveComparison().isEqualTo(live);
  }

  @Test
  void replayedLinesOfEarlierBatchesAreNotRepeated() throws Exception {
    var collector = collector(Map.of("batchTimeout", "1s"));
    var lines = new ArrayList<InputRecord>();
    for (long millis : new long[] {0, 2_999, 3_000, 4_000, 5_000}) {
      lines.add(TestRecords.record(millis, null, line(A, 1).getBytes(UTF_8)));
    }
    var replayed = first(collector, new Batch(lines.get(0).partition(), lines)).state();

    var output = collector.process(batchAt(5_001, line(A, 2)), replayed).outputs().get(0);

    assertThat(output.lookBack()).containsExactly(3_000, 4_000, 5_000);
  }

  @Test
  void rememberedLinesAreLimitedAndTheOldestAreDroppedFirst() throws Exception {
    var collector = collector(Map.of("lookBackLines", 2));
    var lines = new String[] {line(A, 1), line("10.0.0.1", 2), line(A, 3)};

    var state = remembered(first(collector, batch(lines)));

    assertThat(state.values()).flatExtracting(each -> each).hasSize(2);
    assertThat(state.get("192.168.3.0_24")).extracting(CollectedLine::offset).containsExactly(102L);
    assertThat(state).hasSize(2);
  }

  @Test
  void rememberedLinesAreLimitedInBytes() throws Exception {
    var collector = collector(Map.of("lookBackBytes", "2k"));
    var line = line(A, 1).replace("C1", "C".repeat(500));

    var state = remembered(first(collector, batch(line, line, line)));

    assertThat(state.values()).flatExtracting(each -> each).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          ~~                                                  | value: unknown log format
          not json                                            | value: unknown log format
          [{"ts":1}]                                          | value: unknown log format
          {"ts":"2025-06-01T12:00:00","src_ip":"10.0.0.1"} {} | value: unknown log format
          {"src_ip":"10.0.0.1"}                               | ts: missing
          {"ts":"now","src_ip":"10.0.0.1"}                    | ts: Timestamp
          {"ts":"2025-06-01T12:00:00","src_ip":"x"}           | src_ip: IpAddress
          {"ts":"2025-06-01T12:00:00","src_ip":"10.0.0.1"}    | domain_name: missing
          {"ts":1521911720.1,"id.orig_h":"10.0.0.1"}          | domain_name: missing
          {"ts":"x","id.orig_h":"10.0.0.1"}                   | ts: Timestamp
          """)
  void anInvalidLineIsDroppedByANamedRuleAndIsNotPoison(String line, String rule) throws Exception {
    var result = first(collector(Map.of()), batch(line));

    assertThat(result.outputs()).isEmpty();
    assertThat(result.rejectedRecords()).isEmpty();
    assertThat(result.recordsWithoutOutput())
        .extracting(RecordWithoutOutput::rule)
        .containsExactly(rule);
    assertThat(result.recordsWithoutOutput().get(0).outcome()).isEqualTo(RecordOutcome.INVALID);
  }

  @Test
  void aCorrectLineWithoutAnAnswerIsNotCountedAsInvalid() throws Exception {
    var query = "{\"event_type\":\"dns\",\"dns\":{\"type\":\"query\"}}";

    var dropped = first(collector(Map.of()), batch(query)).recordsWithoutOutput().get(0);

    assertThat(dropped.outcome()).isEqualTo(RecordOutcome.FILTERED);
    assertThat(dropped.rule()).isEqualTo("query of Suricata without its response");
  }

  @Test
  void aTombstoneIsInvalid() throws Exception {
    var result = first(collector(Map.of()), batch(new String[] {null}));

    assertThat(result.recordsWithoutOutput())
        .extracting(RecordWithoutOutput::rule)
        .containsExactly("value: missing");
  }

  @Test
  void allFieldsStayAndTheMessageIdIsAdded() throws Exception {
    var id = DeterministicId.of("x", "message");
    var line = line(A, 1).replace("}", ",\"extra\":{\"a\":[1.50,null]},\"logline_id\":\"forged\"}");
    var record =
        TestRecords.record(
            5,
            "192.168.3.0_24".getBytes(UTF_8),
            line.getBytes(UTF_8),
            new RecordHeader("hamstring-server-message-id", id.getBytes(UTF_8)));

    var result = first(collector(Map.of()), new Batch(record.partition(), List.of(record)));

    var collected = LogLineBatch.parse(result.outputs().get(0).value()).data().get(0);
    assertThat(collected.get("extra")).hasToString("{\"a\":[1.50,null]}");
    assertThat(collected.get("logline_id").textValue())
        .isEqualTo(DeterministicId.of("in-3-5", "logline"));
    assertThat(collected.get("server_message_id").textValue()).isEqualTo(id);
  }

  @Test
  void aLargeBatchIsSplitAndEachPartRepeatsThePreviousOne() throws Exception {
    var collector = collector(Map.of("maxRecordBytes", "4k"));
    var before = first(collector, batchAt(100, line(A, 0), line(A, 1)));
    var lines = IntStream.range(2, 30).mapToObj(i -> line(A, i)).toArray(String[]::new);

    var outputs = collector.process(batchAt(200, lines), before.state()).outputs();

    assertThat(outputs).hasSizeGreaterThan(2);
    assertThat(outputs).allSatisfy(output -> assertThat(output.value().length).isLessThan(4_000));
    assertThat(
            outputs.stream().flatMapToLong(output -> IntStream.of(offsets(output)).asLongStream()))
        .containsExactlyElementsOf(IntStream.range(200, 228).asLongStream().boxed().toList());
    assertThat(outputs.get(0).lookBack()).containsExactly(100, 101);
    for (int i = 1; i < outputs.size(); i++) {
      var previous = offsets(outputs.get(i - 1));
      assertThat(outputs.get(i).lookBack()).isNotEmpty();
      assertThat(outputs.get(i).lookBack()).endsWith(previous[previous.length - 1]);
      assertThat(LogLineBatch.parse(outputs.get(i).value()).batchId())
          .isNotEqualTo(LogLineBatch.parse(outputs.get(i - 1).value()).batchId());
    }
  }

  /** Uses 4,000 lines of 400 bytes, as in HAMSTRING's collector. */
  @Test
  void aBatchOfMoreThanAMebibyteIsSplitBelowKafkasLimit() throws Exception {
    var padded = line(A, 1).replace("\"C1\"", "\"C" + "x".repeat(150) + "\"");
    var lines = new String[4_000];
    Arrays.fill(lines, padded);

    var result = first(collector(Map.of()), batch(lines));

    assertThat((long) lines.length * padded.length()).isGreaterThan(1 << 20);
    assertThat(result.outputs()).hasSizeGreaterThan(1);
    assertThat(result.outputs()).allMatch(output -> output.value().length <= 900_000);
    assertThat(result.outputs().stream().mapToInt(output -> output.sources().size()).sum())
        .isEqualTo(lines.length);
  }

  @Test
  void maxEventsLimitsTheLinesOfOneOutput() throws Exception {
    var collector = collector(Map.of("maxEvents", 3));
    var before = first(collector, batchAt(100, line(A, 0), line(A, 1), line(A, 2)));
    var lines = IntStream.range(3, 8).mapToObj(i -> line(A, i)).toArray(String[]::new);

    var outputs = collector.process(batchAt(200, lines), before.state()).outputs();

    assertThat(outputs).allSatisfy(output -> assertThat(seconds(output)).hasSizeBetween(1, 3));
    assertThat(outputs.stream().mapToInt(output -> output.sources().size()).sum()).isEqualTo(5);
  }

  @Test
  void aLineTooLargeForAnyOutputIsInvalid() throws Exception {
    var line = line(A, 1).replace("C1", "C".repeat(2_000));

    var result = first(collector(Map.of("maxRecordBytes", "2k")), batch(line));

    assertThat(result.recordsWithoutOutput())
        .extracting(RecordWithoutOutput::rule)
        .containsExactly("value: maxRecordBytes");
  }

  @Test
  void allOutputTopicsReceiveTheSameRecordWithDifferentOrdinals() throws Exception {
    var collector =
        TestStageSettings.processor(
            StageType.COLLECTOR, Map.of(), FILTER, new Output("other", StageType.PREFILTER));

    var outputs = first(collector, batch(line(A, 1), line(A, 2))).outputs();

    assertThat(outputs).extracting(OutputRecord::ordinal).containsExactly(0, 1);
    assertThat(outputs.get(0).value()).isEqualTo(outputs.get(1).value());
  }

  @Test
  void theDefaultBatchLimitsAreHamstrings() {
    var supplied = collector(Map.of());
    var given = collector(Map.of("batchSize", 7, "batchTimeout", "1s"));

    assertThat(supplied.batchSize()).contains(2_000);
    assertThat(supplied.batchTimeout()).contains(Duration.ofSeconds(30));
    assertThat(given.batchSize()).contains(7);
    assertThat(given.batchTimeout()).contains(Duration.ofSeconds(1));
  }

  private static StageProcessor<Object> collector(Map<String, Object> config) {
    return TestStageSettings.processor(StageType.COLLECTOR, config, FILTER);
  }

  private static Result<Object> first(StageProcessor<Object> collector, Batch batch)
      throws Exception {
    return collector.process(batch, collector.initialState());
  }

  private static int[] offsets(OutputRecord output) {
    return output.sources().stream().mapToInt(record -> (int) record.offset()).toArray();
  }

  /** The minute and second of each line of an output. */
  private static List<String> seconds(OutputRecord output) throws Exception {
    return LogLineBatch.parse(output.value()).data().stream()
        .map(line -> line.get("ts").textValue().substring(14))
        .toList();
  }
}
