package io.hamstring.stage;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The names to which a stage can send records: its output topics, and the stages that follow it.
 *
 * <p>The topic to a following stage ends with that stage's name, or with its {@code topicName} if
 * it has one. This end is a destination too, unless an output topic has the same name.
 *
 * <p>The name comes from the topic so that the worker's settings need no list of stages, and an
 * older operator works too.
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

  /** The output topic that a name stands for; empty if the name is not a destination. */
  public Optional<String> topicOf(String name) {
    return Optional.ofNullable(topicsByName.get(name));
  }

  /** All names, those of stages first. */
  public List<String> names() {
    return List.copyOf(topicsByName.keySet());
  }
}
