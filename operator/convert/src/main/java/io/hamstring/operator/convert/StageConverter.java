package io.hamstring.operator.convert;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.TopicNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Converts the instances of a HAMSTRING configuration into stages. It leaves out unsupported
 * instances and stages whose output no other stage reads.
 */
final class StageConverter {

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final String GENERIC = "generic";
  private static final String DGA = "DGADetector";
  private static final String TUNNEL = "DomainatorDetector";
  private static final String RELEVANCE = "relevanceMethod";
  private static final String ALL_RELEVANT = "no_relevance_check";

  private static final String DGA_RELEVANT = "check_dga_relevance";
  private static final String REQUIRED = CopiedRules.KEY;

  /**
   * A converted stage.
   *
   * @param reads the HAMSTRING names of the stages that it reads
   */
  private record ConvertedStage(
      String name, StageType type, ObjectNode stage, ObjectNode config, Set<String> reads) {

    boolean is(String setting, String value) {
      return config.path(setting).asText().equals(value);
    }
  }

  private final ConfigNode pipeline;
  private final HamstringTopics hamstringTopics;
  private final WorkerCountReader workers;
  private final boolean continued;
  private final ConversionResult result;
  private final Map<String, ConvertedStage> convertedStages = new LinkedHashMap<>();

  /** Detectors that are not supported, and those that read from them. */
  private final List<String> leftOut = new ArrayList<>();

  private final Set<String> otherClasses = new LinkedHashSet<>();

  /** One sentence for each value that is probably a typo. */
  private final List<String> mistyped = new ArrayList<>();

  /** Stages without an input for another reason, such as a mistyped name. */
  private final List<String> unconnected = new ArrayList<>();

  /**
   * @param continued whether the stages read HAMSTRING's topics and continue at its offsets
   */
  StageConverter(ConfigNode root, boolean continued, ConversionResult result) {
    this.continued = continued;
    this.pipeline = root.at("pipeline");
    this.hamstringTopics =
        new HamstringTopics(root.at("environment", "kafka_topics_prefix", "pipeline"));
    this.workers = new WorkerCountReader(pipeline.at("scaling"));
    this.result = result;
  }

  void addTo(ArrayNode stages) {
    collectors();
    prefilters();
    inspectors();
    alerter(detectors());
    dropUnconnected();
    showTunnels();
    hamstringTopics.reportPrefixes(result);
    if (!leftOut.isEmpty()) {
      result.decision(
          ("Not converted: %s (Python required). Only %s and %s are built in, not %s. To"
                  + " keep them, run them and their upstream stage in HAMSTRING, and set that"
                  + " stage's replicas to 0.")
              .formatted(String.join(", ", leftOut), DGA, TUNNEL, String.join(", ", otherClasses)));
    }
    convertedStages.forEach((name, stage) -> stages.add(toObject(name, stage)));
  }

  private ObjectNode toObject(String name, ConvertedStage stage) {
    var object = NODES.objectNode().put("name", stage.name()).put("type", stage.type().id());
    if (!stage.name().equals(name)) {
      object.put("topicName", name);
    }
    if (continued) {
      group(name, stage).ifPresent(group -> object.put("group", group));
    }
    if (!stage.reads().isEmpty()) {
      var inputs = object.putObject("inputs").putArray("stages");
      inputs(stage).map(ConvertedStage::name).forEach(inputs::add);
    }
    object.setAll(stage.stage());
    if (!stage.config().isEmpty()) {
      object.set("config", stage.config());
    }
    return object;
  }

  /** HAMSTRING's consumer group, unless the stage reads from topics with other names. */
  private Optional<String> group(String name, ConvertedStage stage) {
    var topics =
        stage.type() == StageType.LOGSERVER
            ? List.of(stage.stage().at("/inputs/topics/0").asText())
            : inputs(stage)
                .map(ConvertedStage::type)
                .distinct()
                .map(from -> TopicNames.betweenStages(from, stage.type(), name))
                .sorted()
                .toList();
    return hamstringTopics.groupOf(stage.type(), topics);
  }

