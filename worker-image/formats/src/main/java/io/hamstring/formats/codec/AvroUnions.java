package io.hamstring.formats.codec;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Type;

/** Determines which branches of an Avro union can hold a JSON value. */
record AvroUnions(AvroRules rules) {

  /**
   * The JSON member that holds a record's type name. Avro does not allow a field with this name.
   */
  static final String TYPE = "@type";

  private static final int DOUBLE_BITS = 53;
  private static final Set<Type> TEXTS = Set.of(Type.STRING, Type.ENUM, Type.BYTES, Type.FIXED);

  static boolean hasSeveralRecords(Schema schema) {
    return schema.isUnion() && schema.getTypes().stream().filter(AvroMeaning::isRecord).count() > 1;
  }

  /**
   * Whether the type is a record that can carry {@link #TYPE}. Old Avro releases did not validate
   * field names, so a field may have that name.
   */
  static boolean canBeNamed(Schema schema) {
    return AvroMeaning.isRecord(schema) && schema.getField(TYPE) == null;
  }

  static boolean hasName(Schema schema, String name) {
    return schema.getFullName().equals(name)
        || schema.getType() == Type.RECORD && schema.getAliases().contains(name);
  }

  /**
   * Returns the logical type with which to write a JSON value. With mapping v1, a stage receives a
   * Kafka Connect decimal as Base64 in keys, but as a number in record values. Both forms are
   * accepted in both places, because a stage can build a key from a record value, and may still
   * send Base64 in values.
   */
  AvroMeaning meaningFor(Schema schema, JsonNode json) {
    if (isDecimalInBase64(schema) && json.isNumber()) {
      return AvroMeaning.CONNECT_DECIMAL;
    }
    var meaning = AvroMeaning.of(schema, rules);
    return meaning == AvroMeaning.CONNECT_DECIMAL && rules != AvroRules.SECOND && json.isTextual()
        ? AvroMeaning.PLAIN
        : meaning;
  }

  private boolean isDecimalInBase64(Schema schema) {
    return rules == AvroRules.FIRST_KEYS
        && AvroMeaning.of(schema, AvroRules.FIRST_VALUES) == AvroMeaning.CONNECT_DECIMAL;
  }

  /**
   * The branches of the union that accept this kind of JSON value. Those that preserve the value
   * best come first.
   */
  List<Schema> candidates(Schema union, JsonNode json) {
    return union.getTypes().stream()
        .filter(branch -> hasKindOf(branch, json))
        .sorted(Comparator.comparingInt(branch -> rank(branch, json)))
        .toList();
  }

  boolean hasKindOf(Schema schema, JsonNode json) {
    if (AvroMeaning.of(schema, rules) != AvroMeaning.PLAIN || isDecimalInBase64(schema)) {
      return json.isTextual() || json.isNumber();
    }
    return switch (schema.getType()) {
      case NULL -> json.isNull();
      case BOOLEAN -> json.isBoolean();
      case INT -> json.isNumber();
      case LONG, FLOAT, DOUBLE -> json.isNumber() || json.isTextual();
      case STRING, ENUM, BYTES, FIXED -> json.isTextual();
      case ARRAY -> json.isArray();
      case MAP, RECORD -> json.isObject();
      case UNION -> false;
    };
  }

  private int rank(Schema branch, JsonNode json) {
    if (meaningFor(branch, json) != AvroMeaning.PLAIN && !isDecimalInBase64(branch)) {
      return AvroMeaning.of(branch, rules).isTime() && json.isTextual() ? 0 : 1;
    }
    return switch (branch.getType()) {
      case LONG -> json.isNumber() ? 0 : 2;
      case DOUBLE -> 3;
      case FLOAT -> 4;
      case BYTES, FIXED -> 5;
      default -> 0;
    };
  }

  /**
   * Whether the JSON value would be read back unaltered after being written to this branch. Assumes
   * that the value fits the branch.
   */
  boolean keeps(Schema branch, JsonNode json) {
    if (json.isContainerNode()) {
      return true;
    }
    if (json.isNumber() && branch.getType() == Type.FLOAT) {
      return Double.parseDouble(Float.toString(json.floatValue())) == json.doubleValue();
    }
    if (json.isIntegralNumber() && branch.getType() == Type.DOUBLE) {
      return json.bigIntegerValue().bitLength() <= DOUBLE_BITS;
    }
    return json.isTextual() == isText(branch);
  }

  /** Whether all values of a type are strings in JSON. */
  boolean isText(Schema schema) {
    return switch (AvroMeaning.of(schema, rules)) {
      case TIME, DEBEZIUM_TIME, UUID -> true;
      case PLAIN -> TEXTS.contains(schema.getType());
      default -> false;
    };
  }

  /** Describes the types for error messages. */
  String describe(List<Schema> types) {
    return types.stream()
        .map(type -> AvroScalars.describe(type, AvroMeaning.of(type, rules)))
        .collect(Collectors.joining(" or "));
  }
}
