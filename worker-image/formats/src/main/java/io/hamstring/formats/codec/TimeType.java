package io.hamstring.formats.codec;

import static java.time.ZoneOffset.UTC;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A date or time that is stored as a number. Its text is ISO 8601, except where PostgreSQL needs
 * another form: for years before 1 and after 9999, and for infinity.
 *
 * @param perSecond units in a second; unused for dates
 */
record TimeType(Kind kind, long perSecond) {

  /** What the number counts. */
  enum Kind {
    DATE,
    /**
     * The time since midnight. MySQL's times and Debezium's durations can be negative or exceed a
     * day.
     */
    TIME,
    INSTANT,
    LOCAL_TIMESTAMP
  }

  private static final long MILLIS = 1_000;
  private static final long MICROS = 1_000_000;
  private static final long NANOS = 1_000_000_000;

  /**
   * Debezium sends these numbers for PostgreSQL's infinite timestamps. They are recognized in every
   * time unit.
   */
  static final long INFINITY = 9_223_372_036_825_200_000L;

  static final long NEGATIVE_INFINITY = -9_223_372_036_832_400_000L;

  private static final Pattern TIME_TEXT =
      Pattern.compile("(-?)(\\d{1,13}):([0-5]\\d)(?::([0-5]\\d(?:\\.\\d{1,9})?))?");
  private static final Pattern DATE_TEXT = Pattern.compile("\\+?(\\d{4,9})(-.*?)( BC)?");

  /** The types by Avro logical type name or Kafka Connect type name. */
  private static final Map<String, TimeType> BY_NAME =
      Map.ofEntries(
          named("date", Kind.DATE, 1),
          named("time-millis", Kind.TIME, MILLIS),
          named("time-micros", Kind.TIME, MICROS),
          named("timestamp-millis", Kind.INSTANT, MILLIS),
          named("timestamp-micros", Kind.INSTANT, MICROS),
          named("timestamp-nanos", Kind.INSTANT, NANOS),
          named("local-timestamp-millis", Kind.LOCAL_TIMESTAMP, MILLIS),
          named("local-timestamp-micros", Kind.LOCAL_TIMESTAMP, MICROS),
          named("local-timestamp-nanos", Kind.LOCAL_TIMESTAMP, NANOS),
          named("org.apache.kafka.connect.data.Date", Kind.DATE, 1),
          named("org.apache.kafka.connect.data.Time", Kind.TIME, MILLIS),
          named("org.apache.kafka.connect.data.Timestamp", Kind.INSTANT, MILLIS),
          named("io.debezium.time.Date", Kind.DATE, 1),
          named("io.debezium.time.Time", Kind.TIME, MILLIS),
          named("io.debezium.time.MicroTime", Kind.TIME, MICROS),
          named("io.debezium.time.NanoTime", Kind.TIME, NANOS),
          named("io.debezium.time.MicroDuration", Kind.TIME, MICROS),
          named("io.debezium.time.NanoDuration", Kind.TIME, NANOS),
          named("io.debezium.time.Timestamp", Kind.LOCAL_TIMESTAMP, MILLIS),
          named("io.debezium.time.MicroTimestamp", Kind.LOCAL_TIMESTAMP, MICROS),
          named("io.debezium.time.NanoTimestamp", Kind.LOCAL_TIMESTAMP, NANOS));

  private static Map.Entry<String, TimeType> named(String name, Kind kind, long perSecond) {
    return Map.entry(name, new TimeType(kind, perSecond));
  }

  /** The type with this name, or null. */
  static TimeType of(String name) {
    return BY_NAME.get(name);
  }

  /** Formats a number as text. Throws {@link DateTimeException} if the date is out of range. */
  String format(long number) {
    if (kind == Kind.DATE) {
      return date(LocalDate.ofEpochDay(number));
    }
    if (kind == Kind.TIME) {
      int nanos = (int) (Math.abs(number % perSecond) * (NANOS / perSecond));
      return (number < 0 ? "-" : "") + time(Math.abs(number / perSecond), nanos);
    }
    if (number == INFINITY || number == NEGATIVE_INFINITY) {
      return number > 0 ? "infinity" : "-infinity";
    }
    int nanos = (int) (Math.floorMod(number, perSecond) * (NANOS / perSecond));
    return timestamp(Math.floorDiv(number, perSecond), nanos, kind == Kind.INSTANT ? "Z" : "");
  }

