package io.hamstring.cli.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.broker.ClickHouseServer;
import io.hamstring.cli.validation.ConfigEntries;
import io.hamstring.cli.validation.ConfigObject;
import io.hamstring.cli.validation.PipelineChecker;
import io.hamstring.cli.watch.PipelineSettings;
import io.hamstring.cli.watch.RegistryRecords;
import io.hamstring.contract.StageType;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineIdentity;
import io.hamstring.operator.spec.PipelinePolicy;
import io.hamstring.operator.spec.SecretKeyReference;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.yaml.YamlDocument;
import io.hamstring.operator.yaml.YamlReader;
import io.hamstring.recovery.failure.OutputLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.TopicConfig;

/**
 * A HamstringPipeline read from a YAML file, with the changes that the local run needs.
 *
 * @param configObjects the Secrets and ConfigMaps of the file
 */
public record PipelineFile(Path path, YamlDocument document, List<ConfigObject> configObjects) {

  /** The topic with the ids of records that ended without an output. */
  public static final String AUDIT_TOPIC = "hamstring-audit";

  static final String KIND = PipelineChecker.KIND;

  static final String DATABASE = "hamstring";

  static final String CLICKHOUSE_SECRET = "local-clickhouse";

  private static final long DEFAULT_REQUEST_BYTES = 1 << 20;

  /**
   * Reads a file that contains exactly one HamstringPipeline.
   *
   * @throws IOException if the file is invalid; the message contains its path and the reason
   */
  public static PipelineFile read(Path path) throws IOException {
    if (!Files.isRegularFile(path)) {
      throw new IOException(path + " is not a readable file");
    }
    var documents = YamlReader.read(path);
    var found =
        documents.stream()
            .filter(document -> document.content().path("kind").asText().equals(KIND))
            .toList();
    if (found.size() != 1) {
      throw new IOException(
          "%s contains %d objects of kind %s, but must contain one"
              .formatted(path, found.size(), KIND));
    }
    return new PipelineFile(path, found.get(0), ConfigObject.in(documents)).validated();
  }

  /** The complete resource. */
  public ObjectNode object() {
    return (ObjectNode) document.content();
  }

  /**
   * Checks the pipeline as the API server and the operator will.
   *
   * @return the warnings
   * @throws IOException if it is invalid; the message has the line and the field of each problem
   */
  List<String> check() throws IOException {
    // References are not checked here, because the run supplies some of the Secrets.
    var findings =
        new PipelineChecker(PipelinePolicy.NONE::check).check(path.toString(), document, List.of());
    var problems = new ArrayList<>(findings.problems());
    configObjects.forEach(object -> problems.addAll(object.problems(path.toString())));
    if (!problems.isEmpty()) {
      throw new IOException(
          // A warning can explain why a field is missing.
          Stream.concat(problems.stream(), findings.warnings().stream())
              .map("%n  %s"::formatted)
              .collect(Collectors.joining("", "the pipeline is not valid", "")));
    }
    return findings.warnings();
  }

  /** The entries of the file's Secrets and ConfigMaps. Call {@link #check} first. */
  ConfigEntries configEntries() {
    return ConfigEntries.of(configObjects, namespace());
  }

  /** The pipeline's schema registry, with the credentials that its workers get. */
  RegistryRecords registry() throws IOException {
    var pipeline = resolve();
    var references = new HashMap<String, SecretKeyReference>();
    pipeline.stages().forEach(stage -> references.putAll(stage.secretFiles()));
    var entries = configEntries();
    return new RegistryRecords(
        PipelineSettings.of(pipeline).stages(),
        file -> {
          var entry = references.get(file);
          var remedy = "add %s with the key '%s' to the pipeline file";
          return entries
              .text(entry.source(), entry.key())
              .orElseThrow(() -> new IOException(remedy.formatted(entry.source(), entry.key())));
        });
  }

  public String name() {
    return object().path("metadata").path("name").asText();
  }

  public String namespace() {
    return object().path("metadata").path("namespace").asText("default");
  }

  public List<String> stages() {
    var names = new ArrayList<String>();
    object().path("spec").path("stages").forEach(stage -> names.add(stage.path("name").asText()));
    return names;
  }

  /** The stages, and the one that the operator adds to write monitoring rows if there is none. */
  List<String> stagesWithMonitoring() {
    var names = stages();
    if (!object().at("/spec/stages").findValuesAsText("type").contains("monitoring")) {
      names.add(names.contains("monitoring") ? "monitoring-sink" : "monitoring");
    }
    return names;
  }

  /** The {@code config} of each built-in stage that reads DNS logs. */
  List<JsonNode> collectorConfigs() {
    return object()
        .at("/spec/stages")
        .valueStream()
        .filter(stage -> stage.path("type").asText().equals("collector") && !stage.has("processor"))
        .map(stage -> stage.path("config"))
        .toList();
  }

  /**
   * Whether a stage that is not made for DNS logs names this topic as an input.
   *
   * @param topic null for the input of the first stage
   */
  boolean isReadByOwnStage(String topic) {
    return object()
        .at("/spec/stages")
        .valueStream()
        .limit(topic == null ? 1 : Long.MAX_VALUE)
        .filter(
            stage ->
                List.of("custom", "sql", "repartition", "sort")
                    .contains(stage.path("type").asText()))
        .flatMap(stage -> stage.at("/inputs/topics").valueStream())
        .anyMatch(input -> topic == null || input.asText().equals(topic));
  }

