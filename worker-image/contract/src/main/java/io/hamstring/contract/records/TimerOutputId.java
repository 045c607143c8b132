package io.hamstring.contract.records;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The value of the {@value SourceRecordIds#HEADER} header for an output of a timer, which has no
 * source record. It has the form {@code topic-partition-timer:id@offset/ordinal}.
 *
 * @param topic the input topic of the partition whose store held the timer
 * @param timer the {@link TimerId}
 * @param offset the offset of an input record. It tells apart timers with the same ID, because a
 *     record can set a timer again after it has fired.
 * @param ordinal the output's number among the timer's outputs, from 0
 */
public record TimerOutputId(String topic, int partition, String timer, long offset, int ordinal) {

  private static final Pattern FORMAT =
      Pattern.compile("(.+)-(\\d{1,9})-timer:(" + TimerId.PATTERN + ")@(-?\\d{1,18})/(\\d{1,9})");

  /** Empty if the text has another form, such as that of {@link SourceRecordIds}. */
  public static Optional<TimerOutputId> parse(String text) {
    var found = FORMAT.matcher(text);
    return found.matches()
        ? Optional.of(
            new TimerOutputId(
                found.group(1),
                Integer.parseInt(found.group(2)),
                found.group(3),
                Long.parseLong(found.group(4)),
                Integer.parseInt(found.group(5))))
        : Optional.empty();
  }

  public String encoded() {
    return topic + "-" + partition + "-timer:" + timer + "@" + offset + "/" + ordinal;
  }
}
