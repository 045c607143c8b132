package io.hamstring.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.hamstring.contract.settings.FormatSettings.Mapping;
import io.hamstring.formats.registry.RegistryException;
import io.hamstring.formats.runtime.SchemaCache;
import io.hamstring.formats.runtime.SchemaCache.Parsed;
import io.hamstring.formats.schema.Codec;
import io.hamstring.formats.schema.Decoded;
import io.hamstring.formats.schema.MismatchException;
import io.hamstring.formats.schema.Original;
import io.hamstring.formats.schema.UnsupportedContentException;
import io.hamstring.support.Json;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.Locale;

/**
 * Converts a key or a value between JSON and the wire format of Confluent's Schema Registry: a zero
 * byte, the ID of a schema in four bytes, and the content. A null key or value stays null.
 */
public enum WireFormat {
  /**
   * The record key. If its schema allows only strings, the key is passed as plain text, without
   * JSON quotes.
   */
  KEY,
  VALUE;

  private static final byte MAGIC = 0;
  private static final int HEADER_BYTES = 1 + Integer.BYTES;
  private static final byte[] NULL = "null".getBytes(UTF_8);

  /** Whether the bytes begin with the magic byte and a schema ID, which JSON and text never do. */
  public static boolean hasHeader(byte[] bytes) {
    return bytes != null && bytes.length >= HEADER_BYTES && bytes[0] == MAGIC;
  }

  /** The subject of a topic's key or value schemas under the topic name strategy. */
  public String subjectOf(String topic) {
    return topic + (this == KEY ? "-key" : "-value");
  }

  /** Decodes bytes from a topic, using the schema whose ID they contain. */
  public byte[] decode(byte[] bytes, String topic, SchemaCache schemas)
      throws MismatchException, RegistryException, InterruptedException {
    return bytes == null ? null : decode(bytes, schemaOf(bytes, topic, schemas)).content();
  }

  Parsed schemaOf(byte[] bytes, String topic, SchemaCache schemas)
      throws MismatchException, RegistryException, InterruptedException {
    if (!hasHeader(bytes)) {
      throw new MismatchException(
          "the %s does not begin with the magic byte and a schema ID, but inputs.%1$sFormat is registry"
              .formatted(this));
    }
    return schemas.byId(idOf(bytes), subjectOf(topic));
  }

  static int idOf(byte[] bytes) {
    return ByteBuffer.wrap(bytes).getInt(1);
  }

  Decoded decode(byte[] bytes, Parsed schema) throws MismatchException {
    try {
      var json = codecOf(schema).toJson(bytes, HEADER_BYTES);
      return this == KEY ? new Decoded(key(json.content(), schema), json.typeName()) : json;
    } catch (UnsupportedContentException unsupported) {
      var inStage =
          "remove inputs.%sFormat and deserialize the records in the stage".formatted(this);
      throw new UnsupportedContentException(
          "the %s %s; %s"
              .formatted(this, unsupported.getMessage(), unsupported.remedy().orElse(inStage)));
    } catch (MismatchException mismatch) {
      throw mismatch(schema, mismatch);
    }
  }

  private byte[] key(byte[] json, Parsed schema) {
    if (schema.mapping() != Mapping.V1 && Arrays.equals(json, NULL)) {
      return null;
    }
    return isText(schema)
        ? Json.document(json)
            .map(JsonNode::textValue)
            .map(text -> text.getBytes(UTF_8))
            .orElse(json)
        : json;
  }

  /**
   * The union branches used in an input's bytes. The schema is null if the input was not decoded.
   */
  Original original(byte[] bytes, Parsed schema) {
    return schema == null ? Original.NONE : codecOf(schema).original(bytes, HEADER_BYTES);
  }

  /** Encodes JSON with a schema. Returns null for null. */
  public byte[] encode(byte[] json, Parsed schema) throws MismatchException {
    return json == null ? null : encode(json, schema, Original.NONE);
  }

  /**
   * Encodes JSON with a schema. If {@code json} is null, the JSON value {@code null} is encoded,
   * whereas the public overload returns null.
   */
  byte[] encode(byte[] json, Parsed schema, Original original) throws MismatchException {
    if (schema.encryption().isPresent()) {
      throw new MismatchException("the schema with the ID " + schema.id() + clearText(schema));
    }
    try {
      var document = json != null && isText(schema) ? quoted(json) : json;
      var content = codecOf(schema).fromJson(document == null ? NULL : document, original);
      return ByteBuffer.allocate(HEADER_BYTES + content.length)
          .put(MAGIC)
          .putInt(schema.id())
          .put(content)
          .array();
    } catch (MismatchException mismatch) {
      throw mismatch(schema, mismatch);
    }
  }

  /** The end of an error message about a schema that requires encryption. */
  static String clearText(Parsed schema) {
    return " has the rule %s, which Hamstring does not run, so it would be written in clear text"
        .formatted(schema.encryption().orElseThrow());
  }

  Codec codecOf(Parsed schema) {
    return this == KEY ? schema.codec().forKeys() : schema.codec();
  }

  private boolean isText(Parsed schema) {
    return this == KEY && codecOf(schema).hasTextKeys();
  }

  private static byte[] quoted(byte[] text) throws MismatchException {
    try {
      var string = UTF_8.newDecoder().decode(ByteBuffer.wrap(text)).toString();
      return TextNode.valueOf(string).toString().getBytes(UTF_8);
    } catch (CharacterCodingException malformed) {
      throw new MismatchException("it is not text in UTF-8");
    }
  }

  private MismatchException mismatch(Parsed schema, MismatchException reason) {
    var hint =
        codecOf(schema)
            .faultOfFirstMapping(this == KEY)
            .filter(_ -> schema.mapping() == Mapping.V1)
            .map(fault -> "; without spec.schemaRegistry.mapping: v2, this schema " + fault)
            .orElse("");
    return reason.withMessage(
        "the %s does not fit the schema with the ID %d: %s%s"
            .formatted(this, schema.id(), reason.getMessage(), hint));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
