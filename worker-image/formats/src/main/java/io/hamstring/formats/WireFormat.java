package io.hamstring.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.hamstring.formats.registry.RegistryException;
import io.hamstring.formats.runtime.SchemaCache;
import io.hamstring.formats.runtime.SchemaCache.Parsed;
import io.hamstring.formats.schema.MismatchException;
import io.hamstring.support.Json;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Locale;

/**
 * Converts a key or a value between JSON and the wire format of Confluent's Schema Registry: a zero
 * byte, the ID of a schema in four bytes, and the content. Null stays null.
 */
public enum WireFormat {
  /** A key whose schema is a string is its text, without the quotes of JSON. */
  KEY,
  VALUE;

  private static final byte MAGIC = 0;
  private static final int HEADER_BYTES = 1 + Integer.BYTES;

  /** Whether the bytes begin as this format does. JSON and text never do. */
  public static boolean hasHeader(byte[] bytes) {
    return bytes != null && bytes.length >= HEADER_BYTES && bytes[0] == MAGIC;
  }

  /** Reads the bytes with the schema that they name. */
  public byte[] decode(byte[] bytes, SchemaCache schemas)
      throws MismatchException, RegistryException, InterruptedException {
    if (bytes == null) {
      return null;
    }
    if (!hasHeader(bytes)) {
      throw new MismatchException(
          "the %s does not begin with the magic byte and a schema ID, but inputs.%1$sFormat is registry"
              .formatted(this));
    }
    var schema = schemas.byId(ByteBuffer.wrap(bytes).getInt(1));
    try {
      var json = schema.codec().toJson(bytes, HEADER_BYTES);
      return isText(schema)
          ? Json.document(json).map(JsonNode::asText).orElseThrow().getBytes(UTF_8)
          : json;
    } catch (MismatchException mismatch) {
      throw mismatch(schema, mismatch.getMessage());
    }
  }

  /** Writes JSON with a schema. */
  public byte[] encode(byte[] json, Parsed schema) throws MismatchException {
    if (json == null) {
      return null;
    }
    try {
      var content = schema.codec().fromJson(isText(schema) ? quoted(json) : json);
      return ByteBuffer.allocate(HEADER_BYTES + content.length)
          .put(MAGIC)
          .putInt(schema.id())
          .put(content)
          .array();
    } catch (MismatchException mismatch) {
      throw mismatch(schema, mismatch.getMessage());
    }
  }

  private boolean isText(Parsed schema) {
    return this == KEY && schema.codec().isString();
  }

  private static byte[] quoted(byte[] text) throws MismatchException {
    try {
      var string = UTF_8.newDecoder().decode(ByteBuffer.wrap(text)).toString();
      return TextNode.valueOf(string).toString().getBytes(UTF_8);
    } catch (CharacterCodingException malformed) {
      throw new MismatchException("it is not text in UTF-8");
    }
  }

  private MismatchException mismatch(Parsed schema, String reason) {
    return new MismatchException(
        "the %s does not fit the schema with the ID %d: %s".formatted(this, schema.id(), reason));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