  private ConvertedStage add(StageType type, String name, String module, Collection<String> reads) {
    var stage = NODES.objectNode().put("replicas", workers.of(module, name));
    var added =
        new ConvertedStage(
            legalName(name), type, stage, NODES.objectNode(), new LinkedHashSet<>(reads));
    if (convertedStages.put(name, added) != null) {
      throw new IllegalArgumentException(
          "two stages are named " + name + "; give each stage a unique name");
    }
    return added;
  }

  private void collectors() {
    var collection = pipeline.at("log_collection");
    var defaults = collection.at("default_batch_handler_config");
    for (var configNode : collection.at("collectors").items()) {
      var name = configNode.at("name").text().orElse("collector");
      var logserver = logserver(configNode.at("protocol_base").text().orElse("dns"));
      var config =
          add(StageType.COLLECTOR, name, "log_collection.collector", List.of(logserver)).config();
      config.put("batchSize", 2_000);
      for (var handler : List.of(defaults, configNode.at("batch_handler_config_override"))) {
        handler.copyNumber("batch_size", config, "batchSize");
        handler.copySeconds("batch_timeout", config, "batchTimeout");
        for (var target : List.of(config, convertedStages.get(logserver).config())) {
          handler.at("subnet_id").copyNumber("ipv4_prefix_length", target, "ipv4PrefixLength");
          handler.at("subnet_id").copyNumber("ipv6_prefix_length", target, "ipv6PrefixLength");
        }
      }
      configNode.copy("required_log_information", config, REQUIRED);
    }
  }

  /** Adds the logserver of a protocol. HAMSTRING's collectors need its keys. */
  private String logserver(String protocol) {
    var name = "logserver-" + protocol;
    if (!convertedStages.containsKey(name)) {
      var topic = hamstringTopics.logserverInput(protocol);
      var stage = add(StageType.LOGSERVER, name, "log_storage.logserver", List.of());
      stage.stage().put("replicas", workers.of("log_storage.logserver", topic));
      stage.stage().putObject("inputs").putArray("topics").add(topic);
      if (continued) {
        stage.config().put("keyBy", "messageId");
        result.decision(
            stage.name()
                + ": keyBy is messageId, because HAMSTRING's collectors require it. After"
                + " migrating all collectors, delete keyBy so that each client's lines stay"
                + " together.");
      }
    }
    return name;
  }

  private void prefilters() {
    for (var configNode : pipeline.at("log_filtering").items()) {
      var name = configNode.at("name").text().orElse("prefilter");
      var collector = configNode.at("collector_name").text().orElse("");
      var config =
          add(StageType.PREFILTER, name, "log_filtering.prefilter", List.of(collector)).config();
      var method = configNode.at("relevance_method").text().orElse(ALL_RELEVANT);
      if (!List.of(ALL_RELEVANT, DGA_RELEVANT).contains(method)) {
        mistyped.add(
            "%s.relevance_method: %s is unknown; use %s or %s."
                .formatted(configNode.path(), method, DGA_RELEVANT, ALL_RELEVANT));
      }
      config.put(RELEVANCE, method);
      var source = convertedStages.get(collector);
      if (!method.equals(ALL_RELEVANT) && source != null && source.config().has(REQUIRED)) {
        config.set(REQUIRED, source.config().get(REQUIRED));
      }
    }
  }

  private void inspectors() {
    for (var configNode : pipeline.at("data_inspection").items()) {
      var name = configNode.at("name").text().orElse("inspector");
      var prefilter = configNode.at("prefilter_name").text().orElse("");
      var stage = add(StageType.INSPECTOR, name, "data_inspection.inspector", List.of(prefilter));
      InspectorConverter.convert(configNode, stage.name(), stage.config(), result);
    }
  }

