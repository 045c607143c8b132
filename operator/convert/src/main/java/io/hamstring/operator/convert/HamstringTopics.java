package io.hamstring.operator.convert;

import static java.util.stream.Collectors.joining;

import io.hamstring.contract.StageType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The names of HAMSTRING's topics and consumer groups. */
record HamstringTopics(ConfigNode prefixes) {

  /** The first part of HAMSTRING's consumer groups; the second part is the topic. */
  private static final Map<StageType, String> GROUPS =
      Map.of(
          StageType.LOGSERVER, "log_storage.",
          StageType.COLLECTOR, "log_collection.",
          StageType.PREFILTER, "log_filtering.",
          StageType.INSPECTOR, "data_inspection.",
          StageType.DETECTOR, "data_analysis.",
          StageType.ALERTER, "data_alerting.");

  String logserverInput(String protocol) {
    return prefixes.at("logserver_in").text().orElse("hamstring_input") + "-" + protocol;
  }

  String alerterInput(String alerter) {
    return prefixes.at("detector_to_alerter").text().orElse("pipeline-detector_to_alerter")
        + "-"
        + alerter;
  }

  /** The consumer group of a stage; empty if a topic has another name in HAMSTRING. */
  Optional<String> groupOf(StageType type, List<String> topics) {
    return otherPrefixes()
            .anyMatch(
                key -> topics.stream().anyMatch(topic -> topic.startsWith("pipeline-" + key + "-")))
        ? Optional.empty()
        : Optional.of(GROUPS.get(type) + String.join("__", topics));
  }

  /** The keys of the prefixes between stages that differ from HAMSTRING's defaults. */
  private Stream<String> otherPrefixes() {
    return prefixes.members().stream()
        .filter(prefix -> !prefix.getKey().equals("logserver_in"))
        .filter(
            prefix -> !prefix.getValue().text().orElse("").equals("pipeline-" + prefix.getKey()))
        .map(Map.Entry::getKey);
  }

  void reportPrefixes(ConversionResult result) {
    var others = otherPrefixes().collect(joining(", "));
    if (!others.isEmpty()) {
      result.decision(
          ("%s: the topics between stages use HAMSTRING's default names, not your prefixes for"
                  + " %s. Migrate the stages on both sides of these topics together, after HAMSTRING"
                  + " has drained the topics.")
              .formatted(prefixes.path(), others));
    }
  }
}
