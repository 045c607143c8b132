package io.hamstring.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.hamstring.stage.InputRecord;
import io.hamstring.support.Json;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Instant;
import java.time.ZoneOffset;

/** Takes the values of parameters from one record. It parses the key and the value at most once. */
final class RecordValues {

  private final InputRecord record;
  private JsonNode value;
  private JsonNode key;

  RecordValues(InputRecord record) {
    this.record = record;
  }

  /**
   * A value for {@link Dialect#bind}.
   *
   * @throws InvalidRecordException if the record lacks it
   */
  Object of(Parameter parameter) {
    boolean isWhole = parameter.path().isEmpty();
    return switch (parameter.source()) {
      case VALUE -> isWhole ? text(record.value(), parameter) : field(value(), parameter);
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
    };
  }

  /**
   * The failure of a parameter, with a remedy if its part of the record may be Avro or the like.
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

  private JsonNode value() {
    value = value == null ? parse(record.value(), "value") : value;
    return value;
  }

  private JsonNode key() {
    key = key == null ? parse(record.decodedKey(), "key") : key;
    return key;
  }

  private static JsonNode parse(byte[] bytes, String part) {
    return bytes == null
        ? MissingNode.getInstance()
        : Json.document(bytes)
            .filter(JsonNode::isContainerNode)
            .orElseThrow(
                () ->
                    new InvalidRecordException(
                        "the " + part + " is no JSON object or array" + formatHint(bytes, part)));
  }

  private Object header(Parameter parameter) {
    var bytes = record.header(parameter.path().get(0));
    return bytes == null ? missing(parameter) : text(bytes, parameter);
  }

  private static Object field(JsonNode document, Parameter parameter) {
    var node = document;
    for (var name : parameter.path()) {
      node =
          node.isArray() && name.matches("[0-9]{1,9}")
              ? node.path(Integer.parseInt(name))
              : node.path(name);
    }
    return switch (node.getNodeType()) {
      case MISSING -> missing(parameter);
      case NULL -> null;
      case BOOLEAN -> node.booleanValue();
      case NUMBER ->
          node.isInt() || node.isLong() ? (Object) node.longValue() : node.decimalValue();
      case STRING -> wellFormed(node.textValue(), parameter);
      default -> wellFormed(node.toString(), parameter);
    };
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

  /** A driver would store a question mark for half of a surrogate pair. */
  private static String wellFormed(String text, Parameter parameter) {
    if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
      throw new InvalidRecordException(parameter.text() + " is not valid Unicode");
    }
    return text;
  }
}
