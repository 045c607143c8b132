package io.hamstring.formats.codec;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.formats.schema.MismatchException;
import io.hamstring.formats.schema.Original;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.BinaryDecoder;

/**
 * Records the Avro type of each value in an input record, so that an output can use the same union
 * branches. The input is parsed only when an output must choose a branch.
 */
final class AvroOriginal implements Original {

  private final AvroCodec codec;
  private final byte[] bytes;
  private final int offset;
  private Map<Long, Value> movable;
  private Value root;

  /**
   * A value of the input.
   *
   * @param type the value's actual type, never a union
   * @param parts the nested values, by field name, map key or array index
   */
  record Value(Schema type, long fingerprint, Map<Object, Value> parts) {

    static final Value UNKNOWN = new Value(null, 0, Map.of());

    Value part(Object step) {
      return parts.getOrDefault(step, UNKNOWN);
    }
  }

  AvroOriginal(AvroCodec codec, byte[] bytes, int offset) {
    this.codec = codec;
    this.bytes = bytes;
    this.offset = offset;
  }

  Value root() {
    if (root == null) {
      movable = new HashMap<>();
      try {
        var json = BoundedJson.read(codec.toJson(bytes, offset).content(), 0);
        root = read(codec.schema(), codec.decoder(bytes, offset), json, new JsonFingerprints());
      } catch (MismatchException | IOException moreTokensThanAnOutput) {
        root = Value.UNKNOWN;
      }
    }
    return root;
  }

  /**
   * Looks up an object, array or array item of the input by the fingerprint of its JSON content.
   * Returns {@code Value.UNKNOWN} if the input has no such content, or has it several times with
   * different Avro types.
   */
  Value find(long fingerprint) {
    return root() == Value.UNKNOWN ? root : movable.getOrDefault(fingerprint, Value.UNKNOWN);
  }

  private Value read(
      Schema schema, BinaryDecoder avro, JsonNode json, JsonFingerprints fingerprints)
      throws IOException {
    var type = schema.isUnion() ? schema.getTypes().get(avro.readIndex()) : schema;
    var parts = new HashMap<Object, Value>();
    switch (type.getType()) {
      case RECORD -> {
        for (var field : type.getFields()) {
          parts.put(
              field.name(), read(field.schema(), avro, json.path(field.name()), fingerprints));
        }
      }
      case ARRAY -> {
        for (long left = avro.readArrayStart();
            left > 0;
            left = left > 1 ? left - 1 : avro.arrayNext()) {
          parts.put(
              parts.size(),
              remember(read(type.getElementType(), avro, json.path(parts.size()), fingerprints)));
        }
      }
      case MAP -> {
        for (long left = avro.readMapStart();
            left > 0;
            left = left > 1 ? left - 1 : avro.mapNext()) {
          var key = avro.readString();
          parts.put(key, read(type.getValueType(), avro, json.path(key), fingerprints));
        }
      }
      default -> GenericDatumReader.skip(type, avro);
    }
    var value =
        new Value(type, fingerprints.of(json), parts.size() > 1 ? parts : Map.copyOf(parts));
    return json.isContainerNode() ? remember(value) : value;
  }

  /** Indexes a value by fingerprint, so that equal values share one object. */
  private Value remember(Value value) {
    var known =
        movable.merge(
            value.fingerprint, value, (first, next) -> first.equals(next) ? first : Value.UNKNOWN);
    return known == Value.UNKNOWN ? value : known;
  }
}
