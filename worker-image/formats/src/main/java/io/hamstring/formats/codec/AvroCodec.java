package io.hamstring.formats.codec;

import io.hamstring.formats.schema.Codec;
import io.hamstring.formats.schema.MismatchException;
import io.hamstring.formats.schema.SchemaSource;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.io.DecoderFactory;

/** Avro's binary encoding, as Confluent's serializers write it. */
final class AvroCodec implements Codec {

  private final Schema schema;
  private final AvroReader reader;

  AvroCodec(SchemaSource source) {
    // Registries contain schemas from releases of Avro that checked neither names nor defaults.
    var parser = new Schema.Parser(NameValidator.NO_VALIDATION).setValidateDefaults(false);
    source.references().stream()
        .map(SchemaSource.Reference::text)
        .distinct()
        .forEach(parser::parse);
    schema = parser.parse(source.text());
    reader = new AvroReader(schema);
  }

  @Override
  public byte[] toJson(byte[] bytes, int offset) throws MismatchException {
    int length = bytes.length - offset;
    if (isBareBytes()) {
      return BoundedJson.write(2 * length, json -> json.writeBinary(bytes, offset, length));
    }
    var decoder = DecoderFactory.get().binaryDecoder(bytes, offset, length, null);
    return BoundedJson.write(0, json -> reader.read(decoder, json));
  }

  @Override
  public byte[] fromJson(byte[] json) throws MismatchException {
    var output = new ByteArrayOutputStream();
    new AvroWriter().write(schema, BoundedJson.read(json, 0), output);
    var bytes = output.toByteArray();
    return isBareBytes() ? withoutLength(bytes) : bytes;
  }

  /** Confluent's serializers write these without their length. */
  private boolean isBareBytes() {
    return schema.getType() == Schema.Type.BYTES && AvroMeaning.of(schema) == AvroMeaning.PLAIN;
  }

  private static byte[] withoutLength(byte[] bytes) {
    int last = 0;
    while (bytes[last] < 0) {
      last++;
    }
    return Arrays.copyOfRange(bytes, last + 1, bytes.length);
  }

  @Override
  public boolean isString() {
    return schema.getType() == Schema.Type.STRING;
  }
}
