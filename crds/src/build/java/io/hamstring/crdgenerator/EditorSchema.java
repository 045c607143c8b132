package io.hamstring.crdgenerator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.regex.Pattern;

/** Converts the CRD to a JSON Schema that editors use to complete and validate pipeline files. */
final class EditorSchema {

  /** The duration format, which is the only part of a CEL rule that is converted. */
  private static final Pattern DURATION_RULE =
      Pattern.compile("self\\.matches\\('([^']+)'\\) && duration");

  private EditorSchema() {}

  static JsonNode of(JsonNode crd) {
    var version = crd.at("/spec/versions/0");
    var kind = crd.at("/spec/names/kind").asText();
    ObjectNode pipeline = version.at("/schema/openAPIV3Schema").deepCopy();
    var fields = pipeline.withObjectProperty("properties");
    fields
        .putObject("apiVersion")
        .put("const", crd.at("/spec/group").asText() + "/" + version.get("name").asText());
    fields.putObject("kind").put("const", kind);
    fields.putObject("metadata").put("type", "object");
    fields.putObject("status").put("type", "object");
    pipeline.putArray("required").add("apiVersion").add("kind").add("metadata").add("spec");
    convert(pipeline);

    var schema = JsonNodeFactory.instance.objectNode();
    schema.put("$schema", "http://json-schema.org/draft-07/schema#").put("title", kind);
    // A pipeline file can also contain other resources, such as Secrets.
    schema.withObject("/if/properties/kind").put("const", kind);
    return schema.set("then", pipeline);
  }

  private static void convert(JsonNode node) {
    if (!(node instanceof ObjectNode schema)) {
      return;
    }
    var fields = schema.path("properties");
    fields.forEach(EditorSchema::convert);
    convert(schema.path("items"));
    convert(schema.path("additionalProperties"));
    if (fields.isObject() && !schema.path("x-kubernetes-preserve-unknown-fields").asBoolean()) {
      schema.put("additionalProperties", false);
    }
    // The API server applies defaults before it checks for required fields.
    if (schema.get("required") instanceof ArrayNode required) {
      required.removeIf(name -> fields.path(name.asText()).has("default"));
    }
    var duration = DURATION_RULE.matcher(schema.at("/x-kubernetes-validations/0/rule").asText());
    if (duration.lookingAt()) {
      schema.put("pattern", duration.group(1));
    }
    schema.properties().removeIf(keyword -> keyword.getKey().startsWith("x-kubernetes-"));
  }
}
