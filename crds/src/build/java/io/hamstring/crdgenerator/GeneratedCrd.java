package io.hamstring.crdgenerator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The CRD: the output of the generator, plus settings for which it has no annotation. */
final class GeneratedCrd {

  private static final String HEADER =
      """
      # The HamstringPipeline API, made from the Java types in this module. Do not edit; after a
      # change of the types renew it with:
      #   ./mvnw -pl crds process-classes -Dhamstring.renew=true
      """;

  /** {@code 50ms}, {@code 30s}, {@code 5m}, {@code 1h30m}. */
  private static final String DURATION =
      "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?"
          + "|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?"
          + "|[0-9]{1,6}s([0-9]{1,9}ms)?"
          + "|[0-9]{1,9}ms)$";

  /**
   * What CEL can convert to a duration: all that {@link #DURATION} allows, and more. A rule must
   * not fail on any other text, because the server would then refuse to store the object's status.
   */
  private static final String CEL_DURATION = "^([0-9]{1,5}[hm]|[0-9]{1,9}m?s){1,4}$";

  // The Java types contain short forms of the rules for durations.
  private static final Pattern DURATION_RANGE = Pattern.compile("duration from (\\w+) to (\\w+)");

  private static final Pattern DURATION_ORDER =
      Pattern.compile("(\\w+) must be shorter than (\\w+)");

  /** Fields that are lists of free-form objects. */
  private static final List<String> FREE_LISTS =
      List.of(
          "imagePullSecrets",
          "env",
          "envFrom",
          "initContainers",
          "containers",
          "tolerations",
          "topologySpreadConstraints",
          "hostAliases",
          "volumes",
          "volumeMounts");

  private static final List<String> COLUMNS =
      List.of(
          "Ready", "Healthy", "Workers", "Standby", "Lag", "Lag-Age", "Age", "Problems", "Rollout");

  private static final ObjectMapper YAML =
      new ObjectMapper(
          YAMLFactory.builder()
              .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
              .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
              .disable(YAMLGenerator.Feature.SPLIT_LINES)
              .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
              .build());

  private GeneratedCrd() {}

  static String text(JsonNode crd) throws IOException {
    return HEADER + YAML.writeValueAsString(crd);
  }

  /** Completes the file that fabric8's generator wrote. */
  static JsonNode from(Path generated) throws IOException {
    var crd = (ObjectNode) YAML.readTree(Files.readString(generated));
    var version = (ObjectNode) crd.at("/spec/versions/0");
    version.set("additionalPrinterColumns", columnsInOrder(version));
    var schema = (ObjectNode) version.at("/schema/openAPIV3Schema");
    schema.put(
        "description",
        "A pipeline of Kafka consumers that processes each record exactly once. Each stage reads"
            + " topics, processes the records and writes the results to other topics.");
    describe(schema.at("/properties/spec"), "Desired state of the pipeline.");
    describe(
        schema.at("/properties/status"),
        "Observed state of the pipeline, written by the operator.");
    addInitialStatus(schema.at("/properties/status"));
    finishConditions(schema.at("/properties/status/properties/conditions"));
    keyedBy(schema.at("/properties/status/properties/stages"), "name");
    finishStages(schema.at("/properties/spec/properties/stages"));
    finishTemplate(schema.at("/properties/spec/properties/template"));
    for (var free : List.of("consumerConfig", "producerConfig", "topics/properties/config")) {
      var node = (ObjectNode) schema.at("/properties/spec/properties/kafka/properties/" + free);
      node.put("type", "object");
    }
    wholeNumbers(crd);
    schema.findParents("x-kubernetes-validations").forEach(GeneratedCrd::finishDuration);
    schema
        .at("/properties/spec/properties/timeouts/x-kubernetes-validations")
        .forEach(GeneratedCrd::finishDurationOrder);
    return crd;
  }

  private static ArrayNode columnsInOrder(ObjectNode version) {
    var sorted = YAML.createArrayNode();
    for (var name : COLUMNS) {
      version
          .get("additionalPrinterColumns")
          .forEach(
              column -> {
                if (column.get("name").asText().equals(name)) {
                  if (column.path("priority").asInt() == 0) {
                    ((ObjectNode) column).remove("priority");
                  }
                  sorted.add(column);
                }
              });
    }
    return sorted;
  }

  /** Helm and Flux take a resource without an observed generation for ready. */
  private static void addInitialStatus(JsonNode status) {
    ((ObjectNode) status).putObject("default").put("observedGeneration", -1).putArray("conditions");
  }