  /**
   * Whether this is the topic of a lookup table, or the name of one and of no input topic.
   *
   * @param name can be null
   */
  boolean isLookupTable(String name) {
    var stages = object().at("/spec/stages");
    boolean isInput =
        stages
            .valueStream()
            .flatMap(stage -> stage.at("/inputs/topics").valueStream())
            .anyMatch(input -> input.asText().equals(name));
    return stages
        .valueStream()
        .flatMap(stage -> stage.path("lookupTables").valueStream())
        .anyMatch(
            table ->
                table.path(table.hasNonNull("topic") ? "topic" : "name").asText().equals(name)
                    || !isInput && table.path("name").asText().equals(name));
  }

  /** The size up to which the workers can write a record. */
  OutputLimit outputLimit() {
    return new OutputLimit(
        object().at("/spec/kafka/producerConfig/max.request.size").asLong(DEFAULT_REQUEST_BYTES));
  }

  boolean hasSort() {
    return object()
        .at("/spec/stages")
        .valueStream()
        .anyMatch(stage -> stage.path("type").asText().equals(StageType.SORT.id()));
  }

  boolean writesMonitoringRows() {
    return object().at("/spec/monitoring/clickhouse").isObject();
  }

  /**
   * Returns the pipeline with all defaults.
   *
   * @throws IOException if the spec is invalid; the message lists all problems
   */
  Pipeline resolve() throws IOException {
    return resolve(object());
  }

  /** The same for a changed copy of the pipeline. */
  Pipeline resolve(ObjectNode changed) throws IOException {
    var resolution =
        SpecResolver.resolve(changed.path("spec"), new PipelineIdentity(namespace(), name(), ""));
    return resolution
        .pipeline()
        .orElseThrow(
            () -> new IOException("the pipeline's spec is not valid: " + resolution.message()));
  }

  /**
   * Changes a HamstringPipeline so that it runs on this machine: it uses the run's broker, and
   * writes the record ids for the audit.
   *
   * @param sink the run's ClickHouse server, or null
   */
  static void adapt(ObjectNode pipeline, String bootstrapServers, ClickHouseServer sink) {
    var spec = pipeline.withObject("/spec");
    spec.withObject("/kafka").put("bootstrapServers", bootstrapServers);
    if (spec.at("/kafka/topics").has("replicationFactor")) {
      spec.withObject("/kafka/topics").put("replicationFactor", 1);
    }
    spec.withObject("/audit").put("recordIds", true).put("topic", AUDIT_TOPIC);
    // The broker starts empty, so it has no old records to skip, but input can precede the workers.
    spec.withObject("/kafka").remove("autoOffsetReset");
    // Every stage writes each line again, so a large log would fill the disk, also with LZ4.
    var producer = spec.withObject("/kafka/producerConfig");
    if (producer.path("compression.type").asText("lz4").equals("lz4")) {
      producer.put("compression.type", "zstd");
    }
    if (sink != null) {
      var server = spec.withObject("/monitoring/clickhouse");
      server.put("url", sink.url().toString()).put("database", DATABASE);
      server.put("username", ClickHouseServer.USER);
      server.putObject("passwordSecret").put("name", CLICKHOUSE_SECRET).put("key", "password");
      // Larger than HAMSTRING's 50, because the whole input arrives at once.
      server.put("batchSize", 1_000).put("kafkaBatchSize", 1_000);
    }
  }

  /** Lifts the limit that the operator gives the topics of a sorted chain, for simulated time. */
  static void allowFutureTimestamps(ObjectNode pipeline) {
    pipeline
        .withObject("/spec/kafka/topics/config")
        .put(TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG, Long.toString(Long.MAX_VALUE));
  }

  /**
   * Changes a HamstringPipeline so that it runs on the user's Kafka, where it keeps its settings.
   *
   * @param isAudited whether it writes the record ids, to a topic of its own unless it names one
   */
  void adaptToUserKafka(ObjectNode pipeline, String bootstrapServers, boolean isAudited) {
    pipeline.withObject("/spec/kafka").put("bootstrapServers", bootstrapServers);
    if (isAudited) {
      var audit = pipeline.withObject("/spec/audit").put("recordIds", true);
      if (!audit.hasNonNull("topic")) {
        audit.put("topic", "hamstring_%s_%s_audit".formatted(namespace(), name()));
      }
    }
  }

  /** Passes {@code --confirm-group} on to the operator, which checks intermediate topics too. */
  static void confirmGroups(ObjectNode pipeline, List<String> groups) {
    if (!groups.isEmpty()) {
      var annotations = pipeline.withObject("/metadata/annotations");
      var all =
          new LinkedHashSet<>(
              List.of(annotations.path(PipelineAnnotations.NEW_GROUP).asText().split(",")));
      all.addAll(groups);
      all.remove("");
      annotations.put(PipelineAnnotations.NEW_GROUP, String.join(",", all));
    }
  }

  private PipelineFile validated() throws IOException {
    if (name().isEmpty() || !object().path("spec").isObject()) {
      throw new IOException(path + " requires metadata.name and spec");
    }
    LocalKafkaSecurity.requireSupportedLogins(path, object());
    return this;
  }
}
