package io.hamstring.stage;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The input record that a dead letter stands for. Several dead letters can have the same one.
 *
 * @param group the consumer group that has given the record up
 */
public record OriginalRecord(String group, String topicId, int partition, long offset) {

  private static final Pattern FORMAT = Pattern.compile("([^:]{1,40}):(\\d{1,9}):(\\d{1,18}):(.+)");

  /** Reads what {@link #encoded} has written; empty for any other text. */
  public static Optional<OriginalRecord> parse(String text) {
    return Optional.of(FORMAT.matcher(text))
        .filter(Matcher::matches)
        .map(
            found ->
                new OriginalRecord(
                    found.group(4),
                    found.group(1),
                    Integer.parseInt(found.group(2)),
                    Long.parseLong(found.group(3))));
  }

  /** The text in the header of a dead letter: {@code topicId:partition:offset:group}. */
  public String encoded() {
    return topicId + ":" + partition + ":" + offset + ":" + group;
  }
}
