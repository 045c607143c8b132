package io.hamstring.dns.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.hamstring.support.Json;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Collections;
import java.util.Set;

/**
 * A read-only log line that keeps its JSON text, and decodes a field only when it is read. Most
 * stages read few fields, and pass the line on unchanged.
 */
// The warnings are suppressed because Jackson's own deepCopy is unchecked, and because Jackson
// implements Java serialization by writing the node as JSON.
@SuppressWarnings({"unchecked", "serial"})
final class CompactLine extends ObjectNode {

  private final byte[] text;

  /**
   * Wraps scanned JSON text.
   *
   * @param text an object that {@link CompactJsonScanner} has accepted
   * @param starts where each field begins in the text, followed by the length of the text
   * @param hashes the {@link String#hashCode} of each field's name
   */
  CompactLine(byte[] text, int[] starts, int[] hashes) {
    super(JsonNodeFactory.instance, new Fields(text, starts, hashes));
    this.text = text;
  }

  /**
   * The line's JSON text, identical to the output of {@link Json#bytes}. The caller must not modify
   * the array.
   */
  byte[] text() {
    return text;
  }

  private static final class Fields extends AbstractMap<String, JsonNode> {

    private static final int QUOTES_AND_COLON = 3;

    private final byte[] text;
    private final int[] starts;
    private final int[] hashes;

    Fields(byte[] text, int[] starts, int[] hashes) {
      this.text = text;
      this.starts = starts;
      this.hashes = hashes;
    }

    @Override
    public JsonNode get(Object key) {
      if (key instanceof String name) {
        int hash = name.hashCode();
        for (int i = 0; i < hashes.length; i++) {
          if (hashes[i] == hash && isNameAt(starts[i] + 1, name)) {
            return value(starts[i] + name.length() + QUOTES_AND_COLON, starts[i + 1] - 1);
          }
        }
      }
      return null;
    }

    private boolean isNameAt(int start, String name) {
      for (int i = 0; i < name.length(); i++) {
        if (text[start + i] == '"' || text[start + i] != name.charAt(i)) {
          return false;
        }
      }
      return text[start + name.length()] == '"';
    }

    private JsonNode value(int start, int end) {
      if (text[start] == '"') {
        var content = new String(text, start + 1, end - start - 2, ISO_8859_1);
        if (content.indexOf('\\') < 0) {
          return TextNode.valueOf(content);
        }
      }
      return Json.document(Arrays.copyOfRange(text, start, end)).orElseThrow();
    }

    @Override
    public int size() {
      return hashes.length;
    }

    @Override
    public Set<Entry<String, JsonNode>> entrySet() {
      return Collections.unmodifiableSet(Json.line(text).orElseThrow().properties());
    }
  }
}