  /** Returns the names of the detectors that send alerts to the generic alerter. */
  private List<String> detectors() {
    var alerting = new ArrayList<String>();
    var next = new LinkedHashMap<String, List<String>>();
    var afterLeftOut = new LinkedHashMap<String, List<String>>();
    for (var configNode : pipeline.at("data_analysis").items()) {
      var name = configNode.at("name").text().orElse("detector");
      var className = configNode.at("detector_class_name").text().orElse(DGA);
      if (!className.equals(DGA) && !className.equals(TUNNEL)) {
        configNode.raw();
        afterLeftOut.put(name, names(configNode, "next_detectors", "produce_detector_topics"));
        leaveOut(name, className);
        continue;
      }
      var stage = add(StageType.DETECTOR, name, "data_analysis.detector", reads(configNode));
      stage.config().put("detectorClassName", className);
      configNode.copyNumber("threshold", stage.config(), "threshold");
      next.put(name, names(configNode, "next_detectors", "produce_detector_topics"));
      if (configNode.at("send_to_alerter").flag(true)) {
        var targets = configNode.at("produce_topics").names();
        if (targets.isEmpty() || targets.remove(GENERIC)) {
          alerting.add(name);
        }
        if (!targets.isEmpty()) {
          var topics = stage.stage().putObject("outputs").putArray("topics");
          targets.forEach(target -> topics.add(hamstringTopics.alerterInput(target)));
        }
      }
    }
    next.forEach(
        (name, readers) ->
            readers.stream()
                .filter(next::containsKey)
                .map(reader -> convertedStages.get(reader).reads())
                .filter(next.keySet()::containsAll)
                .forEach(reads -> reads.add(name)));
    afterLeftOut.forEach(
        (name, readers) ->
            readers.stream()
                .filter(next::containsKey)
                .map(reader -> convertedStages.get(reader).reads())
                .filter(Set::isEmpty)
                .forEach(reads -> reads.add(name)));
    return alerting;
  }

  private void leaveOut(String detector, String className) {
    var meant = Typos.meant(className, List.of(DGA, TUNNEL));
    if (meant.isPresent()) {
      mistyped.add(
          "Not converted: %s. Its class %s is unknown; did you mean %s?"
              .formatted(detector, className, meant.get()));
    } else {
      leftOut.add(detector);
      otherClasses.add(className);
    }
  }

  private static List<String> reads(ConfigNode configNode) {
    var inspector = configNode.at("inspector_name").text();
    var before =
        names(configNode, "upstream_detector_name", "source_detector_name", "input_detector_name");
    boolean fromDetector =
        configNode
            .at("consume_from")
            .text()
            .map("detector"::equals)
            .orElse(inspector.isEmpty() || !before.isEmpty());
    return fromDetector ? before : inspector.stream().toList();
  }

  private static List<String> names(ConfigNode configNode, String... keys) {
    return Stream.of(keys).flatMap(key -> configNode.at(key).names().stream()).distinct().toList();
  }

  private void alerter(List<String> detectors) {
    var configNode = pipeline.at("alerting");
    var plugins =
        configNode.at("plugins").items().stream()
            .flatMap(plugin -> plugin.at("name").text().stream())
            .toList();
    if (!plugins.isEmpty()) {
      result.decision(
          ("Not converted: the alerter plug-ins %s, which require Python. You can keep running"
                  + " them in HAMSTRING, because the detectors still write to their topics.")
              .formatted(String.join(", ", plugins)));
    }
    if (detectors.isEmpty()) {
      return;
    }
    var alerter = add(StageType.ALERTER, GENERIC, "pipeline.alerter", detectors);
    var topic =
        configNode.at("log_to_kafka").flag(false)
            ? configNode.at("external_kafka_topic").text().orElse("external_alerts_topic")
            : TopicNames.alerts();
    alerter.stage().putObject("outputs").putArray("topics").add(topic);
    // The programs that read the topic today know this format.
    alerter.config().put("format", "hamstring");
    if (configNode.at("log_to_file").flag(false)) {
      result.decision(
          ("%s: writes alerts only to the topic %s, not to %s, because pod storage is ephemeral."
                  + " Consume the topic, or set config.webhook.")
              .formatted(GENERIC, topic, configNode.at("log_file_path").text().orElse("a file")));
    } else if (!configNode.at("log_to_kafka").flag(false)) {
      result.detail(
          GENERIC
              + ": HAMSTRING discards the alerts; this pipeline writes them to the topic "
              + topic);
    }
  }

