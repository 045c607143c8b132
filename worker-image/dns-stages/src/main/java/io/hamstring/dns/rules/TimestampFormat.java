package io.hamstring.dns.rules;

import static java.time.format.SignStyle.NOT_NEGATIVE;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.support.Timestamps;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.format.TextStyle;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Accepts timestamps in a format of Python's {@code strptime}. If the format ends with seconds, a
 * fraction may follow, because Zeek writes one and HAMSTRING's sensor does not.
 *
 * @param formatter null for {@link #ISO}, which has a faster parser
 */
record TimestampFormat(DateTimeFormatter formatter) implements Predicate<JsonNode> {

  /** The format of HAMSTRING's sensor. */
  static final String ISO = "%Y-%m-%dT%H:%M:%S";

  /**
   * @throws IllegalArgumentException if the format has an unsupported directive
   */
  static TimestampFormat of(String format) {
    return new TimestampFormat(format.equals(ISO) ? null : formatter(format));
  }

  @Override
  public boolean test(JsonNode value) {
    return micros(value).isPresent();
  }

  /** The time in microseconds since 1970. */
  OptionalLong micros(JsonNode value) {
    if (!value.isTextual()) {
      return OptionalLong.empty();
    }
    if (formatter == null) {
      return Timestamps.ofLocal(value.textValue());
    }
    try {
      var parsed =
          formatter.parseBest(value.textValue(), OffsetDateTime::from, LocalDateTime::from);
      return OptionalLong.of(
          Timestamps.of(
              parsed instanceof OffsetDateTime zoned
                  ? zoned.toInstant()
                  : ((LocalDateTime) parsed).toInstant(ZoneOffset.UTC)));
    } catch (DateTimeException notOne) {
      return OptionalLong.empty();
    }
  }

  private static DateTimeFormatter formatter(String format) {
    var builder = new DateTimeFormatterBuilder().parseCaseInsensitive();
    for (int i = 0; i < format.length(); i++) {
      if (format.charAt(i) != '%') {
        builder.appendLiteral(format.charAt(i));
        continue;
      }
      i++;
      switch (i < format.length() ? format.charAt(i) : ' ') {
        case 'Y' -> builder.appendValue(ChronoField.YEAR, 4);
        case 'm' -> builder.appendValue(ChronoField.MONTH_OF_YEAR, 1, 2, NOT_NEGATIVE);
        case 'd' -> builder.appendValue(ChronoField.DAY_OF_MONTH, 1, 2, NOT_NEGATIVE);
        case 'H' -> builder.appendValue(ChronoField.HOUR_OF_DAY, 1, 2, NOT_NEGATIVE);
        case 'I' -> builder.appendValue(ChronoField.CLOCK_HOUR_OF_AMPM, 1, 2, NOT_NEGATIVE);
        case 'M' -> builder.appendValue(ChronoField.MINUTE_OF_HOUR, 1, 2, NOT_NEGATIVE);
        case 'S' -> builder.appendValue(ChronoField.SECOND_OF_MINUTE, 1, 2, NOT_NEGATIVE);
        case 'f' -> builder.appendFraction(ChronoField.NANO_OF_SECOND, 1, 6, false);
        case 'j' -> builder.appendValue(ChronoField.DAY_OF_YEAR, 1, 3, NOT_NEGATIVE);
        case 'b' -> builder.appendText(ChronoField.MONTH_OF_YEAR, TextStyle.SHORT);
        case 'B' -> builder.appendText(ChronoField.MONTH_OF_YEAR, TextStyle.FULL);
        case 'a' -> builder.appendText(ChronoField.DAY_OF_WEEK, TextStyle.SHORT);
        case 'A' -> builder.appendText(ChronoField.DAY_OF_WEEK, TextStyle.FULL);
        case 'p' -> builder.appendText(ChronoField.AMPM_OF_DAY, TextStyle.SHORT);
        case 'z' -> builder.appendPattern("[XXX][XX]");
        case '%' -> builder.appendLiteral('%');
        default ->
            throw new IllegalArgumentException(
                "'"
                    + format
                    + "' has an unsupported directive; supported are %Y %m %d %H %I %M %S"
                    + " %f %j %b %B %a %A %p %z and %%");
      }
    }
    if (format.endsWith("%S")) {
      builder.optionalStart().appendFraction(ChronoField.NANO_OF_SECOND, 1, 9, true).optionalEnd();
    }
    // As in Python, missing fields default to their first value.
    if (!format.contains("%j")) {
      builder
          .parseDefaulting(ChronoField.MONTH_OF_YEAR, 1)
          .parseDefaulting(ChronoField.DAY_OF_MONTH, 1);
    }
    if (!format.contains("%I")) {
      builder.parseDefaulting(ChronoField.HOUR_OF_DAY, 0);
    }
    builder
        .parseDefaulting(ChronoField.MINUTE_OF_HOUR, 0)
        .parseDefaulting(ChronoField.SECOND_OF_MINUTE, 0);
    return builder.toFormatter(Locale.ENGLISH).withResolverStyle(ResolverStyle.STRICT);
  }
}