  private static void finishConditions(JsonNode conditions) {
    keyedBy(conditions, "type");
    var item = (ObjectNode) conditions.get("items");
    ((ObjectNode) item.at("/properties/lastTransitionTime")).put("format", "date-time");
    ((ObjectNode) item.at("/properties/status"))
        .putArray("enum")
        .add("False")
        .add("True")
        .add("Unknown");
  }

  private static void finishStages(JsonNode stages) {
    keyedBy(stages, "name");
    var stage = stages.at("/items/properties");
    set(stage.at("/inputs/properties/stages"));
    set(stage.at("/inputs/properties/topics"));
    set(stage.at("/outputs/properties/topics"));
    keyedBy(stage.get("lookupTables"), "name");
    ((ObjectNode) stage.get("config")).put("type", "object");
    ((ObjectNode) stage.at("/processor/properties/container")).put("type", "object");
    finishTemplate(stage.get("template"));
  }

  private static void finishTemplate(JsonNode template) {
    template
        .get("properties")
        .properties()
        .forEach(field -> finishFree(field.getKey(), (ObjectNode) field.getValue()));
  }

  private static void finishFree(String name, ObjectNode schema) {
    if (!schema.has("x-kubernetes-preserve-unknown-fields")) {
      return;
    }
    if (!FREE_LISTS.contains(name)) {
      schema.put("type", "object");
      return;
    }
    schema.remove("x-kubernetes-preserve-unknown-fields");
    schema.put("type", "array");
    schema.put("maxItems", 64);
    schema
        .putObject("items")
        .put("type", "object")
        .put("x-kubernetes-preserve-unknown-fields", true);
  }

  private static void finishDuration(JsonNode field) {
    var range = DURATION_RANGE.matcher(field.at("/x-kubernetes-validations/0/rule").asText());
    if (range.matches()) {
      var schema = (ObjectNode) field;
      schema.remove(List.of("type", "x-kubernetes-validations"));
      schema.put("maxLength", 24).put("minLength", 2).put("type", "string");
      schema
          .putArray("x-kubernetes-validations")
          .addObject()
          .put(
              "message",
              "use a whole number and a unit from %s to %s, for example %s"
                  .formatted(range.group(1), range.group(2), exampleUpTo(range.group(2))))
          .put(
              "rule",
              "self.matches('%s') && duration(self) >= duration('%s') && duration(self) <= duration('%s')"
                  .formatted(DURATION, range.group(1), range.group(2)));
    }
  }

  /** Every range contains 30s, unless it ends earlier. */
  private static String exampleUpTo(String maximum) {
    return maximum.matches("\\d{1,4}ms|[12]?\\ds") ? maximum : "30s";
  }

  /** The expression quotes the values in effect, because one of them is often a default. */
  private static void finishDurationOrder(JsonNode rule) {
    var order = DURATION_ORDER.matcher(rule.get("rule").asText());
    if (order.matches()) {
      ((ObjectNode) rule)
          .removeAll()
          .put(
              "message",
              "timeouts.%s must be shorter than timeouts.%s"
                  .formatted(order.group(1), order.group(2)))
          .put(
              "messageExpression",
              "'timeouts.%1$s is ' + self.%1$s + ', but must be shorter than timeouts.%2$s, which is ' + self.%2$s + '; decrease %1$s or increase %2$s'"
                  .formatted(order.group(1), order.group(2)))
          .put(
              "rule",
              "!has(self.%1$s) || !has(self.%2$s) || !self.%1$s.matches('%3$s') || !self.%2$s.matches('%3$s') || duration(self.%1$s) < duration(self.%2$s)"
                  .formatted(order.group(1), order.group(2), CEL_DURATION));
    }
  }

  private static void describe(JsonNode schema, String text) {
    ((ObjectNode) schema).put("description", text);
  }

  /** Lets server-side apply merge a list by this key. */
  private static void keyedBy(JsonNode list, String key) {
    ((ObjectNode) list).put("x-kubernetes-list-type", "map");
    ((ObjectNode) list).putArray("x-kubernetes-list-map-keys").add(key);
  }

  private static void set(JsonNode list) {
    ((ObjectNode) list).put("x-kubernetes-list-type", "set");
  }

  /** Writes {@code 1.0E7} as {@code 10000000}. */
  private static void wholeNumbers(JsonNode node) {
    if (node instanceof ObjectNode object) {
      for (var bound : List.of("minimum", "maximum")) {
        if (object.path(bound).isNumber()) {
          object.set(bound, DecimalNode.valueOf(object.get(bound).decimalValue().setScale(0)));
        }
      }
    }
    node.forEach(GeneratedCrd::wholeNumbers);
  }
}
