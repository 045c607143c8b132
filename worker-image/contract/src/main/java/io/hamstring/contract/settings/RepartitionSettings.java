package io.hamstring.contract.settings;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The settings of a {@code repartition} stage.
 *
 * @param pointers the JSON pointers of each input topic
 */
public record RepartitionSettings(Map<String, Pointers> pointers) {

  private static final Pattern INVALID_ESCAPE = Pattern.compile("~(?![01])");

  public RepartitionSettings {
    pointers = Map.copyOf(pointers);
  }

  /**
   * JSON pointers into a record's value.
   *
   * @param key null if the record keeps its key
   * @param timestamp null if the record keeps its timestamp
   */
  public record Pointers(String key, String timestamp) {

    public static final Pointers NONE = new Pointers(null, null);
  }

  /**
   * Parses a stage's entire {@code config}. Its {@code key} and {@code timestamp} apply to all
   * inputs, and an entry of {@code topics} overrides them for one input topic.
   *
   * @param inputs the stage's input topics
   * @throws InvalidSettingsException with all problems
   */
  public static RepartitionSettings of(Map<String, Object> stageConfig, List<String> inputs) {
    var problems = new LinkedHashSet<SettingProblem>();
    var config = ConfigSection.at("config", stageConfig, problems);
    var shared = pointers(config, Pointers.NONE);
    var topics = config.section("topics");
    config.rejectUnknownKeys();
    var pointers = new HashMap<String, Pointers>();
    for (var input : inputs) {
      var topic = topics.section(input);
      pointers.put(input, pointers(topic, shared));
      topic.rejectUnknownKeys();
    }
    for (var unknown : topics.unknownKeys()) {
      topics.problem(
          unknown, "is not an input topic of this stage; use one of " + String.join(", ", inputs));
    }
    if (!problems.isEmpty()) {
      throw new InvalidSettingsException(problems);
    }
    return new RepartitionSettings(pointers);
  }

  /** Whether the stage takes the timestamps of this input topic from a field. */
  public boolean setsTimestamp(String input) {
    return pointers.getOrDefault(input, Pointers.NONE).timestamp() != null;
  }

  private static Pointers pointers(ConfigSection section, Pointers defaults) {
    return new Pointers(
        section.converted("key", RepartitionSettings::pointer, defaults.key()),
        section.converted("timestamp", RepartitionSettings::pointer, defaults.timestamp()));
  }

  private static String pointer(String text) {
    if (!text.startsWith("/")) {
      throw new IllegalArgumentException(
          "must be a JSON pointer, such as /orderId or /order/id, was '" + text + "'");
    }
    if (INVALID_ESCAPE.matcher(text).find()) {
      throw new IllegalArgumentException(
          "must be a JSON pointer, was '%s'; write ~0 for a ~ in a field name, and ~1 for a /"
              .formatted(text));
    }
    return text;
  }
}
