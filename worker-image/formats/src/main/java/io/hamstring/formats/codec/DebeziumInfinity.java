package io.hamstring.formats.codec;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.apache.avro.Schema;

/**
 * The numbers that Debezium sends for PostgreSQL's infinity, besides the two that {@link TimeType}
 * recognizes in every type.
 *
 * @param positive the numbers read as infinity, of which the first is used for writing
 */
record DebeziumInfinity(TimeType type, List<Long> positive, List<Long> negative) {

  private static final List<Long> LAST_MILLIS = List.of(9_223_372_036_825_200L);
  private static final List<Long> FIRST_MILLIS = List.of(-9_223_372_036_832_400L);

  /** Newer versions send the limits of a long, as they do in nanoseconds. */
  private static final List<Long> LAST_MICROS = List.of(TimeType.INFINITY, Long.MAX_VALUE);

  private static final List<Long> FIRST_MICROS =
      List.of(TimeType.NEGATIVE_INFINITY, Long.MIN_VALUE);

  /**
   * The dates that represent positive infinity, as epoch days. When it reads the replication log,
   * Debezium sends the dates in the years +5877611 and -5877611. In a snapshot, it sends one of the
   * dates in the year +292278994, depending on the time zone.
   */
  private static final List<Long> LAST_DAYS =
      days("+5877611-06-21", "-5877611-06-21", "+292278994-08-16", "+292278994-08-17");

  private static final List<Long> FIRST_DAYS =
      days("-5877611-06-22", "+292269055-12-02", "+292269055-12-03");

  /** Converts dates to epoch days, truncated to 32 bits as Debezium does. */
  private static List<Long> days(String... dates) {
    return Stream.of(dates).map(date -> (long) (int) LocalDate.parse(date).toEpochDay()).toList();
  }

  /** The infinity values for this schema, or null if its type has none. */
  static DebeziumInfinity of(Schema schema) {
    var type = AvroMeaning.timeType(schema);
    return switch (String.valueOf(schema.getProp("connect.name"))) {
      case "io.debezium.time.Timestamp", "org.apache.kafka.connect.data.Timestamp" ->
          new DebeziumInfinity(type, LAST_MILLIS, FIRST_MILLIS);
      case "io.debezium.time.MicroTimestamp" ->
          new DebeziumInfinity(type, LAST_MICROS, FIRST_MICROS);
      case "io.debezium.time.NanoTimestamp" ->
          new DebeziumInfinity(type, List.of(Long.MAX_VALUE), List.of(Long.MIN_VALUE));
      case "io.debezium.time.Date", "org.apache.kafka.connect.data.Date" ->
          new DebeziumInfinity(type, LAST_DAYS, FIRST_DAYS);
      default -> null;
    };
  }

  String format(long number) {
    if (positive.contains(number)) {
      return "infinity";
    }
    return negative.contains(number) ? "-infinity" : type.format(number);
  }

  long parse(String text) {
    return switch (text) {
      case "infinity" -> positive.getFirst();
      case "-infinity" -> negative.getFirst();
      default -> type.parse(text);
    };
  }
}
