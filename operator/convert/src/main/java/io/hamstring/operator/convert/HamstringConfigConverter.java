package io.hamstring.operator.convert;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Converts HAMSTRING's {@code config.yaml} into an equivalent HamstringPipeline. For missing
 * settings it uses HAMSTRING's defaults, not the defaults of the API.
 */
public final class HamstringConfigConverter {

  /**
   * What a configuration of HAMSTRING 1, then called heiDGAF, means in version 2. It has one
   * instance of each stage, and its stages have no names.
   */
  private static final String VERSION_ONE =
      """
      pipeline:
        log_collection:
          collectors: [{name: dga_collector, protocol_base: dns}]
        log_filtering:
          - {name: dga_filter, collector_name: dga_collector, relevance_method: check_dga_relevance}
        data_inspection:
          - name: dga_inspector
            inspector_class_name: StreamADInspector
            prefilter_name: dga_filter
        data_analysis:
          - {name: dga_detector, inspector_name: dga_inspector}
      """;

  private final ConfigNode root;
  private final boolean continued;
  private final ConversionResult result = new ConversionResult();

  private HamstringConfigConverter(JsonNode document) {
    this.continued = !document.at("/pipeline/log_collection/batch_handler").isObject();
    this.root = ConfigNode.of(continued ? document : fromVersionOne(document));
  }

  /**
   * @throws IllegalArgumentException if the document is not a HAMSTRING configuration
   */
  public static ConversionResult convert(JsonNode document, String namespace, String name) {
    if (!document.at("/pipeline/log_collection").isObject()
        || !document.at("/environment/kafka_brokers").isArray()) {
      throw new IllegalArgumentException(
          "pipeline.log_collection and environment.kafka_brokers are required, as in a config.yaml"
              + " of HAMSTRING 1.0 or newer");
    }
    return new HamstringConfigConverter(document).converted(namespace, name);
  }

  private ConversionResult converted(String namespace, String name) {
    var resource = result.resource();
    resource.put("apiVersion", "hamstring.io/v1alpha1").put("kind", "HamstringPipeline");
    resource.putObject("metadata").put("name", name).put("namespace", namespace);
    var spec = resource.putObject("spec");
    kafka(spec.putObject("kafka"));
    timeouts(spec.putObject("timeouts"));
    batch(spec.putObject("batch"));
    groups();
    new StageConverter(root, continued, result).addTo(spec.putArray("stages"));
    monitoring();
    reportUnread();
    result.decisions().addAll(0, CopiedRules.notes(spec.get("stages")));
    return result;
  }

  /** Typos come early, because only the first decisions are shown. */
  private void reportUnread() {
    var typos = new ArrayList<String>();
    for (var path : root.unreadPaths()) {
      root.keyMeantBy(path)
          .ifPresentOrElse(
              key -> typos.add(path + ": ignored; did you mean " + key + "?"),
              () -> result.detail(path + ": ignored because it has no equivalent"));
    }
    result.decisions().addAll(0, typos);
  }

  private void groups() {
    if (!continued) {
      result.decision(
          "HAMSTRING 1 reads lines of text, but this pipeline reads JSON from Zeek or"
              + " HAMSTRING's sensor. Send the JSON to the hamstring_input-dns topic. The topics"
              + " and offsets of version 1 are not used.");
      return;
    }
    result.decision(
        "The stages use HAMSTRING's consumer groups, so they resume from HAMSTRING's offsets,"
            + " and records are split between the two while both are running. To test alongside"
            + " HAMSTRING, use a separate Kafka cluster.");
    if (root.at("pipeline", "scaling").members().isEmpty()) {
      result.decision(
          "The file has no pipeline.scaling. If HAMSTRING is older than 2.2, its consumer groups"
              + " have different names: upgrade HAMSTRING first, or the stages will reprocess all"
              + " retained records.");
    }
  }

  private void monitoring() {
    root.at("environment", "monitoring", "clickhouse_server", "hostname")
        .text()
        .ifPresent(
            host ->
                result.decision(
                    ("Monitoring is disabled. To enable it, configure"
                            + " spec.monitoring.clickhouse with http://%s:8123, a credentials"
                            + " Secret, and a new database such as hamstring; the sink rejects"
                            + " HAMSTRING's default database. Use the chart's dashboards,"
                            + " because HAMSTRING's are not compatible.")
                        .formatted(host)));
  }

