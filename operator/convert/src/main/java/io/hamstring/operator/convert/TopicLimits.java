package io.hamstring.operator.convert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Converts the partition counts and retention settings of topics. HAMSTRING sets them per topic,
 * whereas a pipeline has one value for all topics. Using the largest value loses no record that
 * HAMSTRING would have kept.
 *
 * @param topics the {@code environment.kafka_topics} section
 */
record TopicLimits(ConfigNode topics) {

  private static final int DEFAULT_PARTITIONS = 12;
  private static final List<String> RETENTION = List.of("retention.ms", "retention.bytes");

  /**
   * Orders retention limits by size. A negative value is the largest, because Kafka uses -1 for "no
   * limit".
   */
  private static final Comparator<JsonNode> BY_SIZE =
      Comparator.comparingLong(limit -> limit.asLong() < 0 ? Long.MAX_VALUE : limit.asLong());

  /** Writes {@code partitions} and {@code config} of {@code spec.kafka.topics}. */
  void addTo(ObjectNode spec, ConversionResult result) {
    var merged = new ArrayList<String>();
    var counts = sections().flatMap(section -> section.at("partitions").number().stream()).toList();
    int partitions =
        counts.stream()
            .max(Integer::compare)
            .filter(count -> count != 0)
            .orElse(DEFAULT_PARTITIONS);
    spec.put("partitions", partitions);
    if (counts.stream().distinct().count() > 1) {
      merged.add(partitions + " partitions");
    }
    topics.at("config").raw().stream()
        .flatMap(JsonNode::propertyStream)
        .forEach(
            setting ->
                spec.withObject("/config").put(setting.getKey(), setting.getValue().asText()));
    for (var key : RETENTION) {
      var limits = sections().flatMap(section -> section.at("config", key).raw().stream()).toList();
      // Use the largest limit only if the configuration also sets this limit for all topics.
      // Otherwise some topics use the broker's default, which can be larger than any configured
      // limit.
      if (spec.path("config").has(key) && limits.stream().distinct().count() > 1) {
        var largest = limits.stream().max(BY_SIZE).orElseThrow().asText();
        spec.withObject("/config").put(key, largest);
        merged.add(key + " " + largest);
      } else if (!spec.path("config").has(key) && !limits.isEmpty()) {
        merged.add("the broker's " + key);
      }
    }
    if (!merged.isEmpty()) {
      result.decision(
          ("%s: topic settings apply to the whole pipeline, so the largest configured or default"
                  + " value is used: %s. To use a lower value for a topic, create the topic manually.")
              .formatted(topics.path(), String.join(", ", merged)));
    }
  }

  private Stream<ConfigNode> sections() {
    return Stream.concat(
        Stream.of(topics),
        Stream.of("stages", "topics")
            .flatMap(key -> topics.at(key).members().stream())
            .map(Map.Entry::getValue));
  }
}
