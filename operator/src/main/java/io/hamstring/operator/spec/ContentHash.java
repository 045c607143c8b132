package io.hamstring.operator.spec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;

/** Short hashes that change only if the content changes. */
public final class ContentHash {

  private static final ObjectMapper SORTED =
      JsonMapper.builder().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS).build();

  private ContentHash() {}

  public static String of(String text) {
    return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString().substring(0, 16);
  }

  /** The hash of a JSON value, which does not depend on the order of its fields. */
  public static String of(JsonNode content) {
    try {
      return of(SORTED.writeValueAsString(SORTED.convertValue(content, Object.class)));
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException("every JSON value has a text", impossible);
    }
  }
}
