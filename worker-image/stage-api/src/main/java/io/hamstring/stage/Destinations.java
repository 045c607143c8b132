package io.hamstring.stage;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The destinations to which a stage can send records: its output topics and downstream stages.
 *
 * <p>The name of a topic that feeds a downstream stage ends with that stage's name, or with its
 * {@code topicName} if set. This suffix is also a valid destination, unless an output topic has the
 * same name.
 *
 * <p>Stage names are derived from topic names so that the worker settings require no list of stages
 * and remain compatible with older operators.
 */
public final class Destinations {

  private static final Pattern TOPIC_TO_STAGE =
      Pattern.compile(".*?pipeline-(?:batch_sender|[a-z]+)_to_[a-z]+-(.+)");

  private final Map<String, String> topicsByName = new LinkedHashMap<>();

  private Destinations(List<String> outputTopics) {
    var ambiguous = new HashSet<String>();
    for (var topic : outputTopics) {
      var stage = TOPIC_TO_STAGE.matcher(topic);
      if (stage.matches()) {
        var other = topicsByName.put(stage.group(1), topic);
        if (other != null && !other.equals(topic)) {
          ambiguous.add(stage.group(1));
        }
      }
    }
    topicsByName.keySet().removeAll(ambiguous);
    outputTopics.forEach(topic -> topicsByName.put(topic, topic));
  }

  /** The destinations of a stage with these {@link StageContext#outputTopics() output topics}. */
  public static Destinations of(List<String> outputTopics) {
    return new Destinations(outputTopics);
  }

  /** Resolves a destination name to its output topic, or returns empty if the name is unknown. */
  public Optional<String> topicOf(String name) {
    return Optional.ofNullable(topicsByName.get(name));
  }

  /** Returns all destination names, with stage names first. */
  public List<String> names() {
    return List.copyOf(topicsByName.keySet());
  }
}
