package io.hamstring.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.cli.audit.AuditReport.StageResult;
import io.hamstring.cli.watch.RunStart;
import io.hamstring.cli.watch.TestStage;
import io.hamstring.contract.StageType;
import io.hamstring.contract.records.AuditRecord;
import io.hamstring.contract.records.AuditRecord.Outcome;
import io.hamstring.contract.records.DeadLetterHeaders;
import io.hamstring.contract.records.SourceRecordIds;
import io.hamstring.contract.records.TimeHeader;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Audits a stage "filter" that reads "in" and writes "a" and "b". */
class AuditTest {

  private static final Stage FILTER =
      TestStage.of("filter", StageType.CUSTOM, "letters", "in", "a", "b");

  private static final TopicPartition IN = new TopicPartition("in", 0);

  private Audit audit;
  private long outputs;

  @BeforeEach
  void createStageWithThreeInputRecords() {
    audit = new Audit(List.of(FILTER), AuditScope.EVERYTHING);
    input("in", 0, 1, 2);
  }

  /**
   * Each row has the record ids of the stage's outputs, those of its audit records, and the
   * expected result.
   */
  @ParameterizedTest(name = "{0} and {1}: lost {2}, doubled {3}, unknown {4}")
  @CsvSource(
      textBlock =
          """
          'in-0-0/0 in-0-1/0 in-0-2/0',                     '',                    0, 0, 0
          'in-0-0..2/0',                                    '',                    0, 0, 0
          'in-0-0,2/0',                                     'in-0-1/0',            0, 0, 0
          '',                                               'in-0-0..2/0',         0, 0, 0
          'in-0-0/0 in-0-0/1 in-0-1..2/0',                  '',                    0, 0, 0
          'in-0-0/0',                                       '',                    2, 0, 0
          '',                                               '',                    3, 0, 0
          'in-0-0..2/0 in-0-1/0',                           '',                    0, 1, 0
          'in-0-0..2/0 in-0-0..2/0',                        '',                    0, 3, 0
          'in-0-0..1/0 in-0-1..2/0',                        '',                    0, 1, 0
          'in-0-0..2/0 in-0-0..2/0 in-0-0..2/0',            '',                    0, 6, 0
          'in-0-0..2/0',                                    'in-0-1/0',            0, 1, 0
          '',                                               'in-0-0..2/0 in-0-2/0', 0, 1, 0
          'in-0-0..3/0',                                    '',                    0, 0, 1
          'in-0-0..2/0 in-1-0/0',                           '',                    0, 0, 1
          'in-0-0..2/0',                                    'in-0-9/0',            0, 0, 1
          """)
  void countsLostDoubledAndUnknownRecords(
      String outputIds, String auditRecordIds, long lost, long doubled, long unknown) {
    split(outputIds).forEach(id -> output("a", id));
    split(auditRecordIds).forEach(ids -> auditRecord(Outcome.FILTERED, ids, "not relevant"));

    assertThat(result())
        .returns(lost, StageResult::lost)
        .returns(doubled, StageResult::doubled)
        .returns(unknown, StageResult::unknown)
        .returns(lost + doubled + unknown == 0, StageResult::exactlyOnce);
  }

  @Test
  void outputsWithDifferentOrdinalsAreNotDoubled() {
    for (int offset = 0; offset < 3; offset++) {
      output("a", "in-0-" + offset + "/0");
      output("b", "in-0-" + offset + "/1");
    }

    assertThat(result()).matches(StageResult::exactlyOnce).returns(6L, StageResult::out);
  }

  @Test
  void manyOutputsOfALateRecordTakeLittleMemory() {
    int late = 20_000_000;
    input("in", late);
    output("a", "in-0-0..2/0");
    for (int ordinal = 0; ordinal < 25_000; ordinal++) {
      output("a", "in-0-" + late + "/" + ordinal);
    }
    assertThat(result()).matches(StageResult::exactlyOnce);

    output("a", "in-0-0/24999");
    output("b", "in-0-" + late + "/24999");

    assertThat(result().examples()).containsExactly("doubled: in-0-" + late + "/24999");
  }

