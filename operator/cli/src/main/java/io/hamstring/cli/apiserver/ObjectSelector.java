package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.cli.apiserver.ObjectStore.ObjectKey;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects the objects of a list or a watch.
 *
 * @param type {@link ResourceType#id()}
 * @param namespace empty for all namespaces
 */
record ObjectSelector(String type, String namespace, Predicate<JsonNode> filter) {

  // Commas inside parentheses separate values, not requirements.
  private static final Pattern COMMA = Pattern.compile(",(?![^(]*\\))");
  private static final Pattern SET = Pattern.compile("(\\S+)\\s+(in|notin)\\s*\\(([^)]*)\\)");
  private static final Pattern EQUATION = Pattern.compile("([^!=]+?)\\s*(==|=|!=)\\s*(.*)");

  /** Creates a selector from the values of {@code labelSelector} and {@code fieldSelector}. */
  static ObjectSelector of(String type, String namespace, String labels, String fields) {
    return new ObjectSelector(
        type,
        namespace,
        allOf(labels, ObjectSelector::labelRequirement)
            .and(allOf(fields, ObjectSelector::fieldRequirement)));
  }

  boolean covers(ObjectKey key) {
    return key.type().equals(type) && (namespace.isEmpty() || key.namespace().equals(namespace));
  }

  boolean matches(JsonNode object) {
    return filter.test(object);
  }

  private static Predicate<JsonNode> allOf(
      String selector, Function<String, Predicate<JsonNode>> requirement) {
    return Stream.of(COMMA.split(selector))
        .filter(part -> !part.isBlank())
        .map(part -> requirement.apply(part.trim()))
        .reduce(object -> true, Predicate::and);
  }

  private static Predicate<JsonNode> labelRequirement(String text) {
    var set = SET.matcher(text);
    var equation = EQUATION.matcher(text);
    if (set.matches()) {
      var values = List.of(set.group(3).trim().split("\\s*,\\s*"));
      var isIn = set.group(2).equals("in");
      return object -> isIn == values.contains(labels(object).path(set.group(1)).asText());
    }
    if (equation.matches()) {
      var isEqual = !equation.group(2).equals("!=");
      return object ->
          isEqual == equation.group(3).equals(labels(object).path(equation.group(1)).asText());
    }
    return text.startsWith("!")
        ? object -> !labels(object).has(text.substring(1).trim())
        : object -> labels(object).has(text);
  }

  private static JsonNode labels(JsonNode object) {
    return object.path("metadata").path("labels");
  }

  private static Predicate<JsonNode> fieldRequirement(String text) {
    var equation = EQUATION.matcher(text);
    if (!equation.matches()) {
      throw ApiException.badRequest("'" + text + "' is not a valid field selector");
    }
    var pointer = "/" + equation.group(1).replace('.', '/');
    var isEqual = !equation.group(2).equals("!=");
    return object -> isEqual == equation.group(3).equals(object.at(pointer).asText());
  }
}
