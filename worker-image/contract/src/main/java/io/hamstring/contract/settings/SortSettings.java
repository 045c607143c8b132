package io.hamstring.contract.settings;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;

/**
 * The settings of a {@code sort} stage. Neither has a default, because each choice changes the
 * results.
 *
 * @param lateness how far the stage's clock stays behind the progress of its input
 * @param late what happens to a record that is behind that clock
 */
public record SortSettings(Duration lateness, Late late) {

  /** What happens to a late record. */
  public enum Late {
    /** The record is rejected, so it is missing from the results. */
    REJECT,
    /** The record is forwarded with the clock's time as its timestamp. */
    FORWARD
  }

  /**
   * Parses a stage's entire {@code config}.
   *
   * @throws InvalidSettingsException with all problems
   */
  public static SortSettings of(Map<String, Object> stageConfig) {
    var problems = new LinkedHashSet<SettingProblem>();
    var config = ConfigSection.at("config", stageConfig, problems);
    if (!config.has("lateness")) {
      config.problem(
          "lateness",
          "is required; set the longest time from a record's timestamp until it reaches its source"
              + " topic, such as 30s. All records are delayed by this time, and slower ones are"
              + " late");
    }
    if (!config.has("late")) {
      config.problem(
          "late",
          "is required; set reject to leave late records out of the results, or forward to"
              + " process them with a later timestamp");
    }
    var settings =
        new SortSettings(
            config.duration("lateness", null), config.choice("late", Late.class, null));
    config.rejectUnknownKeys();
    if (!problems.isEmpty()) {
      throw new InvalidSettingsException(problems);
    }
    return settings;
  }
}
