package io.hamstring.formats.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.formats.schema.Codec;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.DateTimeException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.avro.Conversions;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Type;
import org.apache.avro.io.Encoder;

/** Writes a JSON null, boolean, number or string as an Avro type. Messages never quote a value. */
final class AvroScalars {

  private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");
  private static final Pattern UUID_TEXT =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private AvroScalars() {}

  static void write(Schema schema, AvroMeaning meaning, JsonNode json, Encoder avro)
      throws IOException {
    try {
      switch (meaning) {
        case PLAIN -> plain(schema, json, avro);
        case TIME ->
            integer(
                schema,
                json.isTextual()
                    ? AvroMeaning.timeType(schema).parse(json.textValue())
                    : number(json).longValueExact(),
                avro);
        case DEBEZIUM_TIME ->
            integer(
                schema,
                json.isTextual()
                    ? DebeziumInfinity.of(schema).parse(json.textValue())
                    : number(json).longValueExact(),
                avro);
        case CONNECT_DECIMAL ->
            digits(schema, number(json).setScale(AvroMeaning.connectScale(schema)), avro);
        case DECIMAL -> decimal(schema, number(json), avro);
        case BIG_DECIMAL ->
            avro.writeBytes(
                new Conversions.BigDecimalConversion()
                    .toBytes(number(json), schema, schema.getLogicalType()));
        case VARIABLE_SCALE_DECIMAL -> {
          var number = number(json);
          avro.writeInt(number.scale());
          avro.writeBytes(number.unscaledValue().toByteArray());
        }
        case UUID -> {
          var id = uuid(json);
          var halves = ByteBuffer.allocate(schema.getFixedSize());
          halves.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
          avro.writeFixed(halves.array());
        }
      }
    } catch (IllegalArgumentException | ArithmeticException | DateTimeException invalid) {
      throw new IOException("it does not fit " + describe(schema, meaning), invalid);
    }
  }

  /** Describes the type for error messages. */
  static String describe(Schema schema, AvroMeaning meaning) {
    if (meaning == AvroMeaning.CONNECT_DECIMAL) {
      return "a decimal with the scale " + AvroMeaning.connectScale(schema);
    }
    if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
      return "decimal(%d, %d)".formatted(decimal.getPrecision(), decimal.getScale());
    }
    if (meaning.isTime()) {
      return "a time such as " + AvroMeaning.timeType(schema).example();
    }
    if (schema.getLogicalType() != null) {
      return schema.getLogicalType().getName();
    }
    return switch (schema.getType()) {
      case ENUM -> "the enum " + schema.getEnumSymbols();
      case BYTES -> "bytes in Base64";
      case FIXED -> schema.getFixedSize() + " bytes in Base64";
      default -> schema.getFullName();
    };
  }

  private static void plain(Schema schema, JsonNode json, Encoder avro) throws IOException {
    switch (schema.getType()) {
      case NULL -> avro.writeNull();
      case BOOLEAN -> avro.writeBoolean(json.booleanValue());
      case INT, LONG -> integer(schema, number(json).longValueExact(), avro);
      case FLOAT -> avro.writeFloat(finite(json, Float.parseFloat(floatingText(json))));
      case DOUBLE -> avro.writeDouble(finite(json, Double.parseDouble(floatingText(json))));
      case STRING -> {
        if (schema.getLogicalType() instanceof LogicalTypes.Uuid) {
          uuid(json);
        }
        writeString(json.textValue(), avro);
      }
      case ENUM -> {
        require(schema.hasEnumSymbol(json.textValue()));
        avro.writeEnum(schema.getEnumOrdinal(json.textValue()));
      }
      case BYTES -> avro.writeBytes(Base64.getDecoder().decode(json.textValue()));
      case FIXED -> {
        var bytes = Base64.getDecoder().decode(json.textValue());
        require(bytes.length == schema.getFixedSize());
        avro.writeFixed(bytes);
      }
      default -> throw new IllegalStateException(schema.getType() + " is not a scalar");
    }
  }

  /** Writes a string, rejecting unpaired surrogates, which Avro would write as question marks. */
  static void writeString(String text, Encoder avro) throws IOException {
    try {
      avro.writeBytes(UTF_8.newEncoder().encode(CharBuffer.wrap(text)));
    } catch (CharacterCodingException malformed) {
      throw new IOException("a string is not valid Unicode", malformed);
    }
  }

  private static void integer(Schema schema, long number, Encoder avro) throws IOException {
    if (schema.getType() == Type.INT) {
      avro.writeInt(Math.toIntExact(number));
    } else {
      avro.writeLong(number);
    }
  }

  /** Writes a decimal, and fails rather than rounding it. */
  private static void decimal(Schema schema, BigDecimal number, Encoder avro) throws IOException {
    var type = (LogicalTypes.Decimal) schema.getLogicalType();
    var scaled = number.setScale(type.getScale());
    require(scaled.precision() <= type.getPrecision());
    digits(schema, scaled, avro);
  }

  private static void digits(Schema schema, BigDecimal number, Encoder avro) throws IOException {
    var digits = number.unscaledValue().toByteArray();
    if (schema.getType() == Type.FIXED) {
      require(digits.length <= schema.getFixedSize());
      var sign = new byte[schema.getFixedSize() - digits.length];
      Arrays.fill(sign, (byte) (number.signum() < 0 ? -1 : 0));
      avro.writeFixed(sign);
      avro.writeFixed(digits);
    } else {
      avro.writeBytes(digits);
    }
  }

  /** Reads a number, which may be quoted because JavaScript loses digits of large numbers. */
  private static BigDecimal number(JsonNode json) throws IOException {
    if (json.isNumber()) {
      return BoundedJson.checked(json.decimalValue());
    }
    require(json.textValue().length() <= Codec.MAX_DIGITS);
    return BoundedJson.checked(new BigDecimal(json.textValue()));
  }

  private static String floatingText(JsonNode json) {
    require(json.isNumber() || NOT_FINITE.contains(json.textValue()));
    return json.asText();
  }

  private static <T extends Number> T finite(JsonNode json, T number) {
    require(json.isTextual() || Double.isFinite(number.doubleValue()));
    return number;
  }

  private static UUID uuid(JsonNode json) {
    require(UUID_TEXT.matcher(json.asText()).matches());
    return UUID.fromString(json.textValue());
  }

  private static void require(boolean fits) {
    if (!fits) {
      throw new IllegalArgumentException();
    }
  }
}
