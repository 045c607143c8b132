package io.hamstring.support;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Reads and writes JSON for all stages. Numbers keep their digits. Characters outside ASCII are
 * written as lower-case escapes, as in HAMSTRING, so unpaired surrogates survive.
 */
public final class Json {

  /**
   * The maximum nesting of a log line. It is limited so that a batch can always contain the line.
   */
  public static final int LINE_DEPTH = 100;

  /** The maximum nesting of any other document. */
  public static final int DOCUMENT_DEPTH = 2 * LINE_DEPTH;

  private static final ObjectMapper LINES = mapper(LINE_DEPTH);
  private static final ObjectMapper DOCUMENTS = mapper(DOCUMENT_DEPTH);

  private Json() {}

  public static JsonFactory factory() {
    return LINES.getFactory();
  }

  public static ObjectNode object() {
    return LINES.createObjectNode();
  }

  public static ArrayNode list(List<JsonNode> items) {
    return LINES.createArrayNode().addAll(items);
  }

  /** Parses a log line; empty if the text is not exactly one JSON object. */
  public static Optional<ObjectNode> line(byte[] text) {
    return read(() -> LINES.readTree(text)).filter(JsonNode::isObject).map(ObjectNode.class::cast);
  }

  /** Parses a log line inside a batch, which may be any JSON value. */
  public static Optional<JsonNode> line(String text) {
    return read(() -> LINES.readTree(text));
  }

  /** Parses a whole document, such as a batch. */
  public static Optional<JsonNode> document(byte[] text) {
    return read(() -> DOCUMENTS.readTree(text));
  }

  /** A parser for a whole document, for callers that need no tree. */
  public static JsonParser documentParser(byte[] text) throws IOException {
    return DOCUMENTS.createParser(text);
  }

  /**
   * The unchanged text of a document; empty if it is not exactly one JSON value in UTF-8, or is
   * {@code null}.
   */
  public static Optional<String> documentText(byte[] bytes) {
    try {
      var text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return isOneValue(text) ? Optional.of(text) : Optional.empty();
    } catch (IOException notJson) {
      return Optional.empty();
    }
  }

  private static boolean isOneValue(String text) throws IOException {
    try (var parser = DOCUMENTS.getFactory().createParser(text)) {
      var first = parser.nextToken();
      if (first == null || first == JsonToken.VALUE_NULL) {
        return false;
      }
      parser.skipChildren();
      return parser.nextToken() == null;
    }
  }

  public static byte[] bytes(JsonNode node) {
    try {
      return LINES.writeValueAsBytes(node);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException("a JSON tree cannot be written", e);
    }
  }

  /** Writes a node as a quoted JSON string. */
  public static byte[] quoted(JsonNode node) {
    // The text is ASCII without control characters, so only two characters need an escape.
    var text = bytes(node);
    var quoted = new byte[2 * text.length + 2];
    int length = 0;
    quoted[length++] = '"';
    for (byte character : text) {
      if (character == '"' || character == '\\') {
        quoted[length++] = '\\';
      }
      quoted[length++] = character;
    }
    quoted[length++] = '"';
    return Arrays.copyOf(quoted, length);
  }

  /** The text value of a field, if it is a text. */
  public static Optional<String> text(JsonNode object, String name) {
    var value = object.get(name);
    return value != null && value.isTextual() ? Optional.of(value.textValue()) : Optional.empty();
  }

  private static Optional<JsonNode> read(Reading reading) {
    try {
      return Optional.of(reading.read());
    } catch (IOException | NumberFormatException notJson) {
      // Jackson throws NumberFormatException for huge exponents.
      return Optional.empty();
    }
  }

  private interface Reading {
    JsonNode read() throws IOException;
  }

  private static ObjectMapper mapper(int depth) {
    var factory =
        JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(depth).build())
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .build();
    return JsonMapper.builder(factory)
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
        .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
        .build();
  }
}
