package io.hamstring.operator.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;

/**
 * A document of a YAML file.
 *
 * @param lines the line of each field, by a path such as {@code spec.stages[0].name}
 * @param emptyFields the fields without a value; they count as absent, so the content lacks them
 */
public record YamlDocument(
    JsonNode content, Map<String, Integer> lines, List<EmptyField> emptyFields) {

  /**
   * A field without a value.
   *
   * @param prefix the path of its object with a trailing dot, or empty at the top of the document
   */
  public record EmptyField(String prefix, String name) {}

  /** The line of a field. For a missing field, it is the line of the nearest enclosing field. */
  public int lineOf(String path) {
    var known = path;
    while (!known.isEmpty() && !lines.containsKey(known)) {
      known =
          known.substring(0, Math.max(0, Math.max(known.lastIndexOf('.'), known.lastIndexOf('['))));
    }
    return lines.get(known);
  }
}
