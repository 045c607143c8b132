package io.hamstring.jdbc.stage;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.hamstring.jdbc.InvalidRecordException;
import io.hamstring.jdbc.dialect.Dialect;
import io.hamstring.stage.InputRecord;
import io.hamstring.support.Json;
import io.hamstring.support.JsonErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Extracts parameter values from one record. The key and the value are each parsed at most once.
 */
final class RecordValues {

  private final InputRecord record;
  private final Fields fields;
  private Map<List<String>, Object> value;
  private Map<List<String>, Object> key;
  private String wholeValue;

  /** The fields that a statement needs of each record. */
  record Fields(JsonFields ofValue, JsonFields ofKey) {

    Fields(List<Parameter> parameters) {
      this(of(parameters, Parameter.Source.VALUE), of(parameters, Parameter.Source.KEY));
    }

    private static JsonFields of(List<Parameter> parameters, Parameter.Source source) {
      return new JsonFields(
          parameters.stream()
              .filter(parameter -> parameter.source() == source)
              .map(Parameter::path)
              .toList());
    }
  }

  RecordValues(InputRecord record, Fields fields) {
    this.record = record;
    this.fields = fields;
  }

  /**
   * Returns a parameter's value for {@link Dialect#bind}.
   *
   * @throws InvalidRecordException if the record lacks the value
   */
  Object of(Parameter parameter) {
    boolean isWhole = parameter.path().isEmpty();
    return switch (parameter.source()) {
      case VALUE -> isWhole ? wholeValue(parameter) : field(value(), parameter);
      case KEY -> isWhole ? text(record.decodedKey(), parameter) : field(key(), parameter);
      case HEADER -> header(parameter);
      case TIMESTAMP ->
          record.timestamp() < 0
              ? missing(parameter)
              : Instant.ofEpochMilli(record.timestamp()).atOffset(ZoneOffset.UTC);
      case TOPIC -> record.partition().topic();
      case PARTITION -> (long) record.partition().number();
      case OFFSET -> record.offset();
      case ID -> record.uniqueId();
      case TYPE_NAME -> record.typeName() == null ? missing(parameter) : record.typeName();
    };
  }

  /** Whether a parameter is a JSON field or a decoded key, in both of which bytes are Base64. */
  boolean isFromJson(Parameter parameter) {
    return switch (parameter.source()) {
      case VALUE -> !parameter.path().isEmpty();
      case KEY -> !parameter.path().isEmpty() || !Arrays.equals(record.key(), record.decodedKey());
      default -> false;
    };
  }

  /**
   * Builds the error for a parameter, with a hint if the key or value may be in a schema registry
   * format.
   */
  InvalidRecordException invalid(Parameter parameter, String reason) {
    var hint =
        switch (parameter.source()) {
          case VALUE -> formatHint(record.value(), "value");
          case KEY -> formatHint(record.decodedKey(), "key");
          default -> "";
        };
    return new InvalidRecordException(parameter.text() + " " + reason + hint);
  }

  private static String formatHint(byte[] bytes, String part) {
    return bytes != null && bytes.length > Integer.BYTES && bytes[0] == 0
        ? "; if a schema registry describes it, set inputs.%sFormat to registry".formatted(part)
        : "";
  }

  /** The whole value as text, cached because a statement can reference it several times. */
  private String wholeValue(Parameter parameter) {
    wholeValue = wholeValue == null ? text(record.value(), parameter) : wholeValue;
    return wholeValue;
  }

  private Map<List<String>, Object> value() {
    value = value == null ? parse(record.value(), fields.ofValue, "value") : value;
    return value;
  }

  private Map<List<String>, Object> key() {
    key = key == null ? parse(record.decodedKey(), fields.ofKey, "key") : key;
    return key;
  }

  private static Map<List<String>, Object> parse(byte[] bytes, JsonFields fields, String part) {
    if (bytes == null) {
      return Map.of();
    }
    try {
      return fields
          .read(bytes)
          .orElseThrow(
              () ->
                  new InvalidRecordException(
                      "the " + part + " is no JSON object or array" + formatHint(bytes, part)));
    } catch (StreamConstraintsException overLimit) {
      var limit = overLimit.getOriginalMessage();
      throw new InvalidRecordException(
          limit.contains("nesting depth")
              ? "the %s is JSON that is nested deeper than the limit of %d levels"
                  .formatted(part, Json.DOCUMENT_DEPTH)
              : "the %s is JSON that exceeds a limit: %s".formatted(part, limit));
    } catch (IOException | NumberFormatException notJson) {
      throw new InvalidRecordException(
          "the %s is not JSON: %s%s"
              .formatted(part, JsonErrors.describe(notJson), formatHint(bytes, part)));
    }
  }

  private Object header(Parameter parameter) {
    var bytes = record.header(parameter.path().getFirst());
    return bytes == null ? missing(parameter) : text(bytes, parameter);
  }

  private static Object field(Map<List<String>, Object> values, Parameter parameter) {
    var found = values.get(parameter.path());
    if (found == null && !values.containsKey(parameter.path())) {
      return missing(parameter);
    }
    return found instanceof String text ? wellFormed(text, parameter) : found;
  }

  private static Object missing(Parameter parameter) {
    if (parameter.isOptional()) {
      return null;
    }
    throw new InvalidRecordException("the record has nothing for " + parameter.text());
  }

  private String text(byte[] bytes, Parameter parameter) {
    try {
      return bytes == null ? null : UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException malformed) {
      throw invalid(parameter, "is not text in UTF-8");
    }
  }

  /** Rejects unpaired surrogates, which a driver would store as question marks. */
  private static String wellFormed(String text, Parameter parameter) {
    if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
      throw new InvalidRecordException(parameter.text() + " is not valid Unicode");
    }
    return text;
  }
}
