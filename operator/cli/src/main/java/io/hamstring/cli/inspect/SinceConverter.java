package io.hamstring.cli.inspect;

import io.hamstring.contract.DurationFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses an age, a date in UTC, or a time with a zone. */
final class SinceConverter implements ITypeConverter<Instant> {

  private static final Pattern WITH_DAYS = Pattern.compile("(\\d{1,5})d(.*)");

  @Override
  public Instant convert(String text) {
    try {
      // Clamp to 0, because negative timestamps have special meanings in Kafka.
      return Instant.ofEpochMilli(Math.max(0, parse(text).toEpochMilli()));
    } catch (DateTimeParseException | IllegalArgumentException | ArithmeticException invalid) {
      throw new TypeConversionException(
          "specify an age such as 30m, 48h or 2d, a date such as 2026-03-01, or a time such as"
              + " 2026-03-01T12:00:00Z");
    }
  }

  private static Instant parse(String text) {
    if (!text.contains("-")) {
      return Instant.now().minus(age(text)).truncatedTo(ChronoUnit.SECONDS);
    }
    return text.contains(":")
        ? OffsetDateTime.parse(text).toInstant()
        : LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
  }

  private static Duration age(String text) {
    var parts = WITH_DAYS.matcher(text);
    if (!parts.matches()) {
      return DurationFormat.parse(text);
    }
    var days = Duration.ofDays(Long.parseLong(parts.group(1)));
    return parts.group(2).isEmpty() ? days : days.plus(DurationFormat.parse(parts.group(2)));
  }
}
