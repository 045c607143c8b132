package io.hamstring.operator.spec;

import io.hamstring.api.v1alpha1.SchemaRegistrySpec;
import io.hamstring.api.v1alpha1.StageSpec.InputFormat;
import io.hamstring.api.v1alpha1.StageSpec.OutputSchemasSpec;
import io.hamstring.api.v1alpha1.StageSpec.SchemaVersionSpec;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.FormatSettings.Mapping;
import io.hamstring.contract.settings.FormatSettings.OutputSchemas;
import io.hamstring.contract.settings.FormatSettings.Registry;
import io.hamstring.contract.settings.FormatSettings.SchemaVersion;
import io.hamstring.operator.spec.SecretKeyReference.Content;
import io.hamstring.operator.spec.StageGraph.Node;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Finds out how each stage uses the schema registry. The operator never calls the registry, so the
 * workers check the schemas themselves.
 *
 * @param registry null if the pipeline has none
 */
record FormatResolver(SchemaRegistrySpec registry, StageGraph graph, ProblemCollector problems) {

  private static final String FIELD = "spec.schemaRegistry";
  private static final int MAX_PORT = 65_535;

  /**
   * A valid registry URL, with the port as the capturing group. The host name is limited to the
   * characters that Java's HTTP client accepts.
   */
  private static final Pattern URL =
      Pattern.compile(
          "https?://(?:[A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+])(?::(\\d{1,5}))?(?:/[\\w.~%/:@+=-]*)?");

  /** Validates the pipeline-wide schema registry settings. */
  void validate() {
    if (registry == null) {
      return;
    }
    if (graph.nodes().stream().noneMatch(FormatResolver::usesRegistry)) {
      problems.warn(
          FIELD,
          "has no effect, because no stage sets inputs.valueFormat, inputs.keyFormat or"
              + " outputs.schemas");
    } else if (registry.mapping == null) {
      problems.warn(RequiredMapping.UNSET);
    }
    checkUrl();
    checkCredentials();
    graph.nodes().forEach(this::warnOfOtherFormats);
  }

  /**
   * Resolves a stage's format settings. Only a stage that uses the registry gets the registry's
   * Secret files.
   */
  FormatSettings resolve(Node node, SecretFiles files) {
    if (!usesRegistry(node)) {
      return FormatSettings.NONE;
    }
    if (node.type() == StageType.MONITORING) {
      problems.add(
          node.path(),
          "uses the schema registry, but the monitoring topics contain plain JSON",
          "remove inputs.valueFormat, inputs.keyFormat and outputs.schemas");
    } else if (node.type() == StageType.SORT) {
      problems.add(
          node.path(),
          "uses the schema registry, but a stage of type sort forwards keys and values unchanged",
          "remove inputs.valueFormat, inputs.keyFormat and outputs.schemas, and set the formats in"
              + " the stage that reads this one");
    }
    if (registry == null) {
      problems.add(
          FIELD,
          "is missing, but stage '" + node.name() + "' uses a schema registry",
          "set " + FIELD + ".url");
      return FormatSettings.NONE;
    }
    // A repartition stage writes decoded keys, because the raw bytes of equal keys differ between
    // schemas, and from a key that is taken from the value.
    boolean isRepartition = node.type() == StageType.REPARTITION;
    var tableTopics =
        graph.outputsOf(node).stream()
            .map(output -> output.topic())
            .filter(topic -> readsKeys(node) && (isRepartition || graph.isLookupTable(topic)))
            .distinct()
            .toList();
    return new FormatSettings(
        access(files), readsKeys(node), readsValues(node), outputs(node), tableTopics);
  }

  private static boolean usesRegistry(Node node) {
    return readsKeys(node) || readsValues(node) || !schemasOf(node).isEmpty();
  }

  private static boolean readsKeys(Node node) {
    return node.spec().inputs != null && node.spec().inputs.keyFormat == InputFormat.REGISTRY;
  }

  private static boolean readsValues(Node node) {
    return node.spec().inputs != null && node.spec().inputs.valueFormat == InputFormat.REGISTRY;
  }

  private static List<OutputSchemasSpec> schemasOf(Node node) {
    var outputs = node.spec().outputs;
    return outputs == null || outputs.schemas == null ? List.of() : outputs.schemas;
  }

  private void checkUrl() {
    var url = URL.matcher(registry.url);
    if (!url.matches() || url.group(1) != null && Integer.parseInt(url.group(1)) > MAX_PORT) {
      problems.add(
          FIELD + ".url",
          "is not a single valid address",
          "use an address such as https://schema-registry:8081");
    }
    if (!isEncrypted() && registry.trustedCertificates != null) {
      problems.warn(FIELD + ".trustedCertificates", "has no effect, because the url is not https");
    }
  }

