package io.hamstring.formats.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import io.hamstring.formats.schema.Codec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.DateTimeException;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/**
 * Copies the values of one schema from Avro's decoder to JSON. No intermediate objects are built,
 * so a bogus length or count in a record cannot exhaust the memory. Thread-safe.
 */
final class AvroReader {

  private final Map<Schema, Step> records = new IdentityHashMap<>();
  private final AvroRules rules;
  private final Step root;

  /** Copies one value. */
  @FunctionalInterface
  private interface Step {
    void copy(BinaryDecoder avro, JsonGenerator json) throws IOException;
  }

  AvroReader(Schema schema, AvroRules rules) {
    this.rules = rules;
    root = step(schema);
  }

  /** Copies the decoder's entire input, and throws if it is not exactly one value. */
  void read(BinaryDecoder avro, JsonGenerator json) throws IOException {
    try {
      root.copy(avro, json);
    } catch (AvroRuntimeException | UnsupportedOperationException invalid) {
      throw new IOException("it is not valid Avro", invalid);
    } catch (DateTimeException invalid) {
      throw new IOException("the date is out of range", invalid);
    }
    if (!avro.isEnd()) {
      throw new IOException(avro.inputStream().available() + " bytes follow after its end");
    }
  }

  private Step step(Schema schema) {
    return switch (AvroMeaning.of(schema, rules)) {
      case PLAIN -> plain(schema);
      case TIME -> {
        var type = AvroMeaning.timeType(schema);
        yield (avro, json) -> json.writeString(type.format(avro.readLong()));
      }
      case DEBEZIUM_TIME -> {
        var type = DebeziumInfinity.of(schema);
        yield (avro, json) -> json.writeString(type.format(avro.readLong()));
      }
      case CONNECT_DECIMAL -> {
        int scale = AvroMeaning.connectScale(schema);
        yield (avro, json) -> BoundedJson.writeDecimal(json, bytes(avro, schema), scale);
      }
      case DECIMAL -> {
        int scale = ((LogicalTypes.Decimal) schema.getLogicalType()).getScale();
        yield (avro, json) -> BoundedJson.writeDecimal(json, bytes(avro, schema), scale);
      }
      case BIG_DECIMAL ->
          (avro, json) -> {
            var inner = DecoderFactory.get().binaryDecoder(bytes(avro), null);
            BoundedJson.writeDecimal(json, bytes(inner), inner.readInt());
          };
      case VARIABLE_SCALE_DECIMAL ->
          (avro, json) -> {
            int scale = avro.readInt();
            BoundedJson.writeDecimal(json, bytes(avro), scale);
          };
      case UUID ->
          (avro, json) -> {
            var halves = ByteBuffer.wrap(bytes(avro, schema));
            json.writeString(new UUID(halves.getLong(), halves.getLong()).toString());
          };
    };
  }

  private Step plain(Schema schema) {
    return switch (schema.getType()) {
      case NULL -> (_, json) -> json.writeNull();
      case BOOLEAN -> (avro, json) -> json.writeBoolean(avro.readBoolean());
      case INT -> (avro, json) -> json.writeNumber(avro.readInt());
      case LONG -> (avro, json) -> json.writeNumber(avro.readLong());
      case FLOAT -> (avro, json) -> json.writeNumber(avro.readFloat());
      case DOUBLE -> (avro, json) -> json.writeNumber(avro.readDouble());
      case STRING ->
          (avro, json) -> {
            var text = utf8(avro);
            json.writeUTF8String(text, 0, text.length);
          };
      case BYTES, FIXED -> (avro, json) -> json.writeBinary(bytes(avro, schema));
      case ENUM -> {
        var symbols = schema.getEnumSymbols();
        yield (avro, json) ->
            json.writeString(symbols.get(index(avro.readEnum(), symbols.size(), "enum")));
      }
      case UNION -> {
        boolean hasNames = rules == AvroRules.SECOND && AvroUnions.hasSeveralRecords(schema);
        var branches =
            schema.getTypes().stream()
                .map(
                    branch ->
                        hasNames && AvroUnions.canBeNamed(branch)
                            ? record(branch, branch.getFullName())
                            : step(branch))
                .toArray(Step[]::new);
        yield (avro, json) ->
            branches[index(avro.readIndex(), branches.length, "union")].copy(avro, json);
      }
      case ARRAY -> array(step(schema.getElementType()));
      case MAP -> map(step(schema.getValueType()));
      case RECORD -> record(schema, null);
    };
  }

  /**
   * The step for a record. {@code name} is written as the {@code @type} member, unless it is null.
   */
  private Step record(Schema schema, String name) {
    var fields = records.containsKey(schema) ? records.get(schema) : fields(schema);
    return (avro, json) -> {
      json.writeStartObject();
      if (name != null) {
        json.writeStringField(AvroUnions.TYPE, name);
      }
      fields.copy(avro, json);
      json.writeEndObject();
    };
  }

  private Step fields(Schema schema) {
    var fields = schema.getFields();
    var names = new SerializedString[fields.size()];
    var values = new Step[fields.size()];
    Step record =
        (avro, json) -> {
          for (int i = 0; i < names.length; i++) {
            json.writeFieldName(names[i]);
            values[i].copy(avro, json);
          }
        };
    // Register the step before building the fields, because a record type can be recursive.
    records.put(schema, record);
    for (var field : fields) {
      names[field.pos()] = new SerializedString(field.name());
      values[field.pos()] = step(field.schema());
    }
    return record;
  }

  private static Step array(Step item) {
    return (avro, json) -> {
      json.writeStartArray();
      for (long items = avro.readArrayStart(); items > 0; items = avro.arrayNext()) {
        if (items > Codec.MAX_JSON_BYTES) {
          throw BoundedJson.tooLarge();
        }
        for (long i = 0; i < items; i++) {
          item.copy(avro, json);
        }
      }
      json.writeEndArray();
    };
  }

  private static Step map(Step value) {
    return (avro, json) -> {
      BoundedJson.writeStartMap(json);
      for (long entries = avro.readMapStart(); entries > 0; entries = avro.mapNext()) {
        for (long i = 0; i < entries; i++) {
          json.writeFieldName(new String(utf8(avro), UTF_8));
          value.copy(avro, json);
        }
      }
      json.writeEndObject();
    };
  }

  private static int index(int index, int size, String type) throws IOException {
    if (index < 0 || index >= size) {
      throw new IOException("the " + type + " has no member number " + index);
    }
    return index;
  }

  private static byte[] utf8(BinaryDecoder avro) throws IOException {
    var bytes = bytes(avro);
    for (byte next : bytes) {
      if (next < 0) {
        requireUtf8(bytes);
        break;
      }
    }
    return bytes;
  }

  private static void requireUtf8(byte[] bytes) throws IOException {
    try {
      UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
    } catch (CharacterCodingException malformed) {
      throw new IOException("a string is not UTF-8", malformed);
    }
  }

  private static byte[] bytes(BinaryDecoder avro, Schema schema) throws IOException {
    return schema.getType() == Schema.Type.FIXED ? take(avro, schema.getFixedSize()) : bytes(avro);
  }

  private static byte[] bytes(BinaryDecoder avro) throws IOException {
    return take(avro, avro.readLong());
  }

  private static byte[] take(BinaryDecoder avro, long length) throws IOException {
    int left = avro.inputStream().available();
    if (length < 0 || length > left) {
      throw new IOException("it claims " + length + " bytes, but " + left + " are left");
    }
    var bytes = new byte[(int) length];
    avro.readFixed(bytes);
    return bytes;
  }
}
