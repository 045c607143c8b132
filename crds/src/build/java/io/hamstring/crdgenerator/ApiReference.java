package io.hamstring.crdgenerator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** The API reference as Markdown: a table for each object in the CRD. */
final class ApiReference {

  private static final String HEADER =
      """
      # API reference: HamstringPipeline

      This page lists the current fields of a `HamstringPipeline` in `hamstring.io/v1alpha1`. `kubectl explain hpl.spec` shows the
      same descriptions. For examples, see the [samples](../../samples/README.md).

      <!-- Generated from the CRD. Do not edit. Regenerate with:
      ./mvnw -pl crds process-classes -Dhamstring.renew=true -->
      """;

  private static final Pattern DURATION =
      Pattern.compile("duration\\('(\\w+)'\\).*duration\\('(\\w+)'\\)");

  private static final List<SharedType> SHARED_TYPES =
      List.of(
          new SharedType(
              "CertificateRef",
              "Reference to a Secret or ConfigMap key that contains certificates. Set `name` and"
                  + " `key`.",
              fields -> fields.has("key") && fields.has("kind")),
          new SharedType(
              "SecretKeyRef",
              "Reference to a key in a Secret. Set `name` and `key`.",
              fields -> fields.has("key") && fields.has("name")),
          new SharedType(
              "BatchBounds",
              "Batch size and timeout.",
              fields -> fields.has("size") && !fields.has("groupCommit")));

  private record SharedType(String name, String description, Predicate<JsonNode> hasFields) {}

  private record Section(String path, JsonNode schema) {}

  private final Deque<Section> open = new ArrayDeque<>();
  private final Map<JsonNode, String> paths = new LinkedHashMap<>();
  private final StringBuilder text = new StringBuilder(HEADER);

  private ApiReference() {}

  /** The page for the schema of the whole resource. */
  static String of(JsonNode schema) {
    var page = new ApiReference();
    for (var root : List.of("spec", "status")) {
      page.refer(root, schema.at("/properties/" + root));
      while (!page.open.isEmpty()) {
        page.write(page.open.removeFirst());
      }
    }
    return page.text.toString();
  }

  private void write(Section section) {
    text.append("\n## ").append(section.path()).append("\n\n");
    if (section.schema().has("description")) {
      text.append(section.schema().get("description").asText()).append("\n\n");
    }
    text.append("| Field | Type | Description |\n|---|---|---|\n");
    var required =
        StreamSupport.stream(section.schema().path("required").spliterator(), false)
            .map(JsonNode::asText)
            .toList();
    // The first fields in the queue are written next, so that nested objects follow their parent.
    var nested = new ArrayDeque<>(open);
    open.clear();
    section
        .schema()
        .path("properties")
        .propertyStream()
        .filter(field -> !field.getValue().path("description").asText().startsWith("Deprecated"))
        .forEach(
            field -> {
              var name = field.getKey();
              text.append("| `").append(name).append('`');
              text.append(required.contains(name) ? " (required)" : "");
              text.append(" | ").append(typeOf(section.path() + "." + name, field.getValue()));
              text.append(" | ").append(description(field.getValue())).append(" |\n");
            });
    open.addAll(nested);
  }

  private String typeOf(String path, JsonNode schema) {
    if (schema.has("items")) {
      return "list of " + typeOf(path + "[]", schema.get("items"));
    }
    if (schema.has("additionalProperties")) {
      return "map of " + typeOf(path + ".*", schema.get("additionalProperties"));
    }
    return schema.has("properties") ? refer(path, schema) : schema.path("type").asText();
  }

  /** A link to the table of an object. Equal objects share a table. */
  private String refer(String path, JsonNode schema) {
    var section = sharedSection(schema).orElse(new Section(path, schema));
    var known = paths.putIfAbsent(schema.get("properties"), section.path());
    if (known == null) {
      open.addLast(section);
    }
    var target = known == null ? section.path() : known;
    return "[" + target + "](#" + target.toLowerCase().replaceAll("[^a-z0-9-]", "") + ")";
  }

  /** The section of a type that several fields have, without the description of one of them. */
  private static Optional<Section> sharedSection(JsonNode schema) {
    var fields = schema.get("properties");
    return SHARED_TYPES.stream()
        .filter(type -> type.hasFields().test(fields))
        .findFirst()
        .map(
            type ->
                new Section(
                    type.name(),
                    schema.<ObjectNode>deepCopy().put("description", type.description())));
  }

  private static String description(JsonNode schema) {
    var parts = new ArrayList<String>();
    parts.add(schema.path("description").asText());
    if (schema.has("enum")) {
      parts.add(
          "One of "
              + StreamSupport.stream(schema.get("enum").spliterator(), false)
                  .map(choice -> "`" + choice.asText() + "`")
                  .collect(Collectors.joining(", "))
              + ".");
    }
    if (schema.has("maximum")) {
      parts.add(schema.get("minimum").asText() + " to " + schema.get("maximum").asText() + ".");
    }
    for (var limit : List.of("maxItems", "maxProperties")) {
      if (schema.has(limit)) {
        parts.add("At most " + schema.get(limit).asText() + " entries.");
      }
    }
    var limits = DURATION.matcher(schema.at("/x-kubernetes-validations/0/rule").asText());
    if (schema.path("type").asText().equals("string") && limits.find()) {
      parts.add(limits.group(1) + " to " + limits.group(2) + ".");
    }
    var standard = schema.path("default");
    if (!standard.isMissingNode() && !standard.isEmpty() || standard.isValueNode()) {
      parts.add("Default: `" + (standard.isTextual() ? standard.asText() : standard) + "`.");
    }
    return String.join(" ", parts).replace("|", "\\|").replace("<", "&lt;");
  }
}
