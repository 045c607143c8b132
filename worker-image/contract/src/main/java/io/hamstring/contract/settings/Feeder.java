package io.hamstring.contract.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A stage whose input must be processed before a lookup table is up to date. It writes the table's
 * topic, or is upstream of a stage that does.
 *
 * @param inputs the stage's regular input topics, without a dead-letter topic that it replays
 * @param topic the topic of the reader's table
 */
public record Feeder(String stage, String group, List<String> inputs, String topic) {

  /**
   * The entry of a stage's rollout ConfigMap that lists its feeders, upstream stages first. It is
   * empty if there are none.
   */
  public static final String ENTRY = "feeders";

  private static final int FIELDS = 4;

  public Feeder {
    inputs = List.copyOf(inputs);
  }

  /**
   * Formats one line per feeder, with fields separated by spaces. The group is in Base64, because
   * it can contain any character.
   */
  public static String format(List<Feeder> feeders) {
    return feeders.stream().map(Feeder::line).collect(Collectors.joining("\n"));
  }

  private String line() {
    return String.join(
        " ",
        stage,
        Base64.getEncoder().encodeToString(group.getBytes(UTF_8)),
        String.join(",", inputs),
        topic);
  }

  /**
   * Parses the result of {@link #format}, and ignores any further fields of a line.
   *
   * @return empty if a line is malformed
   */
  public static Optional<List<Feeder>> parse(String entry) {
    try {
      return Optional.of(entry.lines().map(Feeder::parseLine).toList());
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static Feeder parseLine(String line) {
    var fields = line.split(" ");
    if (fields.length < FIELDS) {
      throw new IllegalArgumentException("too few fields: " + line);
    }
    var group = new String(Base64.getDecoder().decode(fields[1]), UTF_8);
    return new Feeder(fields[0], group, List.of(fields[2].split(",")), fields[3]);
  }
}
