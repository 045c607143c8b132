package io.hamstring.contract.settings;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Which keys and values of a stage are in the wire format of a schema registry.
 *
 * @param registry null if the stage uses none
 * @param readsKeys whether the keys of all inputs are in that format
 * @param readsValues whether the values of all inputs are in that format
 * @param tableTopics the output topics whose keys are written as the stage passes them: those that
 *     lookup tables read, and all outputs of a {@code repartition} stage
 */
public record FormatSettings(
    Registry registry,
    boolean readsKeys,
    boolean readsValues,
    List<OutputSchemas> outputs,
    List<String> tableTopics) {

  /** The stage reads and writes bytes as they are. */
  public static final FormatSettings NONE =
      new FormatSettings(null, false, false, List.of(), List.of());

  public FormatSettings {
    outputs = List.copyOf(outputs);
    tableTopics = List.copyOf(tableTopics);
  }

  /**
   * The schema registry connection. File names are relative to the worker's Secrets directory.
   *
   * @param username null if there is none, or if it is in {@code usernameFile}
   */
  public record Registry(
      String url,
      String username,
      String usernameFile,
      String passwordFile,
      List<String> certificateFiles,
      Mapping mapping) {

    public Registry {
      certificateFiles = List.copyOf(certificateFiles);
    }
  }

  /**
   * The version of the rules that convert records to JSON and keys. The rules are versioned because
   * their results are stored in users' tables.
   */
  public enum Mapping {
    V1,
    V2;

    String id() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The schemas of an output topic. Either the key schema or the value schema may be null. */
  public record OutputSchemas(String topic, SchemaVersion key, SchemaVersion value) {}

  /** A registered schema. */
  public record SchemaVersion(String subject, int version) {

    @Override
    public String toString() {
      return "version " + version + " of subject " + subject;
    }
  }

  public boolean usesRegistry() {
    return registry != null;
  }

  Map<String, Object> toDocument() {
    var document = new LinkedHashMap<String, Object>();
    document.put("url", registry.url);
    putIfSet(document, "username", registry.username);
    putIfSet(document, "username_file", registry.usernameFile);
    putIfSet(document, "password_file", registry.passwordFile);
    document.put("certificate_files", registry.certificateFiles);
    putIfSet(document, "mapping", registry.mapping == Mapping.V1 ? null : registry.mapping.id());
    document.put("reads_keys", readsKeys);
    document.put("reads_values", readsValues);
    document.put("outputs", outputs.stream().map(FormatSettings::toDocument).toList());
    putIfSet(document, "table_topics", tableTopics.isEmpty() ? null : tableTopics);
    return document;
  }

  private static Map<String, Object> toDocument(OutputSchemas output) {
    var document = new LinkedHashMap<String, Object>();
    document.put("topic", output.topic);
    putIfSet(document, "key", toDocument(output.key));
    putIfSet(document, "value", toDocument(output.value));
    return document;
  }

  private static Map<String, Object> toDocument(SchemaVersion schema) {
    if (schema == null) {
      return null;
    }
    var document = new LinkedHashMap<String, Object>();
    document.put("subject", schema.subject);
    document.put("version", schema.version);
    return document;
  }

  private static void putIfSet(Map<String, Object> document, String key, Object value) {
    if (value != null) {
      document.put(key, value);
    }
  }

  static FormatSettings parse(ConfigSection section) {
    return new FormatSettings(
        new Registry(
            section.requiredText("url"),
            section.text("username", null),
            section.text("username_file", null),
            section.text("password_file", null),
            section.texts("certificate_files"),
            section.choice("mapping", List.of(Mapping.values()), Mapping::id, Mapping.V1)),
        section.flag("reads_keys", false),
        section.flag("reads_values", false),
        section.sections("outputs").stream()
            .map(
                output ->
                    new OutputSchemas(
                        output.requiredText("topic"),
                        schema(output, "key"),
                        schema(output, "value")))
            .toList(),
        section.texts("table_topics"));
  }

  private static SchemaVersion schema(ConfigSection output, String part) {
    if (!output.has(part)) {
      return null;
    }
    var schema = output.section(part);
    if (!schema.has("version")) {
      schema.problem("version", "is required");
    }
    return new SchemaVersion(
        schema.requiredText("subject"), schema.integer("version", 1, 1, Integer.MAX_VALUE));
  }
}
