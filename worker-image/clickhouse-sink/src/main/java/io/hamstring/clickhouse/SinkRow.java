package io.hamstring.clickhouse;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.stage.InputRecord;
import io.hamstring.support.Json;
import io.hamstring.support.Timestamps;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;

/**
 * A row to insert: one line of JSON that starts with the position of its record. The same record
 * always produces the same row, so ClickHouse can merge duplicates.
 *
 * @param json without a line break
 * @param day the record's day since 1970, by which the table is partitioned
 */
@SuppressWarnings("ArrayRecordComponent")
record SinkRow(InputRecord source, byte[] json, long day) {

  /** ClickHouse rejects an insert into more than 100 partitions, and each day is a partition. */
  private static final int MAX_DAYS = 50;

  /** The maximum size of an insert, unless a single row is larger. */
  private static final int MAX_BYTES = 8 << 20;

  static final long SECONDS_A_DAY = 86_400;

  private static final long MICROS = 1_000_000;
  private static final BigInteger MAX_COUNT = BigInteger.valueOf(Long.MAX_VALUE);

  /** The maximum of ClickHouse's DateTime, in the year 2106. */
  private static final long LAST_SECOND = (1L << 32) - 1;

  /** Thrown if a record does not fit its table. */
  static final class InvalidRowException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidRowException(String reason) {
      super(reason);
    }
  }

  /**
   * @throws InvalidRowException if the record does not fit the table, with the reason
   */
  static SinkRow of(SinkTable table, String topicId, InputRecord source)
      throws InvalidRowException {
    if (source.value() == null) {
      throw new InvalidRowException("the record has no value");
    }
    var given =
        Json.line(source.value()).orElseThrow(() -> new InvalidRowException("not a JSON object"));
    long written = Math.min(Math.max(source.timestamp(), 0) / 1_000, LAST_SECOND);
    var row =
        Json.object()
            .put("topic_id", topicId)
            .put("topic_partition", source.partition().number())
            .put("topic_offset", source.offset())
            .put("written", written);
    for (var column : table.columns()) {
      var value = given.get(column.name());
      put(row, column, value == null || value.isNull() ? null : value, source);
    }
    return new SinkRow(source, Json.bytes(row), written / SECONDS_A_DAY);
  }

  private static void put(
      ObjectNode row, SinkTable.Column column, JsonNode value, InputRecord source)
      throws InvalidRowException {
    var name = column.name();
    switch (column.type()) {
      case TEXT -> row.put(name, text(required(name, value)));
      case TEXT_OR_EMPTY -> row.put(name, value == null ? "" : text(value));
      case OPTIONAL_TEXT -> row.put(name, value == null ? null : text(value));
      case TIME -> {
        long micros = value == null ? Math.max(source.timestamp(), 0) * 1_000 : micros(name, value);
        row.put(name, micros / MICROS);
        row.put(column.micros(), micros);
      }
      case COUNT -> row.put(name, count(name, value));
      case REAL -> row.put(name, real(name, value));
      case FLAG -> row.put(name, flag(name, value));
    }
  }

  private static JsonNode required(String name, JsonNode value) throws InvalidRowException {
    if (value == null) {
      throw new InvalidRowException(name + " is missing");
    }
    return value;
  }

  private static String text(JsonNode value) {
    var text = value.isValueNode() ? value.asText() : new String(Json.bytes(value), UTF_8);
    // ClickHouse rejects the whole insert for an unpaired surrogate, because it has no UTF-8 form.
    return text.chars().anyMatch(each -> Character.isSurrogate((char) each))
        ? new String(text.getBytes(UTF_8), UTF_8)
        : text;
  }

  private static long micros(String name, JsonNode value) throws InvalidRowException {
    var micros = OptionalLong.empty();
    if (value.isNumber()) {
      micros = Timestamps.ofEpoch(value.decimalValue());
    } else if (value.isTextual()) {
      // HAMSTRING writes a space between date and time.
      micros = Timestamps.ofIso(value.textValue().strip().replaceFirst("^(.{10}) ", "$1T"));
    }
    if (micros.isEmpty()) {
      throw new InvalidRowException(name + " is not a time");
    }
    if (micros.getAsLong() < 0 || micros.getAsLong() / MICROS > LAST_SECOND) {
      throw new InvalidRowException(name + " is not between 1970 and 2106");
    }
    return micros.getAsLong();
  }

  private static BigDecimal number(String name, JsonNode value) throws InvalidRowException {
    if (required(name, value).isNumber()) {
      return value.decimalValue();
    }
    if (value.isTextual() && value.textValue().matches("-?\\d{1,18}(\\.\\d{1,18})?")) {
      return new BigDecimal(value.textValue());
    }
    throw new InvalidRowException(name + " is not a number");
  }

  private static long count(String name, JsonNode value) throws InvalidRowException {
    var number = number(name, value);
    boolean whole = number.scale() > -19 && number.stripTrailingZeros().scale() <= 0;
    if (!whole || number.signum() < 0 || number.toBigInteger().compareTo(MAX_COUNT) > 0) {
      throw new InvalidRowException(name + " is not a non-negative integer");
    }
    return number.longValue();
  }

  private static double real(String name, JsonNode value) throws InvalidRowException {
    double number = number(name, value).doubleValue();
    if (!Double.isFinite(number)) {
      throw new InvalidRowException(name + " is not a finite number");
    }
    return number;
  }

  private static int flag(String name, JsonNode value) throws InvalidRowException {
    if (value != null && value.isBoolean()) {
      return value.booleanValue() ? 1 : 0;
    }
    long number = count(name, value);
    if (number > 1) {
      throw new InvalidRowException(name + " is neither true nor false");
    }
    return (int) number;
  }

  /** Splits the rows, in order, into inserts of at most {@code size} rows. */
  static List<List<SinkRow>> split(List<SinkRow> rows, int size) {
    var inserts = new ArrayList<List<SinkRow>>();
    var open = new ArrayList<SinkRow>();
    var days = new HashSet<Long>();
    long bytes = 0;
    for (var row : rows) {
      boolean fits =
          open.size() < size
              && bytes + row.json().length <= MAX_BYTES
              && (days.size() < MAX_DAYS || days.contains(row.day()));
      if (!fits && !open.isEmpty()) {
        inserts.add(open);
        open = new ArrayList<>();
        days.clear();
        bytes = 0;
      }
      open.add(row);
      days.add(row.day());
      bytes += row.json().length;
    }
    if (!open.isEmpty()) {
      inserts.add(open);
    }
    return inserts;
  }

  static byte[] toJsonLines(List<SinkRow> rows) {
    var body =
        new ByteArrayOutputStream(rows.stream().mapToInt(row -> row.json().length + 1).sum());
    for (var row : rows) {
      body.writeBytes(row.json());
      body.write('\n');
    }
    return body.toByteArray();
  }
}
