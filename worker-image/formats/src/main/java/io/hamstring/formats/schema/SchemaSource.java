package io.hamstring.formats.schema;

import java.util.List;

/**
 * A schema as the registry has it.
 *
 * @param type the registry's name of the format: AVRO, PROTOBUF or JSON
 * @param references all directly and indirectly referenced schemas, in dependency order
 * @param rules the types of the enabled data contract rules of the schema and its references
 */
public record SchemaSource(
    int id, String type, String text, List<Reference> references, List<String> rules) {

  public static final String AVRO = "AVRO";
  public static final String PROTOBUF = "PROTOBUF";
  public static final String JSON = "JSON";

  public SchemaSource {
    references = List.copyOf(references);
    rules = List.copyOf(rules);
  }

  /**
   * A referenced schema.
   *
   * @param name the type, import or URL by which a schema refers to it
   */
  public record Reference(String name, String text) {}

  /** The total number of characters in the schema and its references. */
  public int length() {
    return text.length() + references.stream().mapToInt(other -> other.text.length()).sum();
  }
}
