package io.hamstring.stage;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies the input record from which a dead letter originated. Several dead letters can refer
 * to the same record.
 *
 * @param group the consumer group that dead-lettered the record
 */
public record OriginalRecord(String group, String topicId, int partition, long offset) {

  private static final Pattern FORMAT = Pattern.compile("([^:]{1,40}):(\\d{1,9}):(\\d{1,18}):(.+)");

  /** Parses the output of {@link #encoded}, or returns empty for any other string. */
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

  /** Returns the dead-letter header value: {@code topicId:partition:offset:group}. */
  public String encoded() {
    return topicId + ":" + partition + ":" + offset + ":" + group;
  }
}
