package io.hamstring.dns.inspector;

import static io.hamstring.dns.TestLogLines.line;
import static io.hamstring.support.TestRecords.batch;
import static io.hamstring.support.TestRecords.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.dns.TestBatchJson;
import io.hamstring.dns.format.DeterministicId;
import io.hamstring.dns.format.LogLineBatch;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.stage.Result;
import io.hamstring.support.TestStageSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InspectorProcessorTest {

  private static final String A1 = line("10.0.0.1", 1);
  private static final String A2 = line("10.0.0.1", 3);
  private static final String B = line("10.0.0.2", 2);

  @Test
  void eachClientGetsItsOwnBatchWithAStableId() throws Exception {
    var outputs = inspected(Map.of(), TestBatchJson.objects("b", A1, B, A2)).outputs();

    assertThat(outputs)
        .extracting(output -> text(output.key()))
        .containsExactly("10.0.0.1", "10.0.0.2");
    assertThat(outputs).extracting(OutputRecord::ordinal).containsExactly(0, 1);
    assertThat(text(outputs.get(0).value()))
        .isEqualTo(
            "{\"batch_tree_row_id\":\""
                + DeterministicId.batchRow("in-3-100", "suspicious/10.0.0.1")
                + "\",\"batch_id\":\""
                + DeterministicId.of("in-3-100", "suspicious/10.0.0.1")
                + "\",\"begin_timestamp\":\"2025-06-01T12:00:00\","
                + "\"end_timestamp\":\"2025-06-01T12:00:59\",\"data\":["
                + A1
                + ","
                + A2
                + "]}");
  }

  @Test
  void maxEventsSplitsAClientsBatch() throws Exception {
    var outputs = inspected(Map.of("maxEvents", 1), TestBatchJson.quoted("b", A1, B, A2)).outputs();

    assertThat(outputs).hasSize(3);
    assertThat(outputs).extracting(OutputRecord::ordinal).containsExactly(0, 1, 2);
    assertThat(LogLineBatch.parse(outputs.get(0).value()).batchId())
        .isNotEqualTo(LogLineBatch.parse(outputs.get(1).value()).batchId());
  }

  @Test
  void aLineWithoutAClientAndABatchWithoutLinesAreAccountedFor() throws Exception {
    var result = inspected(Map.of(), TestBatchJson.objects("b", "{}"), TestBatchJson.objects("c"));

    assertThat(result.rejectedRecords())
        .extracting(RejectedRecord::reason)
        .containsExactly("a line of the batch has no src_ip");
    assertThat(result.recordsWithoutOutput())
        .extracting(RecordWithoutOutput::rule)
        .containsExactly("no lines");
  }

  @Test
  void earlierBatchesDecideWhetherABatchIsSuspicious() throws Exception {
    var model = Map.of("model", "ZScoreDetector", "modelArgs", Map.of("windowLen", 2));
    var config =
        Map.<String, Object>of(
            "inspectorClassName",
            "StreamADInspector",
            "timeRange",
            1,
            "timeType",
            "h",
            "models",
            List.of(model));

    var result =
        inspected(
            config,
            TestBatchJson.objects("b", A1),
            TestBatchJson.objects("c", A1),
            TestBatchJson.objects("d", A1, A2));

    assertThat(result.outputs())
        .singleElement()
        .satisfies(output -> assertThat(text(output.value())).contains(A1 + "," + A2));
    assertThat(result.recordsWithoutOutput())
        .extracting(RecordWithoutOutput::rule)
        .containsExactly("not suspicious", "not suspicious");
  }

  private static Result<Object> inspected(Map<String, Object> config, String... batches)
      throws Exception {
    var output = new Output("out", StageType.DETECTOR);
    var inspector = TestStageSettings.processor(StageType.INSPECTOR, config, output);
    return inspector.process(batch(batches), inspector.initialState());
  }
}