  private void dropUnconnected() {
    dropAll(
        (name, stage) -> !stage.reads().isEmpty() && leftOut.containsAll(stage.reads()),
        leftOut::add);
    dropAll(
        (name, stage) ->
            stage.type() != StageType.LOGSERVER
                && stage.reads().stream().noneMatch(convertedStages::containsKey),
        unconnected::add);
    convertedStages.values().forEach(stage -> stage.reads().retainAll(convertedStages.keySet()));
    var unknown = new ArrayList<>(mistyped);
    unknown.addAll(StageReferences.unknownIn(pipeline));
    reportUnconnected(unknown);
    dropAll(
        (name, stage) ->
            stage.type() != StageType.ALERTER
                && !stage.stage().has("outputs")
                && convertedStages.values().stream()
                    .noneMatch(other -> other.reads().contains(name)),
        name -> result.detail(name + ": not converted, because no stage reads its output"));
    if (convertedStages.isEmpty() && !unknown.isEmpty()) {
      throw new IllegalArgumentException(String.join(" ", unknown));
    }
    if (convertedStages.isEmpty()) {
      throw new IllegalArgumentException(
          "%s.data_analysis has no detector that can be converted; the supported classes are %s and %s"
              .formatted(pipeline.path(), DGA, TUNNEL));
    }
  }

  /** These lines come first, because only the first decisions are shown. */
  private void reportUnconnected(List<String> unknown) {
    var lines = new ArrayList<>(unknown);
    if (!unconnected.isEmpty()) {
      lines.add(
          ("Not converted: %s. These stages receive no records. Correct their inputs, and convert"
                  + " again.")
              .formatted(String.join(", ", unconnected)));
    }
    result.decisions().addAll(0, lines);
  }

  /** Each removed stage can make others match. */
  private void dropAll(BiPredicate<String, ConvertedStage> condition, Consumer<String> report) {
    var names =
        convertedStages.entrySet().stream()
            .filter(entry -> condition.test(entry.getKey(), entry.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    if (!names.isEmpty()) {
      names.forEach(convertedStages::remove);
      names.forEach(report);
      dropAll(condition, report);
    }
  }

  /** A tunnel gets answers, so a filter for names without an answer hides it. */
  private void showTunnels() {
    convertedStages.values().stream()
        .filter(detector -> detector.is("detectorClassName", TUNNEL))
        .flatMap(this::inputs)
        .flatMap(this::inputs)
        .distinct()
        .filter(stage -> stage.type() == StageType.PREFILTER && !stage.is(RELEVANCE, ALL_RELEVANT))
        .forEach(this::passEachResponseCode);
  }

  private void passEachResponseCode(ConvertedStage prefilter) {
    var config = prefilter.config();
    var rules =
        config
            .path(REQUIRED)
            .valueStream()
            .filter(rule -> !rule.path(0).asText().equals("status_code"))
            .toList();
    boolean hasOwnFilter = rules.stream().anyMatch(CopiedRules::hasRelevantValues);
    if (hasOwnFilter) {
      config.putArray(REQUIRED).addAll(rules);
    } else {
      config.put(RELEVANCE, ALL_RELEVANT).remove(REQUIRED);
    }
    // A removed filter must be among the decisions that are shown.
    result
        .decisions()
        .add(
            0,
            ("%s: forwards all lines%s, because a status_code filter hides DNS tunnels from the"
                    + " detector. If another detector depends on that filter, give it a separate"
                    + " prefilter and inspector.")
                .formatted(prefilter.name(), hasOwnFilter ? " that your other rules allow" : ""));
  }

  private Stream<ConvertedStage> inputs(ConvertedStage stage) {
    return stage.reads().stream().map(convertedStages::get);
  }

  /** Returns a name that Kubernetes accepts and that no other stage has. */
  private String legalName(String name) {
    var base =
        name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-+|-+$", "");
    var taken = convertedStages.values().stream().map(ConvertedStage::name).toList();
    var free = base.isEmpty() ? "stage" : base;
    for (int i = 2; taken.contains(free); i++) {
      free = base + "-" + i;
    }
    return free;
  }
}
