package io.hamstring.dns.inspector;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.dns.format.DeterministicId;
import io.hamstring.dns.format.LogLineBatch;
import io.hamstring.dns.format.LogLineBatch.MalformedBatchException;
import io.hamstring.dns.format.OutputLimits;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.util.List;
import java.util.Map;

/**
 * The inspector stage: forwards batches, split by client. Each client's lines get a new batch id.
 */
public record InspectorProcessor(OutputLimits limits, List<String> topics)
    implements LogLineBatch.Processor {

  // HAMSTRING's names.
  private static final String ALL = "NoInspector";
  private static final String TIME_SERIES = "StreamADInspector";

  public static StageProcessor<?> of(ConfigSection config, List<String> topics) {
    var name = config.choice("inspectorClassName", List.of(ALL, TIME_SERIES), each -> each, ALL);
    var all = new InspectorProcessor(OutputLimits.of(config), topics);
    return name.equals(ALL)
        ? all
        : new TimeSeriesInspectorProcessor(TimeSeriesInspector.of(config), all);
  }

  @Override
  public void process(InputRecord record, LogLineBatch document, Result.Builder result)
      throws MalformedBatchException {
    forward(record, document, document.linesByClient(), result);
  }

  void forward(
      InputRecord record,
      LogLineBatch document,
      Map<String, List<JsonNode>> byClient,
      Result.Builder result) {
    if (!byClient.isEmpty()) {
      byClient.forEach((client, lines) -> write(record, document, client, lines, result));
    } else {
      result.withoutOutput(record, RecordOutcome.FILTERED, "no lines");
    }
  }

  private void write(
      InputRecord record,
      LogLineBatch document,
      String client,
      List<JsonNode> lines,
      Result.Builder result) {
    var key = client.getBytes(UTF_8);
    int part = 0;
    for (var texts : limits.split(LogLineBatch.texts(lines), text -> text.length)) {
      var role = "suspicious/" + client + (part == 0 ? "" : "/" + part);
      var value =
          LogLineBatch.encode(
              DeterministicId.batchRow(record.id(), role),
              DeterministicId.of(record.id(), role),
              document.begin(),
              document.end(),
              texts);
      for (var topic : topics) {
        result.output(topic, key, value, record);
      }
      part++;
    }
  }
}
