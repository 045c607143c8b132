package io.hamstring.dns.prefilter;

import static io.hamstring.dns.TestLogLines.line;
import static io.hamstring.support.TestRecords.batch;
import static io.hamstring.support.TestRecords.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.dns.TestBatchJson;
import io.hamstring.dns.format.DeterministicId;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.stage.Result;
import io.hamstring.support.TestStageSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PrefilterProcessorTest {

  private static final String YES = line("10.0.0.1", 1, "a.com", "NXDOMAIN");
  private static final String NO = line("10.0.0.1", 2, "b.com", "NOERROR");
  private static final List<String> CODES = List.of("NOERROR", "NXDOMAIN");
  private static final Map<String, Object> DGA =
      Map.of(
          "relevanceMethod",
          "check_dga_relevance",
          "requiredLogInformation",
          List.of(
              List.of("ts", "Timestamp"),
              List.of("src_ip", "IpAddress"),
              List.of("status_code", "ListItem", CODES, List.of("NXDOMAIN"))));

  @Test
  void irrelevantLinesAreRemovedAndTheOthersBecomeObjects() throws Exception {
    var result = filtered(DGA, TestBatchJson.quoted("b", YES, NO, YES));

    assertThat(text(result.outputs().get(0).value()))
        .isEqualTo(
            "{\"batch_tree_row_id\":\""
                + DeterministicId.batchRow("in-3-100", "prefilter")
                + "\",\"batch_id\":\"b\",\"begin_timestamp\":\"2025-06-01T12:00:00\","
                + "\"end_timestamp\":\"2025-06-01T12:00:59\",\"data\":["
                + YES
                + ","
                + YES
                + "]}");
  }

  @Test
  void aBatchWithoutRelevantLinesIsDropped() throws Exception {
    var result = filtered(DGA, TestBatchJson.quoted("b", NO), TestBatchJson.quoted("c"));

    assertThat(result.outputs()).isEmpty();
    assertThat(result.recordsWithoutOutput())
        .extracting(RecordWithoutOutput::outcome)
        .containsExactly(RecordOutcome.FILTERED, RecordOutcome.FILTERED);
    assertThat(result.recordsWithoutOutput())
        .extracting(RecordWithoutOutput::rule)
        .containsExactly("check_dga_relevance", "check_dga_relevance");
  }

  @Test
  void withoutACheckAllLinesAreKept() throws Exception {
    var result = filtered(Map.of(), TestBatchJson.objects("b", YES, NO));

    assertThat(text(result.outputs().get(0).value())).contains("a.com").contains("b.com");
  }

  @Test
  void theCollectorsRulesDecideWhatIsRelevant() throws Exception {
    var rules =
        List.of(
            List.of("ts", "Timestamp"),
            List.of("src_ip", "IpAddress"),
            List.of("domain_name", "ListItem", List.of("a.com", "b.com"), List.of("b.com")));
    var config =
        Map.<String, Object>of(
            "relevanceMethod", "check_dga_relevance", "requiredLogInformation", rules);

    var result = filtered(config, TestBatchJson.quoted("b", YES, NO));

    assertThat(text(result.outputs().get(0).value())).contains("b.com").doesNotContain("a.com");
  }

  @Test
  void invalidBatchesAreRejectedWithTheReason() throws Exception {
    var result = filtered(Map.of(), "garbage", TestBatchJson.quoted("b", YES));

    assertThat(result.rejectedRecords())
        .extracting(RejectedRecord::reason)
        .containsExactly("not a batch: the value is not valid JSON");
    assertThat(result.outputs()).hasSize(1);
  }

  private static Result<Object> filtered(Map<String, Object> config, String... batches)
      throws Exception {
    var output = new Output("out", StageType.INSPECTOR);
    return TestStageSettings.processor(StageType.PREFILTER, config, output)
        .process(batch(batches), null);
  }
}
