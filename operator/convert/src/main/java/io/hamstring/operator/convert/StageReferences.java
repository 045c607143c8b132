package io.hamstring.operator.convert;

import java.util.ArrayList;
import java.util.List;

/** Finds the settings of a HAMSTRING configuration that name a stage which does not exist. */
final class StageReferences {

  private static final List<String> OF_DETECTORS =
      List.of(
          "upstream_detector_name",
          "source_detector_name",
          "input_detector_name",
          "next_detectors",
          "produce_detector_topics");

  private final List<String> problems = new ArrayList<>();

  private StageReferences() {}

  /** One sentence for each unknown name, with the names that exist. */
  static List<String> unknownIn(ConfigNode pipeline) {
    var collectors = pipeline.at("log_collection", "collectors").items();
    var prefilters = pipeline.at("log_filtering").items();
    var inspectors = pipeline.at("data_inspection").items();
    var detectors = pipeline.at("data_analysis").items();
    var references = new StageReferences();
    references.require(prefilters, "collector_name");
    references.check(prefilters, "collector_name", "collector", collectors);
    references.require(inspectors, "prefilter_name");
    references.check(inspectors, "prefilter_name", "prefilter", prefilters);
    references.check(detectors, "inspector_name", "inspector", inspectors);
    OF_DETECTORS.forEach(key -> references.check(detectors, key, "detector", detectors));
    return references.problems;
  }

  private void require(List<ConfigNode> stages, String key) {
    stages.stream()
        .map(stage -> stage.at(key))
        .filter(setting -> setting.text().isEmpty())
        .forEach(setting -> problems.add(setting.path() + ": is missing."));
  }

  private void check(List<ConfigNode> stages, String key, String kind, List<ConfigNode> targets) {
    var known = targets.stream().map(target -> target.at("name").text().orElse(kind)).toList();
    for (var stage : stages) {
      var setting = stage.at(key);
      setting.names().stream()
          .filter(name -> !known.contains(name))
          .forEach(
              name ->
                  problems.add(
                      "%s: no %s is named %s; the file has %s."
                          .formatted(
                              setting.path(),
                              kind,
                              name,
                              known.isEmpty() ? "none" : String.join(", ", known))));
    }
  }
}