  @Test
  void rulesThatQuoteTheirRecordsAreCountedTogether() {
    for (int offset = 3; offset < 20_003; offset++) {
      input("in", offset);
      auditRecord(Outcome.FILTERED, "in-0-" + offset + "/0", "order " + offset);
    }

    assertThat(result().dropped()).hasSize(10_001).containsEntry("other rules", 10_000L);
  }

  @Test
  void sameOrdinalOnAnotherTopicIsDoubled() {
    output("a", "in-0-0..2/0");
    output("b", "in-0-1/0");

    assertThat(result().doubled()).isEqualTo(1);
    assertThat(result().examples()).contains("doubled: in-0-1/0");
  }

  @Test
  void lookBackRecordsAreNotDoubled() {
    output("a", "in-0-0..1/0");
    audit.addRecord(
        record(
            "a",
            0,
            outputs++,
            Map.of(
                SourceRecordIds.HEADER, "in-0-2/0",
                SourceRecordIds.LOOK_BACK_HEADER, "in-0-0..1/0")));

    assertThat(result()).matches(StageResult::exactlyOnce).returns(2L, StageResult::lookBack);
  }

  @Test
  void lookBackRecordsDoNotCountAsOutput() {
    audit.addRecord(
        record(
            "a",
            0,
            outputs++,
            Map.of(
                SourceRecordIds.HEADER, "in-0-2/0",
                SourceRecordIds.LOOK_BACK_HEADER, "in-0-0..1/0")));

    assertThat(result().lost()).isEqualTo(2);
  }

  @Test
  void countsRecordsWithoutOutputByReason() {
    auditRecord(Outcome.INVALID, "in-0-0/0", "src_ip: IpAddress");
    auditRecord(Outcome.FILTERED, "in-0-1/0", "status_code");
    auditRecord(Outcome.DELIVERED, "in-0-2/0", "file");
    input("in", 3, 4, 5);
    auditRecord(Outcome.DEAD_LETTERED, "in-0-3..4/0", "not JSON");
    auditRecord(Outcome.SKIPPED, "in-0-5/0", null);
    deadLetter(3);
    deadLetter(4);

    assertThat(result())
        .matches(StageResult::exactlyOnce)
        .returns(
            Map.of(
                "src_ip: IpAddress",
                1L,
                "dead-lettered: not JSON",
                2L,
                "skipped: no rule named",
                1L),
            StageResult::rejected)
        .returns(Map.of("status_code", 1L), StageResult::dropped)
        .returns(Map.of("file", 1L), StageResult::delivered);
  }

  @ParameterizedTest
  @CsvSource(
      value = {"null", "nonsense", "other-0-1/0"},
      nullValues = "null")
  void outputWithoutAnInputOfItsStageIsUntraced(String recordId) {
    output("a", "in-0-0..2/0");
    output("b", recordId);

    assertThat(result())
        .returns(1L, StageResult::untraced)
        .returns(0L, StageResult::doubled)
        .returns(false, StageResult::exactlyOnce);
  }

  @Test
  void offsetsMayHaveGaps() {
    input("in", 1_000_000, 5_000_000);
    output("a", "in-0-0..2,1000000,5000000/0");

    assertThat(result()).matches(StageResult::exactlyOnce).returns(5L, StageResult::in);
  }

