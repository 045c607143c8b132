package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** Each text that a user gives to the chart arrives as that text. */
class QuotedValuesTest {

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /** A text that needs no quotes, and that the chart does not contain. */
  private static final String PLAIN = "qzq";

  /** Sets each value of the schema that accepts the text, and compares with a harmless text. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          no     |
          123    |
          1e3    | watchNamespaces
          null   | watchNamespaces
          no     | fullnameOverride
          *a:    |
          a,b #c | fullnameOverride
          """)
  void eachTextOfTheSchemaStaysText(String text, String unset) throws IOException {
    var isName = text.matches("\\w+");
    var plainName = isName ? PLAIN : "dns";
    var name = isName ? text : "dns";

    var expected = leaves(Chart.render(plainName, plainName, values(text, PLAIN, unset)));
    var actual = leaves(Chart.render(name, name, values(text, text, unset)));

    assertThat(expected).filteredOn(leaf -> leaf.contains(PLAIN)).hasSizeGreaterThan(100);
    assertThat(withText(actual, text)).hasSameElementsAs(withText(expected, text));
  }

  private static List<String> withText(List<String> leaves, String text) {
    return leaves.stream().map(leaf -> leaf.replace(PLAIN, text)).toList();
  }

  @Test
  void commonLabelsReplaceTheChartsLabelsExceptThoseOfSelectors() {
    var rendered =
        Chart.render(
            Chart.WITH_MONITORING
                + """
                commonLabels:
                  app.kubernetes.io/managed-by: argo
                  app.kubernetes.io/name: other
                  rbac.authorization.k8s.io/aggregate-to-edit: "true"
                """);

    assertThat(leaves(rendered)).isNotEmpty();
    var labels = Chart.findOnly(rendered, "Service").at("/metadata/labels");
    assertThat(labels.path("app.kubernetes.io/managed-by").asText()).isEqualTo("argo");
    assertThat(labels.path("app.kubernetes.io/name").asText()).isEqualTo("hamstring-operator");
  }

  /** Turns all features on, and has {@code written} wherever the schema accepts {@code text}. */
  private static String values(String text, String written, String unset) throws IOException {
    var schema = Chart.YAML.readTree(Chart.FOLDER.resolve("values.schema.json").toFile());
    var values = (ObjectNode) valueOf(schema, text, written).orElseThrow();
    values.remove(String.valueOf(unset));
    values.put("replicaCount", 2).putObject("crds").put("install", false);
    return values.toString();
  }

  private static Optional<JsonNode> valueOf(JsonNode schema, String text, String written) {
    var type = schema.path("type");
    return switch ((type.isArray() ? type.get(0) : type).asText()) {
      case "boolean" -> Optional.of(NODES.booleanNode(true));
      case "string" ->
          accepts(schema, text) ? Optional.of(NODES.textNode(written)) : Optional.empty();
      case "array" -> valueOf(schema.path("items"), text, written).map(NODES.arrayNode()::add);
      case "object" -> objectOf(schema, text, written);
      default -> Optional.empty();
    };
  }

  private static Optional<JsonNode> objectOf(JsonNode schema, String text, String written) {
    var object = NODES.objectNode();
    for (var field : schema.path("properties").properties()) {
      valueOf(field.getValue(), text, written)
          .ifPresent(value -> object.set(field.getKey(), value));
    }
    if (accepts(schema.path("propertyNames"), text)) {
      valueOf(schema.path("additionalProperties"), text, written)
          .ifPresent(value -> object.set(written, value));
    }
    var isComplete =
        schema.path("required").valueStream().allMatch(key -> object.has(key.asText()));
    return isComplete && !object.isEmpty() ? Optional.of(object) : Optional.empty();
  }

  private static boolean accepts(JsonNode schema, String text) {
    var pattern = Pattern.compile(schema.path("pattern").asText());
    return !schema.has("enum") && pattern.matcher(text).find() && pattern.matcher(PLAIN).find();
  }

  /** Each value with its path and type. Like Kubernetes, it reads YAML 1.1 without duplicates. */
  private static List<String> leaves(String rendered) {
    var options = new LoaderOptions();
    options.setAllowDuplicateKeys(false);
    var leaves = new ArrayList<String>();
    new Yaml(options).loadAll(rendered).forEach(object -> addLeaves("", object, leaves));
    return leaves;
  }

  private static void addLeaves(String path, Object node, List<String> leaves) {
    if (node instanceof Map<?, ?> map) {
      map.forEach((key, value) -> addLeaves(path + "/" + typed(key), value, leaves));
    } else if (node instanceof List<?> list) {
      list.forEach(item -> addLeaves(path + "[]", item, leaves));
    } else {
      leaves.add(path + " = " + typed(node));
    }
  }

  private static String typed(Object value) {
    return value instanceof String text ? '"' + text + '"' : String.valueOf(value);
  }
}
