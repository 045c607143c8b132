package io.hamstring.operator.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Adds the stages that a pipeline needs but its spec does not list. One writes monitoring rows, if
 * the spec has a ClickHouse server.
 *
 * <p>The webhook and the file of an alerter move to stages of their own, named {@code
 * <alerter>-webhook} and {@code <alerter>-file}. They read the alerts from Kafka with their own
 * consumer groups, so a webhook that is down delays neither the alerts in Kafka nor the file.
 *
 * <p>They do not read {@code hamstring_alerts}, which several teams may share.
 */
final class ImplicitStages {

  private static final String MONITORING = "monitoring";
  private static final String ALERTER = "alerter";
  private static final String CONFIG = "config";
  private static final String WEBHOOK = "webhook";
  private static final String LOG_TO_FILE = "logToFile";
  private static final int MAX_NAME = 40;

  private static final List<String> FILE_SETTINGS =
      List.of(LOG_TO_FILE, "logFilePath", "logRotation");

  /** Parts of a pod that belong to the file, such as its volume and a container that ships it. */
  private static final List<String> PARTS_FOR_FILE =
      List.of("volumes", "volumeMounts", "containers", "initContainers");

  private ImplicitStages() {}

  static JsonNode addTo(JsonNode written) {
    if (!written.path("stages").isArray()) {
      return written;
    }
    ObjectNode spec = written.deepCopy();
    addMonitoring(spec);
    addAlertDelivery(spec);
    return spec;
  }

  private static void addMonitoring(ObjectNode spec) {
    var stages = spec.withArray("stages");
    if (!spec.at("/monitoring/clickhouse").isObject()
        || stages.valueStream().anyMatch(s -> s.path("type").asText().equals(MONITORING))) {
      return;
    }
    var names = stages.valueStream().map(stage -> stage.path("name").asText()).toList();
    stages
        .addObject()
        .put("name", names.contains(MONITORING) ? "monitoring-sink" : MONITORING)
        .put("type", MONITORING)
        .put("replicas", 1)
        // The worker waits for each insert, so a second batch uses that time.
        .put("concurrency", 2)
        .putObject("onPoison")
        .put("deadLetterTopic", spec.at("/kafka/topics/prefix").asText() + "monitoring-dlt");
  }

  private static void addAlertDelivery(ObjectNode spec) {
    var stages = spec.withArray("stages");
    var alerters = stages.valueStream().filter(ImplicitStages::isAlerter).toList();
    var names = alerters.stream().map(alerter -> alerter.get("name").asText()).toList();
    var added = new ArrayList<JsonNode>();
    for (var alerter : alerters) {
      if (delivers(alerter.get(CONFIG)) && !onlyDelivers(alerter, names)) {
        split((ObjectNode) alerter, added);
      }
    }
    stages.addAll(added);
  }

  /** Whether an alerter with this configuration delivers alerts outside Kafka. */
  static boolean delivers(JsonNode config) {
    return config != null
        && (config.path(WEBHOOK).isObject() || config.path(LOG_TO_FILE).asBoolean());
  }

  private static boolean isAlerter(JsonNode stage) {
    return stage.path("type").asText().equals(ALERTER)
        && stage.path("name").isTextual()
        && !stage.has("processor");
  }

  /** Whether the stage already reads alerts, and writes to no topic. */
  private static boolean onlyDelivers(JsonNode stage, List<String> alerters) {
    var inputs = stage.at("/inputs/stages");
    return stage.at("/outputs/topics").isEmpty()
        && (inputs.isEmpty()
            || inputs.valueStream().anyMatch(input -> alerters.contains(input.asText())));
  }

  private static void split(ObjectNode alerter, List<JsonNode> added) {
    var config = (ObjectNode) alerter.get(CONFIG);
    if (config.path(LOG_TO_FILE).asBoolean()) {
      added.add(delivery(alerter, "-file", FILE_SETTINGS));
      if (alerter.get("template") instanceof ObjectNode template) {
        template.remove(PARTS_FOR_FILE);
      }
    }
    if (config.path(WEBHOOK).isObject()) {
      added.add(delivery(alerter, "-webhook", List.of(WEBHOOK)));
    }
    config.remove(FILE_SETTINGS);
    config.remove(WEBHOOK);
  }

  /** A stage that reads the alerts of {@code alerter} and has these of its settings. */
  private static ObjectNode delivery(ObjectNode alerter, String suffix, List<String> settings) {
    var name = alerter.get("name").asText();
    var stage = alerter.objectNode();
    stage.put(
        "name", name.substring(0, Math.min(name.length(), MAX_NAME - suffix.length())) + suffix);
    stage.put("type", ALERTER).put("replicas", Math.min(1, alerter.path("replicas").asInt(1)));
    stage.putObject("inputs").putArray("stages").add(name);
    for (var same : List.of("template", "onPoison")) {
      if (alerter.has(same)) {
        stage.set(same, alerter.get(same).deepCopy());
      }
    }
    var config = stage.putObject(CONFIG);
    config.setAll((ObjectNode) alerter.get(CONFIG).deepCopy());
    config.retain(Stream.concat(Stream.of("format"), settings.stream()).toList());
    return stage;
  }
}
