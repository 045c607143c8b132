package io.hamstring.formats.codec;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Computes 64-bit fingerprints that are equal for equal JSON values. Member order and number
 * formatting are ignored, because a stage may reserialize its input. Not thread-safe.
 */
final class JsonFingerprints {

  private static final long ODD = 0x9e3779b97f4a7c15L;

  private final Map<JsonNode, Long> containers = new IdentityHashMap<>();

  long of(JsonNode json) {
    long hash = mixed(json.getNodeType().ordinal());
    if (json.isNumber()) {
      // Also hash the part of a long that is lost in a double, so that large IDs get different
      // fingerprints.
      long rest = json.isLong() ? json.longValue() - (long) json.doubleValue() : 0;
      return mixed(mixed(hash + Double.doubleToLongBits(json.doubleValue())) + rest);
    }
    if (json.isEmpty()) {
      return withText(hash, json.asText());
    }
    var known = containers.get(json);
    if (known != null) {
      return known;
    }
    for (var member : json.properties()) {
      hash += withText(of(member.getValue()), member.getKey());
    }
    for (int i = 0; json.isArray() && i < json.size(); i++) {
      hash = mixed(hash) + of(json.get(i));
    }
    hash = mixed(hash);
    containers.put(json, hash);
    return hash;
  }

  private static long withText(long start, String text) {
    long hash = mixed(start);
    for (int i = 0; i < text.length(); i++) {
      hash = mixed(hash + text.charAt(i));
    }
    return hash;
  }

  private static long mixed(long number) {
    long bits = (number ^ number >>> 32) * ODD + ODD;
    bits = (bits ^ bits >>> 29) * ODD;
    return bits ^ bits >>> 32;
  }
}