  private void kafka(ObjectNode kafka) {
    var environment = root.at("environment");
    var brokers = environment.at("kafka_brokers").items();
    kafka.put(
        "bootstrapServers",
        brokers.stream()
            .map(
                broker ->
                    broker.at("hostname").text().orElse("kafka")
                        + ":"
                        + broker.at("internal_port").text().orElse("9092"))
            .collect(Collectors.joining(",")));
    result.decision(
        "spec.kafka.bootstrapServers is %s, as in HAMSTRING. Change it if pods cannot reach these addresses."
            .formatted(kafka.get("bootstrapServers").asText()));
    environment
        .at("kafka_producer", "compression_type")
        .text()
        .ifPresent(type -> kafka.putObject("producerConfig").put("compression.type", type));
    var topics = environment.at("kafka_topics");
    var given = kafka.putObject("topics");
    given.put("create", true);
    new TopicLimits(topics).addTo(given, result);
    growth(topics.at("auto_expand_partitions"));
    int replicas = topics.at("replication_factor").number().orElse(Math.max(1, brokers.size()));
    given.put("replicationFactor", Math.min(replicas, Math.max(1, brokers.size())));
  }

  /**
   * HAMSTRING ships this setting turned on, so it is no consent to change other people's topics.
   */
  private void growth(ConfigNode expands) {
    var path = "environment.kafka_topics.auto_expand_partitions";
    if (!expands.flag(true)) {
      result.decision(
          path
              + ": is false, but the operator adds missing partitions to the topics between stages;"
              + " to prevent that, set spec.kafka.topics.create to false");
    } else if (expands.raw().isPresent()) {
      result.detail(
          path
              + ": applies only to the topics between stages; for existing inputs and outputs, set"
              + " spec.kafka.topics.growExisting");
    }
  }

  private void timeouts(ObjectNode timeouts) {
    var consumer = root.at("environment", "kafka_consumer");
    var producer = root.at("environment", "kafka_producer");
    timeouts.put("maxPollInterval", "30m");
    consumer.copyMillis("max_poll_interval_ms", timeouts, "maxPollInterval");
    consumer.copySeconds("commit_retry_timeout_seconds", timeouts, "commitRetry");
    producer.copySeconds("transaction_api_timeout_seconds", timeouts, "transactionApi");
    producer.copyMillis("message_timeout_ms", timeouts, "message");
    // The transaction timeout must be longer than the delivery timeout of a record.
    producer
        .at("message_timeout_ms")
        .number()
        .filter(millis -> millis >= 30_000)
        .ifPresent(
            millis ->
                timeouts.put(
                    "transaction", ConfigNode.duration(BigDecimal.valueOf(millis + 10_000, 3))));
  }

  private void batch(ObjectNode batch) {
    var configNode = root.at("environment", "kafka_transaction_batch");
    batch.put("size", 100).put("timeout", "50ms");
    limits(configNode, batch);
    // Without this key, the API's sizes for detectors and alerters would win over the file's.
    batch.putObject("stages");
    for (var key : List.of("stages", "topics")) {
      for (var member : configNode.at(key).members()) {
        limits(member.getValue(), batch.withObject("/" + key).putObject(member.getKey()));
      }
    }
  }

  private static void limits(ConfigNode configNode, ObjectNode batch) {
    configNode.copyNumber("size", batch, "size");
    configNode.copyMillis("timeout_ms", batch, "timeout");
  }

  private static JsonNode fromVersionOne(JsonNode document) {
    var converted = versionOne();
    addMissing(
        converted,
        "/pipeline/log_collection/default_batch_handler_config",
        document.at("/pipeline/log_collection/batch_handler"));
    addMissing(
        converted,
        "/pipeline/data_inspection/0",
        document.at("/pipeline/data_inspection/inspector"));
    addMissing(
        converted, "/pipeline/data_analysis/0", document.at("/pipeline/data_analysis/detector"));
    addMissing(converted, "/environment/monitoring", document.at("/environment/monitoring"));
    var brokers = converted.withArray("/environment/kafka_brokers");
    for (var broker : document.at("/environment/kafka_brokers")) {
      brokers
          .addObject()
          .put("hostname", broker.path("hostname").asText())
          .set("internal_port", broker.path(broker.has("port") ? "port" : "internal_port"));
    }
    return converted;
  }

  private static ObjectNode versionOne() {
    try {
      return new YAMLMapper().readValue(VERSION_ONE, ObjectNode.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void addMissing(ObjectNode document, String path, JsonNode section) {
    var target = document.withObject(path);
    section.properties().forEach(field -> target.putIfAbsent(field.getKey(), field.getValue()));
  }
}
