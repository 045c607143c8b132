package io.hamstring.operator.convert;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** Converts the settings of HAMSTRING's inspectors. */
final class InspectorConverter {

  static final String STREAM_AD = "StreamADInspector";

  private static final String NO_INSPECTOR = "NoInspector";
  private static final String DEFAULT_MODEL = "ZScoreDetector";
  private static final Set<String> MODELS = Set.of(DEFAULT_MODEL, "MadDetector");
  private static final Map<String, Duration> UNITS =
      Map.of(
          "us", Duration.ofNanos(1_000),
          "ms", Duration.ofMillis(1),
          "s", Duration.ofSeconds(1),
          "m", Duration.ofMinutes(1),
          "h", Duration.ofHours(1));

  private InspectorConverter() {}

  static void convert(
      ConfigNode configNode, String stage, ObjectNode config, ConversionResult result) {
    var className = configNode.at("inspector_class_name").text().orElse(NO_INSPECTOR);
    if (className.equals(STREAM_AD) && !seesNothing(configNode)) {
      convertStreamAd(configNode, config, result);
      return;
    }
    config.put("inspectorClassName", NO_INSPECTOR);
    if (className.equals(STREAM_AD)) {
      configNode.raw();
      result.decision(
          stage
              + ": forwards all batches (NoInspector). HAMSTRING counts lines in sub-second"
              + " intervals, but its sensor writes whole seconds, so almost nothing reaches"
              + " the detector. To re-enable inspection, use StreamADInspector with timeType:"
              + " s.");
    } else if (!className.equals(NO_INSPECTOR)) {
      result.decision(
          ("%s: forwards all batches (NoInspector), because %s is not supported. To filter"
                  + " batches, write a custom stage.")
              .formatted(stage, className));
    }
  }

  /**
   * Whether the inspector counts lines in intervals of less than a second. The timestamps of
   * HAMSTRING's sensor are whole seconds, so nearly all intervals are empty, and nearly no batch is
   * suspicious.
   */
  private static boolean seesNothing(ConfigNode configNode) {
    var unit = UNITS.get(configNode.at("time_type").text().orElse("ms"));
    int range = configNode.at("time_range").number().orElse(20);
    return unit != null && unit.multipliedBy(range).compareTo(Duration.ofSeconds(1)) < 0;
  }

  private static void convertStreamAd(
      ConfigNode configNode, ObjectNode config, ConversionResult result) {
    var mode = configNode.at("mode").text().orElse("univariate");
    var model =
        configNode.at("models").items().stream()
            .findFirst()
            .flatMap(first -> first.at("model").text())
            .orElse(DEFAULT_MODEL);
    if (!mode.equals("univariate") || !MODELS.contains(model)) {
      result.decision(
          "%s: the model ZScoreDetector replaces %s %s, which is not supported. Check anomalyThreshold and scoreThreshold, or set inspectorClassName: NoInspector to check all batches."
              .formatted(configNode.path(), mode, model));
      model = DEFAULT_MODEL;
    }
    config.put("inspectorClassName", STREAM_AD);
    var converted = config.putArray("models").addObject().put("model", model);
    configNode.at("models").items().stream()
        .findFirst()
        .flatMap(first -> first.at("model_args", "window_len").number())
        .ifPresent(length -> converted.putObject("modelArgs").put("windowLen", length));
    configNode.copyNumber("anomaly_threshold", config, "anomalyThreshold");
    configNode.copyNumber("score_threshold", config, "scoreThreshold");
    configNode.copy("time_type", config, "timeType");
    configNode.copyNumber("time_range", config, "timeRange");
  }
}