  @Test
  void countsEachStageOfAChainSeparately() {
    audit =
        new Audit(
            List.of(stage("first", "in", "mid"), stage("second", "mid", "end")),
            AuditScope.EVERYTHING);
    input("in", 0, 1, 2);
    for (int offset = 0; offset < 3; offset++) {
      audit.addRecord(
          record("mid", 4, offset, Map.of(SourceRecordIds.HEADER, "in-0-" + offset + "/0")));
    }
    audit.addRecord(record("end", 0, 0, Map.of(SourceRecordIds.HEADER, "mid-4-0..1/0")));

    assertThat(audit.results()).extracting(StageResult::in).containsExactly(3L, 3L);
    assertThat(audit.results()).extracting(StageResult::lost).containsExactly(0L, 1L);
    assertThat(audit.results().get(1).examples()).containsExactly("lost: mid-4-2");
  }

  @Test
  void stagesSharingTopicsMayEachWriteARecordOnce() {
    audit =
        new Audit(
            List.of(stage("one", "in", "alerts"), stage("other", "in", "alerts")),
            AuditScope.EVERYTHING);
    input("in", 0);
    output("alerts", "in-0-0/0");
    output("alerts", "in-0-0/0");
    assertThat(audit.results()).allMatch(StageResult::exactlyOnce);

    output("alerts", "in-0-0/0");

    assertThat(audit.results()).extracting(StageResult::doubled).containsExactly(1L, 0L);
  }

  @Test
  void outputCountsForTheStageInItsHeader() {
    audit =
        new Audit(
            List.of(stage("one", "in", "alerts"), stage("other", "in", "alerts")),
            AuditScope.EVERYTHING);
    input("in", 0);
    outputWithStageHeader("alerts", "in-0-0/0", "other");
    assertThat(audit.results()).extracting(StageResult::lost).containsExactly(1L, 0L);

    outputWithStageHeader("alerts", "in-0-0/0", "other");
    outputWithStageHeader("alerts", "in-0-0/0", "nobody");

    assertThat(audit.results()).extracting(StageResult::lost).containsExactly(1L, 0L);
    assertThat(audit.results()).extracting(StageResult::doubled).containsExactly(0L, 1L);
    assertThat(audit.results().get(0).untraced()).isEqualTo(1);
  }

  @Test
  void recordMissingOnOneOfTwoOutputTopicsIsLost() {
    audit =
        new Audit(
            List.of(TestStage.of("filter", StageType.PREFILTER, null, "in", "a", "b")),
            AuditScope.EVERYTHING);
    input("in", 0, 1, 2);
    output("a", "in-0-0/0");
    output("b", "in-0-0/1");
    output("a", "in-0-1/0");
    auditRecord(Outcome.FILTERED, "in-0-2/0", "not relevant");

    assertThat(result().lost()).isEqualTo(1);
    assertThat(result().examples()).containsExactly("lost: in-0-1");
  }

  @Test
  void deadLetterNeedsAnAuditRecordAndTheRecordItself() {
    output("a", "in-0-0/0");
    auditRecord(Outcome.DEAD_LETTERED, "in-0-1/0", "poison");
    deadLetter(2);
    assertThat(result().lost()).isEqualTo(2);

    deadLetter(1);
    auditRecord(Outcome.DEAD_LETTERED, "in-0-2/0", "poison");
    assertThat(result()).matches(StageResult::exactlyOnce);

    deadLetter(2);
    assertThat(result().doubled()).isEqualTo(1);
  }

  @Test
  void deadLettersOfOtherStagesOrTopicsAreIgnored() {
    auditRecord(Outcome.DEAD_LETTERED, "in-0-0..2/0", "poison");
    deadLetter("letters", "other", 0);
    deadLetter("elsewhere", "filter", 1);
    deadLetter(2);

    assertThat(result().lost()).isEqualTo(2);
  }

  @Test
  void auditRecordOfAnUnknownStageIsAnError() {
    var record = new AuditRecord("ghost", "in-0-0/0", Outcome.FILTERED, "rule");

    assertThatThrownBy(() -> audit.addAuditRecord(record)).hasMessageContaining("'ghost'");
  }

