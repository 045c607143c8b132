package io.hamstring.formats.codec;

import io.hamstring.contract.settings.FormatSettings.Mapping;
import io.hamstring.formats.schema.Codec;
import io.hamstring.formats.schema.Decoded;
import io.hamstring.formats.schema.MismatchException;
import io.hamstring.formats.schema.Original;
import io.hamstring.formats.schema.SchemaSource;
import io.hamstring.formats.schema.UnsupportedContentException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;

/** Avro's binary encoding, as Confluent's serializers write it. */
final class AvroCodec implements Codec {

  private final Schema schema;
  private final AvroReader reader;
  private final AvroRules rules;
  private final AvroCodec forKeys;
  private final boolean isBareBytes;
  private final boolean hasTextKeys;
  private final String fault;
  private final String keyFault;

  AvroCodec(SchemaSource source, Mapping mapping) {
    this(parse(source), mapping == Mapping.V1 ? AvroRules.FIRST_VALUES : AvroRules.SECOND);
  }

  private AvroCodec(Schema schema, AvroRules rules) {
    this.schema = schema;
    this.rules = rules;
    reader = new AvroReader(schema, rules);
    isBareBytes = isBareBytes(rules);
    hasTextKeys = hasTextKeys(rules);
    fault =
        isBareBytes == isBareBytes(AvroRules.SECOND)
            ? faultIn(schema, new HashSet<>())
            : "is a decimal that is read and written with a length, unlike in Confluent's serializers";
    keyFault =
        fault == null && (schema.isNullable() || hasTextKeys != hasTextKeys(AvroRules.SECOND))
            ? QUOTED_KEYS
            : fault;
    forKeys = rules == AvroRules.FIRST_VALUES ? new AvroCodec(schema, AvroRules.FIRST_KEYS) : this;
  }

  private static Schema parse(SchemaSource source) {
    // Registries contain schemas from Avro releases that validated neither names nor defaults.
    var parser = new Schema.Parser(NameValidator.NO_VALIDATION).setValidateDefaults(false);
    source.references().stream()
        .map(SchemaSource.Reference::text)
        .distinct()
        .forEach(parser::parse);
    return parser.parse(source.text());
  }

  @Override
  public Codec forKeys() {
    return forKeys;
  }

  Schema schema() {
    return schema;
  }

  @Override
  public Decoded toJson(byte[] bytes, int offset) throws MismatchException {
    if (schema.getType() == Schema.Type.BYTES && !isBareBytes && !hasLength(bytes, offset)) {
      throw new UnsupportedContentException(
          "is a decimal without a length prefix, as Confluent's serializers write it, and mapping v1 misreads some of these",
          "set spec.schemaRegistry.mapping: v2, following 'Changing the mapping' in formats.md");
    }
    var content = BoundedJson.write(0, json -> reader.read(decoder(bytes, offset), json));
    try {
      var type =
          schema.isUnion() ? schema.getTypes().get(decoder(bytes, offset).readIndex()) : schema;
      return new Decoded(
          content,
          switch (type.getType()) {
            case RECORD, ENUM, FIXED -> type.getFullName();
            default -> null;
          });
    } catch (IOException invalid) {
      throw new MismatchException(invalid.getMessage());
    }
  }

  /**
   * Whether the bytes begin with their own length, as mapping v1 writes a top-level decimal. A
   * decimal without a length can do so by chance, so the first one that does not must stop its
   * partition.
   */
  private boolean hasLength(byte[] bytes, int offset) {
    try {
      var avro = decoder(bytes, offset);
      long length = avro.readLong();
      return length > 0 && length == avro.inputStream().available();
    } catch (IOException invalid) {
      return false;
    }
  }

  BinaryDecoder decoder(byte[] bytes, int offset) throws IOException {
    int length = bytes.length - offset;
    if (!isBareBytes) {
      return DecoderFactory.get().binaryDecoder(bytes, offset, length, null);
    }
    var withLength = new ByteArrayOutputStream();
    EncoderFactory.get().directBinaryEncoder(withLength, null).writeBytes(bytes, offset, length);
    return DecoderFactory.get().binaryDecoder(withLength.toByteArray(), null);
  }

  @Override
  public Original original(byte[] bytes, int offset) {
    return new AvroOriginal(this, bytes, offset);
  }

  @Override
  public byte[] fromJson(byte[] json, Original original) throws MismatchException {
    var bytes = AvroWriter.write(schema, rules, BoundedJson.read(json, 0), original);
    return isBareBytes ? withoutLength(bytes) : bytes;
  }

  /**
   * Whether the schema is top-level {@code bytes}, which Confluent's serializers write without a
   * length prefix.
   */
  private boolean isBareBytes(AvroRules chosen) {
    return schema.getType() == Schema.Type.BYTES
        && (chosen == AvroRules.SECOND
            || AvroMeaning.of(schema, AvroRules.FIRST_KEYS) == AvroMeaning.PLAIN);
  }

  private static byte[] withoutLength(byte[] bytes) {
    int last = 0;
    while (bytes[last] < 0) {
      last++;
    }
    return Arrays.copyOfRange(bytes, last + 1, bytes.length);
  }

  @Override
  public boolean hasTextKeys() {
    return hasTextKeys;
  }

  /**
   * Whether keys are passed as plain text, without JSON quotes. In a union that also allows
   * numbers, strings keep their quotes, because "1" and 1 would otherwise be the same key.
   */
  private boolean hasTextKeys(AvroRules chosen) {
    if (chosen != AvroRules.SECOND) {
      return schema.getType() == Schema.Type.STRING;
    }
    var types = schema.isUnion() ? schema.getTypes() : List.of(schema);
    return types.stream()
        .filter(type -> !type.isNullable())
        .allMatch(new AvroUnions(chosen)::isText);
  }

  @Override
  public Optional<String> faultOfFirstMapping(boolean isKey) {
    return Optional.ofNullable(isKey ? keyFault : fault);
  }

  /**
   * Describes what {@code spec.schemaRegistry.mapping: v1} converts incorrectly in this type.
   * Returns null if v1 and v2 produce the same JSON.
   */
  private String faultIn(Schema type, Set<String> seen) {
    if (AvroUnions.hasSeveralRecords(type)) {
      return "has a union of several records, whose JSON cannot say which record it is";
    }
    var meaning = AvroMeaning.of(type, AvroRules.SECOND);
    if (meaning != AvroMeaning.of(type, rules)) {
      return meaning.isTime()
          ? "has a time in which Debezium's infinity becomes a distant year"
          : "has a decimal of Kafka Connect that stays Base64";
    }
    List<Schema> parts =
        switch (type.getType()) {
          case UNION -> type.getTypes();
          case ARRAY -> List.of(type.getElementType());
          case MAP -> List.of(type.getValueType());
          case RECORD ->
              seen.add(type.getFullName())
                  ? type.getFields().stream().map(Schema.Field::schema).toList()
                  : List.of();
          default -> List.of();
        };
    for (var part : parts) {
      var found = faultIn(part, seen);
      if (found != null) {
        return found;
      }
    }
    return null;
  }
}
