package io.hamstring.formats.codec;

import java.util.Map;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Type;

/**
 * The logical meaning of an Avro type. As the Avro specification requires, an invalid logical type
 * is ignored.
 */
enum AvroMeaning {
  PLAIN,
  /** A number with a {@link TimeType}. */
  TIME,
  /** A date or timestamp for which Debezium uses special numbers to represent infinity. */
  DEBEZIUM_TIME,
  /** Unscaled digits, with the scale defined by the schema. */
  DECIMAL,
  /**
   * A Kafka Connect decimal that is not a valid Avro decimal, for example because its scale exceeds
   * its precision.
   */
  CONNECT_DECIMAL,
  /** Bytes that contain the digits and their scale. */
  BIG_DECIMAL,
  /** Debezium's record of scale and digits. */
  VARIABLE_SCALE_DECIMAL,
  /** A UUID stored in 16 bytes. */
  UUID;

  private static final int UUID_BYTES = 16;

  /** The precision that Kafka Connect's converters write if a decimal has none. */
  private static final Integer CONNECT_PRECISION = 64;

  static AvroMeaning of(Schema schema, AvroRules rules) {
    var meaning = inAllRules(schema);
    if (rules == AvroRules.FIRST_KEYS) {
      return meaning;
    }
    if (meaning == TIME && DebeziumInfinity.of(schema) != null) {
      return DEBEZIUM_TIME;
    }
    boolean isBinary = schema.getType() == Type.BYTES || schema.getType() == Type.FIXED;
    return meaning == PLAIN && isBinary && connectScale(schema) != null ? CONNECT_DECIMAL : meaning;
  }

  /** Whether the type is a record that is an object in JSON. */
  static boolean isRecord(Schema schema) {
    return schema.getType() == Type.RECORD && !isVariableScaleDecimal(schema);
  }

  boolean isTime() {
    return this == TIME || this == DEBEZIUM_TIME;
  }

  /** The scale of Connect's decimal, or null for another type. */
  static Integer connectScale(Schema schema) {
    boolean isDecimal =
        "org.apache.kafka.connect.data.Decimal".equals(schema.getProp("connect.name"))
            || "decimal".equals(schema.getProp("logicalType"))
                && CONNECT_PRECISION.equals(schema.getObjectProp("precision"));
    if (!isDecimal) {
      return null;
    }
    var scale =
        String.valueOf(
            schema.getObjectProp("connect.parameters") instanceof Map<?, ?> parameters
                    && parameters.containsKey("scale")
                ? parameters.get("scale")
                : schema.getObjectProp("scale"));
    return scale.matches("-?\\d{1,4}") ? Integer.valueOf(scale) : null;
  }

  private static AvroMeaning inAllRules(Schema schema) {
    var name = schema.getProp("logicalType");
    return switch (schema.getType()) {
      case INT, LONG -> timeType(schema) == null ? PLAIN : TIME;
      case BYTES, FIXED -> {
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal) {
          yield DECIMAL;
        }
        if (schema.getType() == Type.BYTES) {
          yield "big-decimal".equals(name) ? BIG_DECIMAL : PLAIN;
        }
        yield "uuid".equals(name) && schema.getFixedSize() == UUID_BYTES ? UUID : PLAIN;
      }
      case RECORD -> isVariableScaleDecimal(schema) ? VARIABLE_SCALE_DECIMAL : PLAIN;
      default -> PLAIN;
    };
  }

  /** The date or time type that a numeric schema represents, or null. */
  static TimeType timeType(Schema schema) {
    var type = TimeType.of(String.valueOf(schema.getProp("logicalType")));
    return type != null ? type : TimeType.of(String.valueOf(schema.getProp("connect.name")));
  }

  private static boolean isVariableScaleDecimal(Schema schema) {
    var fields = schema.getFields();
    return "io.debezium.data.VariableScaleDecimal".equals(schema.getFullName())
        && fields.size() == 2
        && fields.getFirst().schema().getType() == Type.INT
        && fields.get(1).schema().getType() == Type.BYTES;
  }
}
