package io.hamstring.time;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonToken;
import io.hamstring.contract.settings.RepartitionSettings.Pointers;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.support.Json;
import io.hamstring.support.JsonErrors;
import io.hamstring.support.Timestamps;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.OffsetDateTime;

/**
 * Reads the key and the timestamp from one JSON value. It parses the value only up to the last
 * field that it needs. Rejections name the pointer and never quote the value, because their reasons
 * appear in the pipeline's status.
 */
final class FieldReader {

  /** The end of the year 9999. A larger number is probably in microseconds or nanoseconds. */
  private static final long LATEST_MILLIS = 253_402_300_799_999L;

  private static final int MAX_DIGITS = 18;

  /** The length of {@code 2025-06-01T12:00:00}. */
  private static final int SECONDS_END = 19;

  private static final long INVALID = Long.MIN_VALUE;

  private final Paths paths;
  private Field key;
  private Field timestamp;

  /** The compiled pointers of an input. Each is null if it is not set. */
  record Paths(JsonPointer key, JsonPointer timestamp) {

    static Paths of(Pointers pointers) {
      return new Paths(compile(pointers.key()), compile(pointers.timestamp()));
    }

    private static JsonPointer compile(String pointer) {
      return pointer == null ? null : JsonPointer.compile(pointer);
    }

    boolean isEmpty() {
      return key == null && timestamp == null;
    }
  }

  private record Field(JsonToken type, String text) {}

  /**
   * Finds the fields in a value.
   *
   * @throws RecordRejectedException if the value is not JSON
   */
  FieldReader(Paths paths, byte[] value) {
    this.paths = paths;
    try (var parser = Json.documentParser(value)) {
      if (parser.nextToken() != null) {
        visit(parser, paths.key, paths.timestamp);
      }
    } catch (IOException invalid) {
      // The parser's exception quotes the value, so it is not the cause.
      throw new RecordRejectedException(
          value[0] == 0
              ? "invalid JSON: the value begins with a zero byte; if it is in the format of a"
                  + " schema registry, set inputs.valueFormat to registry"
              : "invalid JSON: " + JsonErrors.describe(invalid));
    }
  }

  /**
   * Visits the value at the parser's current token.
   *
   * @param toKey the rest of the key's pointer, or null if the key is not in this value
   * @param toTime the same for the timestamp
   * @return whether all fields are found
   */
  private boolean visit(JsonParser parser, JsonPointer toKey, JsonPointer toTime)
      throws IOException {
    var type = parser.currentToken();
    key = key == null ? fieldAt(parser, toKey) : key;
    timestamp = timestamp == null ? fieldAt(parser, toTime) : timestamp;
    if (hasAllFields()) {
      return true;
    }
    if (toKey == null && toTime == null) {
      parser.skipChildren();
    } else if (type == JsonToken.START_OBJECT) {
      for (var name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        parser.nextToken();
        if (visit(parser, inField(toKey, name), inField(toTime, name))) {
          return true;
        }
      }
    } else if (type == JsonToken.START_ARRAY) {
      for (int index = 0; parser.nextToken() != JsonToken.END_ARRAY; index++) {
        if (visit(parser, inElement(toKey, index), inElement(toTime, index))) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean hasAllFields() {
    return (key != null || paths.key == null) && (timestamp != null || paths.timestamp == null);
  }

  /** The parser's current value if the pointer ends there, and otherwise null. */
  private static Field fieldAt(JsonParser parser, JsonPointer pointer) throws IOException {
    return pointer != null && pointer.matches()
        ? new Field(parser.currentToken(), parser.getText())
        : null;
  }

  private static JsonPointer inField(JsonPointer pointer, String name) {
    return pointer == null ? null : pointer.matchProperty(name);
  }

  private static JsonPointer inElement(JsonPointer pointer, int index) {
    return pointer == null ? null : pointer.matchElement(index);
  }

  /**
   * The text of a string without quotes, or a number or boolean exactly as it is written.
   *
   * @throws RecordRejectedException if the field is missing or of another type
   */
  byte[] key() {
    if (key == null) {
      throw new RecordRejectedException("missing key: the value has no field " + paths.key);
    }
    var unusable =
        switch (key.type) {
          case START_OBJECT -> "an object";
          case START_ARRAY -> "an array";
          case VALUE_NULL -> "null";
          default -> null;
        };
    if (unusable != null) {
      throw new RecordRejectedException(
          "invalid key: the field %s is %s, but must be a string, a number or a boolean"
              .formatted(paths.key, unusable));
    }
    return key.text.getBytes(UTF_8);
  }

  /**
   * The timestamp in epoch milliseconds.
   *
   * @throws RecordRejectedException if the field is missing or is not a timestamp
   */
  long timestamp() {
    if (timestamp == null) {
      throw new RecordRejectedException(
          "missing timestamp: the value has no field " + paths.timestamp);
    }
    long millis = millis(timestamp.text);
    if (millis == INVALID) {
      throw new RecordRejectedException(
          ("invalid timestamp: the field %s must be ISO 8601 with an offset, such as"
                  + " 2025-06-01T12:00:00Z, or a whole number of epoch milliseconds")
              .formatted(paths.timestamp));
    }
    if (millis < 0 || millis > LATEST_MILLIS) {
      throw new RecordRejectedException(
          "invalid timestamp: the field %s is not in the years 1970 to 9999; a number must be in milliseconds"
              .formatted(paths.timestamp));
    }
    return millis;
  }

  /** Digits in a string count as a number, because Protobuf's JSON quotes 64-bit integers. */
  private static long millis(String text) {
    if (isNumber(text)) {
      return text.length() > MAX_DIGITS ? Long.MAX_VALUE : Long.parseLong(text);
    }
    int sign = Math.max(text.lastIndexOf('+'), text.lastIndexOf('-'));
    if (sign >= SECONDS_END || text.endsWith("Z")) {
      var micros = Timestamps.ofIso(text);
      if (micros.isPresent()) {
        return Math.floorDiv(micros.getAsLong(), 1_000);
      }
    }
    try {
      // The slower parser accepts the rare forms, such as a time without seconds.
      return OffsetDateTime.parse(text).toInstant().toEpochMilli();
    } catch (DateTimeException | ArithmeticException _) {
      return INVALID;
    }
  }

  private static boolean isNumber(String text) {
    int start = text.startsWith("-") ? 1 : 0;
    for (int i = start; i < text.length(); i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return false;
      }
    }
    return text.length() > start;
  }
}
