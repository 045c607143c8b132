package io.hamstring.dns.format;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.support.Timestamps;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the usual forms of a time, as microseconds since 1970. A time without a zone is UTC. It
 * does not read ambiguous forms, such as {@code 01/02/2026} or the zone {@code CST}.
 */
final class LogTime {

  private static final int MAX_LENGTH = 60;
  private static final List<String> MONTHS =
      List.of("jan feb mar apr may jun jul aug sep oct nov dec".split(" "));

  /**
   * The thresholds from which an epoch timestamp is read as milliseconds, microseconds and
   * nanoseconds.
   */
  private static final List<BigDecimal> UNITS =
      List.of(new BigDecimal("1e11"), new BigDecimal("1e14"), new BigDecimal("1e17"));

  /**
   * The largest accepted epoch second, in the year 2286. A larger number means something else, such
   * as {@code 20260301120000}.
   */
  private static final BigDecimal LAST_SECOND = new BigDecimal("1e10");

  /**
   * How far in the future a timestamp without a year can be before it is assigned to the previous
   * year. The sender's clock and time zone may be ahead.
   */
  private static final long MAX_MICROS_AHEAD = Duration.ofDays(2).toNanos() / 1_000;

  private static final String CLOCK =
      "(?<clock>\\d\\d?:\\d\\d:\\d\\d)(?:[.,](?<fraction>\\d{1,9}))?";
  private static final String ZONE =
      " ?(?:Z|UTC|GMT)?(?:(?<offset>[+-]\\d\\d(?::?\\d\\d)?)(?: [A-Z]{3,4})?)?";
  private static final String WEEKDAY = "(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun),? )?";
  private static final String MONTH = "(?<month>" + String.join("|", MONTHS) + ")[a-z]{0,6}";
  private static final String DAY = "(?<day>\\d\\d?)";
  private static final String YEAR = "(?<year>\\d{4})";

  /**
   * The timestamp formats of ISO 8601 and its variants, mail and web servers, Kibana, C's ctime,
   * and BSD syslog.
   */
  private static final List<Pattern> FORMS =
      List.of(
          form(YEAR + "[-/.](?<month>\\d\\d?)[-/.]" + DAY + "[T _]" + CLOCK + ZONE),
          form(WEEKDAY + DAY + "[ /-]" + MONTH + "[ /-]" + YEAR + "[ :]" + CLOCK + ZONE),
          form(WEEKDAY + MONTH + " {1,2}" + DAY + ",? " + YEAR + "(?: @|,)? " + CLOCK + ZONE),
          form(WEEKDAY + MONTH + " {1,2}" + DAY + " " + CLOCK + ZONE + "(?: ?" + YEAR + ")?"));

  private static final Pattern NUMBER =
      Pattern.compile("\\d{1,19}(?:[.,]\\d{1,20})?(?:[eE]\\+?\\d\\d?)?");
  private static final Pattern NUMBER_IN_BRACKETS =
      Pattern.compile("\\[(\\d{10}(?:\\.\\d{1,9})?)[],]");

  /** Matches ANSI color codes, which tools that tail pod logs add to their prefixes. */
  private static final Pattern COLOR_CODE = Pattern.compile("\\e\\[[\\d;]{0,20}m");

  private LogTime() {}

  /**
   * Parses a numeric or textual timestamp.
   *
   * @param now when the record was received, which supplies a missing year
   */
  static OptionalLong of(JsonNode value, long now) {
    if (value.isNumber()) {
      return ofNumber(value.decimalValue());
    }
    return value.isTextual() ? of(value.textValue(), now) : OptionalLong.empty();
  }

  static OptionalLong of(String value, long now) {
    if (value.length() > MAX_LENGTH) {
      return OptionalLong.empty();
    }
    var text = value.strip();
    var iso = Timestamps.ofIso(text);
    if (iso.isPresent()) {
      return iso;
    }
    if (NUMBER.matcher(text).matches()) {
      return ofNumber(new BigDecimal(text.replace(',', '.')));
    }
    for (var form : FORMS) {
      var parts = form.matcher(text);
      if (parts.matches()) {
        return ofParts(parts, now);
      }
    }
    return OptionalLong.empty();
  }

  /** Finds a time in the text before a record, such as the header of syslog. */
  static OptionalLong inPrefix(String text, long now) {
    var prefix = COLOR_CODE.matcher(text).replaceAll("");
    var number = NUMBER_IN_BRACKETS.matcher(prefix);
    if (number.find()) {
      return of(number.group(1), now);
    }
    for (var form : FORMS) {
      var parts = form.matcher(prefix);
      if (parts.find()) {
        return ofParts(parts, now);
      }
    }
    return OptionalLong.empty();
  }

  private static OptionalLong ofNumber(BigDecimal number) {
    int steps = (int) UNITS.stream().filter(unit -> number.compareTo(unit) >= 0).count();
    if (number.compareTo(LAST_SECOND.scaleByPowerOfTen(3 * steps)) > 0) {
      return OptionalLong.empty();
    }
    return Timestamps.ofEpoch(number.scaleByPowerOfTen(-3 * steps));
  }

  private static OptionalLong ofParts(Matcher parts, long now) {
    if (parts.group("year") != null) {
      return inYear(Integer.parseInt(parts.group("year")), parts);
    }
    long latest = now + MAX_MICROS_AHEAD;
    int year = Instant.ofEpochMilli(latest / 1_000).atOffset(ZoneOffset.UTC).getYear();
    var time = inYear(year, parts);
    return time.isPresent() && time.getAsLong() <= latest ? time : inYear(year - 1, parts);
  }

  private static OptionalLong inYear(int year, Matcher parts) {
    var month = parts.group("month").toLowerCase(Locale.ROOT);
    var clock = parts.group("clock");
    return Timestamps.ofIso(
        String.format(
            Locale.ROOT,
            "%04d-%02d-%02dT%s%s%s",
            year,
            MONTHS.contains(month) ? MONTHS.indexOf(month) + 1 : Integer.parseInt(month),
            Integer.parseInt(parts.group("day")),
            clock.charAt(1) == ':' ? "0" + clock : clock,
            parts.group("fraction") == null ? "" : "." + parts.group("fraction"),
            parts.group("offset") == null ? "" : parts.group("offset")));
  }

  private static Pattern form(String pattern) {
    return Pattern.compile("(?<!\\w)" + pattern + "(?!\\w)", Pattern.CASE_INSENSITIVE);
  }
}
