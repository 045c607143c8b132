package io.hamstring.operator.convert;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes a converted pipeline, with comments on the lines that change once HAMSTRING has been
 * stopped. The last command in the migration guide acts on these comments, which preserves the
 * user's other edits.
 */
public final class PipelineYaml {

  static final String DELETE_LATER = "# delete after the move";
  private static final String ADD_LATER = "# add after the move: ";

  private static final ObjectMapper YAML =
      new ObjectMapper(
          YAMLFactory.builder()
              .disable(YAMLGenerator.Feature.SPLIT_LINES)
              .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
              .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
              .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
              .build());

  private PipelineYaml() {}

  public static String of(ConversionResult result) throws JsonProcessingException {
    var resource = result.resource().deepCopy();
    var stages = resource.withObject("/spec").remove("stages");
    var lines = new ArrayList<>(lines(resource));
    lines.add("  stages:");
    for (var stage : stages) {
      JsonNode withoutConfig = stage.<ObjectNode>deepCopy().without("config");
      lines(List.of(withoutConfig)).forEach(line -> lines.add("  " + line));
      var config = config(stage);
      if (stage.path("type").asText().equals("collector") && !feedsTimeSeries(stage, stages)) {
        config.add(ADD_LATER + "lookBackLines: 0");
      }
      if (!config.isEmpty()) {
        lines.add(
            marked("    config:", config.stream().allMatch(line -> line.endsWith(DELETE_LATER))));
        config.forEach(line -> lines.add("      " + line));
      }
    }
    return String.join("\n", lines) + "\n";
  }

  private static List<String> config(JsonNode stage) throws JsonProcessingException {
    var rules = CopiedRules.of(stage);
    var lines = new ArrayList<String>();
    for (var setting : stage.path("config").properties()) {
      var key = setting.getKey();
      if (key.equals(CopiedRules.KEY) && rules.all().stream().anyMatch(rules::isTemporary)) {
        lines.add(marked(key + ":", rules.areAllTemporary()));
        for (var rule : rules.all()) {
          lines.addAll(
              rules.isTemporary(rule) ? List.of(marked("- " + rule, true)) : lines(List.of(rule)));
        }
      } else {
        boolean isTemporary =
            key.equals("keyBy") || (key.equals("relevanceMethod") && rules.areAllTemporary());
        lines(Map.ofEntries(setting)).forEach(line -> lines.add(marked(line, isTemporary)));
      }
    }
    return lines;
  }

  /**
   * Whether the collector feeds a time series inspector. Such a collector keeps its {@code
   * lookBackLines} after the migration. That setting repeats lines of the previous batch, and the
   * inspector evaluates those lines too.
   */
  private static boolean feedsTimeSeries(JsonNode collector, JsonNode stages) {
    return readers(collector, stages)
        .flatMap(prefilter -> readers(prefilter, stages))
        .anyMatch(
            inspector ->
                inspector
                    .at("/config/inspectorClassName")
                    .asText()
                    .equals(InspectorConverter.STREAM_AD));
  }

  private static Stream<JsonNode> readers(JsonNode stage, JsonNode stages) {
    return stages
        .valueStream()
        .filter(
            other -> other.at("/inputs/stages").valueStream().anyMatch(stage.get("name")::equals));
  }

  private static String marked(String line, boolean isTemporary) {
    return isTemporary ? line + " " + DELETE_LATER : line;
  }

  private static List<String> lines(Object value) throws JsonProcessingException {
    return YAML.writeValueAsString(value).lines().toList();
  }
}