  static String date(LocalDate date) {
    return appendDate(new StringBuilder(), date).append(era(date)).toString();
  }

  static String time(long seconds, int nanos) {
    return appendTime(new StringBuilder(), seconds, nanos).toString();
  }

  static String timestamp(long epochSecond, int nanos, String zone) {
    var time = LocalDateTime.ofEpochSecond(epochSecond, nanos, UTC);
    var text = appendDate(new StringBuilder(32), time.toLocalDate()).append('T');
    appendTime(text, time.toLocalTime().toSecondOfDay(), nanos);
    return text.append(zone).append(era(time.toLocalDate())).toString();
  }

  private static String era(LocalDate date) {
    return date.getYear() > 0 ? "" : " BC";
  }

  private static StringBuilder appendDate(StringBuilder text, LocalDate date) {
    int year = date.getYear();
    pad(text, year > 0 ? year : 1L - year, 4).append('-');
    pad(text, date.getMonthValue(), 2).append('-');
    return pad(text, date.getDayOfMonth(), 2);
  }

  private static StringBuilder appendTime(StringBuilder text, long seconds, int nanos) {
    pad(text, seconds / 3600, 2).append(':');
    pad(text, seconds / 60 % 60, 2).append(':');
    pad(text, seconds % 60, 2);
    if (nanos == 0) {
      return text;
    }
    text.append('.');
    if (nanos % MICROS == 0) {
      return pad(text, nanos / MICROS, 3);
    }
    return nanos % MILLIS == 0 ? pad(text, nanos / MILLIS, 6) : pad(text, nanos, 9);
  }

  private static StringBuilder pad(StringBuilder text, long number, int digits) {
    long limit = 10;
    for (int i = 1; i < digits; i++) {
      if (number < limit) {
        text.append('0');
      }
      limit *= 10;
    }
    return text.append(number);
  }

  /**
   * The reverse of {@link #format}. Digits below the unit are cut off.
   *
   * @throws DateTimeException if the text has another form
   * @throws ArithmeticException if the number needs more than 64 bits
   */
  long parse(String text) {
    if (kind == Kind.DATE) {
      return LocalDate.parse(iso(text)).toEpochDay();
    }
    if (kind == Kind.TIME) {
      return parseTime(text);
    }
    if ("infinity".equals(text) || "-infinity".equals(text)) {
      return text.startsWith("-") ? NEGATIVE_INFINITY : INFINITY;
    }
    var instant =
        kind == Kind.INSTANT
            ? OffsetDateTime.parse(iso(text)).toInstant()
            : LocalDateTime.parse(iso(text)).toInstant(UTC);
    var seconds =
        BigDecimal.valueOf(instant.getEpochSecond()).add(BigDecimal.valueOf(instant.getNano(), 9));
    return units(seconds);
  }

  private long parseTime(String text) {
    var parts = TIME_TEXT.matcher(text);
    if (!parts.matches()) {
      throw new DateTimeException("not a time");
    }
    long minutes = Long.parseLong(parts.group(2)) * 60 + Long.parseLong(parts.group(3));
    var seconds = new BigDecimal(parts.group(4) == null ? "0" : parts.group(4));
    long number = units(seconds.add(BigDecimal.valueOf(minutes * 60)));
    return parts.group(1).isEmpty() ? number : -number;
  }

  private long units(BigDecimal seconds) {
    return seconds
        .multiply(BigDecimal.valueOf(perSecond))
        .setScale(0, RoundingMode.FLOOR)
        .longValueExact();
  }

  private static String iso(String text) {
    var parts = DATE_TEXT.matcher(text);
    if (!parts.matches()) {
      return text;
    }
    long year = Long.parseLong(parts.group(1));
    year = parts.group(3) == null ? year : 1 - year;
    var iso = new StringBuilder(year < 0 ? "-" : "").append(year > 9999 ? "+" : "");
    return pad(iso, Math.abs(year), 4).append(parts.group(2)).toString();
  }

  /** An example value for error messages. */
  String example() {
    return format(kind == Kind.TIME ? 45_000 * perSecond : 0);
  }
}
