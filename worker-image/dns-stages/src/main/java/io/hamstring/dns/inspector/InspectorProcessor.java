package io.hamstring.dns.inspector;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.dns.format.DeterministicId;
import io.hamstring.dns.format.LogLineBatch;
import io.hamstring.dns.format.LogLineBatch.MalformedBatchException;
import io.hamstring.dns.format.OutputLimits;
import io.hamstring.dns.inspector.TimeSeriesInspector.CountWindow;
import io.hamstring.dns.inspector.TimeSeriesInspector.Finding;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.Result;
import io.hamstring.support.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The inspector stage: forwards suspicious batches, split by client. Each client's lines get a new
 * batch id.
 *
 * @param inspector decides which batches are suspicious; if it is empty, all are
 */
public record InspectorProcessor(
    Optional<TimeSeriesInspector> inspector, OutputLimits limits, List<String> topics)
    implements LogLineBatch.Processor<Map<String, CountWindow>> {

  // HAMSTRING's names.
  private static final String ALL = "NoInspector";
  private static final String TIME_SERIES = "StreamADInspector";

  public static InspectorProcessor of(ConfigSection config, List<String> topics) {
    var name = config.choice("inspectorClassName", List.of(ALL, TIME_SERIES), each -> each, ALL);
    return new InspectorProcessor(
        name.equals(ALL) ? Optional.empty() : Optional.of(TimeSeriesInspector.of(config)),
        OutputLimits.of(config),
        topics);
  }

  @Override
  public Map<String, CountWindow> process(
      InputRecord record,
      LogLineBatch document,
      Map<String, CountWindow> before,
      Result.Builder result)
      throws MalformedBatchException {
    var byClient = document.linesByClient();
    var finding = new Finding(true, before);
    if (inspector.isPresent()) {
      var subnet = record.key() == null ? "" : new String(record.key(), UTF_8);
      finding = inspector.get().inspect(subnet, document, before);
    }
    if (finding.suspicious() && !byClient.isEmpty()) {
      byClient.forEach((client, lines) -> write(record, document, client, lines, result));
    } else {
      var rule = byClient.isEmpty() ? "no lines" : "not suspicious";
      result.withoutOutput(record, RecordOutcome.FILTERED, rule);
    }
    return finding.state();
  }

  private void write(
      InputRecord record,
      LogLineBatch document,
      String client,
      List<JsonNode> lines,
      Result.Builder result) {
    var key = client.getBytes(UTF_8);
    int part = 0;
    for (var texts : limits.split(lines.stream().map(Json::bytes).toList(), text -> text.length)) {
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

  @Override
  public Map<String, CountWindow> initialState() {
    return Map.of();
  }

  /** This many batches rebuild the windows of all remembered subnets. */
  @Override
  public int lookBack() {
    return inspector.isPresent() ? TimeSeriesInspector.MAX_SUBNETS : 0;
  }
}
