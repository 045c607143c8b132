package io.hamstring.operator.spec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Arrays;

/**
 * Reads any JSON that the API server can store, because one unreadable object would stop the watch
 * for all other objects. {@link SpecLimits} reports a spec that exceeds the supported limits.
 */
public final class StoredJson {

  /**
   * The number of nesting levels that are kept. The API server stores up to 10,000 levels, and
   * copying, comparing or writing such an object would overflow the stack. This value exceeds
   * {@link SpecLimits#MAX_LEVELS}, so a truncated spec is still invalid.
   */
  private static final int KEPT_LEVELS = SpecLimits.MAX_LEVELS + 50;

  private static final ObjectMapper MAPPER = newMapper();

  private StoredJson() {}

  /** Reads a request from the API server. */
  public static JsonNode read(byte[] json) throws IOException {
    var shallow = json.clone();
    blankDeepLevels(shallow);
    return MAPPER.readTree(shallow);
  }

  /** A mapper without length limits; the API server limits the size of a whole object. */
  public static ObjectMapper newMapper() {
    var factory =
        new JsonFactoryBuilder()
            .streamReadConstraints(
                StreamReadConstraints.builder()
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .build();
    return new ObjectMapper(factory);
  }

  /** Overwrites the content of too deeply nested objects and arrays with spaces. */
  public static void blankDeepLevels(byte[] json) {
    int level = 0;
    int deepFrom = 0;
    for (int i = 0; i < json.length; i = next(json, i)) {
      if (json[i] == '{' || json[i] == '[') {
        level++;
        if (level == KEPT_LEVELS) {
          deepFrom = i + 1;
        }
      } else if (json[i] == '}' || json[i] == ']') {
        if (level == KEPT_LEVELS) {
          Arrays.fill(json, deepFrom, i, (byte) ' ');
        }
        level--;
      }
    }
  }

  /** The position after this byte, or after the whole string that it opens. */
  private static int next(byte[] json, int start) {
    int end = start + 1;
    if (json[start] != '"') {
      return end;
    }
    while (end < json.length && json[end] != '"') {
      end += json[end] == '\\' ? 2 : 1;
    }
    return end + 1;
  }
}