  @Test
  void inSharedTopicsOnlyTheRecordsOfThisRunCount() {
    long first = 5_000_000_000L;
    var in = new TopicPartition("in", 0);
    var start =
        new RunStart(Map.of(new TopicPartition("a", 0), 1L), Map.of("filter", Map.of(in, first)));
    var scope = new AuditScope(start, Map.of("filter", Map.of(in, first + 3)));
    audit = new Audit(List.of(FILTER), scope);

    input("in", first - 1, first, first + 1, first + 2, first + 3);
    output("a", "in-0-" + first + "/0");
    output("a", "in-0-" + first + "/0");
    output("a", null);
    output("a", "in-0-" + (first + 1) + "/0");
    output("a", "in-0-" + (first + 1) + "/0");
    audit.addAuditRecord(new AuditRecord("another", "in-0-1/0", Outcome.FILTERED, "rule"));

    assertThat(result())
        .returns(3L, StageResult::in)
        .returns(0L, StageResult::untraced)
        .returns(
            List.of("doubled: in-0-5000000001/0", "lost: in-0-5000000002"), StageResult::examples);
  }

  @Test
  void deadLettersAreCountedByTheirMessages() {
    var messages = List.of("invalid", "no destination", "no destination");
    for (int offset = 0; offset < messages.size(); offset++) {
      var headers =
          Map.of(
              DeadLetterHeaders.STAGE,
              "filter",
              DeadLetterHeaders.TOPIC,
              "in",
              DeadLetterHeaders.PARTITION,
              "0",
              DeadLetterHeaders.OFFSET,
              String.valueOf(offset),
              DeadLetterHeaders.PREFIX + "message",
              messages.get(offset));
      audit.addDeadLetter(record("letters", 0, offset, headers));
    }

    assertThat(result().deadLetters().topic()).isEqualTo("letters");
    assertThat(result().deadLetters().reasons())
        .containsExactly(Map.entry("no destination", 2L), Map.entry("invalid", 1L));
  }

  @ParameterizedTest(name = "written {0}, held {1}: lost {2}, doubled {3}, unknown {4}")
  @CsvSource(
      textBlock =
          """
          'in-0-2/0 in-0-0/0 in-0-1/0', '',      0, 0, 0
          'in-0-2/0',                   '0 1',   0, 0, 0
          'in-0-2/0',                   '0',     1, 0, 0
          'in-0-2/0 in-0-2/0',          '0 1',   0, 1, 0
          'in-0-2/0',                   '0 1 2', 0, 1, 0
          'in-0-2/0',                   '0 1 7', 0, 0, 1
          """)
  void aRecordInASortsBufferIsNeitherLostNorWritten(
      String outputIds, String held, long lost, long doubled, long unknown) {
    auditSort();
    input("in", 0, 1, 2);
    split(outputIds).forEach(id -> output("a", id));
    split(held).forEach(offset -> audit.addHeld("filter", IN, Long.parseLong(offset)));

    assertThat(result())
        .returns(lost, StageResult::lost)
        .returns(doubled, StageResult::doubled)
        .returns(unknown, StageResult::unknown);
  }

  @Test
  void theSummaryCountsTheLateAndHeldRecordsOfASort() {
    auditSort();
    input("in", 0, 1, 2, 3);
    // This record was late in an earlier sort.
    audit.addRecord(record("in", 0, 4, Map.of(TimeHeader.LATE_NAME, "5")));
    for (var id : List.of("in-0-0/0", "in-0-4/0")) {
      var headers = Map.of(SourceRecordIds.HEADER, id, TimeHeader.LATE_NAME, "5");
      audit.addRecord(record("a", 0, outputs++, headers));
    }
    auditRecord(Outcome.SKIPPED, "in-0-1..2/0", AuditRecord.LATE);
    audit.addHeld("filter", IN, 3);

    var report = new AuditReport(5, 1, 0, 0, null, List.of(), null, null, audit.results(), null);

    assertThat(result().sort()).isEqualTo(new AuditReport.SortResult(2, 1, 1));
    assertThat(report.exactlyOnce()).isTrue();
    assertThat(report.summary()).endsWith("; 3 arrived late; 1 still held by a sort");
    assertThat(report.details()).anyMatch(line -> line.contains("increase config.lateness"));
  }

