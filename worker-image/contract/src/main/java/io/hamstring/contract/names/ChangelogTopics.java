package io.hamstring.contract.names;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;

/** The topics that hold the state of a stage: one per consumer group and input topic. */
public final class ChangelogTopics {

  /** The settings of a new changelog. */
  public static final Map<String, String> CONFIG = ChangelogSettings.PREFERRED.values();

  private static final String SEPARATOR = "-changelog-";
  private static final int MAX_READABLE_LENGTH = 200;

  private ChangelogTopics() {}

  /**
   * Returns {@code <group>-changelog-<input>}. If that is not a valid topic name, or could also
   * belong to another group, it is sanitized and a hash is appended.
   */
  public static String name(String group, String input) {
    var name = group + SEPARATOR + input;
    if (TopicNames.isValid(name) && name.indexOf(SEPARATOR) == name.lastIndexOf(SEPARATOR)) {
      return name;
    }
    var valid = name.replaceAll("[^A-Za-z0-9._-]", "-");
    var hash = UUID.nameUUIDFromBytes((group + " " + input).getBytes(StandardCharsets.UTF_8));
    return valid.substring(0, Math.min(valid.length(), MAX_READABLE_LENGTH)) + "-" + hash;
  }
}
