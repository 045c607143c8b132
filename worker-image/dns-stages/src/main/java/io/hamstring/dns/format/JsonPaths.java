package io.hamstring.dns.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.OptionalInt;

/**
 * Finds fields by dotted names, however a log shipper has spelled them: {@code id.orig_h} also
 * finds {@code id_orig_h}, {@code ID-orig_h} and {@code orig_h} in the object {@code id}. A number
 * selects an item of a list.
 */
final class JsonPaths {

  private static final int MAX_INT_DIGITS = 9;

  private JsonPaths() {}

  /** The value at a path, or a missing node. */
  static JsonNode find(JsonNode node, String path) {
    if (node.isArray()) {
      return item(node, path);
    }
    var exact = node.get(path);
    if (exact != null) {
      return exact;
    }
    for (var field : node.properties()) {
      var key = field.getKey();
      if (beginsWith(path, key)) {
        var value = below(field.getValue(), path, key.length());
        if (!value.isMissingNode()) {
          return value;
        }
      }
    }
    return MissingNode.getInstance();
  }

  /** The first value at one of these paths that is not null, or a missing node. */
  static JsonNode first(JsonNode node, String... paths) {
    for (var path : paths) {
      var value = find(node, path);
      if (!value.isMissingNode() && !value.isNull()) {
        return value;
      }
    }
    return MissingNode.getInstance();
  }

  static boolean has(JsonNode node, String path) {
    return !find(node, path).isMissingNode();
  }

  /** A text, or the digits of a whole number; empty for any other value. */
  static String text(JsonNode value) {
    if (value.isFloatingPointNumber()) {
      // Programs that keep all numbers as floats write 53.0.
      int whole = (int) value.doubleValue();
      return whole == value.doubleValue() ? String.valueOf(whole) : "";
    }
    return value.isTextual() || value.isIntegralNumber() ? value.asText() : "";
  }

  /** A whole number that is not negative; it may be written as a text. */
  static OptionalInt number(JsonNode value) {
    return number(text(value));
  }

  private static OptionalInt number(String text) {
    boolean isNumber =
        !text.isEmpty()
            && text.length() <= MAX_INT_DIGITS
            && text.chars().allMatch(c -> c >= '0' && c <= '9');
    return isNumber ? OptionalInt.of(Integer.parseInt(text)) : OptionalInt.empty();
  }

  private static JsonNode item(JsonNode list, String path) {
    int dot = path.indexOf('.');
    int end = dot < 0 ? path.length() : dot;
    return below(list.path(number(path.substring(0, end)).orElse(-1)), path, end);
  }

  private static JsonNode below(JsonNode value, String path, int end) {
    return end == path.length() ? value : find(value, path.substring(end + 1));
  }

  /**
   * Whether {@code key} matches the whole path, or the part before one of its dots. Letter case is
   * ignored, and a dot in the path matches any character other than a letter or digit.
   */
  private static boolean beginsWith(String path, String key) {
    int length = key.length();
    if (length > path.length() || (length < path.length() && path.charAt(length) != '.')) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      char expected = path.charAt(i);
      char found = key.charAt(i);
      boolean isSame =
          expected == '.'
              ? !Character.isLetterOrDigit(found)
              : Character.toLowerCase(expected) == Character.toLowerCase(found);
      if (!isSame) {
        return false;
      }
    }
    return true;
  }
}