  @Test
  void aCopiedLookBackHeaderDoesNotCount() {
    var record = record("a", 0, 0, Map.of(SourceRecordIds.LOOK_BACK_HEADER, "earlier-0-1..5/0"));
    record.headers().add(SourceRecordIds.HEADER, "in-0-0/0".getBytes(StandardCharsets.US_ASCII));
    audit.addRecord(record);

    assertThat(result()).returns(1L, StageResult::out).returns(0L, StageResult::lookBack);
  }

  @Test
  void theOutputsOfTimersAreTracedAndTheirDuplicatesFound() {
    auditRecord(Outcome.FILTERED, "in-0-0..2/0", "no output");
    var timer = "in-0-timer:5-0123456789abcdef@";
    output("a", timer + "1/0");
    output("b", timer + "1/1");
    output("a", timer + "2/0");
    assertThat(result().exactlyOnce()).isTrue();
    assertThat(result().timers().outputs()).isEqualTo(3);

    output("a", timer + "1/0");
    output("a", "other-0-timer:5-0123456789abcdef@1/0");

    assertThat(result().doubled()).isOne();
    assertThat(result().untraced()).isOne();
    assertThat(result().examples()).contains("doubled: " + timer + "1/0");
  }

  private void auditSort() {
    var sort = TestStage.of("filter", StageType.SORT, "letters", "in", "a");
    audit = new Audit(List.of(sort), AuditScope.EVERYTHING);
  }

  private void input(String topic, long... offsets) {
    for (long offset : offsets) {
      audit.addRecord(record(topic, 0, offset, Map.of()));
    }
  }

  private void output(String topic, String recordId) {
    var headers =
        recordId == null ? Map.<String, String>of() : Map.of(SourceRecordIds.HEADER, recordId);
    audit.addRecord(record(topic, 0, outputs++, headers));
  }

  private void auditRecord(Outcome outcome, String sources, String rule) {
    audit.addAuditRecord(new AuditRecord("filter", sources, outcome, rule));
  }

  private void outputWithStageHeader(String topic, String recordId, String stage) {
    audit.addRecord(
        record(
            topic,
            0,
            outputs++,
            Map.of(SourceRecordIds.HEADER, recordId, SourceRecordIds.STAGE_HEADER, stage)));
  }

  private void deadLetter(long offset) {
    deadLetter("letters", "filter", offset);
  }

  private void deadLetter(String topic, String stage, long offset) {
    audit.addDeadLetter(
        record(
            topic,
            0,
            0,
            Map.of(
                DeadLetterHeaders.STAGE,
                stage,
                DeadLetterHeaders.TOPIC,
                "in",
                DeadLetterHeaders.PARTITION,
                "0",
                DeadLetterHeaders.OFFSET,
                Long.toString(offset))));
  }

  private static ConsumerRecord<byte[], byte[]> record(
      String topic, int partition, long offset, Map<String, String> headers) {
    var record = new ConsumerRecord<byte[], byte[]>(topic, partition, offset, null, null);
    // As in a worker, the record ID precedes the look-back.
    new TreeMap<>(headers)
        .reversed()
        .forEach(
            (name, value) -> record.headers().add(name, value.getBytes(StandardCharsets.US_ASCII)));
    return record;
  }

  private static Stage stage(String name, String input, String output) {
    return TestStage.of(name, StageType.DETECTOR, null, input, output);
  }

  private StageResult result() {
    return audit.results().get(0);
  }

  private static List<String> split(String ids) {
    return ids.isEmpty() ? List.of() : List.of(ids.split(" "));
  }
}
