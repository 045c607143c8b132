package io.hamstring.formats.registry;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.contract.settings.FormatSettings.Mapping;
import io.hamstring.formats.schema.SchemaSource;
import io.hamstring.formats.schema.SchemaSource.Reference;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Collects the references and rules of one schema, as Confluent's client does. */
final class ReferenceResolver {

  /** The size limit for each registry response, and for a schema together with its references. */
  static final int MAX_SCHEMA_BYTES = 2 << 20;

  private static final int MAX_REFERENCES = 200;
  private static final Pattern CONTEXT = Pattern.compile(":\\.[^:]*:");

  private final Versions registry;
  private final Mapping mapping;
  private final int id;
  private final Map<String, Integer> versions = new HashMap<>();
  private final Map<String, Reference> references = new LinkedHashMap<>();
  private final Set<String> rules = new LinkedHashSet<>();
  private boolean takesNewest;
  private int count;
  private int length;

  /** Fetches a version of a subject from the registry. */
  @FunctionalInterface
  interface Versions {
    JsonNode get(String subject, String version) throws RegistryException, InterruptedException;
  }

  ReferenceResolver(Versions registry, Mapping mapping, int id) {
    this.registry = registry;
    this.mapping = mapping;
    this.id = id;
  }

  SchemaSource resolve(JsonNode answer) throws RegistryException, InterruptedException {
    var type = answer.path("schemaType").asText(SchemaSource.AVRO);
    // A Protobuf schema can reference several versions of one file. With mapping v1, use the newest
    // version, because deployed stages already receive that version's fields.
    takesNewest = mapping == Mapping.V1 && SchemaSource.PROTOBUF.equals(type);
    visit(answer);
    return new SchemaSource(
        id,
        type,
        answer.get("schema").textValue(),
        List.copyOf(references.values()),
        List.copyOf(rules));
  }

  /**
   * Collects a schema's rules and references. If references share a name, the first wins, unless
   * {@link #takesNewest} is set.
   */
  private void visit(JsonNode schema) throws RegistryException, InterruptedException {
    length += schema.get("schema").textValue().length();
    if (count++ > MAX_REFERENCES || length > MAX_SCHEMA_BYTES) {
      throw tooLarge("schema with the ID " + id);
    }
    addRules(schema.path("ruleSet").path("domainRules"));
    addRules(schema.path("ruleSet").path("encodingRules"));
    for (var reference : schema.path("references")) {
      var name = reference.path("name").asText();
      int number = reference.path("version").asInt();
      int rank = number < 0 ? Integer.MAX_VALUE : number;
      if (!versions.containsKey(name) || takesNewest && rank > versions.get(name)) {
        versions.put(name, rank);
        var subject = inContextOf(schema, reference.path("subject").asText());
        var other = registry.get(subject, number < 0 ? "latest" : "" + number);
        visit(other);
        references.put(name, new Reference(name, other.get("schema").textValue()));
      }
    }
  }

  private void addRules(JsonNode list) {
    for (var rule : list) {
      if (!rule.path("disabled").asBoolean()) {
        rules.add(rule.path("type").asText().toUpperCase(Locale.ROOT));
      }
    }
  }

  private static String inContextOf(JsonNode parent, String subject) {
    var context = CONTEXT.matcher(parent.path("subject").asText());
    return context.lookingAt() && !CONTEXT.matcher(subject).lookingAt()
        ? context.group() + subject
        : subject;
  }

  static RegistryException tooLarge(String what) {
    return RegistryException.ofSchema(
        "the %s exceeds the limit of %d MiB with at most %d references"
            .formatted(what, MAX_SCHEMA_BYTES >> 20, MAX_REFERENCES));
  }
}
