package io.hamstring.formats.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.formats.schema.Codec;
import io.hamstring.formats.schema.SchemaSource;
import io.hamstring.support.Json;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads names and types from the text of a JSON Schema, without validating anything. */
final class JsonSchemaOutline {

  /** The base of relative references. */
  static final String LOCATION = "registry:/schema";

  private final SchemaSource source;
  private final Map<String, JsonNode> documents = new HashMap<>();

  /** A schema within its document. */
  private record Part(JsonNode document, JsonNode schema) {}

  JsonSchemaOutline(SchemaSource source) {
    this.source = source;
  }

  /**
   * Returns the text of the schema or reference at this address, or null. A reference also matches
   * if the address merely ends with its name, because the validator resolves relative names against
   * the referring schema's ID.
   */
  static String textAt(String address, SchemaSource source) {
    if (LOCATION.equals(address)) {
      return source.text();
    }
    return source.references().stream()
        .filter(
            other ->
                address.equals(other.name())
                    || address.endsWith("/" + other.name().replaceFirst("^(\\.{0,2}/)+", "")))
        .max(Comparator.comparingInt(other -> other.name().length()))
        .map(SchemaSource.Reference::text)
        .orElse(null);
  }

  /** The schema's title, or null. */
  String title() {
    return title(root());
  }

  private String title(Part part) {
    return (part.schema.has("title") ? part : resolved(part)).schema.path("title").textValue();
  }

  /** The keyword that lists a schema's branches. */
  static String unionKeyword(JsonNode schema) {
    return schema.has("oneOf") ? "oneOf" : "anyOf";
  }

  /** The name of a top-level branch: its title, or else its reference, or null. */
  String nameOf(JsonNode branch) {
    var title = title(new Part(root().document, branch));
    return title == null ? branch.path("$ref").textValue() : title;
  }

  /** The possible top-level types. An empty string means any type. */
  Set<String> types() {
    var types = new HashSet<String>();
    addTypes(root(), types, new HashSet<>());
    return types;
  }

  private void addTypes(Part start, Set<String> types, Set<JsonNode> seen) {
    var part = resolved(start);
    var schema = part.schema;
    if (!seen.add(schema)) {
      return;
    }
    if (schema.path("type").isArray()) {
      schema.get("type").forEach(type -> types.add(type.asText()));
    } else if (schema.has("type")) {
      types.add(schema.get("type").asText());
    } else if (schema.has("enum")) {
      schema
          .get("enum")
          .forEach(value -> types.add(value.getNodeType().name().toLowerCase(Locale.ROOT)));
    } else if (schema.has(unionKeyword(schema))) {
      schema
          .get(unionKeyword(schema))
          .forEach(branch -> addTypes(new Part(part.document, branch), types, seen));
    } else {
      types.add("");
    }
  }

  /** The names of the properties of all objects. */
  Set<String> propertyNames() {
    var names = new HashSet<String>();
    addPropertyNames(root().document, names);
    source.references().forEach(other -> addPropertyNames(parsed(other.text()), names));
    return names;
  }

  /** Whether any object accepts members by a pattern of their names, as a map does. */
  boolean hasPatternProperties() {
    return Stream.concat(
            Stream.of(source.text()),
            source.references().stream().map(SchemaSource.Reference::text))
        .anyMatch(text -> parsed(text).findValue("patternProperties") != null);
  }

  private static void addPropertyNames(JsonNode schema, Set<String> names) {
    schema.path("properties").fieldNames().forEachRemaining(names::add);
    schema.forEach(part -> addPropertyNames(part, names));
  }

  private Part root() {
    return new Part(parsed(source.text()), parsed(source.text()));
  }

  private Part resolved(Part start) {
    var part = start;
    for (int depth = 0; depth < Codec.MAX_DEPTH && part.schema.has("$ref"); depth++) {
      var address = part.schema.get("$ref").asText().split("#", 2);
      var document = address[0].isEmpty() ? part.document : referenced(address[0]);
      part =
          new Part(
              document,
              address.length > 1 && address[1].startsWith("/")
                  ? document.at(address[1])
                  : document);
    }
    return part;
  }

  private JsonNode referenced(String address) {
    var text = textAt("/" + address, source);
    return text == null ? Json.object() : parsed(text);
  }

  private JsonNode parsed(String text) {
    return documents.computeIfAbsent(
        text, _ -> Json.document(text.getBytes(UTF_8)).orElse(Json.object()));
  }
}
