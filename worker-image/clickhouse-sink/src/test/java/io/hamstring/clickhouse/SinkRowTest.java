package io.hamstring.clickhouse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.clickhouse.SinkRow.InvalidRowException;
import io.hamstring.contract.names.MonitoringTopics;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class SinkRowTest {

  static Stream<String> tables() {
    return MonitoringTopics.tables().stream();
  }

  @Test
  void everyMonitoringTopicHasItsTable() {
    assertThat(Stream.of(SinkTable.values()).map(SinkTable::viewName))
        .containsExactlyElementsOf(MonitoringTopics.tables());
  }

  @ParameterizedTest
  @MethodSource("tables")
  void everyTableAcceptsHamstringsRows(String table) throws Exception {
    assertThat(row(table, TestMonitoringRows.of(table)))
        .startsWith(
            "{\"topic_id\":\"an-id\",\"topic_partition\":3,\"topic_offset\":100,"
                + "\"written\":1748779200,");
  }

  @Test
  void aBatchWithoutAParentHasAnEmptyParent() throws Exception {
    assertThat(row("batch_tree", TestMonitoringRows.of("batch_tree")))
        .contains("\"parent_batch_row_id\":\"\"");
  }

  @Test
  void aTimeIsStoredInSecondsAndMicroseconds() throws Exception {
    assertThat(row("server_logs", TestMonitoringRows.serverLog("m")))
        .contains("\"timestamp_in\":1748779200,\"timestamp_in_us\":1748779200250000");
  }

  @Test
  void aMissingTimeIsReplacedByTheRecordsTimestamp() throws Exception {
    assertThat(row("logline_to_batches", TestMonitoringRows.of("logline_to_batches")))
        .contains("\"timestamp\":1748779200,\"timestamp_us\":1748779200000000");
  }

  @Test
  void anUnpairedSurrogateIsReplaced() throws Exception {
    assertThat(
            row("server_logs", TestMonitoringRows.serverLog("\\ud83d and \\ud83d\\ude00 \\u0000")))
        .contains("\"? and \\ud83d\\ude00 \\u0000\"");
  }

  @Test
  void listsAndObjectsAreStoredAsJson() throws Exception {
    var alert =
        TestMonitoringRows.of("alerts")
            .replace("\"[\\\"a.b\\\"]\"", "[\"a.b\"]")
            .replace("\"{}\"", "{}");
    assertThat(row("alerts", alert)).contains("\"[\\\"a.b\\\"]\"", "\"result\":\"{}\"");
  }

  @ParameterizedTest(name = "{1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          server_logs      | nonsense                                             | not a JSON object
          server_logs      | []                                                   | not a JSON object
          server_logs      | {"message_id":"m"}                                   | message_text is missing
          server_logs      | {"message_id":"m","message_text":"t","timestamp_in":"today"} | timestamp_in is not a time
          server_logs      | {"message_id":"m","message_text":"t","timestamp_in":"1969-01-01 00:00:00"} | timestamp_in is not between 1970 and 2106
          fill_levels      | {"stage":"x","entry_type":"y","entry_count":-1}      | entry_count is not a non-negative integer
          fill_levels      | {"stage":"x","entry_type":"y","entry_count":1.5}     | entry_count is not a non-negative integer
          fill_levels      | {"stage":"x","entry_type":"y","entry_count":1e99999} | entry_count is not a non-negative integer
          fill_levels      | {"stage":"x","entry_type":"y","entry_count":"many"}  | entry_count is not a number
          fill_levels      | {"stage":"x","entry_type":"y"}                       | entry_count is missing
          logline_timestamps | {"logline_id":"l","stage":"x","status":"s","is_active":2} | is_active is neither true nor false
          alerts           | {"src_ip":"i","suspicious_batch_id":"s","overall_score":1e999,"domain_names":"","result":""} | overall_score is not a finite number
          """)
  void anInvalidRowIsReportedWithTheReason(String table, String value, String reason) {
    assertThatThrownBy(() -> row(table, value))
        .isInstanceOf(InvalidRowException.class)
        .hasMessage(reason);
  }

  @Test
  void aTombstoneIsNotARow() {
    assertThatThrownBy(() -> row("server_logs", null)).hasMessage("the record has no value");
  }

  @Test
  void insertsAreSplitBySizeAndByNumberOfDays() throws Exception {
    var values = Stream.generate(() -> TestMonitoringRows.serverLog("m")).limit(120);
    var batch =
        TestMonitoringRows.batchAt("server_logs", 0, 86_400_000L, values.toArray(String[]::new));
    var rows = new ArrayList<SinkRow>();
    for (var each : batch.records()) {
      rows.add(SinkRow.of(SinkTable.SERVER_LOGS, "an-id", each));
    }
    assertThat(SinkRow.split(rows, 1_000))
        .extracting(insert -> insert.size())
        .containsExactly(50, 50, 20);
    assertThat(SinkRow.split(rows, 45))
        .extracting(insert -> insert.size())
        .containsExactly(45, 45, 30);
    assertThat(new String(SinkRow.toJsonLines(rows.subList(0, 2)), UTF_8).lines()).hasSize(2);
  }

  private static String row(String table, String value) throws InvalidRowException {
    var record = TestMonitoringRows.batch(table, value).records().get(0);
    return new String(
        SinkRow.of(SinkTable.byName(table).orElseThrow(), "an-id", record).json(), UTF_8);
  }
}
