package io.hamstring.e2e.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Finds changes of a JSON schema after which a valid document is refused or means something else.
 */
final class SchemaComparison {

  private final List<String> breaks = new ArrayList<>();

  private SchemaComparison() {}

  static List<String> breaks(JsonNode released, JsonNode current) {
    var comparison = new SchemaComparison();
    comparison.compare("", released, current);
    return comparison.breaks;
  }

  private void compare(String path, JsonNode released, JsonNode current) {
    if (current.isMissingNode()) {
      breaks.add(path + " is removed");
      return;
    }
    var keywords = new TreeSet<String>();
    released.fieldNames().forEachRemaining(keywords::add);
    current.fieldNames().forEachRemaining(keywords::add);
    for (var keyword : keywords) {
      var before = released.path(keyword);
      var now = current.path(keyword);
      if (keyword.equals("properties")) {
        before.forEachEntry((name, field) -> compare(path + "." + name, field, now.path(name)));
      } else if (keyword.matches("items|additionalProperties")
          && before.isObject()
          && now.isObject()) {
        compare(path + "[]", before, now);
      } else if (keyword.equals("x-kubernetes-validations")) {
        var rules = before.findValuesAsText("rule");
        now.findValuesAsText("rule").stream()
            .filter(rule -> !rules.contains(rule))
            .forEach(rule -> breaks.add(path + " has the new rule " + rule));
      } else if (!isCompatible(keyword, before, now)) {
        breaks.add(path + " has another " + keyword + ": " + now);
      }
    }
  }

  private static boolean isCompatible(String keyword, JsonNode before, JsonNode now) {
    return switch (keyword) {
      case "description", "title" -> true;
      case "required" -> containsAll(before, now);
      case "enum" -> now.isMissingNode() || before.isArray() && containsAll(now, before);
      case "type" -> now.equals(before) || now.valueStream().anyMatch(before::equals);
      case "pattern" -> now.isMissingNode() || now.equals(before);
      case "minimum", "minLength", "minItems" ->
          now.asLong(Long.MIN_VALUE) <= before.asLong(Long.MIN_VALUE);
      case "maximum", "maxLength", "maxItems", "maxProperties" ->
          now.asLong(Long.MAX_VALUE) >= before.asLong(Long.MAX_VALUE);
      default -> now.equals(before);
    };
  }

  private static boolean containsAll(JsonNode list, JsonNode others) {
    return list.valueStream().toList().containsAll(others.valueStream().toList());
  }
}
