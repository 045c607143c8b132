package io.hamstring.operator.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;

/**
 * A document of a YAML file.
 *
 * @param lines the line of each field, by a path such as {@code spec.stages[0].name}
 */
public record YamlDocument(JsonNode content, Map<String, Integer> lines) {

  /** The line of a field. For a missing field, it is the line of the nearest field around it. */
  public int lineOf(String path) {
    var known = path;
    while (!known.isEmpty() && !lines.containsKey(known)) {
      known =
          known.substring(0, Math.max(0, Math.max(known.lastIndexOf('.'), known.lastIndexOf('['))));
    }
    return lines.get(known);
  }
}
