package io.hamstring.operator.spec;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;

/**
 * A field in the schema of the CRD.
 *
 * @param pointer JSON pointer of the field, with 0 for the item of a list and * for the key of a
 *     map
 */
record SchemaField(String pointer, JsonNode schema) {

  static List<SchemaField> all(JsonNode root) {
    return new SchemaField("", root).withDescendants().toList();
  }

  boolean isLeaf() {
    return children().isEmpty();
  }

  boolean isDeprecated() {
    return schema.path("description").asText().startsWith("Deprecated");
  }

  private Stream<SchemaField> withDescendants() {
    return Stream.concat(
        Stream.of(this), children().stream().flatMap(SchemaField::withDescendants));
  }

  private List<SchemaField> children() {
    if (schema.has("items")) {
      return List.of(new SchemaField(pointer + "/0", schema.get("items")));
    }
    if (schema.has("additionalProperties")) {
      return List.of(new SchemaField(pointer + "/*", schema.get("additionalProperties")));
    }
    return schema
        .path("properties")
        .propertyStream()
        .map(field -> new SchemaField(pointer + "/" + field.getKey(), field.getValue()))
        .toList();
  }

  @Override
  public String toString() {
    return pointer;
  }
}
