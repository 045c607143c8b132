package io.hamstring.formats.codec;

import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Type;

/** What an Avro type stands for. As Avro demands, an invalid logical type means nothing. */
enum AvroMeaning {
  PLAIN,
  /** A number with a {@link TimeType}. */
  TIME,
  /** Bytes with the scale of the schema. */
  DECIMAL,
  /** Bytes that contain the digits and their scale. */
  BIG_DECIMAL,
  /** Debezium's record of scale and digits. */
  VARIABLE_SCALE_DECIMAL,
  /** 16 bytes. */
  UUID;

  private static final int UUID_BYTES = 16;

  static AvroMeaning of(Schema schema) {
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

  /** The type of a number, or null. */
  static TimeType timeType(Schema schema) {
    var type = TimeType.of(String.valueOf(schema.getProp("logicalType")));
    return type != null ? type : TimeType.of(String.valueOf(schema.getProp("connect.name")));
  }

  private static boolean isVariableScaleDecimal(Schema schema) {
    var fields = schema.getFields();
    return "io.debezium.data.VariableScaleDecimal".equals(schema.getFullName())
        && fields.size() == 2
        && fields.get(0).schema().getType() == Type.INT
        && fields.get(1).schema().getType() == Type.BYTES;
  }
}