  private boolean isEncrypted() {
    return registry.url.startsWith("https:");
  }

  private void checkCredentials() {
    boolean hasUser = registry.username != null || registry.usernameSecret != null;
    if (hasUser != (registry.passwordSecret != null)) {
      problems.add(
          FIELD + (hasUser ? ".passwordSecret" : ".username"),
          "is missing",
          "set both a user name and passwordSecret, or neither");
    } else if (hasUser && !isEncrypted()) {
      problems.warn(FIELD, "sends the password unencrypted, because the url is not https");
    }
    if (registry.username != null && registry.username.contains(":")) {
      problems.add(
          FIELD + ".username",
          "contains a colon",
          "set only the user name here, and put the password into passwordSecret");
    }
  }

  /**
   * Warns if a writer and a reader of a topic disagree on its format. This is not an error, because
   * a stage may have its own serializer.
   */
  private void warnOfOtherFormats(Node writer) {
    var outputs = outputs(writer);
    for (var reader : graph.nodes()) {
      for (var output : graph.outputsOf(writer)) {
        boolean hasSchema =
            outputs.stream()
                .anyMatch(to -> to.topic().equals(output.topic()) && to.value() != null);
        boolean isMismatch =
            hasSchema
                ? !readsValues(reader) && !forwardsValues(reader)
                : readsValues(reader) && !forwardsValues(writer);
        if (graph.inputsOf(reader).contains(output.topic()) && isMismatch) {
          problems.warn(
              reader.path() + ".inputs.valueFormat",
              "is %s, but stage '%s' has %s schema for the values of %s in outputs.schemas"
                  .formatted(
                      hasSchema ? "not registry" : "registry",
                      writer.name(),
                      hasSchema ? "a" : "no",
                      output.topic()));
        }
      }
    }
  }

  /** Whether the stage's output values keep the format of its input values by default. */
  private static boolean forwardsValues(Node node) {
    return node.type() == StageType.REPARTITION || node.type() == StageType.SORT;
  }

  private Registry access(SecretFiles files) {
    return new Registry(
        registry.url,
        registry.username,
        registry.username != null || registry.usernameSecret == null
            ? null
            : files.add(
                "registry-username",
                registry.usernameSecret,
                FIELD + ".usernameSecret",
                Content.ANY),
        registry.passwordSecret == null
            ? null
            : files.add(
                "registry-password",
                registry.passwordSecret,
                FIELD + ".passwordSecret",
                Content.PASSWORD),
        files.addCertificates(
            "registry-trusted", registry.trustedCertificates, FIELD + ".trustedCertificates"),
        registry.mapping == SchemaRegistrySpec.Mapping.V2 ? Mapping.V2 : Mapping.V1);
  }

  private List<OutputSchemas> outputs(Node writer) {
    var topics = topicsByName(writer);
    var outputs = new ArrayList<OutputSchemas>();
    var entries = schemasOf(writer);
    for (int i = 0; i < entries.size(); i++) {
      var entry = entries.get(i);
      var path = writer.path() + ".outputs.schemas[" + i + "]";
      var topic = topics.get(entry.topic);
      if (topic == null) {
        problems.add(
            path + ".topic",
            "is '" + entry.topic + "', which is not an output of this stage",
            topics.isEmpty()
                ? "add it to outputs.topics"
                : "use one of " + String.join(", ", topics.keySet()));
      } else if (outputs.stream().anyMatch(earlier -> earlier.topic().equals(topic))) {
        problems.add(path + ".topic", "is '" + entry.topic + "' again", "keep one entry for it");
      } else if (entry.key == null && entry.value == null) {
        problems.add(path, "does not specify a schema", "set value.version, key.version or both");
      } else {
        outputs.add(
            new OutputSchemas(
                topic, version(entry.key, topic + "-key"), version(entry.value, topic + "-value")));
      }
    }
    return outputs;
  }

  /**
   * The writer's output topics by name. The name of a downstream stage stands for the topic between
   * the two stages.
   */
  private Map<String, String> topicsByName(Node writer) {
    var topics = new LinkedHashMap<String, String>();
    graph.nodes().stream()
        .filter(reader -> reader.inputStages().contains(writer.name()))
        .forEach(reader -> topics.put(reader.name(), graph.topicBetween(writer, reader)));
    graph.outputsOf(writer).forEach(output -> topics.put(output.topic(), output.topic()));
    return topics;
  }

  private static SchemaVersion version(SchemaVersionSpec schema, String defaultSubject) {
    return schema == null
        ? null
        : new SchemaVersion(
            schema.subject == null ? defaultSubject : schema.subject, schema.version);
  }
}
